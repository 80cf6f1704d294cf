/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.FindingChange;
import dev.clienttelemetry.cli.doctor.Offsets;
import dev.clienttelemetry.cli.doctor.Story;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an advancing position excuses missing commits only until the consumer has been seen to commit steadily. */
class SteadyCommitsTest {
    private static final Offsets NEAR_THE_END = second -> 10 * second - 5;
    private static final String MAX_LAG = "overrides: [{group: billing, max-lag: 5m}]";

    private final Story story = new Story();

    private Story.Consumers stopsCommittingAt900() {
        story.pushingMember("billing").position(NEAR_THE_END);
        return story.group("billing", steady().stoppingAt(ofSeconds(900)));
    }

    @Test
    void aSteadyConsumerThatStopsCommittingPagesAndIsNotToldToAutoCommit() {
        stopsCommittingAt900();

        assertThat(story.runUntil(ofSeconds(2400)).timeline()).isEqualTo("critical no-commits at 1050 s");
        assertThat(story.finding().remedy()).contains("failed commits").doesNotContain("auto.commit");
    }

    @Test
    void aMemberThatCommitsItsOtherPartitionsIsStuckOnARecord() {
        stopsCommittingAt900().commits("orders", 1, steady());

        assertThat(story.runUntil(ofSeconds(1500)).timeline()).isEqualTo("critical partition-stuck at 1050 s");
        assertThat(story.finding().evidence()).contains("later records");
    }

    @Test
    void theRuleAlsoAppliesWithMaxLag() {
        stopsCommittingAt900();

        assertThat(story.rules(MAX_LAG).runUntil(ofSeconds(1500)).timeline())
                .isEqualTo("critical no-commits at 1215 s");
    }

    @Test
    void aRestartedConsoleRemembersTheSteadyCommits() throws IOException {
        stopsCommittingAt900();

        story.runUntil(ofSeconds(915)).restartAt(ofSeconds(930));

        assertThat(story.runUntil(ofSeconds(1100)).verdicts()).isEqualTo("critical no-commits");
    }

    @Test
    void thePageEndsWhenTheCommitsResume() {
        story.pushingMember("billing").position(NEAR_THE_END);
        story.group("billing", steady().stalledBetween(ofSeconds(900), ofSeconds(1500)));

        assertThat(story.runUntil(ofSeconds(1800)).timeline())
                .isEqualTo("critical no-commits at 1050 s; resolved at 1590 s");
    }

    @Test
    void retentionDoesNotLoseRecordsThatTheConsumerHasAlreadyFetched() {
        Offsets start = second -> second < 1200 ? 0 : 10_000;
        story.orders().start(start);
        story.group("billing", steady().stoppingAt(ofSeconds(900)));
        story.pushingMember("billing").position(second -> 10 * second - 5 - start.applyAsLong(second));

        assertThat(story.runUntil(ofSeconds(1800)).finding().consequences())
                .noneMatch(consequence -> consequence.contains("log start offset"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSinkThatHasAlwaysCommittedRarelyIsExcusedByItsPosition(boolean hasMaxLag) {
        story.group("billing", catchingUpEvery(ofSeconds(180)).stoppingAt(ofSeconds(1800)));
        story.pushingMember("billing").position(NEAR_THE_END);

        if (hasMaxLag) {
            story.rules(MAX_LAG);
        }

        assertThat(story.runUntil(ofSeconds(3000)).changes()).noneMatch(FindingChange::isCritical);
    }

    /** The first push that shows the consumer idle comes up to two push intervals after the aborted records. */
    @ParameterizedTest
    @ValueSource(ints = {0, 15, 30, 45})
    void theTimeBeforeAnIdlePushDoesNotCountWhenRecordsArriveAgain(int firstPush) {
        Offsets end = second -> second < 1500 ? Math.min(10 * second, 9050) : 9050 + 10 * (second - 1499);
        story.orders().end(end);
        story.group("billing", second -> second < 1590 ? Math.min(10 * second, 9000) : end.applyAsLong(second));
        story.pushingMember("billing").position(end).firstPushAt(ofSeconds(firstPush));

        assertThat(story.runUntil(ofSeconds(1800)).changes()).noneMatch(FindingChange::isCritical);
    }
}
