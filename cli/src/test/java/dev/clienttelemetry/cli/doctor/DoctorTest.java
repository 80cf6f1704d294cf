/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static dev.clienttelemetry.cli.doctor.FindingChange.criticalAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.resolvedAt;
import static dev.clienttelemetry.cli.doctor.FindingChange.warningAt;
import static dev.clienttelemetry.cli.doctor.GroupMember.idleMember;
import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.catchingUpEvery;
import static dev.clienttelemetry.cli.doctor.Offsets.noCommits;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static dev.clienttelemetry.cli.doctor.Story.ms;
import static dev.clienttelemetry.cli.finding.Rule.CONSUMER_HUNG;
import static dev.clienttelemetry.cli.finding.Rule.GROUP_EMPTY;
import static dev.clienttelemetry.cli.finding.Rule.NO_COMMITS;
import static dev.clienttelemetry.cli.finding.Rule.PARTITION_OFFLINE;
import static dev.clienttelemetry.cli.finding.Rule.PARTITION_STUCK;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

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
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class DoctorTest {
    private final Story story = new Story();

    @Test
    void savedStateKeepsOpenFindingsAndBaselines() throws IOException {
        story.group("stuck", steady().stoppingAt(ofSeconds(900))).leavesAt(ofSeconds(900));
        story.group("flink", catchingUpEvery(ofSeconds(300)).stoppingAt(ofSeconds(2400)))
                .withoutMembers();

        story.runUntil(ofSeconds(1500)).restartAt(ofSeconds(1800)).runUntil(ofSeconds(3200));

        assertThat(story.changes())
                .containsExactly(criticalAt(ofSeconds(1050), GROUP_EMPTY), criticalAt(ofSeconds(2970), GROUP_EMPTY));
        assertThat(story.findings()).extracting(Finding::start).contains(Instant.ofEpochMilli(ms(1050)));
    }

    @Test
    void aRestartDuringAnOutageResolvesNothing() throws IOException {
        story.adminUnavailable(second -> second > 1200).group("stuck", steady().stoppingAt(ofSeconds(900)));

        assertThat(story.runUntil(ofSeconds(1200))
                        .restartAt(ofSeconds(1300))
                        .runUntil(ofSeconds(2000))
                        .verdicts())
                .isEqualTo("critical partition-stuck");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletedGroupResolvesAtOnce(boolean restart) throws IOException {
        story.group("stuck", steady().stoppingAt(ofSeconds(900))).exists(second -> second <= 1200);
        story.runUntil(ofSeconds(1200));

        assertThat((restart ? story.restartAt(ofSeconds(1215)) : story)
                        .runUntil(ofSeconds(1215))
                        .changes())
                .endsWith(resolvedAt(ofSeconds(1215)));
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
        story.group("billing", steady().stoppingAt(ofSeconds(900)));
        story.pushingMember("billing").hangsAt(ofSeconds(900));
        story.runUntil(ofSeconds(1200)).rules("silence: [{" + silence + "}]");

        assertThat(story.runUntil(ofSeconds(1500)).changes())
                .containsExactly(criticalAt(ofSeconds(1050), CONSUMER_HUNG), resolvedAt(ofSeconds(1215)));
    }

    @Test
    void aSilencedTopicDoesNotHideAnother() {
        story.rules("silence: [{topic: orders}]")
                .group("billing", steady().stoppingAt(ofSeconds(700)))
                .commits("returns", 0, steady().stoppingAt(ofSeconds(900)));

        assertThat(story.runUntil(ofSeconds(1200)).finding().topic()).isEqualTo("returns");
    }

    @Test
    void disablingACauseStillReportsTheImpact() {
        story.group("billing", steady().stoppingAt(ofSeconds(900)));
        story.pushingMember("billing").hangsAt(ofSeconds(900));
        story.runUntil(ofSeconds(1200)).rules("rules: {consumer-hung: off, partition-stuck: off}");

        assertThat(story.runUntil(ofSeconds(1500)).changes())
                .containsExactly(
                        criticalAt(ofSeconds(1050), CONSUMER_HUNG), criticalAt(ofSeconds(1215), PARTITION_STUCK));
    }

    @Test
    void disablingAWarningResolvesIt() {
        story.group("billing", noCommits());
        story.runUntil(ofSeconds(600)).rules("rules: {no-commits: off}");

        assertThat(story.runUntil(ofSeconds(700)).changes())
                .containsExactly(warningAt(ofSeconds(195), NO_COMMITS), resolvedAt(ofSeconds(615)));
    }

    @ParameterizedTest
    @CsvSource({"900, 1", "9000, 0"})
    void aProducersFindingResolvesOnlyIfItsApplicationPushesAgain(int lastPush, int open) {
        story.client("checkout")
                .with(Signal.LAST_POLL, second -> Double.NaN)
                .with(Signal.RECORD_ERRORS, second -> Math.min(second, 900))
                .with(Signal.RECORDS_SENT, second -> second)
                .lastPushAt(ofSeconds(lastPush));

        assertThat(story.runUntil(ofSeconds(3000)).diagnosis().findings())
                .filteredOn(each -> each.severity() == Severity.CRITICAL)
                .hasSize(open);
    }

    @Test
    void aFindingOfTheClusterResolvesOnlyWhileItCanBeRead() {
        story.adminUnavailable(second -> second > 400 && second < 1500)
                .orders()
                .offline(second -> second > 100 && second < 1000);

        assertThat(story.runUntil(ofSeconds(1800)).changes())
                .containsExactly(warningAt(ofSeconds(105), PARTITION_OFFLINE), resolvedAt(ofSeconds(1590)));
    }

    @Test
    void aDeletedTopicThatIsStillAssignedIsNotReportedAsAMissingPermission() {
        story.log("returns", 0).deletedAt(ofSeconds(60));
        story.group("billing", steady()).commits("returns", 0, steady().stoppingAt(ofSeconds(60)));

        assertThat(story.runUntil(ofSeconds(120)).snapshot().coverage().gaps()).isEmpty();
        assertThat(story.snapshot().groups().get("billing").lag()).isZero();
    }

    @Test
    void saysWhatItCannotCheck() {
        story.group("quiet", steady());
        story.client("once").with(Signal.PRODUCER_LATENCY, second -> 1);

        assertThat(story.runUntil(ofSeconds(30)).diagnosis().notChecked())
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
    @MethodSource
    void anExaminationNeedsAMemberAnOffsetOrTwoPushes(
            List<GroupMember> members, int committed, int now, boolean expected) {
        story.group("billing", second -> committed).members(second -> members);
        story.client("app");

        assertThat(Doctor.canExamine(story.runUntil(ofSeconds(now)).snapshot())).isEqualTo(expected);
    }

    static Stream<Arguments> anExaminationNeedsAMemberAnOffsetOrTwoPushes() {
        return Stream.of(
                arguments(List.of(), -1, 30, false),
                arguments(List.of(idleMember("worker")), -1, 30, true),
                arguments(List.of(), 0, 30, true),
                arguments(List.of(), -1, 90, true));
    }

    @Test
    void watchesOnlyGroupsThatHaveAnOpenFindingOrAreExpectedToContinue() {
        story.group("steady", steady());
        story.group("new", steady()).exists(second -> second >= 600);
        story.group("warned", noCommits());
        story.client("cache").position(steady());

        assertThat(story.examinedEvery(ofSeconds(30))
                        .runUntil(ofSeconds(900))
                        .diagnosis()
                        .watchedGroups())
                .containsExactlyInAnyOrder("steady", "warned");
    }

    @ParameterizedTest
    @MethodSource
    void saysIfTheLagOfAShareGroupIsUnknown(
            GroupType type, List<GroupMember> members, int committed, boolean expected) {
        story.group("queue", second -> committed).type(type).members(second -> members);

        assertThat(story.runUntil(ofSeconds(0)).diagnosis().notChecked().stream()
                        .anyMatch(note -> note.contains("share group")))
                .isEqualTo(expected);
    }

    static Stream<Arguments> saysIfTheLagOfAShareGroupIsUnknown() {
        return Stream.of(
                arguments(GroupType.SHARE, List.of(idleMember("worker")), -1, true),
                arguments(GroupType.SHARE, List.of(), -1, false),
                arguments(GroupType.SHARE, List.of(member("worker")), 0, false),
                arguments(GroupType.CLASSIC, List.of(idleMember("worker")), -1, false));
    }

    @Test
    void aCompleteViewHasNoNoteAndAFailedReadHasOne() {
        story.adminUnavailable(second -> second > 90).group("billing", steady());
        story.pushingMember("billing");
        story.client("checkout").with(Signal.RECORD_ERRORS, second -> 0);

        assertThat(story.runUntil(ofSeconds(90)).diagnosis().notChecked()).isEmpty();
        assertThat(story.runUntil(ofSeconds(105)).diagnosis().notChecked()).containsExactly("Away.");
    }

    @ParameterizedTest
    @CsvSource({"0, warning partition-offline at 45 s; resolved at 210 s", "60, warning partition-offline at 45 s"})
    void aFindingOfTheClusterNeedsOnlyTheSourcesThatHaveEverWorked(int telemetryFails, String expected) {
        story.telemetryUnavailable(second -> second >= telemetryFails)
                .orders()
                .offline(second -> second > 30 && second < 120);

        assertThat(story.runUntil(ofSeconds(240)).timeline()).isEqualTo(expected);
    }

    @Test
    void aRestartWithoutAnySourceResolvesNothing() throws IOException {
        story.adminUnavailable(second -> second > 60)
                .telemetryUnavailable(second -> second > 60)
                .orders()
                .offline(second -> second > 30);

        assertThat(story.runUntil(ofSeconds(60))
                        .restartAt(ofSeconds(75))
                        .runUntil(ofSeconds(240))
                        .changes())
                .containsExactly(warningAt(ofSeconds(45), PARTITION_OFFLINE));
    }

    @Test
    void aStallStaysOpenDuringAnOutageEvenIfItsRuleIsDisabled() {
        story.rules("rules: {partition-stuck: off}")
                .adminUnavailable(second -> second > 240)
                .group("billing", steady().stoppingAt(ofSeconds(60)));

        assertThat(story.runUntil(ofSeconds(400)).verdicts()).isEqualTo("critical partition-stuck");
    }

    @Test
    void anInactiveGroupAddsNothingToTheSavedState() {
        story.group("old", steady().stoppingAt(ofSeconds(10))).withoutMembers();

        assertThat(story.startAt(ofSeconds(7200)).runUntil(ofSeconds(7200)).savedState())
                .isEqualTo(new Doctor(RuleSettings.defaults()).save());
    }
}
