/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.FindingChange.criticalAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.resolvedAt;
import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.finding.Rule.GROUP_EMPTY;
import static dev.clienttelemetry.cli.finding.Rule.PARTITION_STUCK;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.Load;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClockStepTest {
    private static final long DAY = 86_400;

    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({
        "86400, 900, 900, false",
        "86400, 900, 900, true",
        "86400, 0, 900, false",
        "86400, 0, 900, true",
        "-86400, 600, 900, false",
        "-86400, 915, 99999, true",
        "600, 600, 900, false",
        "600, 600, 900, true"
    })
    void aConsumerThatStopsAfterAClockStepStillAlerts(long ahead, long from, long to, boolean restart)
            throws IOException {
        story.clockAhead(second -> second >= from && second <= to ? ahead : 0);
        story.group("billing", steady().stoppingAt(ofSeconds(1200))).leavesAt(ofSeconds(1200));
        story.group("slow-commits", catchingUpEvery(ofSeconds(300)));

        story.runUntil(ofSeconds(900));

        assertThat((restart ? story.restartAt(ofSeconds(915)) : story)
                        .runUntil(ofSeconds(1500))
                        .changes())
                .containsExactly(criticalAt(ofSeconds(1350), GROUP_EMPTY));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStandaloneConsumerAlertsAfterAStep(boolean restart) throws IOException {
        story.clockAhead(second -> second <= 900 ? DAY : 0)
                .client("cache")
                .position(steady().stoppingAt(ofSeconds(1500)));

        story.runUntil(ofSeconds(900));

        assertThat((restart ? story.restartAt(ofSeconds(915)) : story)
                        .runUntil(ofSeconds(1800))
                        .verdicts())
                .isEqualTo("critical partition-stuck");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFindingThatStartedInTheFutureStaysCriticalUntilItRecovers(boolean restart) throws IOException {
        story.clockAhead(second -> second <= 1200 ? DAY : 0)
                .group("billing", steady().stalledBetween(ofSeconds(900), ofSeconds(1500)));

        story.runUntil(ofSeconds(1200));

        assertThat((restart ? story.restartAt(ofSeconds(1215)) : story)
                        .runUntil(ofSeconds(1800))
                        .changes())
                .containsExactly(criticalAt(ofSeconds(1050), PARTITION_STUCK), resolvedAt(ofSeconds(1590)));
        assertThat(story.diagnosis().resolved().get(0).start()).isEqualTo(Instant.ofEpochMilli(Story.ms(1215)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachStepIsLoggedOnce(boolean restart) throws IOException {
        story.clockAhead(second -> second == 60 ? DAY : 0).group("billing", steady());

        story.runUntil(ofSeconds(60));
        (restart ? story.restartAt(ofSeconds(75)) : story)
                .runUntil(ofSeconds(120))
                .restartAt(ofSeconds(135))
                .runUntil(ofSeconds(180));

        assertThat(story.logged()).hasSize(2);
        assertThat(story.logged().get(0)).contains("stepped forward by about 24 h");
        assertThat(story.logged().get(1)).contains("stepped back by about 23 h");
    }

    @Test
    void aClockStepDoesNotCountAsTimeLag() {
        story.rules("overrides: [{group: billing, max-lag: 5m}]").clockAhead(second -> second == 900 ? DAY : 0);
        story.group("billing", second -> 10 * Math.max(0, second - 20));

        assertThat(story.runUntil(ofSeconds(1500)).changes()).isEmpty();
    }

    @Test
    void aStepDuringAnOutageResolvesNothing() {
        story.clockAhead(second -> second == 1260 ? DAY : 0).adminUnavailable(second -> second > 1200 && second < 1400);
        story.group("billing", steady().stoppingAt(ofSeconds(900)));

        assertThat(story.runUntil(ofSeconds(1800)).changes())
                .containsExactly(criticalAt(ofSeconds(1050), PARTITION_STUCK));
    }

    @Test
    void theChartsOfApplicationsContinue() {
        story.clockAhead(second -> second == 60 ? DAY : 0).group("billing", steady());

        List<Load> history = story.runUntil(ofSeconds(150))
                .snapshot()
                .applications()
                .values()
                .iterator()
                .next()
                .history();

        assertThat(history.get(history.size() - 1).timeMs()).isEqualTo(Story.ms(150));
    }
}
