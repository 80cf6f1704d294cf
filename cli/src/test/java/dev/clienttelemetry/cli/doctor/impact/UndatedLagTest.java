/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.FindingChange;
import dev.clienttelemetry.cli.doctor.Offsets;
import dev.clienttelemetry.cli.doctor.Story;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests a console that restarts during a warning, and cannot look up the age of the unconsumed records. */
class UndatedLagTest {
    private static final long SLOWS_DOWN = 3600;
    private static final long RESTART = 5430;

    /** Returns the story of a sink that commits every ten minutes and has become too slow, up to the restart. */
    private static Story restarted(int rateAfterRestart) throws IOException {
        Offsets position = second -> 10 * Math.min(second, SLOWS_DOWN)
                + 5 * Math.max(0, Math.min(second, RESTART) - SLOWS_DOWN)
                + rateAfterRestart * Math.max(0, second - RESTART);
        Story story = new Story().rules("rules: {lag-grows: {critical-lag-seconds: 7200}}");
        story.group("sink", second -> position.applyAsLong(second - second % 600));
        story.pushingMember("sink").position(0, position, second -> 10 * second - position.applyAsLong(second));
        assertThat(story.runUntil(ofSeconds(RESTART)).verdicts()).isEqualTo("warning lag-grows");
        story.orders().withoutLookups();
        return story.restartAt(ofSeconds(RESTART + 15));
    }

    @Test
    void theWarningStaysWhileTheLagGrows() throws IOException {
        assertThat(restarted(5).runUntil(ofSeconds(RESTART + 500)).changes()).noneMatch(FindingChange::isResolved);
    }

    @Test
    void theWarningResolvesIfTheConsumerCatchesUp() throws IOException {
        assertThat(restarted(15).runUntil(ofSeconds(RESTART + 1800)).verdicts()).isEmpty();
    }
}
