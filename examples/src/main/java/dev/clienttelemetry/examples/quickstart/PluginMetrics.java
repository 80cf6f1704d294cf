/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import dev.clienttelemetry.testing.broker.KafkaNode;
import java.io.IOException;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Reads from the brokers' JMX ports what the plugin has sent to the user's own endpoint. */
record PluginMetrics(List<KafkaNode> brokers) {
    long pointsSent() throws IOException {
        long points = 0;
        for (KafkaNode broker : brokers) {
            points += pointsSent(broker.jmxUrl());
        }
        return points;
    }

    @SuppressWarnings("BanJNDI") // The URL names a broker that this process started.
    private static long pointsSent(String jmxUrl) throws IOException {
        try (JMXConnector connector = JMXConnectorFactory.connect(new JMXServiceURL(jmxUrl))) {
            return value(connector.getMBeanServerConnection(), "ClientMetricsPointSentCount,exporter=otlp");
        } catch (JMException e) {
            throw new IOException("cannot read the plugin's metrics over JMX: " + e.getMessage(), e);
        }
    }

    private static long value(MBeanServerConnection server, String name) throws IOException, JMException {
        ObjectName metric = new ObjectName("kafka.server:type=ClientMetrics,name=" + name);
        return server.isRegistered(metric) && server.getAttribute(metric, "Value") instanceof Number value
                ? value.longValue()
                : 0;
    }
}
