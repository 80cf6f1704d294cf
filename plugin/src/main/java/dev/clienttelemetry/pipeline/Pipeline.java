/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.application.ApplicationInput;
import dev.clienttelemetry.application.ApplicationMetrics;
import dev.clienttelemetry.application.ApplicationSettings;
import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.convert.ClientPushReader;
import dev.clienttelemetry.convert.ConversionSettings;
import dev.clienttelemetry.convert.PushConverter;
import dev.clienttelemetry.convert.Temporality;
import dev.clienttelemetry.convert.Timestamps;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.otlp.LibraryLogs;
import dev.clienttelemetry.export.otlp.OtelProperties;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.export.queue.MetricsSnapshot;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.memory.StateBudget;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.ServiceIdentity;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.subscription.SubscriptionSynchronizer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports the pushes that a host receives. A host {@linkplain #create creates} a pipeline, {@linkplain #start starts} it
 * when it knows its own identity, passes each push to {@link #accept}, and {@linkplain #close closes} it. Thread-safe.
 */
public final class Pipeline implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Pipeline.class);

    /**
     * There are two workers so that a burst, or code that the JIT has not compiled yet, does not fill the intake while
     * another core is idle.
     */
    private static final int WORKERS = 2;

    // The deadlines for the steps of close(), measured from its start. The last 500 ms are for closing the exporters.
    private static final Duration CONVERTED_BY = Duration.ofMillis(2500);
    private static final Duration COLLECTED_BY = Duration.ofMillis(3000);
    private static final Duration DELIVERED_BY = Duration.ofMillis(4000);
    private static final Duration OWN_METRICS_DELIVERED_BY = Duration.ofMillis(4500);

    /**
     * How long an interval of application metrics may wait for the backend. The wait delays the other periodic tasks.
     */
    private static final Duration MAX_BACKPRESSURE = Duration.ofSeconds(20);

    private final ClientTelemetryConfig config;
    private final OtelProperties otel;
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final @Nullable SubscriptionSynchronizer synchronizer;

    private final ClientInstances instances;
    private final Exporters exporters;
    private final PushReceiver receiver;
    private final Expositions expositions;
    private final HostClock clock = HostClock.system();
    private final Timer timer = new Timer();
    private volatile List<Worker> workers = List.of();
    private volatile @Nullable ApplicationMetrics applications;

    @GuardedBy("this")
    private @Nullable WarmUp warmUp;

    @GuardedBy("this")
    private boolean closed;

    private Pipeline(
            ClientTelemetryConfig config,
            boolean compressed,
            OtelProperties otel,
            @Nullable SubscriptionSynchronizer synchronizer,
            List<Exporter> created) {
        this.config = config;
        this.otel = otel;
        this.synchronizer = synchronizer;
        StateBudget state = new StateBudget(config.stateMaxBytes(), metrics, System::nanoTime);
        this.instances = new ClientInstances(state, System::nanoTime, metrics);
        this.exporters = new Exporters(created, config.delivery(), config.bufferMaxBytes(), WORKERS, metrics);
        this.receiver = new PushReceiver(
                new PushPayload(config.telemetryMaxBytes(), compressed), instances, exporters.intake, metrics);
        this.expositions = new Expositions(metrics, exporters, otel.temporalityPreference());
    }

    /**
     * Creates a pipeline. It does not start any threads or connections yet.
     *
     * @param compressed whether the host passes payloads without decompressing them
     * @throws org.apache.kafka.common.config.ConfigException if a setting of an exporter or a Kafka client is invalid
     */
    public static Pipeline create(ClientTelemetryConfig config, boolean compressed) {
        return create(config, compressed, Exporters::create);
    }

    static Pipeline create(
            ClientTelemetryConfig config,
            boolean compressed,
            BiFunction<ClientTelemetryConfig, OtelProperties, List<Exporter>> exporters) {
        LibraryLogs.route();
        OtelProperties otel = OtelProperties.of(config.otel(), System.getProperties(), System.getenv());
        SubscriptionSynchronizer synchronizer =
                config.subscriptions() == null ? null : SubscriptionSynchronizer.create(config.subscriptions());
        try {
            return new Pipeline(config, compressed, otel, synchronizer, exporters.apply(config, otel));
        } catch (RuntimeException e) {
            if (synchronizer != null) {
                synchronizer.close();
            }
            throw e;
        }
    }

    /**
     * Starts the threads once the host's identity is known. Only the first call has an effect, and a call after
     * {@link #close} has none.
     */
    public synchronized void start(@Nullable String nodeId, @Nullable String clusterId) {
        if (closed || !workers.isEmpty()) {
            return;
        }
        ServiceIdentity identity = new ServiceIdentity(clusterId, nodeId, version(), otel.resourceAttributes());
        ConversionSettings conversion = config.conversion(
                nodeId,
                clusterId,
                Temporality.valueOf(otel.temporalityPreference().toUpperCase(Locale.ROOT)));
        exporters.start(identity);
        ServiceIdentity exported = identity.redacted(config.redaction());
        ApplicationMetrics started = startApplications(conversion, exported);
        startWorkers(conversion, started);
        if (synchronizer != null) {
            synchronizer.start(nodeId, metrics, instances::size);
        }
        warmUp = new WarmUp(conversion, WarmUp.DELAY);
        warmUp.start();
        try {
            expositions.open(exported, config.prometheus(), started, timer);
        } catch (RuntimeException | LinkageError unexpected) {
            // A failure to publish these metrics must not prevent the host from starting.
            LOG.warn("The plugin's own metrics are not available", unexpected);
        }
        timer.every(otel.exportInterval(), expositions::export);
        logStart();
    }

    /**
     * Checks and copies a push, and queues it. Never blocks. A push that cannot be exported is counted and dropped.
     *
     * @throws org.apache.kafka.common.InvalidRecordException only for malformed OTLP, because clients stop pushing after
     *     INVALID_RECORD
     */
    public void accept(ClientPush push) {
        receiver.accept(push);
    }

    /** Returns the instruments, so that the host can provide further values or publish them elsewhere. */
    public TelemetryMetrics metrics() {
        return metrics;
    }

    /**
     * Converts and sends the pending data, then stops every thread, within five seconds in total. Sends nothing to a
     * backend that is known to be down. Undelivered pushes are counted as dropped. It can be called in any state, and
     * is idempotent.
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        long start = System.nanoTime();
        // This comes first, because the timer may be waiting for the backlog of a backend that is down.
        closeStep(exporters::abandonIfDown);
        if (warmUp != null) {
            warmUp.stop();
        }
        if (synchronizer != null) {
            closeStep(synchronizer::close);
        }
        if (!Worker.finish(workers, remaining(CONVERTED_BY, start))) {
            LOG.warn("Pushes were still being converted when the plugin had to stop; they are dropped and counted");
        }
        closeStep(exporters.intake::close);
        closeStep(() -> timer.close(this::endLastInterval, remaining(COLLECTED_BY, start)));
        exporters.all().forEach(exporter -> closeStep(exporter::prepareClose));
        closeStep(() -> exporters.flushClientData(remaining(DELIVERED_BY, start)));
        closeStep(expositions::export);
        closeStep(() -> exporters.flushOwnMetrics(remaining(OWN_METRICS_DELIVERED_BY, start)));
        closeStep(expositions::close);
        exporters.all().forEach(exporter -> closeStep(exporter::close));
        if (!workers.isEmpty()) {
            exporters.logStop();
        }
    }

    private ApplicationMetrics startApplications(ConversionSettings conversion, ServiceIdentity identity) {
        ApplicationSettings settings = config.applications();
        ApplicationMetrics created = new ApplicationMetrics(
                settings,
                conversion,
                identity,
                instances,
                metrics,
                System::nanoTime,
                () -> TimeUnit.MILLISECONDS.toNanos(clock.nowMillis()));
        applications = created;
        timer.every(Duration.ofMillis(settings.intervalMs()), () -> endInterval(created));
        return created;
    }

    /**
     * Ends an interval of application metrics. Returns false if a new series was exported as zero, so that its first
     * value needs another interval.
     */
    private boolean endInterval(ApplicationMetrics ending) {
        boolean complete = ending.advance();
        if (exporters.buffer.accepts(ExportItem.Kind.APPLICATION_METRICS)) {
            // An interval can be larger than the buffer. Without backpressure it would evict the data of other
            // principals.
            // Waiting does not help if an exporter is already behind.
            long deadline = System.nanoTime() + (exporters.buffer.hasBacklog() ? 0 : MAX_BACKPRESSURE.toNanos());
            ending.collect((application, values) -> {
                exporters.buffer.awaitNoBacklog(deadline);
                long now = System.nanoTime();
                exporters.buffer.add(
                        MetricsSnapshot.ofApplication(
                                application, application.owner(), values, now, System.currentTimeMillis()),
                        now);
            });
        }
        return complete;
    }

    private void endLastInterval() {
        instances.expire(exporters.intake::ended);
        ApplicationMetrics ending = applications;
        if (ending != null && !endInterval(ending)) {
            endInterval(ending);
        }
    }

    private void startWorkers(ConversionSettings conversion, ApplicationMetrics applications) {
        FirstPush firstPush = new FirstPush(LOG, System::nanoTime, metrics);

        metrics.provide(Instrument.ACTIVE_INSTANCES, instances::size);
        metrics.provide(Instrument.SERIES, () -> PushConverter.series(instances));

        Timestamps timestamps = new Timestamps(clock);
        List<Worker> created = new ArrayList<>();
        for (int number = 0; number < WORKERS; number++) {
            PushProcessor processor = new PushProcessor(
                    instances,
                    new ApplicationInput(applications),
                    new ClientPushReader(conversion, metrics),
                    new PushConverter(conversion, metrics, timestamps),
                    config.exportedInstances(),
                    exporters.buffer);
            created.add(new Worker(number, exporters.intake, processor::process, instances::release, firstPush));
        }
        workers = List.copyOf(created);
        workers.forEach(Worker::start);
        timer.every(Duration.ofSeconds(1), () -> {
            instances.expire(exporters.intake::ended);
            firstPush.check();
            exporters.logDrops();
        });
    }

    private void logStart() {
        if (exporters.all().isEmpty()) {
            LOG.info(
                    "Kafka Client Telemetry {} sends no metrics of client instances, because prometheus is the"
                            + " only exporter in client.telemetry.exporters",
                    version());
        } else {
            Set<Label> labels = config.labels();
            LOG.info(
                    "Kafka Client Telemetry {} sends the metrics that clients push to {}; labels: {}; service.name: {}",
                    version(),
                    exporters.all().stream()
                            .map(exporter -> exporter.descriptor().backend())
                            .collect(Collectors.joining(" and to ")),
                    labels.isEmpty() ? "none" : labels.stream().map(Label::key).collect(Collectors.joining(", ")),
                    config.serviceName());
        }
    }

    private static void closeStep(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error unexpected) {
            LOG.warn("A step of stopping the plugin failed; the remaining steps still run", unexpected);
        }
    }

    private static Duration remaining(Duration deadline, long startNanos) {
        return Duration.ofNanos(Math.max(0, deadline.toNanos() - (System.nanoTime() - startNanos)));
    }

    private static String version() {
        String version = Pipeline.class.getPackage().getImplementationVersion();
        return version == null ? "(unpackaged)" : version;
    }
}
