/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Dashboard.row;
import static dev.clienttelemetry.dashboards.Format.BYTES;
import static dev.clienttelemetry.dashboards.Format.COUNT;
import static dev.clienttelemetry.dashboards.Format.ERROR_COUNT;
import static dev.clienttelemetry.dashboards.Format.PER_MINUTE;
import static dev.clienttelemetry.dashboards.Format.SECONDS;
import static dev.clienttelemetry.dashboards.Format.WARNING_COUNT;
import static dev.clienttelemetry.dashboards.Graph.graph;
import static dev.clienttelemetry.dashboards.Promql.peak;
import static dev.clienttelemetry.dashboards.Promql.perMinute;
import static dev.clienttelemetry.dashboards.Promql.rate;
import static dev.clienttelemetry.dashboards.Promql.total;
import static dev.clienttelemetry.dashboards.Stat.stat;

import java.util.List;

/** Shows the gateway's metrics. They come from a scrape of its proxy, so their names are the same in every backend. */
final class GatewayDashboard {
    private static final String GATEWAY = "gateway";
    private static final String NAME = "{{gateway}}";

    private GatewayDashboard() {}

    static Dashboard dashboard() {
        return new Dashboard(
                "gateway",
                "Client telemetry: gateway",
                "Shows whether the gateway responds in time, and which requests it rejects.",
                List.of(Filter.of("gateway", "Gateway", GATEWAY, "client_telemetry_active_instances")),
                List.of(summary(), requests(), load()),
                List.of());
    }

    private static Dashboard.Row summary() {
        return row(
                2,
                stat("Known instances", COUNT)
                        .about("Client instances that the gateway manages.")
                        .value("sum(" + metric("instances") + ")"),
                stat("Active instances", COUNT)
                        .about("Client instances that are pushing metrics.")
                        .value("sum(" + metric("active_instances") + ")"),
                stat("Late responses", WARNING_COUNT)
                        .about("Requests within the time range that were answered after 5 seconds.")
                        .value(total("", metric("gateway_late_answers_total"))),
                stat("Rejected requests", ERROR_COUNT)
                        .about("Requests within the time range that were rejected because a limit was reached.")
                        .value(total("", metric("gateway_rejected_requests_total"))));
    }

    private static Dashboard.Row requests() {
        return row(
                9,
                graph("New and unknown instances", PER_MINUTE)
                        .about("Requests without a client instance id, and requests with an unknown id.")
                        .lines("new", perMinute("", metric("new_instance_requests_total")))
                        .lines("unknown", perMinute("", metric("unknown_instance_requests_total"))),
                graph("Rejected pushes", PER_MINUTE)
                        .about("Pushes that were rejected because of their payload, by reason.")
                        .nonZero("{{reason}}", perMinute("reason", metric("gateway_rejected_pushes_total"))),
                graph("Throttled pushes", PER_MINUTE)
                        .about("Pushes that arrived before the push interval had elapsed.")
                        .nonZero(NAME, perMinute(GATEWAY, metric("throttled_requests_total"))),
                graph("Rejected instances", PER_MINUTE)
                        .about("Requests from connections that exceeded the limit of ten new client instances.")
                        .nonZero(NAME, perMinute(GATEWAY, metric("gateway_rejected_instances_total"))));
    }

    private static Dashboard.Row load() {
        String time = rate(GATEWAY, metric("gateway_event_loop_duration_seconds_sum"));
        String requests = rate(GATEWAY, metric("gateway_event_loop_duration_seconds_count"));
        return row(
                9,
                graph("Queued bytes", BYTES)
                        .about("The memory of requests that are waiting for a worker. waitingMaxBytes limits it.")
                        .lines(NAME, peak(GATEWAY, metric("gateway_waiting_bytes"))),
                graph("Pending requests", COUNT)
                        .about("Requests that are waiting or in progress. If this never falls to 0, add workers.")
                        .lines(NAME, peak(GATEWAY, metric("gateway_waiting_requests"))),
                graph("Time on event loops", SECONDS)
                        .about("The average time that a telemetry request takes on the proxy's event loop.")
                        .lines(NAME, time + " / " + requests),
                graph("Closed connections", PER_MINUTE)
                        .about("Connections that violated the header rule, or whose upstream broker did not respond.")
                        .nonZero("header rule", perMinute("", metric("gateway_header_violations_total")))
                        .color("red")
                        .nonZero("not served", perMinute("", metric("gateway_not_served_connections_total")))
                        .color("orange"));
    }

    /** Brokers export some of the same names, but without the label {@code gateway}. */
    private static String metric(String name) {
        return "client_telemetry_" + name + "{FILTERS,gateway!=\"\"}";
    }
}
