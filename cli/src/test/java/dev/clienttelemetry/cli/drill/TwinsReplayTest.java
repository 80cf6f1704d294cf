/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Severity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the doctor against what happened during {@code twins.recording}. Most of its consumers ran twice on Kafka 4.4.0, as
 * {@code NAME-push} and {@code NAME-nopush}. Times are in seconds since the consumers started.
 */
@Tag("extended")
class TwinsReplayTest {
    private static final long START_MS = 1_798_543_342_000L;
    private static final int PROMPTLY = 200;
    private static final List<String> TWINS = List.of("-push", "-nopush");

    /** Returns the times at which a group became critical. */
    private static List<Integer> pages(Verdicts verdicts, String group) {
        List<Integer> pages = new ArrayList<>();
        boolean wasCritical = false;
        for (var entry : verdicts.findingsByTimeMs().entrySet()) {
            boolean critical = entry.getValue().stream()
                    .anyMatch(each -> each.subject().equals("group " + group) && each.severity() == Severity.CRITICAL);
            if (critical && !wasCritical) {
                pages.add((int) ((entry.getKey() - START_MS) / 1000));
            }
            wasCritical = critical;
        }
        return pages;
    }

    /** Returns the findings about a group from the examinations between two times. */
    private static List<Finding> between(Verdicts verdicts, String group, int from, int to) {
        return verdicts.findingsByTimeMs().subMap(START_MS + 1000L * from, START_MS + 1000L * to).values().stream()
                .flatMap(List::stream)
                .filter(each -> each.subject().equals("group " + group))
                .toList();
    }

    private static void assertPagesAfter(String group, int withinSeconds, int... faults) throws IOException {
        List<Integer> pages = pages(Verdicts.of("twins"), group);

        assertThat(pages).as(group).hasSameSizeAs(faults);
        for (int i = 0; i < faults.length; i++) {
            assertThat(pages.get(i)).as(group).isBetween(faults[i], faults[i] + withinSeconds);
        }
    }

    @ParameterizedTest(name = "{0}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
                    deser        | 780 | 200 | the deserializer throws
                    batchretry   | 780 | 200 | a whole batch is retried
                    springbatch  | 780 | 200 | a Spring batch listener retries in memory
                    parallelpill | 780 | 200 | one record keeps failing in a Parallel Consumer
                    crashpill    | 780 | 240 | a record ends the process
                    asyncpill    | 780 | 200 | a record of a transactional topic is retried with a back-off
                    dbdown       | 780 | 200 | a blocking retry lasts six minutes
                    eospill      | 780 | 200 | an exactly-once processor keeps aborting
                    cronpill     | 840 | 440 | each run of a cron job fails
                    kedapill     | 780 | 200 | an autoscaler adds pods to a stuck group
                    """)
    void anIncidentPagesOnceWithAndWithoutPushes(String name, int fault, int withinSeconds, String description)
            throws IOException {
        for (String twin : TWINS) {
            assertPagesAfter(name + twin, withinSeconds, fault);
        }
    }

    /** The names give the records in each transaction, and the longest back-off in seconds. These consumers all push. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "plain-b30",
                "plain-b60",
                "plain-b120",
                "tx1-b1",
                "tx1-b10",
                "tx1-b30",
                "tx1-b60",
                "tx5-b30",
                "tx5-b60"
            })
    void aRetriedRecordPagesWhateverTheTransactionsAndTheBackOff(String name) throws IOException {
        assertPagesAfter("x-" + name, PROMPTLY, 1251);
    }

    @Test
    void pushesDoNotHideAnIncidentFromMaxLag() throws IOException {
        RuleSettings rules = RuleSettings.parse("overrides: [{group: '*', max-lag: 5m}]");

        Verdicts verdicts = Verdicts.replay(Verdicts.open("twins"), rules, observation -> true);

        assertThat(List.of("asyncpill-push", "asyncpill-nopush", "parallelpill-push", "parallelpill-nopush"))
                .allSatisfy(group -> assertThat(pages(verdicts, group))
                        .singleElement()
                        .matches(second -> second >= 780 + 300 && second <= 780 + 360));
        assertThat(TWINS).allSatisfy(twin -> assertThat(between(verdicts, "dbdown" + twin, 1150, 1400))
                .extracting(Finding::remedy)
                .noneMatch(remedy -> remedy.contains("Process records faster")));
        assertThat(between(verdicts, "dbdown-push", 1150, 1400))
                .anyMatch(finding -> finding.remedy().startsWith("Let the consumer catch up"));
    }

    @ParameterizedTest
    @CsvSource({"batchretry, 2100", "threepills, 1680"})
    void oneCommitDoesNotChangeTheDiagnosisOfAStuckConsumer(String name, int end) throws IOException {
        for (String twin : TWINS) {
            assertThat(between(Verdicts.of("twins"), name + twin, 780, end))
                    .isNotEmpty()
                    .allSatisfy(finding -> {
                        assertThat(finding.rule()).isEqualTo("partition-stuck");
                        assertThat(finding.remedy()).doesNotContain("Let the consumer catch up", "records faster");
                    });
        }
    }

    @Test
    void oneRollingRestartDoesNotHideTheCauseOfAStall() throws IOException {
        for (String twin : TWINS) {
            assertThat(between(Verdicts.of("twins"), "kedapill" + twin, 780, 2100))
                    .extracting(Finding::rule)
                    .containsOnly("partition-stuck");
        }
        assertThat(between(Verdicts.of("twins"), "kedapill-push", 1700, 2000))
                .isNotEmpty()
                .allMatch(finding -> finding.remedy().contains("dead-letter"));
    }

    @Test
    void anAutoscalerGetsNoAdviceOnceACrashLoopWouldHaveBeenSeen() throws IOException {
        for (String twin : TWINS) {
            assertThat(between(Verdicts.of("twins"), "hpa" + twin, 480, 2200)).isEmpty();
        }
    }

    @Test
    void theAdviceAboutAWorkerWithShortPausesDoesNotEndInEachCycle() throws IOException {
        assertThat(Verdicts.of("twins").changes())
                .filteredOn(line -> line.subject().startsWith("group duty-") && line.second() > 600)
                .isEmpty();
    }

    @Test
    void thePageOfAConsumerWithoutPushesMentionsAbortedRecords() throws IOException {
        assertThat(Verdicts.of("twins").about("group txreader-nopush"))
                .anyMatch(finding -> finding.remedy().contains("aborted records"));
    }

    @Test
    void noPageAdvisesAutoCommit() throws IOException {
        assertThat(Verdicts.of("twins").findingsByTimeMs().values().stream().flatMap(List::stream))
                .filteredOn(finding -> finding.severity() == Severity.CRITICAL)
                .extracting(Finding::remedy)
                .isNotEmpty()
                .noneMatch(remedy -> remedy.contains("auto.commit"));
    }

    /** Each of the first three records is skipped after five minutes, and the fourth is never skipped. */
    @Test
    void threeBadRecordsInARowDoNotDelayThePageForTheNextOne() throws IOException {
        for (String twin : TWINS) {
            assertPagesAfter("threepills" + twin, PROMPTLY, 780, 1800);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"expretry", "dlt", "parallelok", "keda", "cron", "duty", "hpa", "eosdown"})
    void aHealthyConsumerDoesNotPage(String name) throws IOException {
        for (String twin : TWINS) {
            assertPagesAfter(name + twin, 0);
        }
    }

    /** Without pushes, aborted records at the end of a partition look like a stall, which is a documented limit. */
    @Test
    void pushesExcuseAbortedRecordsAtTheEndOfAPartition() throws IOException {
        assertPagesAfter("txreader-push", 0);
    }
}
