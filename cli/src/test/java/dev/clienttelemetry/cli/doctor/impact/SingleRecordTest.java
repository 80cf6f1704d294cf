/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.FindingChange.criticalAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.resolvedAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.finding.Rule.CONSUMER_HUNG;
import static dev.clienttelemetry.cli.finding.Rule.PARTITION_STUCK;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import java.io.IOException;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The partition receives one record every five minutes until the second 1800, and then none. */
class SingleRecordTest {
    private static final LongUnaryOperator WRITTEN = second -> Math.min(second, 1800) / 300;
    private static final LongUnaryOperator ALL_BUT_THE_LAST = second -> Math.min(second, 1500) / 300;

    private final Story story = new Story();

    SingleRecordTest() {
        story.orders().end(WRITTEN);
    }

    @ParameterizedTest
    @CsvSource({
        "99999, 'silence: []', warning partition-stuck at 1935 s",
        "1600, 'silence: []', warning group-empty at 1935 s",
        "99999, 'overrides: [{group: billing, max-lag: 5m}]', critical partition-stuck at 2115 s",
        "1600, 'overrides: [{group: billing, max-lag: 5m}]', critical group-empty at 2115 s"
    })
    void oneRecordIsReportedIfTheGroupHasAlwaysReachedTheEnd(int leaves, String rules, String expected)
            throws IOException {
        story.rules(rules).group("billing", ALL_BUT_THE_LAST).leavesAt(ofSeconds(leaves));

        assertThat(story.runUntil(ofSeconds(1695))
                        .restartAt(ofSeconds(1710))
                        .runUntil(ofSeconds(2400))
                        .restartAt(ofSeconds(2415))
                        .runUntil(ofSeconds(3000))
                        .timeline())
                .isEqualTo(expected);
        assertThat(story.finding().evidence()).contains("has stayed at offset 5", "transaction marker");
        assertThat(story.finding().consequences().get(0)).startsWith("The lag is 1 record ");
    }

    @Test
    void theWarningResolvesWhenTheRecordIsConsumedAndTheOutageDoesNotBecomeNormal() {
        story.orders().end(second -> second < 3300 ? WRITTEN.applyAsLong(second) : 7);
        story.group("billing", second -> second < 3000 ? ALL_BUT_THE_LAST.applyAsLong(second) : 6);

        assertThat(story.runUntil(ofSeconds(3600)).changes())
                .containsExactly(
                        warningAt(ofSeconds(1935), PARTITION_STUCK),
                        resolvedAt(ofSeconds(3090)),
                        warningAt(ofSeconds(3435), PARTITION_STUCK));
    }

    @Test
    void aSecondRecordTurnsTheWarningIntoAAlert() {
        story.orders().end(second -> second / 300);
        story.group("billing", ALL_BUT_THE_LAST);

        assertThat(story.runUntil(ofSeconds(2400)).changes())
                .containsExactly(
                        warningAt(ofSeconds(1935), PARTITION_STUCK), criticalAt(ofSeconds(2235), PARTITION_STUCK));
    }

    @Test
    void aConsumerThatHangsOnTheRecordIsNamed() {
        story.group("billing", ALL_BUT_THE_LAST).leavesAt(ofSeconds(2100));
        story.pushingMember("billing").hangsAt(ofSeconds(1800)).position(WRITTEN);

        assertThat(story.runUntil(ofSeconds(2400)).changes())
                .containsExactly(warningAt(ofSeconds(1935), CONSUMER_HUNG));
    }

    @ParameterizedTest
    @CsvSource({"'silence: []'", "'overrides: [{group: billing, max-lag: 5m}]'"})
    void aGroupThatWasOnceIdleBehindAMarkerGetsNoFinding(String rules) {
        story.orders().end(second -> WRITTEN.applyAsLong(second) + (second >= 360 ? 1 : 0));
        story.rules(rules).group("billing", second -> ALL_BUT_THE_LAST.applyAsLong(second) + (second >= 600 ? 1 : 0));

        assertThat(story.runUntil(ofSeconds(3000)).changes()).isEmpty();
    }

    @Test
    void aGroupThatAlwaysStopsBeforeTheMarkerGetsNoFinding() {
        story.orders().end(second -> 2 * WRITTEN.applyAsLong(second));
        story.group("billing", second -> Math.max(0, 2 * WRITTEN.applyAsLong(second) - 1));

        assertThat(story.runUntil(ofSeconds(3000)).changes()).isEmpty();
    }

    @Test
    void reachingTheEndWithinAnOpenTransactionProvesNothing() {
        story.orders().stable(second -> second < 1800 ? 0 : 6);
        story.group("billing", ALL_BUT_THE_LAST);

        assertThat(story.runUntil(ofSeconds(3000)).changes()).isEmpty();
    }

    @Test
    void aPollingConsumerWhosePositionIsAtTheEndHasPassedAMarker() {
        story.group("billing", ALL_BUT_THE_LAST);
        story.pushingMember("billing").position(WRITTEN);

        assertThat(story.runUntil(ofSeconds(3000)).changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1500, warning partition-stuck at 2265 s", "1800, ''"})
    void aConsumerThatAlwaysNeedsFourMinutesGetsTwiceThatTime(int last, String expected) {
        story.group("billing", second -> Math.min(last, Math.max(0, second - 240)) / 300);

        assertThat(story.runUntil(ofSeconds(3000)).timeline()).isEqualTo(expected);
    }

    @Test
    void aGroupThatWasReplacedGetsNoWarning() {
        story.orders().end(second -> Math.min(second, 1500) / 300 + (second >= 1560 ? 1 : 0));
        story.group("a", ALL_BUT_THE_LAST).leavesAt(ofSeconds(1500)).clientId("app");
        story.group("b", second -> second < 1560 ? 5 : 6)
                .exists(second -> second > 1500)
                .leavesAt(NEVER)
                .clientId("app");

        assertThat(story.runUntil(ofSeconds(3000)).changes()).isEmpty();
    }
}
