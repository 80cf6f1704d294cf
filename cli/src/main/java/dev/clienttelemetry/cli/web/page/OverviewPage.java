/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.page;

import static dev.clienttelemetry.cli.web.html.Html.card;
import static dev.clienttelemetry.cli.web.html.Html.link;
import static dev.clienttelemetry.cli.web.html.Html.tag;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Coverage;
import dev.clienttelemetry.cli.fleet.SetupStep;
import dev.clienttelemetry.cli.view.ApplicationRow;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.NotPushingReason;
import dev.clienttelemetry.cli.view.SoftwareRow;
import dev.clienttelemetry.cli.web.html.Html;
import dev.clienttelemetry.cli.web.html.Table;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.cli.web.state.Evaluation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Shows the findings, the applications, and the clients that do not push. */
public final class OverviewPage {
    private record NotPushing(String name, Location target, double count, String unit, String reason) {}

    private OverviewPage() {}

    public static Page of(Evaluation evaluation, Location location, String cluster) {
        FleetView view = evaluation.view();
        List<Finding> findings = evaluation.diagnosis().findings();
        Page page = new Page("Overview", "Clients of " + cluster)
                .add(setup(evaluation.snapshot().coverage()));
        if (!view.applications().isEmpty() || !findings.isEmpty()) {
            page.total("Critical", count(findings, Severity.CRITICAL))
                    .total("Warnings", count(findings, Severity.WARNING))
                    .total("Applications", Html.number(evaluation.applications().size()))
                    .total("Instances", Html.number(view.instances().size()))
                    .total("Topics", Html.number(view.topics().size()))
                    .total("Inactive groups", Html.number(view.inactiveGroups()))
                    .add(new FindingList(evaluation, location).render(findings))
                    .add(HtmlTables.applications(evaluation, evaluation.applications())
                            .render(location));
        }
        return page.add(notPushing(evaluation).render(location));
    }

    private static Element count(List<Finding> findings, Severity severity) {
        long count = findings.stream()
                .filter(finding -> finding.severity() == severity)
                .count();
        return tag(count == 0 ? "span" : "span.toned." + FindingList.tone(severity), Html.number(count));
    }

    private static @Nullable Element setup(Coverage coverage) {
        SetupStep step = coverage.missingStep();
        if (step == null) {
            return null;
        }
        return card(
                "setup",
                "No pushes are arriving",
                tag("span.badge.warning", step.summary()),
                tag(
                        "div.body",
                        tag("p", step.message()),
                        tag("pre", step.command(coverage.topicName())),
                        coverage.gaps().stream()
                                .distinct()
                                .map(gap -> tag("p.muted", gap.message()))
                                .toList()));
    }

    private static Table<NotPushing> notPushing(Evaluation evaluation) {
        List<NotPushing> rows = new ArrayList<>();
        for (SoftwareRow software : evaluation.view().software()) {
            if (software.notPushingReason() != null && software.hasName()) {
                rows.add(new NotPushing(
                        SoftwarePage.name(software),
                        SoftwarePage.locate(software),
                        software.connections(),
                        "connection",
                        software.notPushingReason()));
            }
        }
        for (ApplicationRow row : evaluation.applications()) {
            for (NotPushingReason reason : NotPushingReason.values()) {
                int members = evaluation.view().membersNotPushing(row, reason).size();
                if (members > 0) {
                    rows.add(new NotPushing(
                            row.application(),
                            evaluation.locate(row.application(), row.principal()),
                            members,
                            "group member",
                            reason.text()));
                }
            }
        }
        return new Table<>("not-pushing", "Not pushing", rows)
                .text("Application or software", NotPushing::name, row -> link(row.target(), Html.name(row.name())))
                .column(
                        "Seen as",
                        Comparator.comparingDouble(NotPushing::count),
                        row -> HumanFormat.count(Math.rint(row.count()), row.unit()))
                .prose("Likely reason", NotPushing::reason, NotPushing::reason);
    }
}
