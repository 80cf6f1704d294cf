/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RereadingTest {
    private final Story story = new Story();
    /** Returns the records that a consumer counts again if it retries everything since a fault, at a fixed interval. */
    private static long repeated(long secondsSinceFault, int interval) {
        long retries = Math.max(0, secondsSinceFault) / interval;
        return 10L * interval * retries * (retries + 1) / 2;
    }

    @ParameterizedTest
    @CsvSource({"1, critical partition-stuck", "30, critical partition-stuck", "3600, critical no-commits"})
    void aConsumerThatRepeatedlyReadsToTheEndIsStuck(int interval, String expected) {
        story.group("billing", steady().stoppingAt(ofSeconds(900)));
        story.pushingMember("billing")
                .position(second -> 10 * second - 5)
                .with(Signal.RECORDS_CONSUMED, second -> 10 * second + repeated(second - 900, interval));

        assertThat(story.runUntil(ofSeconds(1200)).verdicts()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"50, 1, seeking back", "50, 0, pause()", "0, 1, pause()"})
    void aConsumerThatCountsRecordsAtAFixedPositionIsStuck(int ahead, int rate, String remedy) {
        story.group("billing", steady().stoppingAt(ofSeconds(0)));
        story.pushingMember("billing").position(second -> ahead).with(Signal.RECORDS_CONSUMED, second -> rate * second);

        assertThat(story.runUntil(ofSeconds(345)).verdicts()).isEqualTo("warning partition-stuck");
        assertThat(story.finding().remedy()).contains(remedy);
    }

    @Test
    void theFindingKeepsNamingTheStuckPartitionWhileAnotherOneMakesProgress() {
        story.group("billing", steady().stoppingAt(ofSeconds(900))).commits("orders", 1, second -> 10 * (second - 20));
        story.pushingMember("billing")
                .position(0, second -> 10 * second, second -> 0)
                .position(1, second -> 10 * second, second -> 0)
                .with(Signal.RECORDS_CONSUMED, second -> 20 * second + repeated(second - 900, 10));

        for (int second = 1080; second <= 1800; second += 15) {
            assertThat(story.runUntil(ofSeconds(second)).verdicts()).isEqualTo("critical partition-stuck");
            assertThat(story.finding().evidence()).startsWith("orders-0 has stayed at offset 9000");
        }
    }

    @Test
    void anUnverifiedPushOnlyWarns() {
        story.group("billing", steady().stoppingAt(ofSeconds(0))).withoutMembers();
        story.client("billing")
                .group("billing", second -> "forged")
                .position(second -> 50)
                .with(Signal.RECORDS_CONSUMED, second -> second);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(345)).verdicts())
                .isEqualTo("warning partition-stuck");
        assertThat(story.finding().remedy()).contains("seeking back");
    }

    @ParameterizedTest
    @CsvSource({"33, 0, warning partition-stuck", "32, 0, advice no-commits", "33, 1, advice partition-stuck"})
    void anEarlyWarningNeedsASurplusOfHalfTheUncommittedRecordsAndAnExactCount(int rate, int lag, String expected) {
        story.group("billing", steady().stoppingAt(ofSeconds(0)));
        story.pushingMember("billing")
                .position(0, second -> 10 * second - 5, second -> lag)
                .with(Signal.RECORDS_CONSUMED, second -> rate * second);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(345)).verdicts())
                .isEqualTo(expected);
    }
}
