/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.fleet.Signal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionRiskTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({"1, advice lag-grows", "2, critical retention-risk"})
    void oneDeletedOffsetMayBeAMarker(int deleted, String expected) {
        story.orders().start(second -> 1000 + deleted);
        story.group("billing", steady().stoppingAt(ofSeconds(100)));

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(315)).verdicts())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"51, advice lag-grows", "52, critical retention-risk"})
    void theLogStartMayBeOneMarkerAndOneAutoCommitAhead(int passed, String expected) {
        story.orders().start(second -> 10 * (second - 300) + (second < 330 ? 0 : passed));
        story.group("billing", second -> 10 * (second - 300));

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(345)).verdicts())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"750, warning retention-risk", "751, advice lag-grows"})
    void aLagOf80PercentOfTheRetainedRecordsIsARisk(int headroom, String expected) {
        story.orders().start(second -> 10 * (second - 300) - headroom);
        story.group("billing", second -> 10 * (second - 300));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(645)).verdicts())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "374000, warning retention-risk",
        "376000, advice lag-grows",
        "90000, warning retention-risk",
        "soon, advice lag-grows"
    })
    void aLagOf80PercentOfTheRetentionTimeIsARisk(String retentionMs, String expected) {
        story.config("retention.ms", retentionMs).group("billing", second -> 10 * (second - 300));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(645)).verdicts())
                .isEqualTo(expected);
    }

    @Test
    void thereIsNoRiskWhileTheLogStartOffsetDoesNotAdvance() {
        story.orders().start(second -> 3000);
        story.group("billing", second -> 10 * (second - 300));

        assertThat(story.startAt(ofSeconds(600)).runUntil(ofSeconds(645)).verdicts())
                .isEqualTo("advice lag-grows");
    }

    @Test
    void kafkaStreamsDeletesTheRecordsOfItsRepartitionTopicsItself() {
        story.log("app-repartition", 0).start(second -> 2000);
        story.group("app", steady()).commits("app-repartition", 0, steady().stoppingAt(ofSeconds(100)));

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(300)).changes())
                .isEmpty();
    }

    @Test
    void lostDataNeedsNoCauseAndIsStatedOnce() {
        story.orders().start(second -> 2000);
        story.group("billing", steady().stoppingAt(ofSeconds(100)));
        story.pushingMember("billing").with(Signal.FETCH_THROTTLE, second -> 500);

        assertThat(story.startAt(ofSeconds(300)).runUntil(ofSeconds(300)).verdicts())
                .isEqualTo("critical retention-risk");
        assertThat(story.finding().evidence()).contains("1,000 records");
        assertThat(story.finding().consequences()).hasSize(1);
        assertThat(story.finding().remedy()).contains("retention.ms");
    }
}
