/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.command.CommandRun;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class SetupHintIT {
    /** LimitedClusterIT checks the hint for the release before. */
    @Test
    void advisesThePluginForTheFirstReleaseThatCanLoadIt() throws Exception {
        try (KafkaCluster cluster =
                KafkaCluster.builder(KafkaDistribution.of("3.7.0")).start()) {
            CommandRun run = CommandRun.of("top", "--once", "--bootstrap-server", cluster.bootstrapServers());

            assertThat(run.err().replaceAll("\\s+", " "))
                    .contains("metric.reporters")
                    .doesNotContain("needs Kafka 3.7");
        }
    }
}
