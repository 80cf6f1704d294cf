/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.connection.ConfigText;
import dev.clienttelemetry.core.connection.ListenerProbe;
import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.delivery.DeliveryLoop;
import dev.clienttelemetry.export.delivery.DeliverySettings;
import dev.clienttelemetry.export.delivery.DropLog;
import dev.clienttelemetry.export.otlp.OtelProperties;
import dev.clienttelemetry.export.otlp.OtlpExporter;
import dev.clienttelemetry.export.queue.ExportBuffer;
import dev.clienttelemetry.export.queue.Intake;
import dev.clienttelemetry.export.queue.SendQueue;
import dev.clienttelemetry.export.topic.TopicExporter;
import dev.clienttelemetry.export.topic.TopicSettings;
import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the configured exporters to their queues. Each exporter has one queue for client data and another for the
 * plugin's own metrics, so that those are not held up by a backlog.
 */
final class Exporters {
    private static final Logger LOG = LoggerFactory.getLogger(Exporters.class);
    private static final Logger DELIVERY_LOG = LoggerFactory.getLogger(DeliveryLoop.class);
    private static final long OWN_METRICS_BYTES = 1024 * 1024;
    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(300);

    /** The limit of requests in flight for an exporter that takes one item at a time and does its own batching. */
    private static final int UNBATCHED_IN_FLIGHT_MAX = 64;

    private record Route(
            String name, Exporter exporter, SendQueue queue, DeliveryLoop clients, DeliveryLoop ownMetrics) {}

    final ExportBuffer buffer;
    final ExportBuffer ownMetricsBuffer = new ExportBuffer(OWN_METRICS_BYTES);
    final Intake intake;
    private final LongSupplier nanoClock;
    private final DoubleSupplier random;
    private final List<Route> routes = new ArrayList<>();
    private final List<DropLog> dropLogs = new ArrayList<>();

    Exporters(
            List<Exporter> exporters,
            DeliverySettings settings,
            long bufferMaxBytes,
            int workers,
            TelemetryMetrics metrics,
            LongSupplier nanoClock,
            DoubleSupplier random) {
        this.nanoClock = nanoClock;
        this.random = random;
        long exportersBytes = exporters.stream()
                .mapToLong(exporter -> exporter.descriptor().memoryBytes())
                .sum();
        buffer = new ExportBuffer(bufferMaxBytes - exportersBytes);
        intake = new Intake(buffer, metrics, workers, nanoClock);
        metrics.provide(Instrument.BUFFER_BYTES, buffer::bytes);
        metrics.provide(Instrument.BUFFER_LIMIT, buffer::maxBytes);
        for (Exporter exporter : exporters) {
            connect(exporter, settings, metrics.exporter(exporter.descriptor().name()));
        }
        // Unconverted pushes are dropped for all exporters alike, so any exporter's counter will do.
        ExporterMetrics first = metrics.exporter(
                routes.isEmpty()
                        ? ClientTelemetryConfig.PROMETHEUS
                        : routes.get(0).name());
        logDrops(
                "Pushes",
                () -> first.pushesDropped().total(PushDropReason.CONVERSION_BACKLOG),
                () -> "they arrive faster than they are converted, and fill half of client.telemetry.buffer.max.bytes."
                        + " Their increments are lost. Raise the push interval, or subscribe to fewer metrics"
                        + largestUser(intake.lastEvictedOwner()));
    }

    /** Creates the exporters that push data, in the configured order, without connecting them. */
    static List<Exporter> create(ClientTelemetryConfig config, OtelProperties otel) {
        List<Exporter> created = new ArrayList<>();
        try {
            for (String name : config.exporters()) {
                if (name.equals(ClientTelemetryConfig.OTLP)) {
                    created.add(OtlpExporter.open(otel, config.otlpHeadersPath()));
                } else if (name.equals(ClientTelemetryConfig.TOPIC)) {
                    created.add(topic(config.topic()));
                }
            }
            return created;
        } catch (RuntimeException | Error e) {
            created.forEach(Exporter::close);
            throw e;
        }
    }

    private static Exporter topic(TopicSettings settings) {
        String addresses = ConfigText.of(settings.producer().get("bootstrap.servers"));
        return TopicExporter.open(settings, () -> new ListenerProbe(PROBE_TIMEOUT).refusal(addresses));
    }

    private void connect(Exporter exporter, DeliverySettings configured, ExporterMetrics metrics) {
        String name = exporter.descriptor().name();
        DeliverySettings settings =
                exporter.descriptor().batching() ? configured : configured.withoutLinger(UNBATCHED_IN_FLIGHT_MAX);
        SendQueue queue = buffer.open(metrics, exporter::accepts);
        SendQueue ownQueue = ownMetricsBuffer.open(metrics, exporter::accepts);
        DeliveryLoop loop = new DeliveryLoop(settings, queue, exporter, nanoClock, random, DELIVERY_LOG);
        DeliveryLoop ownLoop =
                new DeliveryLoop(settings.withoutLinger(1), ownQueue, exporter, nanoClock, random, DELIVERY_LOG);
        routes.add(new Route(name, exporter, queue, loop, ownLoop));
        exporter.reachability().watchClientData(queue::hasItems);

        // Read the stages in the order in which pushes move through them, so that no push is missed.
        metrics.provide(Instrument.PUSHES_PENDING, () -> (long) intake.pushes() + queue.pushes());
        metrics.provide(
                Instrument.OLDEST_PUSH_AGE,
                () -> Math.max(intake.oldestAgeNanos(nanoClock.getAsLong()), loop.oldestAgeNanos()));
        metrics.provide(Instrument.POINTS_IN_FLIGHT, queue::pointsInFlight);
        metrics.provide(Instrument.BACKEND_REACHABLE, () -> switch (exporter.reachability()
                .sustainedState()) {
            case REACHABLE -> 1;
            case UNREACHABLE -> 0;
            case UNKNOWN -> Instrument.NOT_KNOWN;
        });
        logDrops(
                "Pushes",
                () -> metrics.pushesDropped().total(PushDropReason.BUFFER_FULL),
                () -> "exporter " + name + " is slower than the clients, and the buffer"
                        + " (client.telemetry.buffer.max.bytes) is full" + largestUser(queue.lastEvictedOwner()));
        logDrops(
                "Snapshots of application metrics or own metrics",
                metrics.counter(Instrument.SNAPSHOTS_DROPPED)::total,
                () -> "the backend of exporter " + name + " rejects them, is too slow, or is unreachable");
    }

    private static String largestUser(@Nullable Owner owner) {
        return owner == null ? "" : ". The largest user is " + owner + ", whose pushes are dropped first";
    }

    private void logDrops(String subject, LongSupplier dropped, Supplier<String> cause) {
        dropLogs.add(new DropLog(subject, cause, dropped, nanoClock, LOG));
    }

    List<Exporter> all() {
        return routes.stream().map(Route::exporter).toList();
    }

    /** Sends what is due on the calling thread. Call this only before {@link #startThreads}. */
    void step() {
        for (Route route : routes) {
            route.clients().step();
            route.ownMetrics().step();
        }
    }

    void startThreads() {
        for (Route route : routes) {
            route.clients().start("client-telemetry-sender-" + route.name());
            route.ownMetrics().start("client-telemetry-own-metrics-" + route.name());
        }
    }

    /** Logs when drops start or stop. Call this from a single thread, about once a second. */
    void logDrops() {
        dropLogs.forEach(DropLog::tick);
    }

    /** Stops waiting for room in the buffer if a backend is down, so that the others get the last interval in time. */
    void endBackpressureIfDown() {
        if (routes.stream().anyMatch(route -> route.exporter().reachability().isDown())) {
            buffer.endBackpressure();
        }
    }

    /** Drops the pending and all later own metrics of the other exporters, without waiting for their requests. */
    void dropOwnMetricsExcept(List<Exporter> awaited) {
        List<DeliveryLoop> others = routes.stream()
                .filter(route -> !awaited.contains(route.exporter()))
                .map(Route::ownMetrics)
                .toList();
        DeliveryLoop.close(others, Duration.ZERO);
    }

    void flushClientData(Duration timeout) {
        DeliveryLoop.close(routes.stream().map(Route::clients).toList(), timeout);
    }

    void flushOwnMetrics(Duration timeout) {
        DeliveryLoop.close(routes.stream().map(Route::ownMetrics).toList(), timeout);
    }

    void logStop() {
        List<String> dropped = new ArrayList<>();
        for (Route route : routes) {
            // A push that is still pending is dropped when its thread ends.
            SendQueue queue = route.queue();
            long pushes =
                    queue.metrics().pushesDropped().total(PushDropReason.SHUTDOWN) + intake.pushes() + queue.pushes();
            if (pushes > 0) {
                dropped.add(pushes + " by exporter " + route.name());
            }
        }
        if (dropped.isEmpty()) {
            LOG.info("Client telemetry has stopped; no push was pending");
        } else {
            LOG.warn("Client telemetry has stopped; pending pushes that were dropped: {}", String.join(", ", dropped));
        }
    }
}
