/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Promql.union;

import java.util.List;
import java.util.stream.Collectors;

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
            "application", "Application", "client_application", Applications.INSTANCES, Console.LAG, Console.FINDINGS);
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
                .replaceAll(metric -> metric.group().endsWith("}") ? "$0" : "$0{FILTERS}")
                .replace("FILTERS", filters.stream().map(Filter::matcher).collect(Collectors.joining(",")))
                .replaceAll("\\s+", " ")
                .strip();
    }

    /** Returns the label matcher. Its empty alternative keeps the series that do not have the label. */
    String matcher() {
        return label + "=~\"$" + name + "|\"";
    }

    /** Returns the query for all values in the time range. Grafana discards a selected value that is no longer offered. */
    String values() {
        return "group by (%s) (%s)".formatted(label, union("last_over_time(%s[$__range])", sources));
    }
}
