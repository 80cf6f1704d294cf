/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Dashboard.row;
import static dev.clienttelemetry.dashboards.Panel.graph;
import static dev.clienttelemetry.dashboards.Panel.stat;

import java.util.List;

/** Shows the gateway's metrics from the Prometheus endpoint of its proxy. */
final class GatewayDashboard {
    private GatewayDashboard() {}

    static Dashboard dashboard() {
        return new Dashboard(
                "gateway",
                "Client telemetry: gateway",
                "Shows whether the gateway responds in time and which requests it rejects. It uses the proxy's Prometheus metrics, which have the same names in every backend.",
                Variables.GATEWAYS,
                List.of(
                        row(
                                "Summary",
                                stat("Known instances", "none", "Client instances that the gateway manages.")
                                        .query("", "sum(client_telemetry_instances{gateway=~\"$gateway\"})"),
                                stat("Active instances", "none", "Client instances that are pushing metrics.")
                                        .query("", "sum(client_telemetry_active_instances{gateway=~\"$gateway\"})"),
                                stat(
                                                "Late responses",
                                                "none",
                                                "Requests within the window that were answered after 5 seconds.")
                                        .query(
                                                "",
                                                "sum(increase(client_telemetry_gateway_late_answers_total{gateway=~\"$gateway\"}[$window]))"),
                                stat(
                                                "Rejected requests",
                                                "none",
                                                "Requests within the window that were rejected because a limit was reached.")
                                        .query(
                                                "",
                                                "sum(increase(client_telemetry_gateway_refused_requests_total{gateway=~\"$gateway\"}[$window]))")),
                        row(
                                "Requests",
                                graph(
                                                "New and unknown instances",
                                                "ops",
                                                "GetTelemetrySubscriptions requests per second without a client instance id, and requests with an unknown id.")
                                        .query(
                                                "new",
                                                "sum by (gateway) (rate(client_telemetry_new_instance_requests_total{gateway=~\"$gateway\"}[$window]))")
                                        .query(
                                                "unknown",
                                                "sum by (gateway) (rate(client_telemetry_unknown_instance_requests_total{gateway=~\"$gateway\"}[$window]))"),
                                graph(
                                                "Rejected pushes",
                                                "ops",
                                                "Pushes per second that were rejected because of their payload, by reason.")
                                        .query(
                                                "{{reason}}",
                                                "sum by (reason) (rate(client_telemetry_gateway_refused_pushes_total{gateway=~\"$gateway\"}[$window]))"),
                                graph(
                                                "Throttled pushes",
                                                "ops",
                                                "Pushes per second that arrived before the push interval had elapsed.")
                                        .query(
                                                "{{gateway}}",
                                                "sum by (gateway) (rate(client_telemetry_throttled_requests_total{gateway=~\"$gateway\"}[$window]))"),
                                graph(
                                                "Rejected instances",
                                                "ops",
                                                "Requests per second from connections that exceeded the limit of ten new client instances.")
                                        .query(
                                                "{{gateway}}",
                                                "sum by (gateway) (rate(client_telemetry_gateway_refused_instances_total{gateway=~\"$gateway\"}[$window]))")),
                        row(
                                "Load",
                                graph(
                                                "Queued bytes",
                                                "bytes",
                                                "Memory used by requests that are waiting for a worker. It is limited by waitingMaxBytes.")
                                        .query(
                                                "{{gateway}}",
                                                "max by (gateway) (client_telemetry_gateway_waiting_bytes{gateway=~\"$gateway\"})"),
                                graph(
                                                "Pending requests",
                                                "none",
                                                "Requests that are waiting or in progress. If this never falls to 0, increase the workers setting.")
                                        .query(
                                                "{{gateway}}",
                                                "max by (gateway) (client_telemetry_gateway_waiting_requests{gateway=~\"$gateway\"})"),
                                graph(
                                                "Time on event loops",
                                                "s",
                                                "Average time that a telemetry request takes on the proxy's event loop.")
                                        .query(
                                                "{{gateway}}",
                                                "sum by (gateway) (rate(client_telemetry_gateway_event_loop_duration_seconds_sum{gateway=~\"$gateway\"}[$window])) / sum by (gateway) (rate(client_telemetry_gateway_event_loop_duration_seconds_count{gateway=~\"$gateway\"}[$window]))"),
                                graph(
                                                "Closed connections",
                                                "ops",
                                                "Connections per second that the gateway closed, either because they violated the header rule or because the upstream broker did not respond.")
                                        .query(
                                                "header rule",
                                                "sum by (gateway) (rate(client_telemetry_gateway_header_violations_total{gateway=~\"$gateway\"}[$window]))")
                                        .query(
                                                "not served",
                                                "sum by (gateway) (rate(client_telemetry_gateway_not_served_connections_total{gateway=~\"$gateway\"}[$window]))"))));
    }
}
