/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.page;

import static dev.clienttelemetry.cli.web.html.Html.card;
import static dev.clienttelemetry.cli.web.html.Html.tag;

import dev.clienttelemetry.cli.finding.HourlyPeaks;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.TopicSignals;
import dev.clienttelemetry.cli.finding.TopicSignals.Measurement;
import dev.clienttelemetry.cli.fleet.Application;
import dev.clienttelemetry.cli.web.html.Html;
import dev.clienttelemetry.cli.web.state.Evaluation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Charts the hourly peaks of the two signals of an application's groups against their current limits. */
final class LimitCharts {
    private static final int MAX_TOPICS = 10;
    private static final long MAX_LIMIT_IN_MINUTES_MS = 3 * Limits.HOUR_MS;

    private record Row(String groupId, TopicSignals signals) {
        double shareOfLimit() {
            return Stream.of(signals.stall(), signals.timeLag())
                    .mapToDouble(each ->
                            (double) each.ms() / Math.max(1, each.limit().ms()))
                    .max()
                    .orElseThrow();
        }
    }

    /** The input of {@code charts.js}. The values and the limit have the same unit. */
    private record Data(List<Long> times, List<Double> values, double limit) {}

    private LimitCharts() {}

    static @Nullable Element of(Evaluation evaluation, Application application) {
        List<Row> rows = application.groups().stream()
                .filter(group -> !application.uncountedGroupIds().contains(group.id()))
                .flatMap(group -> evaluation.diagnosis().signals().getOrDefault(group.id(), List.of()).stream()
                        .map(signals -> new Row(group.id(), signals)))
                .filter(row -> !row.signals().stall().peaks().equals(HourlyPeaks.NONE))
                .toList();
        // The order must not follow the values, or the charts would change places at each refresh.
        List<Element> shown = rows.stream()
                .sorted(Comparator.comparingDouble(Row::shareOfLimit).reversed())
                .limit(MAX_TOPICS)
                .sorted(Comparator.comparing(Row::groupId)
                        .thenComparing(row -> row.signals().topic()))
                .map(LimitCharts::render)
                .toList();
        String selection = "The " + MAX_TOPICS + " of " + rows.size() + " topics that are closest to a limit";
        return rows.isEmpty()
                ? null
                : card(
                        "limits",
                        "Hourly peaks and limits",
                        rows.size() > MAX_TOPICS ? tag("span.muted", selection) : null,
                        shown);
    }

    private static Element render(Row row) {
        HourlyPeaks peaks = row.signals().stall().peaks();
        long hours = Arrays.stream(peaks.byAge(peaks.hour()))
                .filter(peak -> peak != HourlyPeaks.MISSING)
                .count();
        return tag(
                "div.limits",
                tag(
                        "h3",
                        "Group " + Html.name(row.groupId()) + ", topic "
                                + row.signals().topic(),
                        tag(
                                "span.muted",
                                " · history of "
                                        + (hours <= 1
                                                ? "less than an hour"
                                                : HumanFormat.count((double) hours, "hour")))),
                tag(
                        "div.charts",
                        figure("Time without progress", row.signals().stall()),
                        figure("Time lag", row.signals().timeLag())));
    }

    private static Element figure(String title, Measurement signal) {
        long hour = signal.peaks().hour();
        int[] byAge = signal.peaks().byAge(hour);
        int oldest = IntStream.range(0, byAge.length)
                .filter(age -> byAge[age] != HourlyPeaks.MISSING)
                .max()
                .orElse(0);
        List<Long> times = new ArrayList<>();
        List<Double> values = new ArrayList<>();
        boolean inHours = signal.limit().ms() > MAX_LIMIT_IN_MINUTES_MS;
        double unitMs = inHours ? Limits.HOUR_MS : Limits.MINUTE_MS;
        for (int age = oldest; age >= 0; age--) {
            times.add(Duration.ofHours(hour - age).toSeconds());
            values.add(
                    byAge[age] == HourlyPeaks.MISSING
                            ? Double.NaN
                            : Math.round(100 * Limits.SECOND_MS * byAge[age] / unitMs) / 100.0);
        }
        return Charts.figure(
                        title,
                        inHours ? "h, peak" : "min, peak",
                        new Data(times, values, signal.limit().ms() / unitMs))
                .appendChild(tag(
                        "p.muted",
                        "Now " + HumanFormat.exactDuration(signal.ms()) + ". "
                                + signal.limit().describe()));
    }
}
