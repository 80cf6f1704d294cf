/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.finding.Rule.OFFSETS_RESET;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaceTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({"95, false", "94, true"})
    void aConsumerIsFasterThanItsInputOnlyByAClearMargin(int written, boolean expected) {
        assertThat(new Pace(written, 100, 0, false).isFasterThanInput()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"940, warning lag-grows", "950, advice lag-grows"})
    void aConsumerKeepsUpWith95PercentOfWhatArrives(int rate, String expected) {
        story.orders().end(second -> 1000 * second);
        story.group("billing", second -> 500_000 + rate * (second - 600));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(690)).verdicts())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"5, 120, advice", "5, 125, warning", "30, 160, advice", "30, 190, warning"})
    void aRateNeedsThreeCommitsOver20Seconds(int step, int now, String severity) {
        story.examinedEvery(ofSeconds(step)).group("billing", second -> second);

        assertThat(story.startAt(ofSeconds(100)).runUntil(ofSeconds(now)).verdicts())
                .isEqualTo(severity + " lag-grows");
    }

    @Test
    void thePartitionsOfOneConsumerAreMeasuredTogether() {
        story.group("billing", second -> 5000 + 5 * (second - 600))
                .commits("orders", 1, second -> 3000 + 20 * (second - 600));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(690)).verdicts())
                .isEmpty();
    }

    @Test
    void anOffsetResetIsNotSlowConsumption() {
        story.group("billing", second -> second <= 615 ? 10 * second : 10 * second - 3000);

        assertThat(story.startAt(ofSeconds(570)).runUntil(ofSeconds(690)).changes())
                .containsExactly(warningAt(ofSeconds(630), OFFSETS_RESET));
    }

    @Test
    void aPushedPositionCountsFromTheLogStart() {
        story.orders().start(second -> 2 * second);
        story.client("cache")
                .position(second -> 3 * second)
                .firstPushAt(ofSeconds(0))
                .pushesEvery(ofSeconds(15));

        assertThat(story.startAt(ofSeconds(300))
                        .runUntil(ofSeconds(360))
                        .finding()
                        .evidence())
                .contains("is consuming 5 records/s");
    }
}
