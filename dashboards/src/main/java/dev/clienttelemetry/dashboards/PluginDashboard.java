/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Dashboard.row;
import static dev.clienttelemetry.dashboards.Panel.graph;
import static dev.clienttelemetry.dashboards.Panel.stat;
import static dev.clienttelemetry.dashboards.Panel.table;

import java.util.List;

/** Shows the plugin's own metrics. */
final class PluginDashboard {
    private PluginDashboard() {}

    static Dashboard dashboard() {
        return new Dashboard(
                "plugin",
                "Client telemetry: plugin",
                "Shows whether the metrics of all clients are arriving, and how much load they put on the brokers.",
                Variables.BROKERS,
                List.of(summary(), missingClients(), delivery(), cost()));
    }

    private static Dashboard.Row summary() {
        return row(
                "Summary",
                stat("Brokers", "none", "Brokers whose plugin reported within the window.")
                        .query(
                                "brokers",
                                "count(count by (kafka.cluster.id, kafka.node.id)"
                                        + " (last_over_time(@client_telemetry.plugin.exports{PLUGIN}[$window])))"),
                stat(
                                "Instances that can push",
                                "none",
                                "Client instances that requested a subscription. This panel needs Kafka 3.8 or later.")
                        .query("instances", "sum(@client_telemetry.instances{PLUGIN})"),
                stat(
                                "Active instances",
                                "none",
                                "Client instances that have pushed within the last three push intervals.")
                        .query("instances", "sum(@client_telemetry.active_instances{PLUGIN})"),
                stat(
                                "Backends reachable",
                                "bool_yes_no",
                                "Whether the otlp and topic exporters of all brokers can reach their backends.")
                        .query("reachable", "min(@client_telemetry.backend.reachable{PLUGIN})"));
    }

    private static Dashboard.Row missingClients() {
        return row(
                "Missing clients",
                table(
                                "Connected software",
                                "none",
                                "Connections by client software, including brokers and clients that cannot push. Compare"
                                        + " this table with the inventory in the overview dashboard.")
                        .query(
                                "connections",
                                "sum by (client_software_name, client_software_version)"
                                        + " (@client_telemetry.broker.connections{PLUGIN}) > 0"),
                graph(
                                "Pushes rejected by Kafka",
                                "none",
                                "Rejections within the window. INVALID_RECORD means that a push was too large or"
                                        + " malformed, and the client then stops pushing.")
                        .query(
                                "{{error.type}}",
                                "sum by (error.type) (increase(@client_telemetry.broker.push.errors{PLUGIN}[$window]))"),
                graph(
                                "Requests from new clients",
                                "reqps",
                                "A high rate indicates short-lived clients that exit before their first push.")
                        .query("{{client_telemetry.request}}", rate("broker.requests", "client_telemetry.request")));
    }

    private static Dashboard.Row delivery() {
        return row(
                "Delivery",
                graph("Pushes", "ops", "Pushes per second that the brokers received, and that each exporter delivered.")
                        .query("received", "sum(rate(@client_telemetry.push.received{PLUGIN}[$window]))")
                        .query(
                                "delivered to {{client_telemetry.exporter}}",
                                rate("push.delivered", "client_telemetry.exporter")),
                graph("Dropped pushes", "ops", "Accepted pushes that did not reach a backend, by reason.")
                        .query(
                                "{{client_telemetry.exporter}} {{error.type}}",
                                rate("push.dropped", "client_telemetry.exporter, error.type")),
                graph(
                                "Dropped data points",
                                "ops",
                                "Dropped data points per second, by reason. The reasons nan_gauge and topic_twin are normal.")
                        .query("{{client_telemetry.reason}}", rate("data_point.dropped", "client_telemetry.reason")),
                graph(
                                "Oldest pending push",
                                "s",
                                "More than a few seconds means that the backend is slow or unreachable.")
                        .query(
                                "{{client_telemetry.exporter}}",
                                "max by (client_telemetry.exporter) (@client_telemetry.oldest_push.age{PLUGIN})"));
    }

    private static Dashboard.Row cost() {
        return row(
                "Cost",
                graph(
                                "Buffer usage",
                                "percentunit",
                                "The fraction of client.telemetry.buffer.max.bytes in use. When it reaches 7/8, the"
                                        + " oldest pushes are dropped.")
                        .query(
                                "{{kafka.node.id}}",
                                "@client_telemetry.buffer.usage{PLUGIN} / @client_telemetry.buffer.limit{PLUGIN}"),
                graph(
                                "State usage",
                                "percentunit",
                                "The fraction of client.telemetry.state.max.bytes in use. When it reaches 7/8, new series"
                                        + " are dropped.")
                        .query(
                                "{{kafka.node.id}}",
                                "@client_telemetry.state.usage{PLUGIN} / @client_telemetry.state.limit{PLUGIN}"),
                graph(
                                "Time on request threads",
                                "percentunit",
                                "The time that a broker spends in the plugin, as a fraction of one thread.")
                        .query(
                                "{{kafka.node.id}}",
                                "rate(@client_telemetry.plugin.export.duration#sum{PLUGIN}[$window])"),
                graph("Bytes received", "Bps", "Bytes of pushes per second, after decompression.")
                        .query("{{kafka.node.id}}", "rate(@client_telemetry.push.size{PLUGIN}[$window])"));
    }

    private static String rate(String metric, String labels) {
        return "sum by (" + labels + ") (rate(@client_telemetry." + metric + "{PLUGIN}[$window]))";
    }
}
