/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.source.ClusterSample;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies the doctor to recordings of the drill. */
@Tag("extended")
class DrillReplayTest {
    private static final int SAMPLING_SECONDS = 60;

    private static Verdicts console(int interval) throws IOException {
        return Verdicts.of("drill-" + interval + "s");
    }

    private static List<Diagnosis> singleRun(int interval) throws IOException {
        Replay replay = Replay.bundled(interval);
        return replay.examine(replay.seconds() - SAMPLING_SECONDS - 5, SAMPLING_SECONDS);
    }

    private static Score score(Diagnosis diagnosis) {
        return new Score(Scenario.all(), diagnosis.findings());
    }

    private static Diagnosis last(List<Diagnosis> all) {
        return all.get(all.size() - 1);
    }

    private static Map<String, Finding> byRuleAndSubject(List<Finding> findings) {
        return findings.stream().collect(Collectors.toMap(each -> each.rule() + " " + each.subject(), each -> each));
    }

    @Test
    void theVerdictsAreRightAtTheRecommendedPushInterval() throws IOException {
        assertEveryIncidentIsNamedWithoutAFalseAlarm(60);
        // The recording ends before the stream thread, which has committed only twice, reaches the ten-minute limit.
        assertThat(incidentsWithAnotherSeverity(60)).containsExactly("hung-streams");
    }

    @Test
    void theVerdictsAreRightAtAShortPushInterval() throws IOException {
        assertEveryIncidentIsNamedWithoutAFalseAlarm(10);
        // In this recording, dead members with long sessions also hold one partition for minutes, which is a real
        // stall.
        assertThat(incidentsWithAnotherSeverity(10)).containsExactlyInAnyOrder("hung-streams", "crashing-long-session");
    }

    private static void assertEveryIncidentIsNamedWithoutAFalseAlarm(int interval) throws IOException {
        Verdicts verdicts = console(interval);

        assertThat(verdicts.findingsByTimeMs().values())
                .flatMap(each -> new Score(Scenario.all(), each).falseAlarms())
                .isEmpty();
        assertThat(new Score(Scenario.all(), verdicts.last()).mistakes()).isEmpty();
    }

    private static List<String> incidentsWithAnotherSeverity(int interval) throws IOException {
        Score score = new Score(Scenario.all(), console(interval).last());

        return Scenario.all().stream()
                .filter(scenario -> score.worst(scenario) != scenario.severity())
                .map(Scenario::name)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"60, crashing-python", "10, crashing-python slow-streams"})
    void aSingleRunNamesNearlyEveryIncidentAtLeastAsAdvice(int interval, String unnamed) throws IOException {
        Score score = score(last(singleRun(interval)));

        assertThat(Scenario.all())
                .filteredOn(scenario -> scenario.rule() != null
                        && score.of(scenario).noneMatch(each -> each.rule().equals(scenario.rule())))
                .extracting(Scenario::name)
                .containsExactlyInAnyOrder(unnamed.split(" "));
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 10})
    void noRunRaisesAFalseAlarmRegardlessOfWhenItStarts(int interval) throws IOException {
        Replay replay = Replay.bundled(interval);

        for (int second = 30; second < replay.seconds(); second += 40) {
            assertThat(replay.examine(second, SAMPLING_SECONDS).stream()
                            .flatMap(each -> score(each).falseAlarms().stream()))
                    .as("start at %d s", second)
                    .isEmpty();
        }
    }

    /** The recording has only {@code dead-streams}, from a drill in which it pushed its failed thread just before it exited. */
    @Test
    void aPushedFailureNamesTheCauseOfAnEmptyGroup() throws IOException {
        assertThat(Verdicts.of("failed-thread").about("group dead-streams"))
                .filteredOn(Score::isAlarm)
                .first()
                .extracting(Finding::severity, Finding::rule)
                .containsExactly(Severity.CRITICAL, "streams-thread-failed");
    }

    /** The recording is from {@link DrillIT#healthyFleet}. */
    @Test
    void theHealthyFleetGetsOnlyAdviceAtEveryMomentOfItsRestarts() throws IOException {
        Replay replay = new Replay(Replay.class.getResourceAsStream("fleet-60s.recording"));

        for (int second = 0; second < replay.seconds(); second += 90) {
            assertThat(replay.examine(second, replay.seconds()).stream().flatMap(each -> each.findings().stream()))
                    .as("start at %d s", second)
                    .isNotEmpty()
                    .noneMatch(Score::isAlarm);
        }
    }

    @Test
    void onlyUndecidedGroupsNeedSampling() throws IOException {
        assertThat(singleRun(60).get(0).suspectGroups())
                .contains("slow-no-push", "poison-pill-no-push", "catching-up-no-push")
                .doesNotContain("poison-pill", "hung", "busy", "standby", "exactly-once", "transaction-marker");
    }

    @Test
    void findingsNameThePartitionAndTheAffectedClients() throws IOException {
        List<Finding> all = console(60).last();
        Map<String, Finding> findings = byRuleAndSubject(all);

        assertThat(findings.get("partition-stuck group paused"))
                .extracting(Finding::severity, Finding::groupId, Finding::topic, Finding::partition, Finding::host)
                .containsExactly(Severity.CRITICAL, "paused", "paused", 1, "127.0.0.1");
        assertThat(findings.get("open-transaction group uncommitted").clientIds())
                .containsExactly("uncommitted.writer", "uncommitted.reader");
        assertThat(findings)
                .containsKeys(
                        "slow-broker broker " + Drill.SLOW_BROKER,
                        "harmful-version application unnamed",
                        "default-client-id application unnamed");
        assertThat(all).extracting(Finding::severity).isSorted();
    }

    @Test
    void remediesFitTheCause() throws IOException {
        Map<String, Finding> findings = byRuleAndSubject(console(60).last());

        assertThat(findings.get("send-errors client denied.writer").remedy()).contains("WRITE");
        assertThat(findings.get("send-errors client missing-topic.writer").remedy())
                .contains("does not exist");
        assertThat(findings.get("send-errors client too-large.writer").remedy()).contains("max.message.bytes");
        assertThat(findings.get("lag-grows group slow-streams").remedy()).contains("num.stream.threads");
        assertThat(findings.get("partition-stuck group endless-retry").remedy()).contains("seeking back");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneSourceAloneRaisesNoFalseAlarm(boolean samples) throws IOException {
        Replay replay = Replay.bundled(60);

        List<Diagnosis> all = replay.examine(0, replay.seconds(), each -> each instanceof ClusterSample == samples);

        assertThat(all.stream().flatMap(each -> score(each).falseAlarms().stream()))
                .isEmpty();
        assertThat(last(all).findings())
                .anyMatch(each -> samples
                        ? each.rule().equals("partition-stuck")
                                && each.subject().equals("group paused")
                        : each.rule().equals("consumer-hung")
                                && each.clientIds().contains("hung.reader"));
    }
}
