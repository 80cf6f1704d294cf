/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class SlowSamplingTest {
    private final Story story = new Story();

    @ParameterizedTest
    @ValueSource(ints = {105, 150, 300, 900})
    void aStopAlertsWithinFourSamples(int period) {
        story.sampledEvery(ofSeconds(period)).group("billing", steady().stoppingAt(ofSeconds(7200)));

        assertThat(story.runUntil(ofSeconds(7200)).changes()).isEmpty();
        assertThat(story.runUntil(ofSeconds(7200 + 4 * period)).verdicts()).isEqualTo("critical partition-stuck");
    }

    @Test
    void aStopAlertsIfLongAndShortStepsAlternate() {
        story.group("billing", steady().stoppingAt(ofSeconds(900))).leavesAt(ofSeconds(900));

        story.runUntil(ofSeconds(900))
                .examinedEvery(ofSeconds(200))
                .runUntil(ofSeconds(915))
                .examinedEvery(ofSeconds(5))
                .runUntil(ofSeconds(1115))
                .examinedEvery(ofSeconds(200))
                .runUntil(ofSeconds(1320));

        assertThat(story.verdicts()).isEqualTo("critical group-empty");
    }

    @ParameterizedTest
    @ValueSource(ints = {105, 150, 255, 450})
    void healthyConsumersDoNotAlert(int period) {
        story.sampledEvery(ofSeconds(period)).group("steady", second -> 10 * Math.max(0, second - 5));
        story.group("checkpoints", catchingUpEvery(ofSeconds(300))).withoutMembers();

        assertThat(story.runUntil(ofSeconds(10_000)).changes()).noneMatch(FindingChange::isCritical);
    }

    @Test
    void repeatedOutagesOfTheClusterDoNotCount() {
        story.adminUnavailable(second -> second > 900 && second < 1800 && second % 300 != 0);
        story.group("billing", steady().stalledBetween(ofSeconds(900), ofSeconds(1815)));

        assertThat(story.runUntil(ofSeconds(2000)).changes()).isEmpty();
    }
}
