/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.view.InstanceRow;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TerminalTablesTest {
    private static InstanceRow row(String id, String clientId) {
        return new InstanceRow(
                id,
                "order-stats",
                "User:stats",
                clientId,
                "192.0.2.100",
                "apache-kafka-java",
                "4.4.0",
                "streams",
                "active",
                "g",
                "m",
                "",
                new Load(0, 1, 12_300, 12_300, 12_300, 1, 1, 1, 1, 11_500, 100),
                60_000,
                Instant.EPOCH,
                Instant.EPOCH,
                Severity.CRITICAL,
                List.of("poll-interval-exceeded", "lag-grows"));
    }

    @Test
    void eightyColumnsKeepClientsApartAndTheFindingWhole() {
        String thread = "order-stats-978dfcc9-d622-4a8d-be77-e0a22d1b5e43-StreamThread-";

        List<String> lines = new TerminalTables(80, 0)
                .instances(List.of(
                        row("FKUpK83eQw-WjvCgbg4csQ", thread + "1-consumer"),
                        row("6Vob0uS6RPqrN0FtDYlUiQ", thread + "1-producer"),
                        row("5L6g3nShT-eMCtK--X86sw", "producer-1")));

        assertThat(lines)
                .containsExactly(
                        "CLIENT                        ID      REC/S    LAG  FINDING",
                        "order-stats-978d..1-consumer  FKUpK8  24.6k  11.5k  !! poll-interval-exceeded +1",
                        "order-stats-978d..1-producer  6Vob0u  24.6k  11.5k  !! poll-interval-exceeded +1",
                        "order-stats/producer-1        5L6g3n  24.6k  11.5k  !! poll-interval-exceeded +1");
    }
}
