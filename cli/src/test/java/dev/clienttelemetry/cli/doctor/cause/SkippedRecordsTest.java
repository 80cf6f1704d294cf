/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import static dev.clienttelemetry.cli.doctor.GroupMember.idleMember;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The partition {@code orders-1} is added at the second 900, and the group is assigned it at the second 1140. */
class SkippedRecordsTest {
    private static final long ADDED = 900;
    private static final long ASSIGNED = 1140;

    private final Story story = new Story();
    private final Story.Consumers group = story.group("billing", steady())
            .commits("orders", 1, second -> second < ASSIGNED ? -1 : added(second))
            .members(second ->
                    second < ASSIGNED ? List.of(member("worker").assigned("orders", 0)) : List.of(member("worker")));

    SkippedRecordsTest() {
        story.log("orders", 1).createdAt(ofSeconds(ADDED));
    }

    private static long added(long second) {
        return 10 * (second - ADDED);
    }

    /** Returns the records that a consumer of both partitions has consumed. */
    private static double consumed(long second, long skipped) {
        return 10 * second + (second < ASSIGNED ? 0 : added(second) - skipped);
    }

    private Story.Client pushing(String member, LongPredicate hasOld, LongPredicate hasAdded) {
        return story.client("billing")
                .group("billing", second -> member)
                .with(Signal.LEAD, second -> hasOld.test(second) ? 10 * second : Double.NaN, partition(0))
                .with(Signal.LAG, second -> hasOld.test(second) ? 0 : Double.NaN, partition(0))
                .with(Signal.LEAD, second -> hasAdded.test(second) ? added(second) : Double.NaN, partition(1))
                .with(Signal.LAG, second -> hasAdded.test(second) ? 0 : Double.NaN, partition(1));
    }

    private Story.Client pushing() {
        return pushing("worker", second -> true, second -> second >= ASSIGNED);
    }

    private static String[] partition(int number) {
        return new String[] {"topic", "orders", "partition", Integer.toString(number)};
    }

    private List<Finding> resets() {
        return story.runUntil(ofSeconds(1500)).findings().stream()
                .filter(each -> each.rule().equals("offsets-reset"))
                .toList();
    }

    private void assertSkipped() {
        assertThat(resets()).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.WARNING);
            assertThat(finding.evidence()).contains("2,400 records", "offsets 0 to 2399 of orders-1");
            assertThat(finding.remedy()).contains("--topic orders:1 --to-earliest", "auto.offset.reset=earliest");
        });
    }

    @Test
    void namesTheSkippedOffsets() {
        pushing().with(Signal.RECORDS_CONSUMED, second -> consumed(second, 2400));

        assertSkipped();
    }

    @Test
    void namesThemIfTheRebalanceHasMovedOtherPartitions() {
        group.members(second -> second < ASSIGNED
                ? List.of(member("a").assigned("orders", 0), idleMember("b"))
                : List.of(member("a").assigned("orders", 1), member("b").assigned("orders", 0)));
        pushing("a", second -> second < ASSIGNED, second -> second >= ASSIGNED)
                .with(Signal.RECORDS_CONSUMED, second -> 10 * second);
        pushing("b", second -> second >= ASSIGNED, second -> false)
                .firstPushAt(ofSeconds(55))
                .with(Signal.RECORDS_CONSUMED, second -> 10 * Math.max(0, second - ASSIGNED));

        assertSkipped();
    }

    @ParameterizedTest
    @CsvSource({"2400, true, 1", "0, true, 0", "0, false, 0"})
    void countsTheRecordsOfARestartedConsumerOnlyIfItHasClosed(long skipped, boolean closes, int findings) {
        group.members(
                second -> second < ASSIGNED ? List.of(member("old").assigned("orders", 0)) : List.of(member("new")));
        Story.Client old =
                pushing("old", second -> true, second -> false).with(Signal.RECORDS_CONSUMED, second -> 10 * second);
        if (closes) {
            old.closesAt(ofSeconds(ASSIGNED));
        } else {
            old.lastPushAt(ofSeconds(ADDED));
        }
        pushing("new", second -> true, second -> true)
                .firstPushAt(ofSeconds(ASSIGNED + 30))
                .with(Signal.RECORDS_CONSUMED, second -> consumed(second, skipped) - 10 * ASSIGNED);

        assertThat(resets()).hasSize(findings);
    }

    @Test
    void aConsumerThatStartsAtTheBeginningHasSkippedNothing() {
        pushing().with(Signal.RECORDS_CONSUMED, second -> consumed(second, 0));

        assertThat(resets()).isEmpty();
    }

    @Test
    void aPushThatIsAheadOfTheSampleDoesNotMakeConsumedRecordsLookSkipped() {
        group.members(second -> second < ASSIGNED + 45
                        ? List.of(member("worker").assigned("orders", 0))
                        : List.of(member("worker")))
                .commits("orders", 1, second -> second < ASSIGNED + 45 ? -1 : added(second));
        pushing().with(Signal.RECORDS_CONSUMED, second -> consumed(second, 0));

        assertThat(resets()).isEmpty();
    }

    @Test
    void transactionMarkersAreNotSkippedRecords() {
        // Each record is a transaction, so that the markers amount to more than half of the added partition.
        pushing().with(Signal.RECORDS_CONSUMED, second -> consumed(second, 0) / 2);

        assertThat(resets()).isEmpty();
    }

    @Test
    void withoutPushesOnlyTheRemedyOfNoAssignmentNamesTheRisk() {
        assertThat(story.runUntil(ofSeconds(ASSIGNED - 15)).finding().remedy()).contains("auto.offset.reset=latest");
        assertThat(resets()).isEmpty();
    }

    /** One sample shows the partition assigned, but still without a commit. */
    @ParameterizedTest
    @CsvSource({"840, ''", "0, 2m", "1050, 2m"})
    void neverAdvisesAThreadDump(long consoleStart, String maxLag) {
        story.orders().end(second -> maxLag.isEmpty() ? 10 * second : 0);
        group.commits("orders", 0, second -> maxLag.isEmpty() ? 10 * (second - 3) : 0)
                .commits("orders", 1, second -> second <= ASSIGNED ? -1 : added(second));
        if (!maxLag.isEmpty()) {
            story.rules("overrides: [{group: billing, max-lag: " + maxLag + "}]");
        }
        story.startAt(ofSeconds(consoleStart));

        for (long second = Math.max(ADDED, consoleStart); second < 1300; second += 15) {
            assertThat(story.runUntil(ofSeconds(second)).findings())
                    .as("second " + second)
                    .noneMatch(finding -> finding.remedy().contains("thread dump"));
        }
    }
}
