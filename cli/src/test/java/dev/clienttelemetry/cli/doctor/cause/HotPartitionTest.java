/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HotPartitionTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({"3, 5, hot-partition", "4, 5, lag-grows"})
    void aPartitionWithThreeTimesTheRecordsOfTheOthersIsHot(int otherRate, int readRate, String rule) {
        story.log("orders", 1).end(second -> otherRate * second);
        story.group("billing", second -> readRate * second)
                .commits("orders", 1, second -> otherRate * second)
                .members(member("a").assigned("orders", 0), member("b").assigned("orders", 1));

        assertThat(story.runUntil(ofSeconds(300)).verdicts()).isEqualTo("warning " + rule);
        assertThat(story.finding().evidence())
                .endsWith(
                        rule.equals("lag-grows")
                                ? "The other members are keeping up."
                                : "orders-0 receives 77 % of its topic's records.");
    }

    @ParameterizedTest
    @CsvSource({"orders, 3, hot-partition", "orders, 4, lag-grows", "returns, 4, hot-partition"})
    void aPartitionIsComparedWithTheAverageOfTheOthersInItsTopic(String topic, int rate, String rule) {
        int number = topic.equals("orders") ? 2 : 0;
        story.orders().end(second -> 9 * second);
        story.log("orders", 1).end(second -> 3 * second);
        story.log(topic, number).end(second -> rate * second);
        story.group("billing", second -> second)
                .commits("orders", 1, second -> 3 * second)
                .commits(topic, number, second -> rate * second);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(360)).verdicts())
                .isEqualTo("warning " + rule);
    }

    @Test
    void moreMembersHelpIfAConsumerCouldReadThePartitionAlone() {
        story.log("orders", 1).end(second -> 3 * second);
        story.group("billing", second -> 7 * second).commits("orders", 1, second -> 3 * second);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(360)).verdicts())
                .isEqualTo("warning lag-grows");
    }
}
