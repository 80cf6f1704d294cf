/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the PromQL idioms that all dashboards share. The parameter {@code labels} is the content of a {@code by} clause,
 * and may be empty.
 */
final class Promql {
    /** The format that {@link #peak} applies to each gauge. */
    static final String PEAK_IN_STEP = "max_over_time(%s[$__interval]) or %<s";

    /** Matches the fallback with which {@link #peak} and {@link #trough} fill a step that has no sample. */
    private static final Pattern GAP_FILLER = Pattern.compile("(_over_time[(](\\S+)\\[[$]__interval][)]) or \\2");

    /** Matches {@link #instancePeak} and {@link #instanceTrough}, and captures the part before their fallback. */
    private static final Pattern WITH_FALLBACK = Pattern.compile("^[(](.*_over_time.*) or m(?:ax|in) by .*[)]$");

    private static final int MAX_SERIES = 10;

    private Promql() {}

    /** Returns the summed rate of counters per second. The window grows with the step, so no increment is skipped. */
    static String rate(String labels, String... counters) {
        return aggregate("sum", labels, "rate(%s[$__rate_interval])", counters);
    }

    /** Returns the rate per minute, which suits rare events. */
    static String perMinute(String labels, String... counters) {
        return "60 * " + rate(labels, counters);
    }

    /** Returns the summed increase of counters over the whole time range, as a whole number. */
    static String total(String labels, String... counters) {
        return "round(" + aggregate("sum", labels, "increase(%s[$__range])", counters) + ")";
    }

    /** Returns the highest current value of gauges, for tables and stats. */
    static String highest(String labels, String... gauges) {
        return aggregate("max", labels, "%s", gauges);
    }

    /** Returns the highest value of gauges within each step of a graph, or the latest value if a step has no sample. */
    static String peak(String labels, String... gauges) {
        return aggregate("max", labels, PEAK_IN_STEP, gauges);
    }

    /** Returns the lowest value in the same way as {@link #peak}. */
    static String trough(String labels, String... gauges) {
        return aggregate("min", labels, "min_over_time(%s[$__interval]) or %<s", gauges);
    }

    /**
     * Returns {@link #peak} for the gauges of client instances. A client that moves to another broker leaves its last values
     * behind, so these are used only if no series of the client has a sample in the step.
     */
    static String instancePeak(String labels, String... gauges) {
        return instanceExtreme("max", labels, gauges);
    }

    /** Returns the lowest value in the same way as {@link #instancePeak}. */
    static String instanceTrough(String labels, String... gauges) {
        return instanceExtreme("min", labels, gauges);
    }

    /** The gauges must belong to different kinds of clients, so that their labels differ. */
    private static String instanceExtreme(String operator, String labels, String... gauges) {
        String inStep = Stream.of(gauges)
                .map(gauge -> operator + "_over_time(" + gauge + "[$__interval])")
                .collect(Collectors.joining(" or "));
        return firstOf(
                aggregate(operator, labels, "%s", inStep),
                aggregate(operator, labels, "%s", String.join(" or ", gauges)));
    }

    /** Returns the most recent value of gauges that have one series for each broker to which a client has pushed. */
    static String latest(String labels, String... gauges) {
        return aggregate("max", labels, "%s and topk by (client_instance_id) (1, timestamp(%<s))", gauges);
    }

    private static String aggregate(String operator, String labels, String format, String... metrics) {
        String grouping = labels.isEmpty() ? "" : " by (" + labels + ") ";
        return operator + grouping + "(" + union(format, List.of(metrics)) + ")";
    }

    /** Formats each metric and keeps all series. The extra label stops {@code or} from dropping those with equal labels. */
    static String union(String format, List<String> metrics) {
        StringBuilder union = new StringBuilder(format.formatted(metrics.get(0)));
        for (int i = 1; i < metrics.size(); i++) {
            union.append(" or ").append(withLabel(format.formatted(metrics.get(i)), "operand", Integer.toString(i)));
        }
        return union.toString();
    }

    /** Returns, for each set of labels, the value of the first expression that has one. */
    static String firstOf(String... expressions) {
        return "(" + String.join(" or ", expressions) + ")";
    }

    static String withLabel(String expression, String label, String value) {
        return "label_replace(%s, \"%s\", \"%s\", \"\", \"\")".formatted(expression, label, value);
    }

    /**
     * Keeps the series with the highest peaks in the time range. A plain {@code topk} selects others at each step. The
     * expression must have no {@code or} outside of parentheses.
     */
    static String top(String expression) {
        return "%s and %s".formatted(expression, topSeries(expression));
    }

    /** Returns the label sets that {@link #top} keeps, at every step. */
    static String topSeries(String expression) {
        return "topk(%s, max_over_time(%s))".formatted(MAX_SERIES, wholeRange(expression));
    }

    static String topAboveZero(String expression) {
        return "%s and topk(%s, max_over_time(%s) > 0)".formatted(expression, MAX_SERIES, wholeRange(expression));
    }

    static String bottom(String expression) {
        return "%s and bottomk(%s, min_over_time(%s))".formatted(expression, MAX_SERIES, wholeRange(expression));
    }

    /** Returns all steps of the time range. Filling their gaps would not change the extremes, but would read the samples again. */
    private static String wholeRange(String expression) {
        String unfilled = GAP_FILLER.matcher(expression).replaceAll("$1");
        return "(" + WITH_FALLBACK.matcher(unfilled).replaceAll("$1") + ")[$__range:$__interval] @ end()";
    }
}
