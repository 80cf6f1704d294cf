/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.page;

import static dev.clienttelemetry.cli.web.html.Html.card;
import static dev.clienttelemetry.cli.web.html.Html.tag;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Application;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.cli.web.html.Html;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Renders the history of an application: the data for {@code charts.js}, and sparklines and bars for tables. */
final class Charts {
    private static final int WIDTH = 120;
    private static final int HEIGHT = 18;

    /** Prevents the normal lag between two commits from filling the whole height of a sparkline. */
    private static final double MIN_LAG_SCALE = 1000;

    private static final List<Chart> CHARTS = List.of(
            new Chart("Sent", "records/s", Load::produced),
            new Chart("Consumed", "records/s", Load::consumed),
            new Chart("Lag", "records", Load::lag),
            new Chart("Time lag", "s, estimated", Load::lagSeconds),
            new Chart("Errors", "records/s", Load::errors),
            new Chart("Produce latency", "ms", Load::latencyMs));

    private record Chart(String title, String unit, ToDoubleFunction<Load> value) {}

    private record Mark(long time, String severity) {}

    private record Data(List<Double> times, List<Double> values, List<Mark> marks) {}

    private Charts() {}

    static @Nullable Element lastHour(Application application, List<Finding> findings) {
        List<Load> history = Stream.concat(
                        application.history().stream()
                                .filter(load ->
                                        load.timeMs() < application.load().timeMs()),
                        Stream.of(application.load()))
                .toList();
        List<Finding> marked = findings.stream()
                .filter(finding -> finding.severity() != Severity.ADVICE || finding.since() != null)
                .toList();
        List<Mark> marks = marked.stream()
                .map(finding -> new Mark(
                        Objects.requireNonNull(finding.since()).getEpochSecond(), FindingList.tone(finding.severity())))
                .toList();
        List<Element> legend = marked.stream()
                .limit(5)
                .map(finding -> tag(
                        "li." + FindingList.tone(finding.severity()),
                        finding.rule() + " since ",
                        Html.time(Objects.requireNonNull(finding.since()))))
                .toList();
        List<Element> figures = CHARTS.stream()
                .filter(chart -> history.stream().mapToDouble(chart.value()).anyMatch(Double::isFinite))
                .map(chart -> figure(chart, history, marks))
                .toList();
        return figures.isEmpty()
                ? null
                : card("history", "Last hour", tag("ul.marks", legend), tag("div.charts", figures));
    }

    private static Element figure(Chart chart, List<Load> history, List<Mark> marks) {
        Data data = new Data(
                history.stream().map(load -> load.timeMs() / 1000.0).toList(),
                history.stream().mapToDouble(chart.value()).boxed().toList(),
                marks);
        return figure(chart.title(), chart.unit(), data).id("chart-" + CHARTS.indexOf(chart));
    }

    /** Returns a figure that {@code charts.js} draws from the given data. */
    static Element figure(String title, String unit, Object data) {
        return tag(
                        "figure",
                        tag("figcaption", title, tag("span.muted", unit), tag("span.value")),
                        tag("div.plot")
                                .attr("role", "slider")
                                .attr("tabindex", "0")
                                .attr("aria-label", title + ", " + unit))
                .attr("data-chart", Json.line(data));
    }

    static @Nullable Element lagTrend(List<Load> history, @Nullable Severity severity) {
        List<Load> known =
                history.stream().filter(load -> Double.isFinite(load.lag())).toList();
        if (known.size() < 2) {
            return null;
        }
        long startMs = known.get(0).timeMs();
        long spanMs = Math.max(1, known.get(known.size() - 1).timeMs() - startMs);
        double scale = known.stream().mapToDouble(Load::lag).reduce(MIN_LAG_SCALE, Math::max);
        StringBuilder points = new StringBuilder();
        for (Load load : known) {
            points.append(10 * WIDTH * (load.timeMs() - startMs) / spanMs)
                    .append(',')
                    .append(Math.round(10 * HEIGHT * (1 - load.lag() / scale)))
                    .append(' ');
        }
        return picture(
                severity,
                tag("polygon.area")
                        .attr("points", String.format(Locale.ROOT, "%s%d,%d 0,%<d", points, 10 * WIDTH, 10 * HEIGHT)),
                tag("polyline.spark").attr("points", points.toString()));
    }

    /** Returns a bar for a part of a total lag. */
    static @Nullable Element lagShare(double lag, double total, @Nullable Severity severity) {
        return Double.isNaN(lag)
                ? null
                : picture(severity, bar("track", 100), bar("share", Math.round(100 * lag / Math.max(1, total))));
    }

    private static Element bar(String style, long percent) {
        return tag("rect." + style)
                .attr("y", "30%")
                .attr("height", "40%")
                .attr("rx", "30")
                .attr("width", percent + "%");
    }

    /** Returns a picture whose coordinates are tenths of a pixel. */
    private static Element picture(@Nullable Severity severity, Element... shapes) {
        return tag("svg." + (severity == Severity.ADVICE ? "" : FindingList.tone(severity)), List.of(shapes))
                .attr("width", Integer.toString(WIDTH))
                .attr("height", Integer.toString(HEIGHT))
                .attr("viewBox", "0 0 " + 10 * WIDTH + " " + 10 * HEIGHT)
                .attr("aria-hidden", "true");
    }
}
