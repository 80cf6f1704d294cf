/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.page;

import static dev.clienttelemetry.cli.web.html.Html.card;
import static dev.clienttelemetry.cli.web.html.Html.tag;

import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.MetricValue;
import dev.clienttelemetry.cli.view.InstanceRow;
import dev.clienttelemetry.cli.web.html.Html;
import dev.clienttelemetry.cli.web.html.Table;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.cli.web.state.Evaluation;
import java.time.Instant;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Shows a client instance with all metrics of its last push. */
public final class InstancePage {
    private InstancePage() {}

    public static Page of(Evaluation evaluation, Location location) {
        Instance instance = evaluation.snapshot().instances().get(location.get("id"));
        if (instance == null) {
            return Page.notFound(
                    "This instance has not pushed recently. A client gets a new instance id at each start.");
        }
        InstanceRow row = evaluation.view().instance(instance);
        Element labels = tag(
                "dl.labels",
                label("instance id", instance.id()),
                label("state", row.state()),
                label("kind", row.kind()),
                label("principal", row.principal()),
                label("host", row.clientSourceAddress()),
                label("software", row.clientSoftwareName() + " " + row.clientSoftwareVersion()),
                label("group", row.groupId()),
                label("member id", row.groupMemberId()),
                label("transactional id", row.transactionalId()),
                Html.fact("push interval", Html.seconds(row.pushIntervalMs() / 1000)),
                Html.fact("last push", Html.time(Instant.ofEpochMilli(instance.lastMs()))));
        Element metrics = new Table<>("metrics", "Latest metrics", instance.metrics())
                .prose("Name", MetricValue::name, metric -> tag("code", metric.name()))
                .prose("Attributes", InstancePage::attributes, metric -> tag("code.muted", attributes(metric)))
                .number(
                        "Value",
                        MetricValue::value,
                        metric -> metric.value() % 1 == 0 ? Html.whole(metric.value()) : Html.number(metric.value()))
                .number("Per second", MetricValue::rate)
                .render(location);
        return new Page(
                        Html.name(row.clientId()),
                        "Instance of ",
                        HtmlTables.applicationLink(evaluation, row.application(), row.principal()))
                .totals(instance.load())
                .add(card("labels", "Labels", null, tag("div.body", labels)))
                .add(new FindingList(evaluation, location)
                        .renderIfAny(evaluation.view().findings(instance)))
                .add(metrics == null ? tag("p.muted", "The metrics of the last push are not in memory.") : metrics);
    }

    private static @Nullable Element label(String name, String value) {
        return value.isBlank() ? null : Html.fact(name, value);
    }

    private static String attributes(MetricValue metric) {
        return metric.attributes().entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(" "));
    }
}
