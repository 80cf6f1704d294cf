/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CausesTest {
    private final Story story = new Story();

    @Test
    void aFindingNamesTheOwnerOfTheHighestLagBeforeTheOtherAffectedClients() {
        story.group("billing", until(75))
                .commits("orders", 1, until(60))
                .commits("orders", 2, until(NEVER))
                .members(second -> "a=orders-0 b=orders-1 c=orders-2")
                .clientIds(member -> member);

        assertThat(story.to(240).finding().clientIds()).containsExactly("b", "a");
        assertThat(story.finding().consequences()).singleElement().asString().contains("3,450 records");
    }

    @Test
    void onlyTheWorstImpactIsReported() {
        story.group("billing", second -> second)
                .commits("orders", 1, until(60))
                .members(second -> "a=orders-0 b=orders-1");

        assertThat(story.to(210).verdicts()).isEqualTo("critical partition-stuck");
        assertThat(story.finding().consequences()).singleElement().asString().doesNotContain("orders-0");
    }

    @ParameterizedTest
    @CsvSource({"orders, partition-stuck", "returns, consumer-hung"})
    void aCauseCanBeDisabledForOneTopic(String topic, String rule) {
        story.rules("overrides: [{topic: " + topic + ", rules: {consumer-hung: off}}]")
                .group("billing", until(60));
        story.member("billing").hangsAt(60);

        assertThat(story.to(210).verdicts()).isEqualTo("critical " + rule);
    }

    @Test
    void aCauseWithoutAPartitionCanBeDisabledForTheAffectedTopic() {
        story.rules("overrides: [{topic: orders, rules: {no-assignment: off}}]")
                .group("billing", until(60))
                .members(second -> second <= 60 ? "m" : "m=");

        assertThat(story.to(210).verdicts()).isEqualTo("critical partition-stuck");
    }

    @Test
    void aStallKeepsItsCauseAndRemedyUntilAMemberReturns() throws IOException {
        story.group("billing", until(60)).members(second -> second <= 240 ? "m" : second < 1230 ? "" : "new");
        story.member("billing").hangsAt(60).pushes(30, 240, 60);
        String remedy = story.to(240).finding().remedy();

        assertThat(story.restartAt(1200).to(1215).verdicts()).isEqualTo("critical consumer-hung");
        assertThat(story.finding().remedy()).isEqualTo(remedy);
        assertThat(story.finding().evidence()).contains("earlier");
        assertThat(story.to(1230).verdicts()).isEqualTo("critical partition-stuck");
    }

    @Test
    void anUnreadableGroupGetsNoAdviceFromOldSamples() {
        story.group("billing", second -> -1).members(second -> "m=").unreadable(second -> second > 0);

        assertThat(story.to(15).findings()).isEmpty();
    }

    @Test
    void aGroupWithoutOffsetsAlertsOnceIfItsVerifiedPositionStalls() {
        story.group("billing", second -> -1);
        story.member("billing").position(until(240)).pushes(0, NEVER, 15);

        assertThat(story.to(420).findings())
                .filteredOn(each -> each.severity() == Severity.CRITICAL)
                .extracting(Finding::subject)
                .containsExactly("group billing");
        assertThat(story.to(1200).changes())
                .filteredOn(each -> each.contains("critical"))
                .hasSize(1);
    }

    @Test
    void anUnverifiedPositionDoesNotAlertAGroupWithoutOffsets() {
        story.group("billing", second -> -1).members(second -> "m=");
        story.client("x")
                .group("billing", second -> "forged")
                .position(until(240))
                .pushes(0, NEVER, 15);

        assertThat(story.to(420).verdicts()).isEqualTo("warning no-assignment");
    }
}
