/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Finding;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the advice for a share group names its own tool and settings. */
class ShareGroupRemediesTest {
    private static final String RESET = "'kafka-share-groups.sh --reset-offsets ";

    private final Story story = new Story();

    private Story.Consumers queue(LongUnaryOperator startOffsets) {
        return story.group("queue", startOffsets).type(GroupType.SHARE);
    }

    private Finding finding(String rule, long second) {
        return story.runUntil(ofSeconds(second)).findings().stream()
                .filter(each -> each.rule().equals(rule))
                .findFirst()
                .orElseThrow();
    }

    private static String advice(Finding finding) {
        String advice = String.join(" ", finding.consequences()) + " " + finding.remedy();
        assertThat(advice)
                .doesNotContain("kafka-consumer-groups", " auto.offset.reset", "(auto.offset.reset", "--to-latest")
                .doesNotContain("seek()", "offsets.retention.minutes");
        return advice;
    }

    @Test
    void offsetsBeyondTheEndAreResetWithAnyVersionOfTheTool() {
        queue(second -> 5000);

        assertThat(advice(finding("offsets-reset", 60)))
                .contains(RESET + "--topic orders:0 --to-earliest", "share.auto.offset.reset")
                .doesNotContain("4.4");
    }

    @Test
    void aReturnToOneOffsetNeedsTheToolOfKafka44() {
        queue(second -> second < 960 ? 10 * Math.min(second, 900) : 9600).leavesAt(ofSeconds(900));

        assertThat(advice(finding("offsets-reset", 960)))
                .contains(RESET + "--topic orders:0 --to-offset 9000", "Kafka 4.4", "share.auto.offset.reset");
    }

    @Test
    void aReturnToLostOffsetsNeedsTheToolOfKafka44AndEndsWithTheFile() {
        LongUnaryOperator offsets =
                second -> second <= 915 ? 10 * Math.min(second, 900) : second < 990 ? -1 : 10 * second;
        queue(offsets)
                .commits("orders", 1, offsets)
                .members(second ->
                        second <= 900 ? List.of(member("old")) : second < 975 ? List.of() : List.of(member("new")));

        assertThat(advice(finding("offsets-reset", 1100)))
                .contains(RESET + "--from-file offsets.csv", "Kafka 4.4", "share.auto.offset.reset")
                .endsWith(": orders,0,9000 orders,1,9000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStoppedGroupIsDeletedAndRestoredWithItsOwnTool(boolean groupDeleted) {
        queue(second -> second < 1500 ? 10 * Math.min(second, 900) : -1)
                .leavesAt(ofSeconds(900))
                .exists(second -> !groupDeleted || second < 1500);
        assertThat(advice(finding("group-empty", 1485))).contains("'kafka-share-groups.sh --delete'");

        Finding resolved =
                story.runUntil(ofSeconds(1500)).diagnosis().changes().get(0).finding();

        assertThat(advice(resolved)).contains(RESET + "--topic orders:0 --to-offset 9000", "share.auto.offset.reset");
    }
}
