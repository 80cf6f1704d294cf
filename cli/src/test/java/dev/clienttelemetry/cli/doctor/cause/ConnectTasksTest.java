/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectTasksTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({
        "connect-s3-sink, connector-consumer-s3-sink-0, 1100",
        "connect-s3-sink, connector-consumer-s3-sink-0, 2400",
        "archive, connector-consumer-s3-sink-12, 1100"
    })
    void aFailedTaskIsRestartedThroughItsConnector(String group, String clientId, int second) {
        story.group(group, steady().stoppingAt(ofSeconds(900)))
                .leavesAt(ofSeconds(900))
                .clientId(clientId);

        assertThat(story.runUntil(ofSeconds(second)).verdicts()).isEqualTo("critical group-empty");
        assertThat(story.finding().remedy())
                .contains("/connectors/s3-sink/status", "/connectors/s3-sink/restart?includeTasks=true&onlyFailed=true")
                .doesNotContain("thread dump");
    }

    @Test
    void aStuckTaskIsLookedUpInItsConnectorToo() {
        story.group("connect-my sink", steady().stoppingAt(ofSeconds(900))).clientId("connector-consumer-my sink-0");

        assertThat(story.runUntil(ofSeconds(1100)).finding().remedy()).contains("/connectors/my%20sink/status");
    }

    @ParameterizedTest
    @ValueSource(ints = {1100, 2400})
    void anotherApplicationMayHaveASimilarGroupId(int second) {
        story.group("connect-four", steady().stoppingAt(ofSeconds(900)))
                .leavesAt(ofSeconds(900))
                .clientId("game");

        assertThat(story.runUntil(ofSeconds(second)).finding().remedy()).doesNotContain("/connectors/");
    }
}
