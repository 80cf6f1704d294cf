/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SeenClientsTest {
    private static final long NOW = 1_800_000_000_000L;

    @Test
    void aFewPushesCoverThePeriod() {
        SeenClients clients = new SeenClients(new SkippedRecords(), Duration.ofMinutes(10));
        for (int second = 0; second <= 1_000; second++) {
            long atMs = NOW + second * 1_000;
            clients.add(Records.of(1, "c")
                    .at(
                            atMs,
                            PushBytes.cumulative(NOW, atMs)
                                    .with(Signal.RECORDS_SENT, 5 * second)
                                    .bytes()));
        }
        ClientHistory client = clients.all().iterator().next();
        assertThat(client.pushes()).hasSizeLessThanOrEqualTo(10);
        assertThat(client.seconds(Signal.RECORDS_SENT)).isBetween(600.0, 720.0);
        assertThat(client.rate(Signal.RECORDS_SENT)).isCloseTo(5, within(1e-9));
        assertThat(client.lastRate(Signal.RECORDS_SENT)).isEqualTo(5);
        assertThat(clients.pushes()).isEqualTo(1_001);
    }
}
