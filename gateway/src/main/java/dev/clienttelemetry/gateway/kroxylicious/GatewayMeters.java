/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.kroxylicious;

import dev.clienttelemetry.gateway.Gateway;
import dev.clienttelemetry.gateway.Workers;
import dev.clienttelemetry.gateway.protocol.TelemetryRequestMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Registers the filter's and the plugin's metrics in the proxy's Micrometer registry. It also passes the KIP-714
 * metrics that only the gateway can count to the plugin, which exports them too. Thread-safe.
 */
final class GatewayMeters implements AutoCloseable {
    private final MeterRegistry registry;
    private final Tags gatewayTags;
    private final List<Meter> own = new ArrayList<>();
    private final MicrometerExposition exposition;
    private final TelemetryMetrics pluginMetrics;
    private final Timer eventLoopTime;
    private final Counter violations;
    private final Counter notServed;
    private final Counter instancesRejected;

    /** Registers all metrics of a gateway, or none if that fails. */
    GatewayMeters(MeterRegistry registry, Gateway gateway) {
        this.registry = registry;
        this.gatewayTags = Tags.of("gateway", gateway.settings().name())
                .and(gateway.pipeline().staticLabels().entrySet().stream()
                        .map(label -> Tag.of(label.getKey(), label.getValue()))
                        .toList());
        this.exposition = new MicrometerExposition(registry, gatewayTags);
        this.pluginMetrics = gateway.pipeline().metrics();
        try {
            this.eventLoopTime = own(Timer.builder("client_telemetry.gateway.event_loop.duration")
                    .description("Time spent handling telemetry requests on the proxy's event loops")
                    .tags(gatewayTags)
                    .register(registry));
            this.violations =
                    counter("header.violations", "Connections closed because a request broke KIP-1313's header rule");
            this.notServed = counter(
                    "not_served.connections",
                    "Connections closed because the upstream broker did not confirm that they are authenticated");
            this.instancesRejected = counter(
                    "rejected.instances",
                    "Telemetry requests throttled because their connection had too many client instances");
            registerWorkers(gateway.workers());
            TelemetryRequestMetrics metrics = gateway.metrics();
            registerRejectedPushes("unsupported_compression", metrics.unsupportedCompressions());
            registerRejectedPushes("too_large", metrics.tooLarge());
            registerRejectedPushes("undecompressable", metrics.undecompressable());
            readings(gateway).forEach(pluginMetrics::provide);
            pluginMetrics.show(exposition);
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private <T extends Meter> T own(T meter) {
        own.add(meter);
        return meter;
    }

    private Counter counter(String name, String description) {
        return own(Counter.builder("client_telemetry.gateway." + name)
                .description(description)
                .tags(gatewayTags)
                .register(registry));
    }

    private void registerWorkers(Workers workers) {
        gauge(
                "waiting",
                "bytes",
                workers::waitingBytes,
                "Memory used by telemetry requests that are queued or in progress");
        gauge("waiting.requests", null, workers::waitingRequests, "Telemetry requests that are queued or in progress");
        total(
                "late.answers",
                workers,
                Workers::late,
                "Telemetry requests throttled because they took too long to process");
        total("rejected.requests", workers, Workers::rejected, "Telemetry requests throttled due to a full queue");
    }

    private void gauge(String name, @Nullable String unit, Supplier<Number> value, String description) {
        own(Gauge.builder("client_telemetry.gateway." + name, value)
                .description(description)
                .baseUnit(unit)
                .tags(gatewayTags)
                .register(registry));
    }

    private <T> void total(String name, T source, ToDoubleFunction<T> value, String description, String... tags) {
        own(FunctionCounter.builder("client_telemetry.gateway." + name, source, value)
                .description(description)
                .tags(gatewayTags.and(tags))
                .register(registry));
    }

    private void registerRejectedPushes(String reason, dev.clienttelemetry.metrics.Counter pushes) {
        total(
                "rejected.pushes",
                pushes,
                dev.clienttelemetry.metrics.Counter::total,
                "Pushes rejected because of their payload before they reached the plugin",
                "reason",
                reason);
    }

    private static Map<Instrument, LongSupplier> readings(Gateway gateway) {
        TelemetryRequestMetrics metrics = gateway.metrics();
        Map<Instrument, LongSupplier> readings = new EnumMap<>(Instrument.class);
        readings.put(Instrument.INSTANCES, gateway.requests()::instanceCount);
        readings.put(Instrument.ACTIVE_INSTANCES, gateway.requests()::activeInstanceCount);
        readings.put(Instrument.NEW_INSTANCES, metrics.newInstances()::total);
        readings.put(Instrument.UNKNOWN_INSTANCES, metrics.unknownInstances()::total);
        readings.put(Instrument.UNKNOWN_SUBSCRIPTIONS, metrics.unknownSubscriptions()::total);
        readings.put(Instrument.THROTTLED, metrics.throttledPushes()::total);
        return readings;
    }

    void eventLoopTime(long nanos) {
        eventLoopTime.record(nanos, TimeUnit.NANOSECONDS);
    }

    void violation() {
        violations.increment();
    }

    void notServed() {
        notServed.increment();
    }

    void instanceRejected() {
        instancesRejected.increment();
    }

    @Override
    public void close() {
        pluginMetrics.hide(exposition);
        exposition.close();
        own.forEach(registry::remove);
    }
}
