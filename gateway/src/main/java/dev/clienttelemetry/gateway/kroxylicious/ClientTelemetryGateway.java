/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.kroxylicious;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.gateway.Gateway;
import dev.clienttelemetry.gateway.GatewaySettings;
import io.kroxylicious.proxy.filter.Filter;
import io.kroxylicious.proxy.filter.FilterFactory;
import io.kroxylicious.proxy.filter.FilterFactoryContext;
import io.kroxylicious.proxy.plugin.Plugin;
import io.kroxylicious.proxy.plugin.PluginConfigurationException;
import io.micrometer.core.instrument.Metrics;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Creates the gateway's filters. It is configured as {@code type: ClientTelemetryGateway} in Kroxylicious'
 * {@code filterDefinitions}. All virtual clusters that use a definition share its gateway. Kroxylicious 0.22 and later
 * creates a factory for each virtual cluster, so the factories find the gateway by its {@code name}.
 */
@Plugin(configType = ClientTelemetryGatewayConfig.class)
public final class ClientTelemetryGateway
        implements FilterFactory<ClientTelemetryGatewayConfig, ClientTelemetryGateway.Running> {
    /** The gateways of this process by name. */
    @GuardedBy("itself")
    private static final Map<String, Running> RUNNING = new HashMap<>();

    /** Creates the factory without starting a gateway. */
    public ClientTelemetryGateway() {}

    /** A started gateway with its metrics and the number of factories that use it. */
    public static final class Running {
        private final Gateway gateway;
        private final GatewayMeters meters;
        private int factories;

        private Running(Gateway gateway, GatewayMeters meters) {
            this.gateway = gateway;
            this.meters = meters;
        }
    }

    /**
     * Starts a gateway, or returns the running one with the same name and settings.
     *
     * @throws PluginConfigurationException if a setting is invalid or the proxy's version is not supported, which
     *     prevents the proxy from starting
     */
    @Override
    public Running initialize(FilterFactoryContext context, @Nullable ClientTelemetryGatewayConfig config) {
        FilterApi.requireSupported();
        try {
            if (config == null) {
                throw new ConfigException("config must be set, at least with subscriptions.path");
            }
            GatewaySettings settings = config.settings();
            synchronized (RUNNING) {
                Running running = RUNNING.get(settings.name());
                if (running == null) {
                    running = withMeters(Gateway.start(settings));
                    RUNNING.put(settings.name(), running);
                } else if (!running.gateway.settings().equals(settings)) {
                    throw new ConfigException(
                            "name",
                            settings.name(),
                            "is also the name of another filter definition with other settings; give each definition its own"
                                    + " name");
                }
                running.factories++;
                return running;
            }
        } catch (ConfigException e) {
            throw new PluginConfigurationException(e.getMessage(), e);
        }
    }

    @GuardedBy("RUNNING")
    private static Running withMeters(Gateway gateway) {
        try {
            requireSameStaticKeys(gateway);
            return new Running(gateway, new GatewayMeters(Metrics.globalRegistry, gateway));
        } catch (RuntimeException | Error e) {
            gateway.close();
            throw e;
        }
    }

    /** Kroxylicious rejects two meters that have the same name but different tag keys. */
    @GuardedBy("RUNNING")
    private static void requireSameStaticKeys(Gateway gateway) {
        Set<String> keys = gateway.pipeline().staticLabels().keySet();
        RUNNING.forEach((name, other) -> {
            if (!other.gateway.pipeline().staticLabels().keySet().equals(keys)) {
                throw new ConfigException("exporterConfig: " + ClientTelemetryConfig.STATIC_LABELS
                        + " must have the same keys in all filter definitions of a proxy, but the gateway " + name
                        + " has other keys");
            }
        });
    }

    @Override
    public Filter createFilter(FilterFactoryContext context, Running running) {
        return ClientTelemetryFilter.of(running.gateway, running.meters, context.filterDispatchExecutor());
    }

    @Override
    public void close(Running running) {
        synchronized (RUNNING) {
            running.factories--;
            if (running.factories > 0) {
                return;
            }
            RUNNING.remove(running.gateway.settings().name());
            try {
                running.meters.close();
            } finally {
                running.gateway.close();
            }
        }
    }
}
