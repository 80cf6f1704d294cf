/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.application.ApplicationInput;
import dev.clienttelemetry.application.ApplicationMetrics;
import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.convert.ClientPushReader;
import dev.clienttelemetry.convert.ConversionSettings;
import dev.clienttelemetry.convert.PushConverter;
import dev.clienttelemetry.convert.Temporality;
import dev.clienttelemetry.convert.Timestamps;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.delivery.SteppedLoop;
import dev.clienttelemetry.export.queue.ExportBuffer;
import dev.clienttelemetry.export.queue.MetricsSnapshot;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.memory.StateBudget;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.ServiceIdentity;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Runs the plugin's stages with their default settings, from one start to the next stop, without threads or real clocks. */
final class SimulatedBroker {
    /** Small enough that a long outage of the backend evicts pushes, as it does in a large fleet. */
    private static final long BUFFER_BYTES = 2 * 1024 * 1024;

    private final ClientTelemetryConfig config = new ClientTelemetryConfig(Map.of());
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final ExporterMetrics exporterMetrics = metrics.exporter("otlp");
    private final ExportBuffer buffer = new ExportBuffer(BUFFER_BYTES);
    private final LongSupplier nanoClock;
    private final ClientInstances instances;
    private final ApplicationMetrics applications;
    private final PushProcessor processor;
    private final SteppedLoop delivery;
    private long intervalStartNanos;

    SimulatedBroker(
            String nodeId, Temporality temporality, LongSupplier wallMillis, LongSupplier nanoClock, Exporter backend) {
        this.nanoClock = nanoClock;
        HostClock clock = new HostClock(wallMillis, nanoClock);
        ConversionSettings conversion = config.conversion(nodeId, "cluster", temporality);
        instances =
                new ClientInstances(new StateBudget(config.stateMaxBytes(), metrics, nanoClock), nanoClock, metrics);
        applications = new ApplicationMetrics(
                config.applications(),
                conversion,
                new ServiceIdentity("cluster", nodeId, "1", Map.of()),
                instances,
                metrics,
                nanoClock,
                () -> TimeUnit.MILLISECONDS.toNanos(clock.nowMillis()));
        processor = new PushProcessor(
                instances,
                new ApplicationInput(applications),
                new ClientPushReader(conversion, metrics),
                new PushConverter(conversion, metrics, new Timestamps(clock)),
                config.exportedInstances(),
                buffer);
        delivery = new SteppedLoop(
                config.delivery().withoutLinger(config.delivery().requestsInFlightMax()),
                buffer.open(exporterMetrics, backend::accepts),
                backend,
                nanoClock);
        intervalStartNanos = nanoClock.getAsLong();
    }

    void accept(long id, Client client, int pushIntervalMs, boolean terminating, byte[] payload) {
        ClientInstance instance = instances.pushed(1, id, client, pushIntervalMs, terminating);
        OutgoingPush result =
                processor.process(new ReceivedPush(instance, client, payload, terminating, nanoClock.getAsLong()));
        if (result != null) {
            buffer.add(result, nanoClock.getAsLong());
        }
        if (terminating) {
            instances.release(instance);
        }
    }

    /** Does the work of the timer and of the sender. */
    void tick() {
        instances.expire(ended -> {});
        long elapsedMs = TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - intervalStartNanos);
        if (elapsedMs >= config.applications().intervalMs()) {
            endInterval();
        }
        delivery.run();
    }

    /** Stops cleanly, which requires that the backend is up. */
    void stop() {
        if (!endInterval()) {
            endInterval();
        }
        delivery.run();
        assertThat(buffer.bytes()).as("undelivered bytes").isZero();
    }

    long evictedPushes() {
        return exporterMetrics.pushesDropped().total(PushDropReason.BUFFER_FULL);
    }

    private boolean endInterval() {
        long now = nanoClock.getAsLong();
        intervalStartNanos = now;
        boolean complete = applications.advance();
        applications.collect(
                (key, values) -> buffer.add(MetricsSnapshot.ofApplication(key, key.owner(), values, now, 0), now));
        return complete;
    }
}
