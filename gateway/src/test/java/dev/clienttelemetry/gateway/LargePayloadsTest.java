/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

/** G1 gives a payload of slightly more than 512 KiB a whole region of 1 MiB, which {@code waitingMaxBytes} must count. */
class LargePayloadsTest {
    private static final int PAYLOAD_BYTES = 530_000;
    private static final int REGION_BYTES = 1 << 20;

    @Test
    void aPayloadWaitingForTheUpstreamIsChargedAWholeRegion() {
        PendingPayloads payloads = new PendingPayloads(4 * REGION_BYTES);

        payloads.add(ByteBuffer.allocate(PAYLOAD_BYTES));

        assertThat(payloads.bytes()).isGreaterThan(REGION_BYTES);
    }

    @Test
    void aPayloadWaitingForAWorkerIsChargedAWholeRegionAndAcceptedIfItIsAlone() {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        CompletableFuture<String> answer = new CompletableFuture<>();
        try (Workers workers = new Workers(1, 10, PAYLOAD_BYTES, timer)) {
            assertThat(workers.submit(new Workers.Lane(), PAYLOAD_BYTES, answer::join, () -> "late"))
                    .isPresent();
            long waitingBytes = workers.waitingBytes();
            answer.complete("done");

            assertThat(waitingBytes).isGreaterThan(REGION_BYTES);
        } finally {
            timer.shutdownNow();
        }
    }
}
