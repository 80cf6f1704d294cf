/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.convert.ClientPushReader;
import dev.clienttelemetry.convert.ConversionSettings;
import dev.clienttelemetry.convert.PushConverter;
import dev.clienttelemetry.convert.Temporality;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.export.DeliverySettings;
import dev.clienttelemetry.export.Destination;
import dev.clienttelemetry.export.budget.MemoryBudget;
import dev.clienttelemetry.export.delivery.DeliveryLoop;
import dev.clienttelemetry.export.delivery.DropLog;
import dev.clienttelemetry.export.otlp.LibraryLogs;
import dev.clienttelemetry.export.otlp.OtelProperties;
import dev.clienttelemetry.export.queue.Intake;
import dev.clienttelemetry.export.queue.SendQueue;
import dev.clienttelemetry.export.queue.SendQueues;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.memory.StateBudget;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.ServiceIdentity;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.subscription.SubscriptionSynchronizer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assembles the stages of a push: creates them from the checked configuration, starts them when the host has passed its
 * identity, and closes them within five seconds. Thread-safe.
 */
final class Pipeline implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Pipeline.class);

    /** How long {@link #close} may take. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** The part of it for the last values of the plugin's own metrics. */
    private static final Duration LAST_METRICS_TIMEOUT = Duration.ofMillis(500);

    /** The part of it in which the destinations free their threads. */
    private static final Duration DESTINATIONS_CLOSE_TIMEOUT = Duration.ofMillis(500);

    private final ClientTelemetryConfig config;
    private final OtelProperties otel;
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    /** Null if the plugin does not apply subscriptions. */
    private final SubscriptionSynchronizer synchronizer;

    private final List<Destination> destinations;
    private final ClientInstances instances;
    private final MemoryBudget budget;
    private final SendQueues queues;
    private final Intake intake;
    private final List<DeliveryLoop> loops = new ArrayList<>();
    private final Expositions expositions;
    private volatile ConversionWorkers workers;
    private WarmUp warmUp;
    private ApplicationStage applications;
    private boolean closed;

    private Pipeline(
            ClientTelemetryConfig config,
            OtelProperties otel,
            SubscriptionSynchronizer synchronizer,
            List<Destination> destinations) {
        this.config = config;
        this.otel = otel;
        this.synchronizer = synchronizer;
        this.destinations = destinations;
        this.instances = new ClientInstances(
                new StateBudget(config.stateMaxBytes(), metrics, System::nanoTime), System::nanoTime, metrics);
        this.budget = new MemoryBudget(config.bufferMaxBytes()
                - destinations.stream().mapToLong(Destination::memoryBytes).sum());
        this.queues = new SendQueues(budget);
        this.intake = new Intake(budget, queues, metrics, ConversionWorkers.COUNT);
        openLoops();
        this.expositions = new Expositions(metrics, destinations, otel.exportInterval(), config.prometheus());
    }

    private void openLoops() {
        DeliverySettings configured = new DeliverySettings(
                config.batchMaxBytes(),
                config.integer(ClientTelemetryConfig.BATCH_LINGER_MS),
                config.batchMaxAgeMs(),
                config.integer(ClientTelemetryConfig.REQUESTS_IN_FLIGHT_MAX));
        // All queues before the first loop: an exporter's share of the memory depends on their number.
        List<SendQueue> opened = new ArrayList<>();
        for (Destination destination : destinations) {
            opened.add(queues.open(metrics.exporter(destination.name()), destination.takesEnds()));
        }
        for (int i = 0; i < opened.size(); i++) {
            loops.add(new DeliveryLoop(configured, queues, opened.get(i), destinations.get(i), System::nanoTime));
        }
    }

    /**
     * Creates the stages. Nothing runs and nothing is connected yet.
     *
     * @throws org.apache.kafka.common.config.ConfigException if an {@code otel.*} setting or one of a Kafka client is
     *     invalid
     */
    static Pipeline create(ClientTelemetryConfig config) {
        return create(config, Destinations::open);
    }

    static Pipeline create(
            ClientTelemetryConfig config, BiFunction<ClientTelemetryConfig, OtelProperties, List<Destination>> opener) {
        LibraryLogs.route();
        OtelProperties otel = OtelProperties.of(config.otel(), System.getProperties(), System.getenv());
        SubscriptionSynchronizer synchronizer =
                config.subscriptions() == null ? null : SubscriptionSynchronizer.create(config.subscriptions());
        try {
            Pipeline pipeline = new Pipeline(config, otel, synchronizer, opener.apply(config, otel));
            otel.warnings().forEach(LOG::warn);
            return pipeline;
        } catch (RuntimeException e) {
            if (synchronizer != null) {
                synchronizer.close();
            }
            throw e;
        }
    }

    /**
     * Starts the threads. Only the first call has an effect, and none after {@link #close}.
     *
     * @param nodeId the host's node id, null if unknown
     * @param clusterId the host's cluster id, null if unknown
     */
    synchronized void start(String nodeId, String clusterId) {
        if (closed || workers != null) {
            return;
        }
        ServiceIdentity identity = new ServiceIdentity(clusterId, nodeId, version(), otel.resourceAttributes());
        ConversionSettings conversion = new ConversionSettings(
                config.labels(),
                config.serviceName(),
                nodeId,
                clusterId,
                Temporality.valueOf(otel.temporalityPreference().toUpperCase(Locale.ROOT)),
                config.dropNanGauges(),
                config.applications().exclusion(),
                config.applicationRules());
        applications = new ApplicationStage(config.applications(), conversion, version(), metrics, System::nanoTime);
        ConversionWorkers starting = workers(conversion);
        provideGauges();
        if (synchronizer != null) {
            synchronizer.start(nodeId, metrics, instances::size);
        }
        destinations.forEach(destination -> destination.start(identity));
        loops.forEach(DeliveryLoop::start);
        workers = starting;
        starting.start();
        applications.start(destinations);
        warmUp = new WarmUp(conversion, WarmUp.DELAY);
        warmUp.start();
        show(identity);
        logStart();
    }

    private ConversionWorkers workers(ConversionSettings conversion) {
        FirstPush firstPush = new FirstPush(LOG, System::nanoTime, metrics);
        DropLog backlogLog = new DropLog(
                PushDropReason.CONVERSION_BACKLOG,
                "they arrive faster than they are converted, and the " + budget.maxBytes()
                        + " bytes of client.telemetry.buffer.max.bytes are full; their increments are lost",
                firstExporter().pushesDropped(),
                System::nanoTime,
                LOG);
        Runnable everySecond = () -> {
            workers.expireInstances();
            firstPush.check();
            backlogLog.tick();
        };
        return new ConversionWorkers(
                number -> new ConversionWorker(
                        number,
                        intake,
                        queues,
                        applications.conversion(
                                new ClientPushReader(conversion, metrics),
                                destinations.isEmpty() ? null : new PushConverter(conversion, metrics)),
                        firstPush,
                        number == 0 ? everySecond : () -> {},
                        System::nanoTime,
                        System::currentTimeMillis),
                instances,
                intake,
                metrics,
                System::nanoTime);
    }

    /** With scrapes alone, pushes that are dropped before they count into applications are missing in scrapes. */
    private ExporterMetrics firstExporter() {
        return metrics.exporter(
                destinations.isEmpty()
                        ? ExporterKeys.PROMETHEUS
                        : destinations.get(0).name());
    }

    private void provideGauges() {
        metrics.provide(Instrument.ACTIVE_INSTANCES, instances::size);
        metrics.provide(Instrument.SERIES, () -> PushConverter.series(instances));
        metrics.provide(Instrument.BUFFER_BYTES, budget::bytes);
        metrics.provide(Instrument.BUFFER_LIMIT, budget::maxBytes);
        for (DeliveryLoop loop : loops) {
            ExporterMetrics exporter = metrics.exporter(loop.destination().name());
            exporter.provide(Instrument.PUSHES_PENDING, () -> pushesPending(loop));
            exporter.provide(
                    Instrument.OLDEST_PUSH_AGE,
                    () -> Math.max(intake.oldestAgeNanos(System.nanoTime()), loop.oldestPushAgeNanos()));
            exporter.provide(Instrument.POINTS_IN_FLIGHT, loop::pointsInFlight);
            exporter.provide(
                    Instrument.BACKEND_REACHABLE,
                    () -> switch (loop.destination().reachability().state()) {
                        case REACHABLE -> 1;
                        case UNREACHABLE -> 0;
                        case UNKNOWN -> Instrument.NOT_KNOWN;
                    });
        }
    }

    /**
     * Returns the pushes that an exporter has not delivered. Read in the direction of the pushes, so that none is
     * missed.
     */
    private int pushesPending(DeliveryLoop loop) {
        return intake.pushes() + loop.pushes();
    }

    private void show(ServiceIdentity identity) {
        try {
            expositions.open(identity, applications.applications());
        } catch (RuntimeException | LinkageError unexpected) {
            // Pushes matter more than the metrics about them, and the broker's start more than both.
            LOG.warn("The plugin's own metrics are not shown", unexpected);
        }
    }

    private void logStart() {
        if (destinations.isEmpty()) {
            LOG.info(
                    "Kafka Client Telemetry {} sends no metrics of single clients, because client.telemetry.exporters is"
                            + " prometheus alone",
                    version());
        } else {
            Set<Label> labels = config.labels();
            LOG.info(
                    "Kafka Client Telemetry {} sends the metrics that clients push to {}; labels: {}; service.name: {}",
                    version(),
                    destinations.stream().map(Destination::description).collect(Collectors.joining(" and to ")),
                    labels.isEmpty() ? "none" : labels.stream().map(Label::key).collect(Collectors.joining(", ")),
                    config.serviceName());
        }
        List<String> fromElsewhere = otel.fromElsewhere();
        if (!fromElsewhere.isEmpty()) {
            LOG.info(
                    "Not from server.properties, and perhaps meant for an OpenTelemetry agent in the same process: {}. What"
                            + " server.properties sets wins, also an empty value",
                    String.join(", ", fromElsewhere));
        }
    }

    /** Returns the instruments that the stages fill. */
    TelemetryMetrics metrics() {
        return metrics;
    }

    /** Returns the client instances that push. */
    ClientInstances instances() {
        return instances;
    }

    /** Returns the first stage, which takes the pushes of the request threads. */
    Intake intake() {
        return intake;
    }

    /** Drops the state of an instance whose last push is not converted. Called on request threads: never blocks. */
    void ended(ClientInstance instance) {
        ConversionWorkers running = workers;
        if (running != null) {
            running.ended(instance);
        }
    }

    /**
     * Converts and sends the pending pushes, then stops every thread, within five seconds altogether. Pushes that are
     * not delivered by then are counted as dropped. Works in every state; repeatable.
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        long deadline = System.nanoTime()
                + CLOSE_TIMEOUT.minus(DESTINATIONS_CLOSE_TIMEOUT).toNanos();
        long pushesDeadline = deadline - LAST_METRICS_TIMEOUT.toNanos();
        if (warmUp != null) {
            warmUp.stop();
        }
        if (synchronizer != null) {
            closeStage("the synchronizer of subscriptions", synchronizer::close);
        }
        if (workers != null) {
            closeStage("conversion", this::finishConversion);
        }
        closeStage("the intake", intake::close);
        for (Destination destination : destinations) {
            closeStage("the exporter " + destination.name(), destination::beforeClosing);
        }
        closeStage("delivery", () -> DeliveryLoop.closeAll(loops, left(pushesDeadline)));
        if (applications != null) {
            closeStage("application metrics", () -> applications.close(left(pushesDeadline)));
        }
        closeStage("the plugin's own metrics", () -> expositions.close(left(deadline)));
        for (Destination destination : destinations) {
            closeStage("the exporter " + destination.name(), destination::close);
        }
        if (workers != null) {
            logEnd();
        }
    }

    /** Closes one stage; whatever happens, the others are closed too. */
    private static void closeStage(String stage, Runnable close) {
        try {
            close.run();
        } catch (RuntimeException | Error unexpected) {
            LOG.warn("While the plugin was stopped, {} could not be closed", stage, unexpected);
        }
    }

    private void finishConversion() {
        if (!workers.finish(CLOSE_TIMEOUT.dividedBy(2))) {
            LOG.warn("Pushes were still being converted when the plugin had to stop; they are dropped and counted");
        }
    }

    private static Duration left(long deadline) {
        return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    }

    private void logEnd() {
        List<String> dropped = new ArrayList<>();
        for (DeliveryLoop loop : loops) {
            String name = loop.destination().name();
            // A push that is pending even now is dropped when the sender's thread ends.
            long pushes = metrics.exporter(name).pushesDropped().total(PushDropReason.SHUTDOWN) + pushesPending(loop);
            if (pushes > 0) {
                dropped.add(pushes + " by exporter " + name);
            }
        }
        if (dropped.isEmpty()) {
            LOG.info("Client telemetry has stopped; no push was pending");
        } else {
            LOG.warn("Client telemetry has stopped; pending pushes that were dropped: {}", String.join(", ", dropped));
        }
    }

    private static String version() {
        String version = Pipeline.class.getPackage().getImplementationVersion();
        return version == null ? "(unpackaged)" : version;
    }
}
