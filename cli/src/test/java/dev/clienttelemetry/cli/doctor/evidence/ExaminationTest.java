/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.evidence;

import static dev.clienttelemetry.cli.doctor.GroupMember.member;
import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.FindingBuilder;
import dev.clienttelemetry.cli.finding.Report;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.history.Records;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExaminationTest {
    private final Story story = new Story();

    private Examination examine(long second, String rules) {
        return new Examination(
                story.startAt(ofSeconds(second)).runUntil(ofSeconds(second)).snapshot(), RuleSettings.parse(rules));
    }

    private Examination examine(long second) {
        return examine(second, "rules: {}");
    }

    @Test
    void anErrorAffectsOnlyItsClient() {
        story.client("a");
        story.client("b");
        Examination examination = examine(30);

        examination.guardEach(examination.snapshot().instances().values(), client -> {
            if (client.clientId().equals("a")) {
                throw new IllegalStateException();
            }
            examination.report(Rule.SEND_ERRORS, Severity.WARNING, client);
        });

        assertThat(examination.errors()).containsOnlyKeys("client a");
        assertThat(examination.reports())
                .extracting(each -> each.finding().subject())
                .containsExactly("client b");
    }

    @Test
    void reportsWithOneIdBecomeTheWorstOne() {
        Examination examination = examine(0);
        examination.report(Rule.SEND_ERRORS, Severity.WARNING, "topic a").client("mild");
        examination.report(Rule.SEND_ERRORS, Severity.CRITICAL, "topic a").client("first");
        examination.report(Rule.SEND_ERRORS, Severity.CRITICAL, "topic a").client("second");

        assertThat(examination.reports())
                .extracting(Report::finding)
                .extracting(Finding::severity, Finding::clientIds)
                .containsExactly(tuple(Severity.CRITICAL, List.of("first", "second")));
    }

    @ParameterizedTest
    @CsvSource({"true, WARNING, 1", "true, ADVICE, 0", "false, CRITICAL, 0"})
    void aDisabledRuleStillReportsAnImpact(boolean impact, Severity severity, int expected) {
        Examination examination = examine(0, "rules: {lag-grows: off}");
        FindingBuilder report = examination.report(Rule.LAG_GROWS, severity, "group a");
        if (impact) {
            report.impact();
        }

        assertThat(examination.reports()).hasSize(expected);
    }

    @ParameterizedTest
    @CsvSource({"rules: {}, true", "rules: {lag-grows: off}, false", "silence: [{rule: lag-grows}], false"})
    void aRuleIsShownUnlessItIsDisabledOrSilenced(String rules, boolean expected) {
        assertThat(examine(0, rules).shows(Rule.LAG_GROWS, Scope.CLUSTER)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "billing, CONSUMER_HUNG, WARNING, true",
        "other, CONSUMER_HUNG, WARNING, false",
        "billing, NO_COMMITS, WARNING, false",
        "billing, CONSUMER_HUNG, ADVICE, false"
    })
    void anImpactReportIsFoundByGroupSeverityAndRule(String groupId, Rule rule, Severity severity, boolean expected) {
        story.group("billing", steady());
        Examination examination = examine(0);
        Group group = examination.snapshot().groups().get("billing");
        examination
                .report(Rule.OFFSETS_RESET, Severity.WARNING, "group billing")
                .affects(group);
        examination.report(rule, severity, "group billing").affects(group).impact();

        assertThat(examination
                        .impactReport(groupId, Severity.WARNING, Rule.NO_COMMITS)
                        .isPresent())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"ANONYMOUS, billing, true", "stranger, billing, false", "stranger, own, true", "stranger, unread, false"
    })
    void aFindingNamesAPushedGroupOnlyIfTheClaimIsAccepted(String user, String groupId, boolean expected) {
        story.group("billing", steady());
        story.group("unread", steady()).unreadable(second -> true);
        story.pushingMember("billing");
        story.client("x").as(user).group(groupId, second -> "");
        Examination examination = examine(30);

        examination.reportApplication(
                Rule.SEND_ERRORS,
                Severity.WARNING,
                examination.snapshot().instances().get(Records.id(2)));

        assertThat(examination.reports().get(0).finding().groupIds().contains(groupId))
                .isEqualTo(expected);
    }

    @Test
    void activeGroupsExcludeInactiveGroupsAndRetiredTopics() {
        story.group("live", steady());
        story.group("dead", steady().stoppingAt(ofSeconds(10))).withoutMembers();
        story.group("moved", steady().stoppingAt(ofSeconds(10)))
                .commits("returns", 0, steady())
                .members(member("worker").assigned("returns", 0));
        Examination examination = examine(7200);

        assertThat(examination.activeGroups("orders")).extracting(Group::id).containsExactly("live");
        assertThat(examination.activeGroups("returns")).extracting(Group::id).containsExactly("moved");
    }
}
