/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.convert.Codec;
import dev.clienttelemetry.export.queue.ExportBuffer;
import dev.clienttelemetry.export.queue.Intake;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Checks how the pushes that never reach a worker are counted. */
class PushReceiverTest {
    private static final int MAX_PAYLOAD_BYTES = 1024;

    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final ExporterMetrics exporter = metrics.exporter("otlp");
    private final PushReceiver receiver = new PushReceiver(
            new PushPayload(MAX_PAYLOAD_BYTES, true),
            Unrestricted.instances(() -> 0),
            new Intake(new ExportBuffer(1 << 20), metrics, 1, () -> 0),
            metrics,
            () -> 0);

    @Test
    void anOversizedPushIsCountedAsDropped() throws Exception {
        byte[] oversized = PushPayloadTest.compress(Codec.GZIP, new byte[MAX_PAYLOAD_BYTES + 1]);

        receiver.accept(TestPush.of(Uuid.randomUuid(), "app", false, oversized));

        assertThat(metrics.counter(Instrument.PUSHES).total()).isOne();
        assertThat(exporter.pushesDropped().total(PushDropReason.TOO_LARGE)).isOne();
        assertThat(exporter.pushesDropped().total()).isOne();
    }

    @Test
    void anEmptyPushIsCountedAsEmpty() {
        receiver.accept(TestPush.of(Uuid.randomUuid(), "app", false, new byte[0]));

        assertThat(metrics.counter(Instrument.PUSHES).total()).isOne();
        assertThat(metrics.counter(Instrument.PUSHES_EMPTY).total()).isOne();
        assertThat(exporter.pushesDropped().total()).isZero();
    }
}
