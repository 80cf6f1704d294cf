/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Reads over JMX the resources that a broker and its plugin have used so far. */
final class BrokerCost implements AutoCloseable {
    private final JMXConnector connector;
    private final MBeanServerConnection server;

    /**
     * Totals since the broker's start, or since an earlier reading.
     *
     * @param nanos time
     * @param cpuNanos CPU time of the broker's process
     * @param pushes pushes that the plugin accepted
     * @param dropped pushes that the plugin lost
     * @param points data points that the backend accepted
     * @param bytes bytes of requests to the backend, before compression
     */
    record Reading(long nanos, long cpuNanos, long pushes, long dropped, long points, long bytes) {
        Reading since(Reading earlier) {
            return new Reading(
                    nanos - earlier.nanos,
                    cpuNanos - earlier.cpuNanos,
                    pushes - earlier.pushes,
                    dropped - earlier.dropped,
                    points - earlier.points,
                    bytes - earlier.bytes);
        }

        double aSecond(long total) {
            return total * 1e9 / nanos;
        }

        /** Returns the fraction of one core that was used. */
        double cpuShare() {
            return (double) cpuNanos / nanos;
        }
    }

    BrokerCost(String jmxUrl) throws IOException {
        connector = JMXConnectorFactory.connect(new JMXServiceURL(jmxUrl));
        server = connector.getMBeanServerConnection();
    }

    Reading read() throws IOException {
        return new Reading(
                System.nanoTime(),
                value("java.lang:type=OperatingSystem", "ProcessCpuTime"),
                plugin("ClientMetricsPushCount"),
                plugin("ClientMetricsPushDroppedCount,exporter=otlp"),
                plugin("ClientMetricsPointSentCount,exporter=otlp"),
                plugin("ClientMetricsRequestBytes,exporter=otlp"));
    }

    /** Runs a garbage collection in the broker and returns the used heap in bytes. */
    long heapAfterCollection() throws IOException {
        MemoryMXBean memory = ManagementFactory.newPlatformMXBeanProxy(
                server, ManagementFactory.MEMORY_MXBEAN_NAME, MemoryMXBean.class);
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    private long plugin(String name) throws IOException {
        return value("kafka.server:type=ClientMetrics,name=" + name, "Value");
    }

    private long value(String name, String attribute) throws IOException {
        try {
            return ((Number) server.getAttribute(new ObjectName(name), attribute)).longValue();
        } catch (JMException e) {
            throw new IOException("The broker has no " + name + ": is the plugin in metric.reporters?", e);
        }
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
