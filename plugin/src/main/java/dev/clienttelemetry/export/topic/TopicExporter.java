/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import dev.clienttelemetry.connection.KafkaClients;
import dev.clienttelemetry.connection.PluginClient;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.export.queue.MetricsSnapshot;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.ServiceIdentity;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes pushes to the telemetry topic, with one record for each push and one for the end of each client instance. The
 * producer never blocks and does not retry, so failed records go back to the send queue. Thread-safe.
 */
public final class TopicExporter implements Exporter {
    private static final Logger LOG = LoggerFactory.getLogger(TopicExporter.class);

    private static final long MIN_BACKOFF_MS = 1_000;
    private static final long MAX_BACKOFF_MS = 10_000;

    private final TopicSettings settings;

    private final Reachability reachability;
    final TopicProducer producer;
    private final Set<Attempt> inFlight = ConcurrentHashMap.newKeySet();
    private volatile @Nullable TopicRecords records;
    private volatile @Nullable String nodeId;
    private volatile boolean cancelled;

    /** A record that has been passed to the producer. Only its first result counts. */
    private final class Attempt {
        private final Consumer<ExportResult> onResult;
        private final boolean ownMetrics;
        private final long processedBefore;
        private final AtomicBoolean answered = new AtomicBoolean();

        Attempt(Consumer<ExportResult> onResult, boolean ownMetrics) {
            this.onResult = onResult;
            this.ownMetrics = ownMetrics;
            this.processedBefore = reachability.processed();
            inFlight.add(this);
        }

        void completed(Producer<byte[], byte[]> by, @Nullable Throwable failure) {
            if (failure == null) {
                answer(ExportResult.accepted(0, ""), true);
                return;
            }
            if (TopicFailures.isFatal(failure)) {
                producer.replace(by);
            } else if (TopicFailures.mayBeMissing(failure)) {
                producer.requestCheck();
            }
            answer(TopicFailures.of(failure), !TopicFailures.isBufferFull(failure));
        }

        void answer(ExportResult answer, boolean concernsCluster) {
            if (answered.compareAndSet(false, true)) {
                inFlight.remove(this);
                if (concernsCluster) {
                    reachability.answered(answer, processedBefore, ownMetrics);
                }
                onResult.accept(answer);
            }
        }

        void cancel() {
            answer(ExportResult.of(ExportResult.Outcome.CANCELLED, Instrument.CANCELLED, ""), false);
        }
    }

    TopicExporter(
            TopicSettings settings,
            Supplier<@Nullable String> refusal,
            TopicProducer.Preparation preparation,
            Supplier<Producer<byte[], byte[]>> factory,
            Logger log,
            long minBackoffMs) {
        this.settings = settings;

        this.reachability = new Reachability("Topic " + settings.name(), log, System::nanoTime);
        this.producer = new TopicProducer(
                settings.name(),
                refusal,
                preparation,
                factory,
                failure -> reachability.answered(failure, reachability.processed(), false),
                minBackoffMs,
                Math.max(minBackoffMs, MAX_BACKOFF_MS));
    }

    /**
     * Creates the exporter without connecting.
     *
     * @param settings the settings
     * @param refusal returns why no bootstrap server accepts connections, or null if one does; takes at most half a
     *     second
     */
    public static TopicExporter open(TopicSettings settings, Supplier<@Nullable String> refusal) {
        KafkaClients clients = new KafkaClients(PluginClient.PRODUCER);
        return new TopicExporter(
                settings,
                refusal,
                new TopicPreparation(settings, () -> clients.admin(settings.admin()), LOG, System::nanoTime),
                () -> clients.producer(settings.producer(), new OriginSerializer()),
                LOG,
                MIN_BACKOFF_MS);
    }

    @Override
    public Descriptor descriptor() {
        return new Descriptor("topic", "the topic " + settings.name(), null, false, settings.producerHeapBytes());
    }

    /**
     * Accepts the pushes of all instances, but no application metrics, because consumers of the topic compute their own
     * aggregates.
     */
    @Override
    public boolean accepts(ExportItem.Kind kind) {
        return switch (kind) {
            case PUSH, UNSELECTED_PUSH, INSTANCE_END -> true;
            case APPLICATION_METRICS -> false;
            case OWN_METRICS -> records != null && records.hasNodeId();
        };
    }

    @Override
    public void start(ServiceIdentity identity) {
        nodeId = identity.nodeId();
        records = new TopicRecords(settings.name(), identity);
        producer.start();
    }

    @Override
    public void export(Batch batch, Consumer<ExportResult> onResult) {
        TopicRecords started = Objects.requireNonNull(records, "not started");
        ExportItem item = batch.first();
        ProducerRecord<byte[], byte[]> record = item instanceof OutgoingPush push
                ? started.of(push)
                : started.ofOwnMetrics(item.bytes(), ((MetricsSnapshot) item).epochMillis());
        Attempt attempt = new Attempt(onResult, item.kind() == ExportItem.Kind.OWN_METRICS);
        if (cancelled) {
            attempt.cancel();
        } else {
            send(record, attempt);
        }
    }

    private void send(ProducerRecord<byte[], byte[]> record, Attempt attempt) {
        Producer<byte[], byte[]> by = producer.current();
        if (by == null) {
            ExportResult failure = producer.lastFailure();
            attempt.answer(
                    failure == null
                            ? ExportResult.of(ExportResult.Outcome.RETRY, "not_ready", "the topic is being prepared")
                            : failure,
                    false);
            return;
        }
        try {
            by.send(record, (written, failure) -> attempt.completed(by, failure));
        } catch (RuntimeException failure) {
            attempt.completed(by, failure);
        }
    }

    @Override
    public void prepareClose() {
        if (!producer.mayDeliver(nodeId)) {

            cancel();
        }
    }

    private void cancel() {
        cancelled = true;
        inFlight.forEach(Attempt::cancel);
    }

    @Override
    public Reachability reachability() {
        return reachability;
    }

    @Override
    public void close() {

        cancel();
        producer.close();
    }
}
