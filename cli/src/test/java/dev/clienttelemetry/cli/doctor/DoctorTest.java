/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.Story.NEVER;
import static dev.clienttelemetry.cli.doctor.Story.every;
import static dev.clienttelemetry.cli.doctor.Story.ms;
import static dev.clienttelemetry.cli.doctor.Story.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import java.io.IOException;
import java.time.Instant;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DoctorTest {
    private final Story story = new Story();

    @Test
    void savedStateKeepsOpenFindingsAndBaselines() throws IOException {
        story.group("stuck", until(900)).leavesAt(900);
        story.group("flink", every(300, 2400)).members(second -> "");

        story.to(1500).restartAt(1800).to(3200);

        assertThat(story.changes()).containsExactly("1050 critical group-empty", "2970 critical group-empty");
        assertThat(story.findings()).extracting(Finding::start).contains(Instant.ofEpochMilli(ms(1050)));
    }

    @Test
    void aRestartDuringAnOutageResolvesNothing() throws IOException {
        story.away(second -> second > 1200).group("stuck", until(900));

        assertThat(story.to(1200).restartAt(1300).to(2000).verdicts()).isEqualTo("critical partition-stuck");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletedGroupResolvesAtOnce(boolean restart) throws IOException {
        story.group("stuck", until(900)).exists(second -> second <= 1200);
        story.to(1200);

        assertThat((restart ? story.restartAt(1215) : story).to(1215).changes()).endsWith("1215 resolved");
        assertThat(story.diagnosis().resolved()).hasSize(1);
    }

    @Test
    void aCorruptStateIsRejected() {
        Doctor doctor = new Doctor(RuleSettings.defaults());
        byte[] state = doctor.save();
        state[state.length - 6] ^= 1;

        assertThatThrownBy(() -> doctor.restore(state)).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "group: bill*",
                "topic: orders",
                "application: billing",
                "rule: consumer-hung",
                "subject: group billing"
            })
    void aSilenceResolvesAFindingAtOnce(String silence) {
        story.group("billing", until(900));
        story.member("billing").hangsAt(900);
        story.to(1200).rules("silence: [{" + silence + "}]");

        assertThat(story.to(1500).changes()).containsExactly("1050 critical consumer-hung", "1215 resolved");
    }

    @Test
    void aSilencedTopicDoesNotHideAnother() {
        story.rules("silence: [{topic: orders}]").group("billing", until(700)).commits("returns", 0, until(900));

        assertThat(story.to(1200).finding().topic()).isEqualTo("returns");
    }

    @Test
    void disablingACauseStillReportsTheImpact() {
        story.group("billing", until(900));
        story.member("billing").hangsAt(900);
        story.to(1200).rules("rules: {consumer-hung: off, partition-stuck: off}");

        assertThat(story.to(1500).changes())
                .containsExactly("1050 critical consumer-hung", "1215 critical partition-stuck");
    }

    @Test
    void disablingAWarningResolvesIt() {
        story.group("billing", second -> -1);
        story.to(600).rules("rules: {no-commits: off}");

        assertThat(story.to(700).changes()).containsExactly("195 warning no-commits", "615 resolved");
    }

    @ParameterizedTest
    @CsvSource({"900, 1", "9000, 0"})
    void aProducersFindingResolvesOnlyIfItsApplicationPushesAgain(int lastPush, int open) {
        story.client("checkout")
                .with(Signal.LAST_POLL, second -> Double.NaN)
                .with(Signal.RECORD_ERRORS, second -> Math.min(second, 900))
                .with(Signal.RECORDS_SENT, second -> second)
                .pushes(30, lastPush, 60);

        assertThat(story.to(3000).diagnosis().findings())
                .filteredOn(each -> each.severity() == Severity.CRITICAL)
                .hasSize(open);
    }

    @Test
    void aFindingOfTheClusterResolvesOnlyWhileItCanBeRead() {
        story.away(second -> second > 400 && second < 1500).orders().offline(second -> second > 100 && second < 1000);

        assertThat(story.to(1800).changes()).containsExactly("105 warning partition-offline", "1590 resolved");
    }

    @Test
    void aDeletedTopicThatIsStillAssignedIsNotReportedAsAMissingPermission() {
        story.log("returns", 0).deletedAt(60);
        story.group("billing", until(NEVER)).commits("returns", 0, until(60));

        assertThat(story.to(120).snapshot().coverage().gaps()).isEmpty();
        assertThat(story.snapshot().groups().get("billing").lag()).isZero();
    }

    @Test
    void saysWhatItCannotCheck() {
        story.group("quiet", until(NEVER));
        story.client("once").with(Signal.PRODUCER_LATENCY, second -> 1);

        assertThat(story.to(30).diagnosis().notChecked())
                .containsExactly(
                        "Only offsets and membership were checked for groups whose members do not push metrics: quiet.",
                        "Rates and errors are unknown for clients that have pushed only once: once.",
                        "Send errors are unknown for producers that do not push an error count, such as librdkafka:"
                                + " once.");
    }

    @Test
    void anInternalErrorAffectsOnlyOneSubject() {
        Examination examination = new Examination(
                new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW)).snapshot(0), RuleSettings.defaults());

        examination.guard("group a", () -> {
            throw new IllegalStateException();
        });
        examination.guard("group b", () -> examination.report(Rule.LAG_GROWS, Severity.WARNING, "group b"));

        assertThat(examination.errors()).containsOnlyKeys("group a");
        assertThat(examination.reports()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"'', -1, 30, false", "m=, -1, 30, true", "'', 0, 30, true", "'', -1, 90, true"})
    void anExaminationNeedsAMemberAnOffsetOrTwoPushes(String members, int committed, int now, boolean expected) {
        story.group("billing", second -> committed).members(second -> members);
        story.client("app");

        assertThat(Doctor.canExamine(story.to(now).snapshot())).isEqualTo(expected);
    }

    @Test
    void watchesOnlyGroupsThatHaveAnOpenFindingOrAreExpectedToContinue() {
        story.group("steady", until(NEVER));
        story.group("new", until(NEVER)).exists(second -> second >= 600);
        story.group("warned", second -> -1);
        story.client("cache").position(until(NEVER));

        assertThat(story.step(30).to(900).diagnosis().watchedGroups()).containsExactlyInAnyOrder("steady", "warned");
    }

    @ParameterizedTest
    @CsvSource({"SHARE, m=, -1, true", "SHARE, '', -1, false", "SHARE, m, 0, false", "CLASSIC, m=, -1, false"})
    void saysIfTheLagOfAShareGroupIsUnknown(GroupType type, String members, int committed, boolean expected) {
        story.group("queue", second -> committed).type(type).members(second -> members);

        assertThat(story.to(0).diagnosis().notChecked().stream().anyMatch(note -> note.contains("share group")))
                .isEqualTo(expected);
    }

    @Test
    void aCompleteViewHasNoNoteAndAFailedReadHasOne() {
        story.away(second -> second > 90).group("billing", until(NEVER));
        story.member("billing");
        story.client("checkout").with(Signal.RECORD_ERRORS, second -> 0);

        assertThat(story.to(90).diagnosis().notChecked()).isEmpty();
        assertThat(story.to(105).diagnosis().notChecked()).containsExactly("Away.");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "60, false"})
    void aFindingOfTheClusterNeedsOnlyTheSourcesThatHaveEverWorked(int telemetryFails, boolean resolves) {
        story.telemetryAway(second -> second >= telemetryFails).orders().offline(second -> second > 30 && second < 120);

        assertThat(story.to(240).changes().contains("210 resolved")).isEqualTo(resolves);
    }

    @Test
    void aRestartWithoutAnySourceResolvesNothing() throws IOException {
        story.away(second -> second > 60)
                .telemetryAway(second -> second > 60)
                .orders()
                .offline(second -> second > 30);

        assertThat(story.to(60).restartAt(75).to(240).changes()).containsExactly("45 warning partition-offline");
    }

    @Test
    void aStallStaysOpenDuringAnOutageEvenIfItsRuleIsDisabled() {
        story.rules("rules: {partition-stuck: off}")
                .away(second -> second > 240)
                .group("billing", until(60));

        assertThat(story.to(400).verdicts()).isEqualTo("critical partition-stuck");
    }

    @Test
    void anInactiveGroupAddsNothingToTheSavedState() {
        story.group("old", until(10)).members(second -> "");

        assertThat(story.startAt(7200).to(7200).savedState()).isEqualTo(new Doctor(RuleSettings.defaults()).save());
    }
}
