/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.page;

import static dev.clienttelemetry.cli.web.html.Html.link;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.fleet.Application;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.view.ApplicationRow;
import dev.clienttelemetry.cli.view.GroupRow;
import dev.clienttelemetry.cli.view.InstanceRow;
import dev.clienttelemetry.cli.web.html.Html;
import dev.clienttelemetry.cli.web.html.Table;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.cli.web.state.Evaluation;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Shows an application: its findings, history, topics, lag by partition, limits and instances. */
public final class ApplicationPage {
    private record Row(GroupRow group, GroupRow.PartitionRow partition, boolean retired) {
        List<Finding> select(List<Finding> findings) {
            return findings.stream()
                    .filter(finding -> finding.groupIds().contains(group.groupId())
                            && finding.covers(new TopicPartition(partition.topic(), partition.partition())))
                    .toList();
        }
    }

    private ApplicationPage() {}

    public static Page of(Evaluation evaluation, Location location) {
        String name = location.get("name");
        List<ApplicationRow> named = evaluation.applications(name);
        for (ApplicationRow row : named) {
            if (named.size() == 1 || location.get("principal").equals(Html.name(row.principal()))) {
                return of(evaluation, location, row);
            }
        }
        List<Finding> findings = evaluation.diagnosis().findings().stream()
                .filter(finding -> name.equals(finding.application()))
                .toList();
        if (named.isEmpty() && findings.isEmpty()) {
            return Page.notFound("No application with this name has been seen recently.");
        }
        return new Page(
                        name,
                        named.isEmpty()
                                ? "This application currently has no instances or groups."
                                : "Select the principal.")
                .add(new FindingList(evaluation, location).renderIfAny(findings))
                .add(HtmlTables.applications(evaluation, named).render(location));
    }

    private static Page of(Evaluation evaluation, Location location, ApplicationRow row) {
        Application application = evaluation.application(row);
        List<Finding> findings = evaluation.view().findings(application);
        List<InstanceRow> instances = evaluation.view().instances(application).stream()
                .sorted(Evaluation.stableOrder(each -> each.state() + " " + each.clientId() + " " + each.kind()))
                .toList();
        Element versions = HtmlTables.firstLinks(
                row.software(),
                software -> link(
                        SoftwarePage.locate(software.name(), software.version()),
                        software.name() + " " + software.version()));
        return new Page(
                        Html.name(row.application()),
                        "Application",
                        row.principal().isEmpty() ? "" : " of " + row.principal(),
                        versions == null ? "" : List.of(" · ", versions))
                .total("Instances", Html.number(row.instances() + row.membersNotPushing()))
                .totals(application.load())
                .add(new FindingList(evaluation, location).render(findings))
                .add(Charts.lastHour(application, findings))
                .add(partitions(evaluation, application, findings).render(location))
                .add(LimitCharts.of(evaluation, application))
                .add(new FlowPicture(evaluation, location).of(application.id()))
                .add(TrafficPage.card(evaluation, location, application.id()))
                .add(HtmlTables.instances(instances).render(location))
                .add(new FindingList(evaluation, location)
                        .renderResolved(finding -> finding.applications().contains(row.application())));
    }

    private static Table<Row> partitions(Evaluation evaluation, Application application, List<Finding> findings) {
        boolean allInactive = application.groups().stream().allMatch(Group::inactive);
        List<Row> rows = application.groups().stream()
                .filter(group -> allInactive || !group.inactive())
                .map(evaluation.view()::group)
                .flatMap(group -> group.partitions().stream()
                        .map(partition -> new Row(
                                group,
                                partition,
                                partition.retired()
                                        || application.uncountedGroupIds().contains(group.groupId()))))
                .sorted(Comparator.comparing(Row::retired)
                        .thenComparingDouble(row -> -row.partition().lag()))
                .toList();
        return new Table<>("partitions", "Lag by partition", rows)
                .text(
                        "Topic",
                        row -> row.partition().topic(),
                        row -> HtmlTables.topicLink(row.partition().topic()))
                .number("Partition", row -> row.partition().partition())
                .column("Findings", null, row -> HtmlTables.badge(row.select(findings)))
                .number(
                        "Committed offset",
                        row -> row.partition().committedOffset(),
                        row -> offset(row.partition().committedOffset()))
                .number(
                        "End offset",
                        row -> row.partition().endOffset(),
                        row -> offset(row.partition().endOffset()))
                .whole("Lag", row -> row.partition().lag())
                .column(
                        "Share of lag",
                        null,
                        row -> Charts.lagShare(
                                row.partition().lag(),
                                row.group().lag(),
                                row.select(findings).stream()
                                        .map(Finding::severity)
                                        .findFirst()
                                        .orElse(null)))
                .seconds("Time lag", row -> row.partition().lagSeconds())
                .text("Group", row -> row.group().groupId())
                .text(
                        "Member",
                        row -> row.partition().clientId(),
                        row -> HtmlTables.instanceLink(
                                row.partition().clientInstanceId(),
                                row.retired() ? "(retired)" : row.partition().clientId()));
    }

    /** Formats an offset without separators, so that it can be copied into a command. */
    private static @Nullable String offset(double offset) {
        return Double.isNaN(offset) ? null : Long.toString((long) offset);
    }
}
