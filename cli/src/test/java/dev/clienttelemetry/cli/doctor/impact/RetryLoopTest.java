/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.FindingChange;
import dev.clienttelemetry.cli.doctor.Offsets;
import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Generates consumers that keep seeking back to one record, and healthy ones whose pushes look similar. */
class RetryLoopTest {
    private static final int FAULT = 900;
    private static final int END = 2400;
    private static final int MAX_POLL_RECORDS = 500;

    private final Story story = new Story();

    static IntStream seeds() {
        return IntStream.range(0, 60);
    }

    private static int pick(SplittableRandom random, int... values) {
        return values[random.nextInt(values.length)];
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("extended")
    void aRetriedRecordAlertsPromptlyAndOnlyOnce(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int rate = pick(random, 1, 5, 100);
        int otherRate = pick(random, 0, 5, 200);
        int backOff = pick(random, 1, 5, 30);
        int lastWrite = pick(random, FAULT + 5, END, END);
        LongUnaryOperator end = second -> rate * Math.min(second, lastWrite);
        long pill = end.applyAsLong(FAULT);
        long[] positions = new long[END + 1];
        long[] consumed = new long[END + 1];
        for (int second = 1; second <= END; second++) {
            boolean polls = second <= FAULT || second % backOff == 0;
            long from = Math.min(positions[second - 1], pill);
            long to = Math.min(end.applyAsLong(second), from + MAX_POLL_RECORDS - random.nextInt(otherRate + 1));
            positions[second] = polls ? to : positions[second - 1];
            consumed[second] = consumed[second - 1] + otherRate + (polls ? to - from : 0);
        }
        LongUnaryOperator other = second -> otherRate * second;
        story.orders().end(end);
        story.log("orders", 1).end(other);
        story.group("billing", second -> Math.min(pill, end.applyAsLong(second)))
                .commits("orders", 1, other);
        story.pushingMember("billing")
                .firstPushAt(ofSeconds(random.nextInt(60)))
                .pushesEvery(ofSeconds(pick(random, 10, 60, 60)))
                .position(
                        0,
                        second -> positions[(int) second],
                        second -> end.applyAsLong(second <= FAULT ? second : second - second % backOff)
                                - positions[(int) second])
                .position(1, other, second -> 0)
                .with(Signal.RECORDS_CONSUMED, second -> consumed[(int) second]);

        story.runUntil(ofSeconds(END));

        assertThat(story.changes())
                .singleElement()
                .matches(change -> change.time().toSeconds() <= FAULT + 200);
        assertThat(story.verdicts()).isEqualTo("critical partition-stuck");
        assertThat(story.finding().offset()).isEqualTo(pill);
    }

    @Test
    void aJitteringPositionDoesNotEndAnAlertEvenWithoutACountOfRecords() {
        LongUnaryOperator position =
                second -> Math.min(10 * second, 10 * FAULT + 100 + (second < 1200 ? 0 : second / 60 % 4));
        story.group("billing", steady().stoppingAt(ofSeconds(FAULT)));
        story.pushingMember("billing").position(0, position, second -> 10 * second - position.applyAsLong(second));

        assertThat(story.runUntil(ofSeconds(END)).timeline()).isEqualTo("critical partition-stuck at 1050 s");
    }

    @Test
    void anAlertNamesTheMissingCommitsIfTheConsumerMovesOnWithoutCommitting() {
        LongUnaryOperator position = steady().stalledBetween(ofSeconds(FAULT), ofSeconds(1500));
        story.group("billing", steady().stoppingAt(ofSeconds(FAULT)));
        story.pushingMember("billing").position(position).with(Signal.RECORDS_CONSUMED, position::applyAsLong);

        assertThat(story.runUntil(ofSeconds(1500)).verdicts()).isEqualTo("critical partition-stuck");
        assertThat(story.runUntil(ofSeconds(1700)).verdicts()).isEqualTo("critical no-commits");
    }

    /**
     * A Java consumer counts the records of a fetch only when it has consumed all of them. Here and in the next test, the console
     * starts after the last commit, so the position counts as progress.
     */
    @ParameterizedTest
    @ValueSource(ints = {400, 700, 1000, 2500, 5000})
    void largeFetchesDoNotLookLikeRetries(int fetch) {
        Offsets position = second -> Math.max(0, 10 * second - fetch);
        story.startAt(ofSeconds(FAULT)).group("billing", position.stoppingAt(ofSeconds(FAULT)));
        story.pushingMember("billing")
                .position(0, position, second -> fetch)
                .with(Signal.RECORDS_CONSUMED, second -> position.applyAsLong(second) / fetch * fetch);

        assertThat(story.runUntil(ofSeconds(END)).changes()).noneMatch(FindingChange::isCritical);
    }

    @ParameterizedTest
    @ValueSource(ints = {1020, 1080, 1500})
    void retentionDoesNotLookLikeARetry(int deletion) {
        LongUnaryOperator start = second -> second < deletion ? 0 : 5000;
        story.startAt(ofSeconds(FAULT)).orders().start(start);
        story.group("billing", steady().stoppingAt(ofSeconds(FAULT)));
        story.pushingMember("billing")
                .position(second -> 10 * second - 5 - start.applyAsLong(second))
                .with(Signal.RECORDS_CONSUMED, second -> 10 * second);

        assertThat(story.runUntil(ofSeconds(END)).changes()).noneMatch(FindingChange::isCritical);
    }

    @Test
    void largeFetchesOfAnotherPartitionDoNotMakeAbortedRecordsLookRetried() {
        LongUnaryOperator end = steady().stoppingAt(ofSeconds(FAULT + 1));
        story.orders().end(end);
        story.group("billing", steady().stoppingAt(ofSeconds(FAULT))).commits("orders", 1, steady());
        story.pushingMember("billing")
                .position(end)
                .position(1, steady(), second -> 50)
                .with(Signal.RECORDS_CONSUMED, second -> end.applyAsLong(second) + 10 * second - 10 * second % 650);

        assertThat(story.runUntil(ofSeconds(END)).changes()).noneMatch(FindingChange::isCritical);
    }
}
