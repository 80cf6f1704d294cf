/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.kroxylicious;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.clienttelemetry.gateway.GatewaySettings;
import dev.clienttelemetry.subscription.ClientMetricsConfigProvider;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;

/**
 * Reads {@link GatewaySettings} from the {@code config} of the filter's definition. Only {@code subscriptions} is
 * required.
 *
 * <p>The configuration is bound to a map rather than an object, because Kroxylicious configures Jackson to ignore
 * unknown keys, truncate 2.7 to 2 and accept 1 as true.
 */
public final class ClientTelemetryGatewayConfig {
    static final List<String> KEYS = List.of(
            "exporterConfig",
            "subscriptions",
            "clusterId",
            "brokerId",
            "headerRule",
            "headerIdMayBeOmitted",
            "telemetryMaxBytes",
            "instancesMax",
            "workers",
            "waitingMaxBytes",
            "name");
    static final List<String> SUBSCRIPTIONS_KEYS = List.of("path", "provider", "parameters", "refreshMs");

    private final Map<String, Object> values;

    /**
     * Stores the configuration. It is checked when the gateway starts.
     *
     * @param values the keys and values of the YAML file
     */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public ClientTelemetryGatewayConfig(Map<String, Object> values) {
        this.values = Collections.unmodifiableMap(values);
    }

    GatewaySettings settings() {
        return settings(Runtime.getRuntime().maxMemory());
    }

    GatewaySettings settings(long heapBytes) {
        ConfigSection config = new ConfigSection("", values, KEYS);
        Map<?, ?> subscriptions = config.map("subscriptions");
        if (subscriptions == null) {
            throw new ConfigException("subscriptions", null, "must be set, at least with path");
        }
        return new GatewaySettings(
                config.text("name", GatewaySettings.DEFAULT_NAME),
                config.properties("exporterConfig"),
                settings(new ConfigSection("subscriptions.", subscriptions, SUBSCRIPTIONS_KEYS)),
                config.wholeNumber("telemetryMaxBytes", GatewaySettings.DEFAULT_TELEMETRY_MAX_BYTES),
                config.wholeNumber("instancesMax", GatewaySettings.DEFAULT_INSTANCES_MAX),
                config.flag("headerRule", false),
                config.flag("headerIdMayBeOmitted", false),
                config.wholeNumber("workers", GatewaySettings.DEFAULT_WORKERS),
                waitingMaxBytes(config, heapBytes),
                config.text("brokerId"),
                config.text("clusterId"));
    }

    private static long waitingMaxBytes(ConfigSection config, long heapBytes) {
        // The limit applies twice: once to requests waiting for the upstream broker, and once to those waiting for the
        // workers.
        long most = heapBytes / 4;
        long bytes = config.wholeNumber("waitingMaxBytes", Math.min(GatewaySettings.DEFAULT_WAITING_MAX_BYTES, most));
        if (bytes > most) {
            throw new ConfigException(
                    "waitingMaxBytes", bytes, "must be at most a quarter of the heap (-Xmx): " + most);
        }
        return bytes;
    }

    private static GatewaySettings.Subscriptions settings(ConfigSection subscriptions) {
        return new GatewaySettings.Subscriptions(
                subscriptions.text("provider", ClientMetricsConfigProvider.class.getName()),
                subscriptions.properties("parameters"),
                subscriptions.text("path", ""),
                subscriptions.wholeNumber("refreshMs", GatewaySettings.Subscriptions.DEFAULT_REFRESH_MS));
    }

    /** Omits the values, because some are secrets and Kroxylicious writes this into error messages. */
    @Override
    public String toString() {
        return "ClientTelemetryGatewayConfig";
    }
}
