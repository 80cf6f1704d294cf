/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import java.util.List;

/** The variables of the dashboards. */
final class Variables {
    /** Select clients, each of those that the variables before it leave. */
    static final List<Dashboard.Variable> CLIENTS = List.of(
            new Dashboard.Variable("cluster", "Cluster", clients("cluster_id", "")),
            new Dashboard.Variable("principal", "Principal", clients("principal", "{cluster_id=~\"$cluster\"}")),
            new Dashboard.Variable(
                    "version", "Version", clients("client_software_version", "{cluster_id=~\"$cluster\"}")),
            new Dashboard.Variable(
                    "client_id",
                    "Client id",
                    clients("client_id", "{cluster_id=~\"$cluster\",principal=~\"$principal\"}")));

    /** Select applications, each of those that the variables before it leave. */
    static final List<Dashboard.Variable> APPLICATIONS = List.of(
            new Dashboard.Variable("principal", "Principal", applications("principal", "")),
            new Dashboard.Variable(
                    "version", "Version", applications("client_software_version", "{principal=~\"$principal\"}")),
            new Dashboard.Variable("client_id", "Client id", applications("client_id", "{principal=~\"$principal\"}")));

    /** Select brokers. */
    static final List<Dashboard.Variable> BROKERS = List.of(new Dashboard.Variable(
            "cluster",
            "Cluster",
            "count by (kafka.cluster.id) (last_over_time(@client_telemetry.plugin.exports[$window]))"));

    /** Select gateways. */
    static final List<Dashboard.Variable> GATEWAYS = List.of(new Dashboard.Variable(
            "gateway", "Gateway", "count by (gateway) (last_over_time(client_telemetry_active_instances[$window]))"));

    private Variables() {}

    private static String applications(String label, String selector) {
        return "count by (" + label + ") (last_over_time(@kafka.application.instances" + selector + "[$window]))";
    }

    private static String clients(String label, String selector) {
        return "count by (" + label + ") (last_over_time(@producer.connection.creation.total" + selector
                + "[$window]) or last_over_time(@consumer.connection.creation.total" + selector + "[$window]))";
    }
}
