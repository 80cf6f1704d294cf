/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.page;

import static dev.clienttelemetry.cli.web.html.Html.card;
import static dev.clienttelemetry.cli.web.html.Html.link;
import static dev.clienttelemetry.cli.web.html.Html.tag;

import dev.clienttelemetry.cli.view.ApplicationRow;
import dev.clienttelemetry.cli.view.SoftwareRow;
import dev.clienttelemetry.cli.web.html.Html;
import dev.clienttelemetry.cli.web.html.Table;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.cli.web.state.Evaluation;
import dev.clienttelemetry.core.label.ApplicationId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jsoup.nodes.Element;

/** Shows the versions in use, harmful ones first, or one version with all its applications. */
public final class SoftwarePage {
    private SoftwarePage() {}

    static Location locate(SoftwareRow row) {
        return locate(row.softwareName(), row.softwareVersion());
    }

    static Location locate(String name, String version) {
        return Location.named("software", name).with("version", version);
    }

    static String name(SoftwareRow row) {
        // Kafka says "unknown" for both if a client does not name its software.
        return row.softwareName().equals("unknown") && row.softwareVersion().equals("unknown")
                ? "unknown software"
                : Html.name(row.softwareName() + " " + row.softwareVersion());
    }

    public static Page of(Evaluation evaluation, Location location) {
        List<SoftwareRow> all = evaluation.view().software();
        if (location.get("name").isEmpty()) {
            long harmful = all.stream().filter(row -> !row.defects().isEmpty()).count();
            return new Page(
                            "Software",
                            all.isEmpty()
                                    ? "No clients have been seen yet."
                                    : "The client libraries that push or are connected")
                    .total("Versions", all.size())
                    .total("Harmful", tag(harmful == 0 ? "span" : "span.toned.warning", harmful))
                    .add(versions(
                                    evaluation,
                                    all.stream()
                                            .sorted(Comparator.comparing(
                                                    row -> row.defects().isEmpty()))
                                            .toList())
                            .render(location));
        }
        return all.stream()
                .filter(row -> row.softwareName().equals(location.get("name"))
                        && row.softwareVersion().equals(location.get("version")))
                .findFirst()
                .map(row -> version(evaluation, location, row))
                .orElseGet(() -> Page.notFound("No client with this software has been seen recently."));
    }

    private static Table<SoftwareRow> versions(Evaluation evaluation, List<SoftwareRow> rows) {
        return new Table<>("versions", "Versions", rows)
                .text("Software", SoftwarePage::name, row -> link(locate(row), name(row)))
                .number("Instances", SoftwareRow::active)
                .whole("Connections", SoftwareRow::connections)
                .column(
                        "Applications",
                        Comparator.comparingInt(row -> row.applications().size()),
                        row -> HtmlTables.firstLinks(
                                row.applications(),
                                id -> HtmlTables.applicationLink(evaluation, id.name(), id.principal())))
                .prose("Notes", row -> notes(row).text(), SoftwarePage::notes);
    }

    private static Page version(Evaluation evaluation, Location location, SoftwareRow software) {
        Set<ApplicationId> users = new HashSet<>(software.applications());
        List<ApplicationRow> applications = evaluation.applications().stream()
                .filter(row -> users.contains(new ApplicationId(row.application(), row.principal())))
                .toList();
        return new Page(name(software), "Client software")
                .total("Instances", Html.number(software.active()))
                .total("Connections", Html.whole(software.connections()))
                .add(card("notes", "Notes", null, tag("div.body", notes(software))))
                .add(HtmlTables.applications(evaluation, applications).render(location));
    }

    private static Element notes(SoftwareRow row) {
        return tag(
                "ul.notes",
                row.defects().isEmpty() ? tag("li.muted", "No known defect") : null,
                row.defects().stream()
                        .map(defect -> tag(
                                "li",
                                tag("span.badge.warning", "harmful"),
                                " ",
                                "It " + defect.text() + ". ",
                                tag("a", "Report").attr("href", defect.reference())))
                        .toList(),
                row.notPushingReason() == null
                        ? null
                        : tag("li", tag("span.badge.advice", "not pushing"), " ", row.notPushingReason()));
    }
}
