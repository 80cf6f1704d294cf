/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A dashboard variable that selects series by a label.
 *
 * @param name its name in queries and links
 * @param title its name on the screen
 * @param offersAll whether "All" is offered and is the default
 * @param sources the metrics whose series provide its values
 */
record Filter(String name, String title, String label, boolean offersAll, List<String> sources) {
    static final Filter CLUSTER = of("cluster", "Cluster", "cluster_id", Applications.INSTANCES, Console.READY);
    static final Filter PRINCIPAL = of("principal", "Principal", "principal", Applications.INSTANCES);
    static final Filter APPLICATION = of(
            "application",
            "Application",
            "client_application",
            Applications.INSTANCES,
            Console.LAG,
            Console.FINDINGS,
            Console.SEVERITY);
    static final Filter GROUP =
            of("group", "Group", "group_id", "@application.consumer.connection.creation.total", Console.LAG);
    static final Filter TOPIC = of(
            "topic",
            "Topic",
            "topic",
            "@application.producer.topic.record.send.total",
            "@application.consumer.fetch.manager.records.consumed.total");

    /** The filters of the dashboards that show one application. */
    static final List<Filter> ONE_APPLICATION = List.of(CLUSTER, PRINCIPAL, APPLICATION.withoutAll(), GROUP, TOPIC);

    /** For each label, the metrics that never have it. Their selectors omit the filter, which keeps the queries short. */
    private static final Map<String, String> WITHOUT_LABEL = Map.of(
            "principal", "client_metrics.*",
            "client_application", "client_metrics.console.*",
            "group_id", "client_metrics.(?!group).*|(application.)?(producer|instances).*",
            "topic", "(?!kafka|.*(topic|consumed|records.lag|committed)).*");

    static Filter of(String name, String title, String label, String... sources) {
        return new Filter(name, title, label, true, List.of(sources));
    }

    private Filter withoutAll() {
        return new Filter(name, title, label, false, sources);
    }

    /** Applies filters to each metric of an expression that has no selector, or has {@code FILTERS} in its selector. */
    static String apply(List<Filter> filters, String expression) {
        return Naming.METRIC
                .matcher(expression)
                .replaceAll(metric -> {
                    String selector = metric.group().endsWith("}") ? metric.group() : metric.group() + "{FILTERS}";
                    Stream<Filter> relevant = filters.stream()
                            .filter(filter -> !metric.group(1).matches(WITHOUT_LABEL.getOrDefault(filter.label, "")));
                    return Matcher.quoteReplacement(selector.replace("FILTERS", matchers(relevant)));
                })
                .replace("FILTERS", matchers(filters.stream()))
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static String matchers(Stream<Filter> filters) {
        return filters.map(Filter::matcher).collect(Collectors.joining(","));
    }

    /** Returns the label matcher. Its empty alternative keeps the series that do not have the label. */
    String matcher() {
        return label + "=~\"$" + name + "|\"";
    }

    /**
     * Returns the selector of the series that provide the values. Grafana discards a selected value that is no longer offered, so
     * it must be applied to the whole time range.
     */
    String selector(List<Filter> before, Naming naming) {
        String names = sources.stream().map(naming::nameOf).collect(Collectors.joining("|"));
        return "{__name__=~\"" + names + "\"" + (before.isEmpty() ? "" : "," + matchers(before.stream())) + "}";
    }
}
