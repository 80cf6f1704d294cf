/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.FindingChange;
import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.AlertLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what becomes normal over days and weeks, and what does not. Samples are 90 s apart. */
@Tag("extended")
class LearnedLimitsTest {
    private static final long MINUTE = 60;
    private static final long HOUR = 3600;
    private static final long DAY = 86_400;

    private final Story story = new Story().examinedEvery(ofSeconds(90));

    /** Returns the second at which each page began. A change of its rule is not a new page. */
    private List<Long> alerts() {
        List<Long> starts = new ArrayList<>();
        boolean critical = false;
        for (FindingChange change : story.changes()) {
            if (!critical && change.isCritical()) {
                starts.add(change.time().toSeconds());
            }
            critical = change.isCritical();
        }
        return starts;
    }

    private AlertLimit stallLimit() {
        return story.diagnosis().signals().get("billing").get(0).stall().limit();
    }

    /** Returns end offsets whose rate is lowest at midnight, and five times as high at noon. */
    private static long daily(long second, double mean) {
        return (long) (mean * (second - DAY / (3 * Math.PI) * Math.sin(2 * Math.PI * second / DAY)));
    }

    @Test
    void aSinkThatCommitsAfterANumberOfRecordsAlertsOnlyWhileLearningAndIfItGetsStuck() {
        Story.Consumers group = story.group("billing", second -> 0);
        for (int partition = 0; partition < 3; partition++) {
            double rate = 12.0 / (partition + 2);
            long stuck = partition == 0 ? 5 * DAY + 12 * HOUR : Long.MAX_VALUE;
            story.log("orders", partition).end(second -> daily(second, rate));
            group.commits("orders", partition, second -> daily(Math.min(second, stuck), rate) / 10_000 * 10_000);
        }

        story.runUntil(ofDays(5).plusHours(16));

        assertThat(alerts())
                .filteredOn(second -> second > 2 * DAY)
                .singleElement()
                .matches(second -> second > 5 * DAY + 12 * HOUR);
        assertThat(story.verdicts()).isEqualTo("critical partition-stuck");
    }

    @Test
    void anAlertThatBeganWhileLearningEndsEvenIfThePartitionsNeverCatchUpTogether() {
        Story.Consumers group = story.group("billing", second -> 0);
        for (int partition = 0; partition < 6; partition++) {
            long phase = partition * 20 * MINUTE;
            group.commits("orders", partition, second -> 10 * Math.max(0, second - (second + phase) % (2 * HOUR)));
        }

        assertThat(story.startAt(ofHours(2).plusSeconds(90))
                        .runUntil(ofHours(3))
                        .verdicts())
                .startsWith("critical");
        assertThat(story.runUntil(ofHours(8)).verdicts()).isEmpty();
    }

    @Test
    void anHourlyJobThatNoLongerKeepsUpAlerts() {
        // Each run has ten minutes. From the tenth hour on, it consumes only two thirds of an hour's records.
        story.group("billing", second -> {
                    double runs = Math.floorDiv(second, HOUR) + Math.min(1, second % HOUR / 600.0);
                    return (long) (36_000 * Math.max(0, runs - 1 - Math.max(0, runs - 10) / 3));
                })
                .members(second -> second % HOUR <= 600 ? List.of(member("worker" + second / HOUR)) : List.of());

        story.runUntil(ofHours(20));

        assertThat(alerts())
                .as(story.changes().toString())
                .filteredOn(second -> second > 3 * HOUR)
                .singleElement()
                .matches(second -> second > 10 * HOUR && second < 15 * HOUR);
        assertThat(story.verdicts()).startsWith("critical");
    }

    @Test
    void theThirdSlowdownInNineDaysAlertsLikeTheFirst() {
        long[] starts = {DAY + 10 * HOUR, 4 * DAY + 15 * HOUR, 8 * DAY + 13 * HOUR};
        // The consumer processes half of its input for two hours, and catches up in the third.
        story.group(
                "billing",
                second -> 10 * second
                        - LongStream.of(starts)
                                .map(start ->
                                        Math.max(0, Math.min(5 * (second - start), 10 * (start + 3 * HOUR - second))))
                                .sum());

        story.runUntil(ofDays(9));

        assertThat(alerts()).containsExactly(starts[0] + 21 * MINUTE, starts[1] + 21 * MINUTE, starts[2] + 21 * MINUTE);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, 9})
    void oneOutageDoesNotRaiseTheLimitForLaterDaysHoweverLongItIs(int days) {
        story.group("billing", steady().stalledBetween(ofDays(1), ofDays(1).plusDays(days)));
        story.runUntil(ofSeconds((days + 2) * DAY));

        for (long second = (days + 2) * DAY; second <= 16 * DAY; second += 6 * HOUR) {
            story.runUntil(ofSeconds(second));
            assertThat(stallLimit().ms()).as("day %d", second / DAY).isEqualTo(120_000);
        }
        assertThat(alerts()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"4, 30", "4, 100", "14, 200"})
    void aRelapseAfterALongOutageAlertsAsQuicklyAsTheOutage(long hours, long minutesLater) {
        long repaired = DAY + hours * HOUR;
        long relapse = repaired + minutesLater * MINUTE;
        story.group(
                "billing",
                steady().stalledBetween(ofDays(1), ofSeconds(repaired)).stoppingAt(ofSeconds(relapse)));

        story.runUntil(ofSeconds(relapse).plusMinutes(10));

        assertThat(alerts()).hasSize(2).last().matches(second -> second - relapse < 5 * MINUTE);
    }

    /** This is a documented limit: such stalls look like the cycle of a periodic consumer. */
    @Test
    void aConsumerThatIsStuckForEightOfEveryNineMinutesStopsAlerting() {
        story.examinedEvery(ofSeconds(30))
                .group("billing", second -> 10 * (second < 3 * HOUR ? second : second - second % (9 * MINUTE)));

        story.runUntil(ofHours(6));

        assertThat(alerts()).hasSize(2).allMatch(second -> second < 3 * HOUR + 20 * MINUTE);
        assertThat(story.verdicts()).isEmpty();
    }

    @Test
    void theHistoryDescribesTheOutageAndNotTheRecovery() {
        // After an outage of 20 minutes, the consumer catches up at twice the produce rate.
        story.examinedEvery(ofSeconds(15))
                .group("billing", second -> 10 * Math.min(second, Math.max(HOUR, 2 * second - HOUR - 40 * MINUTE)));

        story.runUntil(ofHours(2));

        assertThat(story.diagnosis().resolved()).singleElement().satisfies(finding -> assertThat(finding.evidence())
                .contains("has stayed at offset"));
    }

    @Test
    void aNightlyPauseBecomesNormalAtThatTimeOfDayOnly() throws IOException {
        story.group("billing", second -> second % DAY / HOUR == 2 ? 10 * (second - second % HOUR) : 10 * second);

        story.runUntil(ofDays(2))
                .restartAt(ofDays(2).plusSeconds(90))
                .runUntil(ofDays(3).plusHours(2));
        assertThat(stallLimit().origin()).isEqualTo("twice the usual peak at this time of day");
        story.runUntil(ofDays(3).plusHours(12));
        assertThat(stallLimit().ms()).isEqualTo(120_000);
        assertThat(alerts()).extracting(second -> second / DAY).containsExactly(0L, 1L);
    }

    @Test
    void aNightlyJobThatCouldNotAlertInItsFirstTwoCyclesDoesNotAlertInTheThird() {
        story.group("billing", catchingUpEvery(ofDays(1))).withoutMembers();

        assertThat(story.runUntil(ofDays(4)).changes()).isEmpty();
    }

    @Test
    void aWeekendPauseBecomesNormalAfterTwoWeeks() {
        long week = 7 * DAY;
        story.group("billing", second -> 10 * Math.min(second, second / week * week + 5 * DAY));

        story.runUntil(ofSeconds(2 * week).plusDays(6));

        assertThat(stallLimit().origin()).isEqualTo("twice the usual peak at this time of the week");
        assertThat(alerts()).extracting(second -> second / DAY).containsExactly(5L, 12L);
    }

    @Test
    void hoursInWhichTheConsoleWasDownDoNotLowerTheLimit() throws IOException {
        story.group("billing", catchingUpEvery(ofMinutes(30)));

        int whileLearning = story.runUntil(ofHours(3)).changes().size();
        story.restartAt(ofHours(20)).runUntil(ofDays(1));

        assertThat(story.changes()).hasSize(whileLearning);
    }

    @ParameterizedTest
    @CsvSource({"5, 1, advice lag-grows", "15, 26, ''"})
    void aDelayThatAReleaseAddsAlertsOnceUntilItHasBecomeNormal(long minutes, long hours, String afterwards) {
        story.group("billing", second -> 10 * Math.max(Math.min(second, DAY), second - minutes * MINUTE));

        assertThat(story.runUntil(ofDays(1).plusHours(hours)).verdicts()).isEqualTo(afterwards);
        story.runUntil(ofDays(3));

        assertThat(alerts()).hasSize(1);
    }

    @Test
    void aShortStallThatAlertedTwiceIsNormalForFifteenDays() {
        story.group(
                "billing",
                steady().stalledBetween(ofHours(5), ofHours(5).plusSeconds(450))
                        .stalledBetween(ofHours(15), ofHours(15).plusSeconds(450))
                        .stalledBetween(ofHours(30), ofHours(30).plusSeconds(450)));

        story.runUntil(ofDays(2));
        assertThat(alerts()).hasSize(2);
        assertThat(stallLimit().origin()).contains("short interruption");
        story.runUntil(ofDays(17));
        assertThat(stallLimit().ms()).isEqualTo(120_000);
    }
}
