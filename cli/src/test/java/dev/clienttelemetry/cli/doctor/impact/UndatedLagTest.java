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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a console that restarts during a warning, and cannot look up the age of the unconsumed records. */
class UndatedLagTest {
    private static final long SLOWS_DOWN = 3600;

    /** Returns the story of a sink that commits every ten minutes and has become too slow, up to the restart. */
    private static Story restarted(long restart, int rateAfterRestart) throws IOException {
        Offsets position = second -> 10 * Math.min(second, SLOWS_DOWN)
                + 5 * Math.max(0, Math.min(second, restart) - SLOWS_DOWN)
                + rateAfterRestart * Math.max(0, second - restart);
        Story story = new Story().rules("rules: {lag-grows: {critical-lag-seconds: 7200}}");
        story.group("sink", second -> position.applyAsLong(second - second % 600));
        story.pushingMember("sink").position(0, position, second -> 10 * second - position.applyAsLong(second));
        assertThat(story.runUntil(ofSeconds(restart)).verdicts()).isEqualTo("warning lag-grows");
        story.orders().withoutLookups();
        return story.restartAt(ofSeconds(restart + 15));
    }

    /** In the second case, a commit soon lowers the lag below that of the restart. */
    @ParameterizedTest
    @ValueSource(longs = {5430, 5850})
    void theWarningStaysWhileTheLagGrows(long restart) throws IOException {
        assertThat(restarted(restart, 5).runUntil(ofSeconds(restart + 500)).changes())
                .noneMatch(FindingChange::isResolved);
    }

    @Test
    void theWarningResolvesIfTheConsumerCatchesUp() throws IOException {
        assertThat(restarted(5430, 15).runUntil(ofSeconds(7230)).verdicts()).isEmpty();
    }
}
