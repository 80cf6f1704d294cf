/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway;

import dev.clienttelemetry.connection.ConfigText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Checks and holds the gateway's settings. {@code src/site/markdown/gateway.md} lists the keys.
 *
 * @param name the value of the metrics' {@code gateway} tag, which must be unique within the process
 * @param exporterConfig the plugin's configuration; may contain secrets, so {@link #toString} omits the values
 * @param subscriptions the source of subscriptions
 * @param telemetryMaxBytes the maximum size of a push in bytes, both compressed and decompressed
 * @param instancesMax the maximum number of client instances to track
 * @param headerRule whether KIP-1313's rule for request headers applies
 * @param headerIdMayBeOmitted whether requests after a connection's first one may omit the id
 * @param workers the number of threads that decompress pushes and call the plugin
 * @param waitingMaxBytes the maximum total size in bytes of the requests waiting for these threads
 * @param brokerId the value of the label {@code broker_id}
 * @param clusterId the value of the label {@code cluster_id}
 */
public record GatewaySettings(
        String name,
        Map<String, String> exporterConfig,
        Subscriptions subscriptions,
        int telemetryMaxBytes,
        int instancesMax,
        boolean headerRule,
        boolean headerIdMayBeOmitted,
        int workers,
        long waitingMaxBytes,
        @Nullable String brokerId,
        @Nullable String clusterId) {
    /** The default of {@code name}. */
    public static final String DEFAULT_NAME = "client-telemetry";
    /** The default of {@code telemetryMaxBytes}, as in Apache Kafka. */
    public static final int DEFAULT_TELEMETRY_MAX_BYTES = 1024 * 1024;
    /** The default of {@code instancesMax}, as in Apache Kafka. */
    public static final int DEFAULT_INSTANCES_MAX = 16384;
    /** The default of {@code workers}. */
    public static final int DEFAULT_WORKERS = 2;
    /** The default of {@code waitingMaxBytes}. */
    public static final long DEFAULT_WAITING_MAX_BYTES = 64L * 1024 * 1024;

    private static final String MAX_BYTES_KEY = "telemetry.max.bytes";

    private static final String EXPORTERS_KEY = "client.telemetry.exporters";
    private static final List<String> CLUSTER_OF_TOPIC =
            List.of("client.telemetry.producer.bootstrap.servers", "client.telemetry.producer.security.protocol");

    private static final String[] PLUGINS_OWN_SUBSCRIPTIONS = {
        "client.telemetry.subscriptions.", "client.telemetry.admin."
    };

    /**
     * The source of subscriptions.
     *
     * @param provider the class of the ConfigProvider
     * @param parameters its parameters
     * @param path the path passed to it
     * @param refreshMs the interval between reads if the provider returns no TTL, in milliseconds
     */
    public record Subscriptions(String provider, Map<String, String> parameters, String path, long refreshMs) {
        /** The default of {@code refreshMs}, as in the plugin. */
        public static final long DEFAULT_REFRESH_MS = 30_000;

        /**
         * Checks the settings.
         *
         * @throws ConfigException if a value is invalid; the message names its key
         */
        public Subscriptions {
            parameters = Map.copyOf(parameters);
            if (path.isBlank()) {
                throw new ConfigException(
                        "subscriptions.path", path, "must be the file or directory of the subscriptions");
            }
            atLeast("subscriptions.refreshMs", refreshMs, 100);
        }
    }

    /**
     * Checks the settings.
     *
     * @throws ConfigException if a value is invalid; the message names its key
     */
    public GatewaySettings {
        if (name == null || name.isBlank()) {
            throw new ConfigException("name", name, "must not be empty");
        }
        atLeast("telemetryMaxBytes", telemetryMaxBytes, 1);
        atLeast("instancesMax", instancesMax, 1);
        atLeast("workers", workers, 1);
        atLeast("waitingMaxBytes", waitingMaxBytes, telemetryMaxBytes);
        if (!headerRule && headerIdMayBeOmitted) {
            throw new ConfigException("headerIdMayBeOmitted", true, "has an effect only if headerRule is true");
        }
        exporterConfig = checked(exporterConfig, telemetryMaxBytes);
    }

    private static Map<String, String> checked(Map<String, String> config, int telemetryMaxBytes) {
        for (String key : new TreeSet<>(config.keySet())) {
            for (String prefix : PLUGINS_OWN_SUBSCRIPTIONS) {
                if (key.startsWith(prefix)) {
                    throw new ConfigException("exporterConfig: " + key
                            + " has no effect in the gateway, which answers clients itself; set subscriptions instead");
                }
            }
        }
        requireClusterOfTopic(config);
        Map<String, String> checked = new LinkedHashMap<>(config);
        checked.putIfAbsent(MAX_BYTES_KEY, String.valueOf(telemetryMaxBytes));

        return Map.copyOf(checked);
    }

    /**
     * Requires the cluster's address for the topic exporter. In a broker, the plugin derives it from the inter-broker
     * listener, which a gateway does not have.
     */
    private static void requireClusterOfTopic(Map<String, String> config) {
        if (!ConfigText.list(config.getOrDefault(EXPORTERS_KEY, "")).contains("topic")) {
            return;
        }
        for (String key : CLUSTER_OF_TOPIC) {
            if (!config.containsKey(key)) {
                throw new ConfigException("exporterConfig: " + key + " must be set, because " + EXPORTERS_KEY
                        + " contains topic, and the gateway cannot detect the cluster's address");
            }
        }
    }

    private static void atLeast(String key, long value, long least) {
        if (value < least) {
            throw new ConfigException(key, value, "must be at least " + least);
        }
    }

    /** Returns the settings without the values of {@code exporterConfig} and the provider's parameters. */
    @Override
    public String toString() {
        return "name=" + name + ", exporterConfig=" + exporterConfig.keySet() + ", subscriptions="
                + subscriptions.provider() + " at " + subscriptions.path();
    }
}
