/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.noCommits;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the warnings about a consumer that makes no progress and has no baseline yet. */
class EarlyWarningsTest {
    private final Story story = new Story();

    /** The consumer calls {@code pause()} for 100 s out of every 150 s. */
    private static long backPressure(long second) {
        return 10 * (second % 150 < 100 ? second / 150 * 150 : second);
    }

    @ParameterizedTest
    @CsvSource({"0, 10", "0, 60", "695, 10", "695, 60"})
    void backPressureGetsNoWarningWheneverTheConsoleStarts(int start, int pushInterval) {
        story.group("billing", EarlyWarningsTest::backPressure);
        story.pushingMember("billing").position(EarlyWarningsTest::backPressure).pushesEvery(ofSeconds(pushInterval));

        assertThat(story.startAt(ofSeconds(start))
                        .runUntil(ofSeconds(start + 900))
                        .changes())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, warning partition-stuck", "false, ''"})
    void aSingleRunWarnsOfAConsumerThatIsStuckBeforeItsFirstCommitInAPartition(
            boolean receivesRecords, String expected) {
        // Without new records, the consumer may have started at the end of the partition.
        story.log("orders", 1).end(steady().stoppingAt(receivesRecords ? NEVER : ofSeconds(100)));
        story.group("billing", steady()).commits("orders", 1, noCommits());

        assertThat(story.examinedEvery(ofSeconds(5))
                        .startAt(ofSeconds(240))
                        .runUntil(ofSeconds(240))
                        .needsSamples())
                .isTrue();
        assertThat(story.runUntil(ofSeconds(300)).verdicts()).isEqualTo(expected);
    }

    @Test
    void backPressureOnOnePartitionGetsNoWarningWithoutPushes() {
        story.group("billing", steady().stalledBetween(ofSeconds(120), ofSeconds(220)))
                .commits("orders", 1, steady());

        assertThat(story.runUntil(ofSeconds(400)).changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 0", "true, 900", "false, 900"})
    void jobsOfFourMinutesGetNoWarning(boolean blocksPolling, int deployed) {
        LongUnaryOperator written = second -> 2 + Math.max(0, second - deployed) / 240;
        LongUnaryOperator done = second -> Math.max(0, second - deployed) / 240;
        story.orders().end(written);
        story.group("jobs", done).exists(second -> second >= deployed);
        story.pushingMember("jobs")
                .position(0, second -> done.applyAsLong(second) + 1, second -> 1)
                .with(Signal.LAST_POLL, second -> blocksPolling ? (second - deployed) % 240 : 0)
                .firstPushAt(ofSeconds(deployed + 30));

        assertThat(story.runUntil(ofSeconds(deployed + 1500)).changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void theFirstRecordsOfARetryTopicGetNoWarning(int fetchedAhead) {
        LongUnaryOperator written = second -> 3 * (Math.max(0, second) / 400);
        LongUnaryOperator read = second -> written.applyAsLong(second - 240);
        story.orders().end(written);
        story.group("retries", read);
        story.pushingMember("retries")
                .position(0, second -> read.applyAsLong(second) + fetchedAhead, second -> 2)
                .with(Signal.RECORDS_CONSUMED, second -> second);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(1500)).changes())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, warning consumer-hung at 285 s", "false, warning partition-stuck at 315 s"})
    void aStandstillThatBeganUnderObservationIsAWarningShortlyBeforeTheDefaultPollInterval(
            boolean hangs, String expected) {
        story.group("billing", steady().stoppingAt(ofSeconds(15)));
        story.pushingMember("billing")
                .position(steady().stoppingAt(ofSeconds(15)))
                .with(Signal.LAST_POLL, second -> hangs ? second - 15 : 0);

        assertThat(story.runUntil(ofSeconds(600)).timeline()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"true, warning consumer-hung", "false, warning partition-stuck"})
    void aSingleRunWarnsOfAShorterStandstill(boolean hangs, String expected) {
        story.group("billing", catchingUpEvery(ofSeconds(15)).stoppingAt(ofSeconds(600)));
        story.pushingMember("billing")
                .position(steady().stoppingAt(ofSeconds(600)))
                .with(Signal.LAST_POLL, second -> hangs ? Math.max(0, second - 600) : 0);

        assertThat(story.startAt(ofSeconds(750)).runUntil(ofSeconds(750)).verdicts())
                .isEqualTo(expected);
    }
}
