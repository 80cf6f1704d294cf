/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import java.util.List;

/** The variables of the dashboards. */
final class Variables {
    /** Each variable offers the values that match the variables before it. */
    static final List<Dashboard.Variable> APPLICATIONS = List.of(
            new Dashboard.Variable("cluster", "Cluster", applications("cluster_id", "")),
            new Dashboard.Variable("principal", "Principal", applications("principal", "{cluster_id=~\"$cluster\"}")),
            new Dashboard.Variable(
                    "application",
                    "Application",
                    applications("client_application", "{cluster_id=~\"$cluster\",principal=~\"$principal\"}")));

    static final List<Dashboard.Variable> BROKERS = List.of(new Dashboard.Variable(
            "cluster",
            "Cluster",
            "count by (kafka.cluster.id) (last_over_time(@client_telemetry.plugin.exports[$window]))"));

    static final List<Dashboard.Variable> GATEWAYS = List.of(new Dashboard.Variable(
            "gateway", "Gateway", "count by (gateway) (last_over_time(client_telemetry_active_instances[$window]))"));

    private Variables() {}

    private static String applications(String label, String selector) {
        return "count by (" + label + ") (last_over_time(@application.instances" + selector + "[$window]))";
    }
}
