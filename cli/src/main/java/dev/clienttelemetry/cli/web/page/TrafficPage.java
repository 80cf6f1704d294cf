/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.page;

import static dev.clienttelemetry.cli.web.html.Html.tag;

import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.fleet.Route;
import dev.clienttelemetry.cli.fleet.Zones;
import dev.clienttelemetry.cli.view.TrafficRow;
import dev.clienttelemetry.cli.view.TrafficRow.Flow;
import dev.clienttelemetry.cli.view.TrafficView;
import dev.clienttelemetry.cli.web.html.Html;
import dev.clienttelemetry.cli.web.html.Table;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.cli.web.state.Evaluation;
import dev.clienttelemetry.core.label.ApplicationId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Shows which applications cause traffic between zones, and between which zones it flows. */
public final class TrafficPage {
    private static final String TITLE = "Cross-zone traffic";

    private TrafficPage() {}

    public static Page of(Evaluation evaluation, Location location) {
        TrafficView traffic = evaluation.traffic();
        if (traffic.rows().isEmpty()) {
            return new Page(TITLE, String.join(" ", traffic.notes()));
        }
        List<Element> notes =
                traffic.notes().stream().map(note -> tag("li", note)).toList();
        return new Page(TITLE, "The bytes between applications and brokers, at their current rates")
                .total("Cross-zone", percent(traffic.crossZoneShare()))
                .total("GB/day", compact(traffic.crossZoneGbPerDay()))
                .total("Cost/month", compact(traffic.costPerMonth()))
                .add(applications(evaluation, "Applications", traffic.rows()).render(location))
                .add(matrix(traffic.flows()).render(location))
                .add(Html.card("notes", "Notes", null, tag("div.body", tag("ul.notes", notes))));
    }

    /** Returns the traffic of one application for its own page, or null if the application has no row. */
    static @Nullable Element card(Evaluation evaluation, Location location, ApplicationId id) {
        List<TrafficRow> rows = evaluation.traffic().row(id).stream().toList();
        return applications(evaluation, TITLE, rows).render(location);
    }

    private static Table<TrafficRow> applications(Evaluation evaluation, String title, List<TrafficRow> rows) {
        Table<TrafficRow> table = new Table<>("traffic", title, rows)
                .text(
                        "Application",
                        TrafficRow::application,
                        row -> HtmlTables.applicationLink(evaluation, row.application(), row.principal()))
                .whole("Produced B/s", TrafficRow::producedBytesPerSecond)
                .whole("Consumed B/s", TrafficRow::consumedBytesPerSecond)
                .whole("No zone B/s", TrafficRow::unknownZoneBytesPerSecond)
                .number("Cross-zone", TrafficRow::crossZoneShare, row -> percent(row.crossZoneShare()))
                .number("GB/day", TrafficRow::crossZoneGbPerDay, row -> compact(row.crossZoneGbPerDay()));
        if (!Double.isNaN(evaluation.snapshot().traffic().pricePerGb())) {
            table.number("Cost/month", TrafficRow::costPerMonth, row -> compact(row.costPerMonth()));
        }
        return table.prose("What to change", row -> Objects.toString(row.advice(), ""), TrafficRow::advice);
    }

    /** Returns a row for each client zone and a column for each broker zone, with both directions added up. */
    private static Table<String> matrix(List<Flow> flows) {
        Table<String> table = new Table<>("zones", "Bytes per second between zones", zones(flows, Route::clientZone))
                .text("Clients in", zone -> zone);
        for (String brokerZone : zones(flows, Route::brokerZone)) {
            Function<String, List<Flow>> between = clientZone -> flows.stream()
                    .filter(flow -> flow.route().clientZone().equals(clientZone)
                            && flow.route().brokerZone().equals(brokerZone))
                    .toList();
            table.number(
                    "Brokers in " + brokerZone, zone -> rate(between.apply(zone)), zone -> cell(between.apply(zone)));
        }
        return table;
    }

    private static List<String> zones(List<Flow> flows, Function<Route, String> zone) {
        return flows.stream()
                .map(Flow::route)
                .map(zone)
                .distinct()
                .sorted(Comparator.comparing(Zones.UNKNOWN::equals).thenComparing(String::valueOf))
                .toList();
    }

    private static double rate(List<Flow> flows) {
        return flows.stream().mapToDouble(Flow::bytesPerSecond).sum();
    }

    private static Element cell(List<Flow> flows) {
        boolean crosses = flows.stream().anyMatch(flow -> flow.route().crossesZones());
        return tag(crosses ? "span.toned.warning" : "span", Html.whole(rate(flows)));
    }

    private static @Nullable String compact(double number) {
        return Double.isNaN(number) ? null : HumanFormat.compact(number);
    }

    private static @Nullable String percent(double share) {
        return Double.isNaN(share) ? null : HumanFormat.percent(share);
    }
}
