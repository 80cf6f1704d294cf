/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.every;
import static dev.clienttelemetry.cli.doctor.Story.pausing;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlowSamplingTest {
    private final Story story = new Story();

    @ParameterizedTest
    @ValueSource(ints = {105, 150, 300, 900})
    void aStopAlertsWithinFourSamples(int period) {
        story.sampledEvery(period).group("billing", until(7200));

        assertThat(story.to(7200).changes()).isEmpty();
        assertThat(story.to(7200 + 4 * period).verdicts()).isEqualTo("critical partition-stuck");
    }

    @Test
    void aStopAlertsIfLongAndShortStepsAlternate() {
        story.group("billing", until(900)).leavesAt(900);

        story.to(900).step(200).to(915).step(5).to(1115).step(200).to(1320);

        assertThat(story.verdicts()).isEqualTo("critical group-empty");
    }

    @ParameterizedTest
    @ValueSource(ints = {105, 150, 255, 450})
    void healthyConsumersDoNotAlert(int period) {
        story.sampledEvery(period).group("steady", second -> 10 * Math.max(0, second - 5));
        story.group("checkpoints", every(300, NEVER)).members(second -> "");

        assertThat(story.to(10_000).changes()).noneMatch(change -> change.contains("critical"));
    }

    @Test
    void repeatedOutagesOfTheClusterDoNotCount() {
        story.away(second -> second > 900 && second < 1800 && second % 300 != 0);
        story.group("billing", pausing(900, 1815));

        assertThat(story.to(2000).changes()).isEmpty();
    }
}
