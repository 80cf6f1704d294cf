/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Panel.graph;
import static dev.clienttelemetry.dashboards.Panel.stat;

/** The plugin itself. */
final class PluginDashboard {
    private PluginDashboard() {}

    static Dashboard dashboard() {
        return Dashboard.of(
                        "plugin",
                        "Client telemetry: the plugin",
                        "Do the metrics of the clients arrive, and what does the plugin cost?",
                        Variables.BROKERS)
                .row(
                        "Does it work?",
                        stat(
                                        "Brokers",
                                        "none",
                                        "Brokers and gateways whose metrics about the plugin arrived within the window.")
                                .query(
                                        "",
                                        "count(count by (kafka.cluster.id, kafka.node.id) (last_over_time(@client_telemetry.plugin.exports{PLUGIN}[$window])))"),
                        stat(
                                        "Backend reachable",
                                        "none",
                                        "1 if the backend of every broker accepts requests; metrics sent to an unreachable backend do not arrive, so alert on JMX too.")
                                .query("", "min(@client_telemetry.backend.reachable{PLUGIN})"),
                        stat("Clients that push", "none", "Client instances seen within three push intervals.")
                                .query("", "sum(@client_telemetry.active_instances{PLUGIN})"),
                        stat(
                                        "Pushes dropped",
                                        "none",
                                        "Accepted pushes that did not reach the backend within the window.")
                                .query("", "sum(increase(@client_telemetry.push.dropped{PLUGIN}[$window]))"),
                        stat(
                                        "Pushes refused",
                                        "none",
                                        "Malformed pushes within the window; their clients stop pushing until they restart.")
                                .query("", "sum(increase(@client_telemetry.plugin.errors{PLUGIN}[$window]))"),
                        stat(
                                        "Oldest push",
                                        "s",
                                        "Age of the oldest push that is not delivered; above some seconds the backend is slow.")
                                .query("", "max(@client_telemetry.oldest_push.age{PLUGIN})"))
                .row(
                        "Pushes",
                        graph("Received", "ops", "Pushes a second that brokers accepted: clients by push interval.")
                                .query(
                                        "{{kafka.node.id}}",
                                        "sum by (kafka.cluster.id, kafka.node.id) (rate(@client_telemetry.push.received{PLUGIN}[$window]))"),
                        graph(
                                        "Delivered",
                                        "ops",
                                        "Pushes a second that a backend accepted; stands still while pushes are received if the backend takes nothing.")
                                .query(
                                        "{{kafka.node.id}} {{client_telemetry.exporter}}",
                                        "sum by (kafka.cluster.id, kafka.node.id, client_telemetry.exporter) (rate(@client_telemetry.push.delivered{PLUGIN}[$window]))"),
                        graph(
                                        "Dropped",
                                        "ops",
                                        "Pushes a second that were lost, by reason; the runbook has what to do for each.")
                                .query(
                                        "{{error.type}} {{client_telemetry.exporter}}",
                                        "sum by (error.type, client_telemetry.exporter) (rate(@client_telemetry.push.dropped{PLUGIN}[$window]))"),
                        graph(
                                        "Empty",
                                        "ops",
                                        "Pushes a second without data points: a subscription to metrics that clients do not have.")
                                .query(
                                        "{{kafka.node.id}}",
                                        "sum by (kafka.cluster.id, kafka.node.id) (rate(@client_telemetry.push.empty{PLUGIN}[$window]))"))
                .row(
                        "Refusals and losses",
                        graph("Refused as malformed", "ops", "Pushes a second that are malformed OTLP, by defect.")
                                .query(
                                        "{{error.type}}",
                                        "sum by (error.type) (rate(@client_telemetry.plugin.errors{PLUGIN}[$window]))"),
                        graph(
                                        "Throttled",
                                        "ops",
                                        "Telemetry requests a second that came before their interval was over.")
                                .query(
                                        "{{kafka.node.id}}",
                                        "sum by (kafka.cluster.id, kafka.node.id) (rate(@client_telemetry.throttled.requests{PLUGIN}[$window]))"),
                        graph(
                                        "Data points left out",
                                        "ops",
                                        "Points a second that were not passed on, by reason; nan_gauge is normal.")
                                .query(
                                        "{{client_telemetry.reason}}",
                                        "sum by (client_telemetry.reason) (rate(@client_telemetry.data_point.dropped{PLUGIN}[$window]))"),
                        graph(
                                        "Sequences restarted",
                                        "ops",
                                        "Counters that began anew, by reason; gap means that pushes were lost or clients moved to another broker.")
                                .query(
                                        "{{client_telemetry.reason}}",
                                        "sum by (client_telemetry.reason) (rate(@client_telemetry.sequence.restarted{PLUGIN}[$window]))"))
                .row(
                        "Bounds",
                        graph(
                                        "Buffer",
                                        "percentunit",
                                        "Share of client.telemetry.buffer.max.bytes in use; at 100 % the oldest pushes are dropped.")
                                .query(
                                        "{{kafka.node.id}}",
                                        "max by (kafka.cluster.id, kafka.node.id) (@client_telemetry.buffer.usage{PLUGIN}) / max by (kafka.cluster.id, kafka.node.id) (@client_telemetry.buffer.limit{PLUGIN})"),
                        graph(
                                        "Series",
                                        "percentunit",
                                        "Share of client.telemetry.series.max in use; at 100 % new series are dropped.")
                                .query(
                                        "{{kafka.node.id}}",
                                        "max by (kafka.cluster.id, kafka.node.id) (@client_telemetry.series.count{PLUGIN}) / max by (kafka.cluster.id, kafka.node.id) (@client_telemetry.series.limit{PLUGIN})"),
                        graph(
                                        "Instances ended",
                                        "ops",
                                        "Client instances a second that are no longer remembered; table_full means that client.telemetry.instances.max is too small.")
                                .query(
                                        "{{client_telemetry.reason}}",
                                        "sum by (client_telemetry.reason) (rate(@client_telemetry.instance.ended{PLUGIN}[$window]))"),
                        graph("Pushes pending", "none", "Pushes that are neither delivered nor dropped yet.")
                                .query(
                                        "{{kafka.node.id}} {{client_telemetry.exporter}}",
                                        "max by (kafka.cluster.id, kafka.node.id, client_telemetry.exporter) (@client_telemetry.push.pending{PLUGIN})"))
                .row(
                        "Time",
                        graph(
                                        "Time on request threads (99 %)",
                                        "s", "Time that 99 % of pushes take at most of a request thread of the broker.")
                                .query(
                                        "{{kafka.node.id}}",
                                        "histogram_quantile(0.99, sum by (le, kafka.node.id) (rate(@client_telemetry.plugin.export.duration#bucket{PLUGIN}[$window])))"),
                        graph(
                                        "Requests to the backend (99 %)",
                                        "s", "Time that 99 % of the requests to the backend take at most.")
                                .query(
                                        "{{kafka.node.id}}",
                                        "histogram_quantile(0.99, sum by (le, kafka.node.id) (rate(@client_telemetry.request.duration#bucket{PLUGIN}[$window])))"),
                        graph(
                                        "Failed requests",
                                        "ops",
                                        "Requests a second that failed, by error; they are repeated where that can help.")
                                .query(
                                        "{{error.type}}",
                                        "sum by (error.type) (rate(@client_telemetry.request.duration#count{PLUGIN,error.type!=\"\"}[$window]))"),
                        graph(
                                        "Bytes received and sent",
                                        "Bps",
                                        "Bytes a second of pushes, decompressed, and of requests, before compression.")
                                .query("pushes", "sum(rate(@client_telemetry.push.size{PLUGIN}[$window]))")
                                .query("requests", "sum(rate(@client_telemetry.request.size{PLUGIN}[$window]))"))
                .row(
                        "Subscriptions",
                        graph(
                                        "Supplied and drifted",
                                        "none",
                                        "Subscriptions that the source supplies, and those of the cluster that differ and could not be made equal.")
                                .query(
                                        "supplied",
                                        "max by (kafka.cluster.id) (@client_telemetry.subscription.supplied{PLUGIN})")
                                .query(
                                        "drifted",
                                        "max by (kafka.cluster.id) (@client_telemetry.subscription.drifted{PLUGIN})"),
                        graph(
                                        "Applied",
                                        "none",
                                        "Subscriptions created, changed or deleted within the window; without a change of the source somebody else changes them.")
                                .query(
                                        "{{kafka.node.id}}",
                                        "sum by (kafka.cluster.id, kafka.node.id) (increase(@client_telemetry.subscription.applied{PLUGIN}[$window]))"),
                        graph(
                                        "Time since the last success",
                                        "s",
                                        "Time since the source was read and the cluster was equal to it.")
                                .query(
                                        "{{kafka.node.id}}",
                                        "time() - max by (kafka.cluster.id, kafka.node.id) (@client_telemetry.subscription.last_success.time{PLUGIN})"));
    }
}
