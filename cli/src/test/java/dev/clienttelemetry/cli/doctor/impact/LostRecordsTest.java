/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import java.io.IOException;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LostRecordsTest {
    private final Story story = new Story();

    @ParameterizedTest
    @CsvSource({"15, 35, 0", "15, 51, 0", "5, 51, 0", "60, 51, 0", "15, 51, 600"})
    void anApplicationMayDeleteRecordsBeforeItsAutoCommit(int step, int uncommitted, int first) {
        story.orders().start(second -> Math.max(0, 10 * second - 20));
        story.group("billing", second -> Math.max(0, 10 * second - 20 - uncommitted));

        assertThat(story.examinedEvery(ofSeconds(step))
                        .startAt(ofSeconds(first))
                        .runUntil(ofSeconds(1200))
                        .changes())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {25, 200, 1000})
    void anApplicationThatDeletesRecordsMayDrainABacklogAfterADeployment(int rate) {
        LongUnaryOperator position =
                second -> second <= 600 ? 10 * second : Math.min(10 * second, 6000 + rate * Math.max(0, second - 686));
        story.orders().start(position);
        story.group("billing", second -> position.applyAsLong(Math.max(0, second - 5)));

        assertThat(story.runUntil(ofSeconds(1200)).timeline()).isEmpty();
    }

    @Test
    void anApplicationMayCrashBetweenADeletionAndItsCommit() {
        story.orders().start(second -> Math.max(0, 10 * Math.min(second, 604) - 20));
        story.group("billing", second -> Math.max(0, 10 * Math.min(second, 600) - 20));

        assertThat(story.runUntil(ofSeconds(1500)).timeline()).isEqualTo("critical partition-stuck at 735 s");
        assertThat(story.finding().consequences()).noneMatch(each -> each.contains("deleted at least"));
    }

    @Test
    void anApplicationThatDeletesRecordsMayProcessBursts() {
        story.orders()
                .end(second -> 1000 * ((second + 2) / 300))
                .start(second -> Math.max(0, 1000 * (second / 300) - (second % 300 == 0 ? 100 : 0)));
        story.group("billing", second -> 1000 * Math.max(0, (second - 5) / 300));

        assertThat(story.runUntil(ofSeconds(1500)).changes()).isEmpty();
    }

    /** Every five minutes, retention overtakes the consumer, which reads two records a second, by 2,400 records. */
    private static long overtaken(long second) {
        long checks = Math.max(0, (second - 20) / 300);
        return 3000 * checks + 2 * Math.min(300, second - 300 * checks);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void repeatedLossesAreAddedUp(boolean restart) throws IOException {
        story.orders().start(second -> 3000 * (second / 300)).end(second -> 10 * second + 50_000);
        story.group("billing", LostRecordsTest::overtaken);

        story.runUntil(ofSeconds(1000));
        (restart ? story.restartAt(ofSeconds(1005)) : story).runUntil(ofSeconds(1600));

        assertThat(story.verdicts()).isEqualTo("critical retention-risk");
        assertThat(story.finding().evidence()).contains("12,000 records");
    }

    @Test
    void theLossesOfAllPartitionsAreAddedUp() {
        story.orders().start(second -> 3000 * (second / 300)).end(second -> 10 * second + 50_000);
        story.log("orders", 1).start(second -> 3000 * (second / 300)).end(second -> 10 * second + 50_000);
        story.group("billing", LostRecordsTest::overtaken).commits("orders", 1, LostRecordsTest::overtaken);

        assertThat(story.runUntil(ofSeconds(700)).finding().evidence()).contains("9,600 records in 2 partitions");
    }

    @Test
    void aLossIsReportedIfTheConsumerThenResetsToTheEnd() {
        story.orders().start(second -> second < 300 ? 0 : 2000).end(second -> 10 * second + 50_000);
        story.group("billing", second -> second <= 300 ? second : 10 * second + 50_000);

        assertThat(story.runUntil(ofSeconds(400)).verdicts()).isEqualTo("critical retention-risk");
        assertThat(story.finding().evidence()).contains("1,700 records");
    }

    @Test
    void theFindingResolvesAfterTheLossesHaveEnded() {
        story.orders().start(second -> second < 300 ? 0 : 2000);
        story.group("billing", second -> second < 330 ? second : 10 * second);

        assertThat(story.runUntil(ofSeconds(400)).verdicts()).isEqualTo("critical retention-risk");
        assertThat(story.runUntil(ofSeconds(1200)).verdicts()).isEmpty();
    }
}
