/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.Locale;

/** A setup step that is required before any push can reach the command line. */
public enum SetupStep {
    CONNECTION(
            "Cannot connect or authenticate to the cluster. This command tries the same with Kafka's own tool:",
            "kafka-broker-api-versions.sh --bootstrap-server BROKER --command-config FILE"),
    /**
     * Grants access only to the topic that was denied, and is therefore already closed. With
     * {@code allow.everyone.if.no.acl.found=true}, an ACL on anything else could lock out applications.
     */
    PERMISSION(
            "The principal may not read the telemetry topic. The following command grants access only to that topic."
                    + " For any other permission, see \"A secured cluster\" in installation.md.",
            "kafka-acls.sh --bootstrap-server BROKER --command-config ADMIN_FILE --add --allow-principal User:NAME"
                    + " --operation Read --operation DescribeConfigs --topic TOPIC"),
    UPGRADE(
            "The brokers do not support client telemetry. It needs Kafka 3.7 or later without ZooKeeper; do not install the"
                    + " plugin before that. Lag and offset-based findings work without the plugin:",
            "client-metrics doctor --bootstrap-server BROKER --command-config FILE"),
    PLUGIN(
            "The brokers do not accept client telemetry. Copy the plugin's jar to libs/, append its class to"
                    + " metric.reporters in server.properties, and restart them (before Kafka 4.2 the class is"
                    + " ClientTelemetryReceiverReporter). Add this line only if metric.reporters is not set yet:",
            "metric.reporters=org.apache.kafka.common.metrics.JmxReporter,dev.clienttelemetry.reporter.ClientTelemetryReporter"),
    EXPORTER(
            "No broker writes to the telemetry topic. If the plugin's exporters already include 'topic', the broker's log"
                    + " says why, for example because the plugin lacks credentials or an ACL. Otherwise, first exclude"
                    + " the topic from broad patterns such as topics.regex, or a Connect sink can fail. Then append"
                    + " 'topic' to the exporters in server.properties, for example:",
            "client.telemetry.exporters=otlp,topic"),
    SUBSCRIPTION(
            "No client is pushing. After an installation or a new subscription, the first push can take about five"
                    + " minutes."
                    + SetupStep.CHECK_SUBSCRIPTIONS,
            "client-metrics export --bootstrap-server BROKER --command-config ADMIN_FILE"),
    SUBSCRIPTION_OR_EXPORTER(
            "The telemetry topic has no recent records. After an installation or a new subscription, the first push can"
                    + " take about five minutes. If none arrives, check that client.telemetry.exporters on the brokers"
                    + " contains 'topic', and look for the plugin's warnings in the broker's log."
                    + SetupStep.CHECK_SUBSCRIPTIONS,
            SUBSCRIPTION.command);

    private static final String CHECK_SUBSCRIPTIONS = " Clients also need a matching subscription, which normally comes"
            + " from the brokers' file client-metrics.yaml. If there is none, the pushes may have been stopped on"
            + " purpose. If there is one and still no push arrives, restart Java clients that connected before the plugin"
            + " was installed. This command shows the cluster's subscriptions, and changes nothing:";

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

    /** Returns the command to run, or the line to configure, for a telemetry topic of this name. */
    public String command(String topicName) {
        return command.replace("TOPIC", topicName);
    }
}
