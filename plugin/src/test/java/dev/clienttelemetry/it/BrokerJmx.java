/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import dev.clienttelemetry.testing.broker.KafkaNode;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Reads a broker's metrics over JMX, as a monitoring system does. */
final class BrokerJmx implements AutoCloseable {
    private static final String OURS = "kafka.server:type=ClientMetrics,name=";

    private final JMXConnector connector;
    private final MBeanServerConnection server;

    private BrokerJmx(JMXConnector connector) throws IOException {
        this.connector = connector;
        this.server = connector.getMBeanServerConnection();
    }

    /** Connects to a node of a cluster that has JMX enabled. */
    static BrokerJmx of(KafkaNode node) throws IOException {
        return new BrokerJmx(JMXConnectorFactory.connect(new JMXServiceURL(node.jmxUrl())));
    }

    /**
     * Returns one of the plugin's values, or 0 if it does not exist. For a per-exporter metric, it uses the otlp
     * exporter.
     */
    double ours(String name) throws IOException, JMException {
        String found = isThere(OURS + name) ? name : name + ",exporter=otlp";
        return isThere(OURS + found) && value(OURS + found, "Value") instanceof Number number
                ? number.doubleValue()
                : 0;
    }

    /**
     * Returns the names of the plugin's MBeans, each with its other keys in alphabetical order and without their
     * values.
     */
    Set<String> ours() throws IOException, JMException {
        Set<String> names = new TreeSet<>();
        for (ObjectName name : server.queryNames(new ObjectName("kafka.server:type=ClientMetrics,*"), null)) {
            StringBuilder shown = new StringBuilder(name.getKeyProperty("name"));
            for (String key : new TreeSet<>(name.getKeyPropertyList().keySet())) {
                if (!key.equals("name") && !key.equals("type")) {
                    shown.append(',').append(key).append('=');
                }
            }
            names.add(shown.toString());
        }
        return names;
    }

    /** Returns whether an MBean matches a name or a pattern. */
    boolean isThere(String name) throws IOException, MalformedObjectNameException {
        return !server.queryNames(new ObjectName(name), null).isEmpty();
    }

    /** Returns an attribute, or null if its MBean no longer exists. */
    Object value(String name, String attribute) throws IOException, JMException {
        try {
            return server.getAttribute(new ObjectName(name), attribute);
        } catch (InstanceNotFoundException gone) {
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
