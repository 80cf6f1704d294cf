/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Dashboard.row;
import static dev.clienttelemetry.dashboards.Dashboard.section;
import static dev.clienttelemetry.dashboards.Format.BYTES_PER_SECOND;
import static dev.clienttelemetry.dashboards.Format.COUNT;
import static dev.clienttelemetry.dashboards.Format.ERROR_COUNT;
import static dev.clienttelemetry.dashboards.Format.PER_MINUTE;
import static dev.clienttelemetry.dashboards.Format.PER_SECOND;
import static dev.clienttelemetry.dashboards.Format.RATIO;
import static dev.clienttelemetry.dashboards.Format.SECONDS;
import static dev.clienttelemetry.dashboards.Format.YES_OR_NO;
import static dev.clienttelemetry.dashboards.Graph.graph;
import static dev.clienttelemetry.dashboards.Promql.peak;
import static dev.clienttelemetry.dashboards.Promql.perMinute;
import static dev.clienttelemetry.dashboards.Promql.rate;
import static dev.clienttelemetry.dashboards.Promql.total;
import static dev.clienttelemetry.dashboards.Promql.trough;
import static dev.clienttelemetry.dashboards.Stat.stat;
import static dev.clienttelemetry.dashboards.Table.table;

import java.util.List;

/** Shows the plugin's own metrics. */
final class PluginDashboard {
    private static final String BROKER = "kafka.cluster.id, kafka.node.id";
    private static final String BROKER_NAME = "broker {{kafka.node.id}}";
    private static final String EXPORTER = "client_telemetry.exporter";
    private static final String EXPORTER_NAME = "{{client_telemetry.exporter}}";

    private PluginDashboard() {}

    static Dashboard dashboard() {
        return new Dashboard(
                "plugin",
                "Client telemetry: plugin",
                "Shows whether the metrics of all clients are arriving, and how much load they put on the brokers.",
                List.of(Filter.of("cluster", "Cluster", "kafka.cluster.id", "@client_telemetry.plugin.exports")),
                List.of(summary(), delivery(), losses()),
                List.of(missingClients(), cost()));
    }

    private static Dashboard.Row summary() {
        String brokers = "group by (" + BROKER + ") (last_over_time(@client_telemetry.plugin.exports[%s]))";
        String reporting = brokers.formatted("$__rate_interval");
        return row(
                2,
                stat("Backends reachable", YES_OR_NO)
                        .about("Whether the exporters of all brokers can reach their backends. A broker that cannot"
                                + " reach this backend appears as silent instead.")
                        .value("min(last_over_time(@client_telemetry.backend.reachable[$__rate_interval]))"),
                stat("Dropped pushes", ERROR_COUNT)
                        .about("Accepted pushes that did not reach a backend, estimated for the whole time range.")
                        .value(total("", "@client_telemetry.push.dropped")),
                stat("Silent brokers", ERROR_COUNT)
                        .about("Brokers that have reported within the time range, but not for four push intervals.")
                        .value("sum(0 * %s or %s)".formatted(reporting, brokers.formatted("$__range"))),
                stat("Reporting brokers", COUNT)
                        .about("Brokers whose plugin has reported within the last four push intervals.")
                        .value("count(" + reporting + ")"),
                stat("Known instances", COUNT)
                        .about("Client instances that requested a subscription. This panel needs Kafka 3.8 or later.")
                        .value("sum(@client_telemetry.instances)"),
                stat("Active instances", COUNT)
                        .about("Client instances that have pushed within the last three push intervals.")
                        .value("sum(@client_telemetry.active_instances)"));
    }

    private static Dashboard.Row delivery() {
        return row(
                9,
                graph("Pushes", PER_SECOND)
                        .about("The pushes that the brokers received, and that each exporter delivered.")
                        .lines("delivered to " + EXPORTER_NAME, rate(EXPORTER, "@client_telemetry.push.delivered"))
                        .reference("received", rate("", "@client_telemetry.push.received")),
                graph("Oldest pending push", SECONDS)
                        .about("More than a few seconds means that the backend is slow or unreachable.")
                        .lines(EXPORTER_NAME, peak(EXPORTER, "@client_telemetry.oldest_push.age")),
                graph("Brokers that cannot reach a backend", COUNT)
                        .about("The broker's log has the cause.")
                        .nonZero(
                                EXPORTER_NAME,
                                "sum by (%s) (1 - %s)"
                                        .formatted(
                                                EXPORTER,
                                                trough(
                                                        BROKER + ", " + EXPORTER,
                                                        "@client_telemetry.backend.reachable"))));
    }

    private static Dashboard.Row losses() {
        return row(
                9,
                graph("Dropped pushes by reason", PER_MINUTE)
                        .about("Accepted pushes that did not reach a backend.")
                        .nonZero(
                                EXPORTER_NAME + " {{error.type}}",
                                perMinute(EXPORTER + ", error.type", "@client_telemetry.push.dropped")),
                graph("Pushes rejected by Kafka", PER_MINUTE)
                        .about("INVALID_RECORD means that a push was too large or malformed, and the client then"
                                + " stops pushing.")
                        .nonZero("{{error.type}}", perMinute("error.type", "@client_telemetry.broker.push.errors")),
                graph("Dropped data points", PER_MINUTE)
                        .about("Data points by reason, without the harmless reasons nan_gauge and topic_twin.")
                        .nonZero(
                                "{{client_telemetry.reason}}",
                                perMinute(
                                        "client_telemetry.reason",
                                        "@client_telemetry.data_point.dropped{FILTERS,client_telemetry.reason!~\"nan_gauge|topic_twin\"}")));
    }

    private static Dashboard.Section missingClients() {
        Table software = table("Connected software")
                .about("Connections by client library, including brokers and clients that cannot push. Compare this"
                        + " table with the client versions in the overview.")
                .label("Library", "client_software_name")
                .label("Version", "client_software_version")
                .value(
                        "Connections",
                        COUNT,
                        "sum by (client_software_name, client_software_version) (@client_telemetry.broker.connections) > 0")
                .sortedBy("Connections");
        Graph requests = graph("Requests from new clients", PER_MINUTE)
                .about("A high rate indicates short-lived clients that exit before their first push.")
                .lines(
                        "{{client_telemetry.request}}",
                        perMinute("client_telemetry.request", "@client_telemetry.broker.requests"));
        return section("Missing clients", row(8, software, requests));
    }

    private static Dashboard.Section cost() {
        Graph buffer = graph("Buffer usage", RATIO)
                .about(
                        "The fraction of client.telemetry.buffer.max.bytes in use. At 7/8, the oldest pushes are dropped.")
                .top(BROKER_NAME, usage("@client_telemetry.buffer"));
        Graph state = graph("State usage", RATIO)
                .about("The fraction of client.telemetry.state.max.bytes in use. At 7/8, new series are dropped.")
                .top(BROKER_NAME, usage("@client_telemetry.state"));
        Graph time = graph("Time on request threads", RATIO)
                .about("The time that a broker spends in the plugin, as a fraction of one thread.")
                .axisUpTo(0.01)
                .top(BROKER_NAME, rate(BROKER, "@client_telemetry.plugin.export.duration#sum"));
        Graph bytes = graph("Bytes received", BYTES_PER_SECOND)
                .about("The size of the pushes after decompression.")
                .top(BROKER_NAME, rate(BROKER, "@client_telemetry.push.size"));
        return section("Cost", row(8, buffer, state, time, bytes));
    }

    private static String usage(String memory) {
        return peak(BROKER, memory + ".usage") + " / " + peak(BROKER, memory + ".limit");
    }
}
