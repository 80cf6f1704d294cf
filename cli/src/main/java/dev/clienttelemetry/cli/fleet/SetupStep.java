/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.Locale;

/** A setup step that is required before any push can reach the command line. */
public enum SetupStep {
    CONNECTION(
            "Cannot connect or authenticate to the cluster. Check --bootstrap-server and --command-config.",
            "kafka-broker-api-versions.sh --bootstrap-server BROKER --command-config FILE"),
    PERMISSION(
            "The principal may not read the telemetry topic. These commands grant all the permissions that it needs:",
            """
            kafka-acls.sh --bootstrap-server BROKER --command-config ADMIN_FILE --add --allow-principal User:NAME --operation Read --topic client-telemetry
            kafka-acls.sh --bootstrap-server BROKER --command-config ADMIN_FILE --add --allow-principal User:NAME --operation Describe --operation DescribeConfigs --topic '*'
            kafka-acls.sh --bootstrap-server BROKER --command-config ADMIN_FILE --add --allow-principal User:NAME --operation Describe --group '*' --transactional-id '*'"""),
    UPGRADE(
            "The brokers do not support client telemetry. It needs Kafka 3.7 or later without ZooKeeper; do not install the"
                    + " plugin before that. Lag and offset-based findings work without the plugin:",
            "client-metrics doctor --bootstrap-server BROKER"),
    PLUGIN(
            "The brokers do not accept client telemetry. Copy the plugin's jar to libs/, add this line to"
                    + " server.properties, and restart them (before Kafka 4.2 the class is ClientTelemetryReceiverReporter):",
            "metric.reporters=org.apache.kafka.common.metrics.JmxReporter,dev.clienttelemetry.reporter.ClientTelemetryReporter"),
    EXPORTER(
            "No broker writes to the telemetry topic. If the plugin's exporters already include 'topic', the broker's log"
                    + " says why, for example because the plugin lacks credentials or an ACL. Otherwise, add 'topic' in"
                    + " server.properties:",
            "client.telemetry.exporters=otlp,topic"),
    SUBSCRIPTION(
            "No client is pushing. After an installation or a new subscription, the first push can take about five"
                    + " minutes. If none arrives, restart Java clients that connected before the plugin was installed,"
                    + " and apply a subscription that matches the clients:",
            "client-metrics apply config/client-metrics.yaml --bootstrap-server BROKER"),
    SUBSCRIPTION_OR_EXPORTER(
            "The telemetry topic has no recent records. After an installation or a new subscription, the first push can"
                    + " take about five minutes. If none arrives, check that client.telemetry.exporters on the brokers"
                    + " contains 'topic', and look for the plugin's warnings in the broker's log. Then restart Java"
                    + " clients that connected before the plugin was installed, and apply a subscription if there is none:",
            SUBSCRIPTION.command);

    private final String message;
    private final String command;

    SetupStep(String message, String command) {
        this.message = message;
        this.command = command;
    }

    /** Returns a few words for a badge. They call a step missing only if waiting cannot be enough. */
    public String summary() {
        return switch (this) {
            case SUBSCRIPTION, SUBSCRIPTION_OR_EXPORTER -> "waiting for clients";
            case EXPORTER -> "missing: telemetry topic";
            default -> "missing: " + name().toLowerCase(Locale.ROOT);
        };
    }

    /** Returns what is missing and what to do. */
    public String message() {
        return message;
    }

    /** Returns the commands to run, one per line, or the line to configure. */
    public String command() {
        return command;
    }
}
