/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.topic;

import dev.clienttelemetry.cli.source.ClockSteps;
import dev.clienttelemetry.cli.source.CompressionLibraries;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.source.admin.PartialResults;
import dev.clienttelemetry.cli.source.admin.TopicSampler;
import dev.clienttelemetry.cli.source.connection.ClusterClock;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.cli.source.connection.TicketCache;
import dev.clienttelemetry.core.connection.BootstrapAddress;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.topic.MalformedRecordException;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Replays a window of the telemetry topic and then follows it, without a consumer group. After a failure, or if the
 * topic is recreated or its partitions change, it seeks by timestamp again, and the model ignores the repeated records.
 * Not thread-safe.
 */
public final class TopicFollower implements AutoCloseable {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final long CHECK_PERIOD_MS = 5_000;
    private static final long PLUGIN_CHECK_PERIOD_MS = 60_000;
    private static final long STALL_TIMEOUT_MS = 30_000;
    /** Covers pushes that were queued in a broker, and clock skew. */
    private static final long OVERLAP_MS = 60_000;
    /** How far the clock of a broker may be ahead of this machine's. */
    private static final long MAX_AHEAD_MS = 300_000;

    private final Connection connection;
    private final String topic;
    private final long windowMs;
    private final ClusterClock clock;
    private final TicketCache ticketCache;
    private final ClockSteps steps = new ClockSteps();
    private final DenialBackOff backOff = new DenialBackOff();

    private @Nullable Admin admin;
    private @Nullable KafkaConsumer<byte[], byte[]> consumer;
    private Layout layout = new Layout(Uuid.ZERO_UUID, List.of(), 0);
    private Map<TopicPartition, Long> ends = Map.of();
    private List<String> answeringBrokers = List.of();
    private @Nullable String clusterId;
    private long remaining;
    private long oldestMs;
    private long checkedMs;
    private long progressMs;
    private long upToDateMs;
    private long pluginCheckedMs;
    private CoverageGap.Kind missingSetup = CoverageGap.Kind.NO_TOPIC;

    private record Layout(Uuid topicId, List<TopicPartition> online, int offline) {}

    public TopicFollower(Connection connection, String topic, Duration window, ClusterClock clock) {
        this.connection = connection;
        this.topic = topic;
        this.windowMs = window.toMillis();
        this.clock = clock;
        this.ticketCache = new TicketCache(connection);
    }

    /** Returns the next records, followed by a status. After a denial, repeats that status until a retry is due. */
    public List<Observation> poll() {
        if (steps.stepTo(clock.millis()) != 0) {
            // The model discards the pushes with timestamps from before the step, so the whole window is replayed.
            closeConsumer();
            clock.measureAgain();
            upToDateMs = 0;
            pluginCheckedMs = 0;
        }
        if (consumer == null && backOff.isWaiting(clock.millis())) {
            return List.of(new TopicStatus(clock.millis(), 0, 0, denial()));
        }
        try {
            if (consumer == null || (remaining == 0 && clock.millis() - checkedMs >= CHECK_PERIOD_MS)) {
                return List.of(check());
            }
            return read(consumer);
        } catch (InterruptException e) {
            throw e;
        } catch (RuntimeException e) {
            if (e instanceof UnknownTopicOrPartitionException) {
                // A cluster without the plugin returns this error indefinitely, so the working Admin client is kept.
                closeConsumer();
            } else {
                close();
            }
            if (e instanceof AuthorizationException) {
                backOff.denied(clock.millis());
            }
            CoverageGap failure = explain(e);
            return List.of(new TopicStatus(clock.millis(), 0, 0, failure));
        }
    }

    public boolean isAtEnd() {
        return remaining == 0;
    }

    public boolean isConnected() {
        return consumer != null;
    }

    /**
     * Reads the partitions and their end offsets. A consumer alone would not notice that the cluster is unreachable.
     */
    private TopicStatus check() {
        if (ticketCache.hasNewTicket() || (admin != null && Connection.hasFailedAuthentication(admin))) {
            close();
        }
        Layout current = describe();
        if (consumer == null || !current.equals(layout)) {
            closeConsumer();
            layout = current;
            consumer = connection.consumer(answeringBrokers, cluster -> clusterId = cluster.clusterId());
            seek(consumer);
        }
        ends = consumer.endOffsets(layout.online());
        checkedMs = clock.millis();
        progressMs = checkedMs;
        return status(consumer, 0, 0);
    }

    private Layout describe() {
        if (admin == null) {
            admin = connection.admin();
        }
        clock.ask(admin);
        TopicDescription description = Objects.requireNonNull(
                Connection.get(admin.describeTopics(List.of(topic)).allTopicNames())
                        .get(topic));
        Map<TopicPartition, OffsetSpec> led = new HashMap<>();
        description.partitions().stream()
                .filter(TopicSampler::hasLeader)
                .forEach(partition -> led.put(new TopicPartition(topic, partition.partition()), OffsetSpec.latest()));
        // The consumer would wait for all partitions, so it gets only those whose leader answers.
        List<TopicPartition> first = answering(admin, led);
        // If the metadata request went to an unresponsive broker, all partitions have failed. The second attempt goes
        // to another broker.
        List<TopicPartition> online = first.isEmpty() ? answering(admin, led) : first;
        answeringBrokers = description.partitions().stream()
                .filter(partition -> online.contains(new TopicPartition(topic, partition.partition())))
                .map(partition -> address(partition.leader()))
                .distinct()
                .toList();
        if (online.isEmpty()) {
            throw new LeaderNotAvailableException("no partition of the telemetry topic has a reachable leader");
        }
        return new Layout(
                description.topicId(), online, description.partitions().size() - online.size());
    }

    private List<TopicPartition> answering(Admin client, Map<TopicPartition, OffsetSpec> partitions) {
        ListOffsetsOptions options = new ListOffsetsOptions().timeoutMs(connection.requestTimeoutMs());
        Map<TopicPartition, KafkaException> failures = new HashMap<>();
        var answers = PartialResults.collect(TopicSampler.listOffsets(client, partitions, options), failures);
        Optional<KafkaException> unsupported = PartialResults.anyUnsupported(failures.values());
        if (unsupported.isPresent()) {
            throw unsupported.get();
        }
        return answers.keySet().stream()
                .sorted(Comparator.comparingInt(TopicPartition::partition))
                .toList();
    }

    private static String address(Node broker) {
        return BootstrapAddress.format(broker.host(), broker.port());
    }

    private void seek(KafkaConsumer<byte[], byte[]> client) {
        oldestMs = Math.max(0, clock.millis() - windowMs);
        long fromMs = Math.max(oldestMs, upToDateMs - OVERLAP_MS);
        client.assign(layout.online());
        client.endOffsets(layout.online()).forEach(client::seek);
        Map<TopicPartition, Long> times = new HashMap<>();
        layout.online().forEach(partition -> times.put(partition, Math.max(0, fromMs - clock.aheadMs())));
        client.offsetsForTimes(times).forEach((partition, first) -> {
            if (first != null) {
                client.seek(partition, first.offset());
            }
        });
    }

    private List<Observation> read(KafkaConsumer<byte[], byte[]> client) {
        List<Observation> observations = new ArrayList<>();
        long invalid = 0;
        long mirrored = 0;
        for (ConsumerRecord<byte[], byte[]> record : client.poll(POLL)) {
            if (TelemetryRecord.isMirrored(record, clusterId)) {
                mirrored++;
                continue;
            }
            if (record.offset() >= ends.getOrDefault(new TopicPartition(topic, record.partition()), Long.MAX_VALUE)) {
                clock.saw(record.timestamp(), checkedMs);
            }
            long aheadMs = clock.aheadMs();
            if (record.timestamp() > clock.millis() - aheadMs + MAX_AHEAD_MS) {
                invalid++;
            } else if (record.timestamp() + aheadMs >= oldestMs) {
                try {
                    observations.add(new TopicRecord(TelemetryRecord.parse(record)).later(aheadMs));
                } catch (MalformedRecordException e) {
                    invalid++;
                }
            }
        }
        long before = remaining;
        observations.add(status(client, invalid, mirrored));
        if (remaining > before) {
            // A position has moved back, so the topic was recreated or truncated, and its end offsets are out of date.
            observations.add(check());
        }
        return observations;
    }

    private TopicStatus status(KafkaConsumer<byte[], byte[]> client, long invalid, long mirrored) {
        long nowMs = clock.millis();
        long before = remaining;
        remaining = 0;
        ends.forEach((partition, end) -> remaining += Math.max(0, end - client.position(partition)));
        if (remaining == 0 || remaining < before) {
            progressMs = nowMs;
        } else if (nowMs - progressMs > STALL_TIMEOUT_MS) {
            throw new LeaderNotAvailableException("no broker delivered the last " + remaining
                    + " records of the telemetry topic within " + STALL_TIMEOUT_MS / 1000 + " s"
                    + (isThrottled(client) ? ". " + TopicStatus.THROTTLING : ""));
        }
        if (layout.offline() > 0) {
            String message = "Some clients are missing, because no leader is reachable for " + layout.offline()
                    + " of the telemetry topic's partitions.";
            return new TopicStatus(
                    nowMs, remaining, invalid, new CoverageGap(CoverageGap.Kind.UNAVAILABLE, message), false, mirrored);
        }
        if (remaining == 0) {
            upToDateMs = checkedMs;
        }
        return new TopicStatus(nowMs, remaining, invalid, null, remaining > 0 && isThrottled(client), mirrored);
    }

    /** Kafka keeps the maximum for at least 30 seconds by default. */
    private static boolean isThrottled(KafkaConsumer<?, ?> client) {
        return client.metrics().values().stream()
                .anyMatch(metric -> metric.metricName().name().equals("fetch-throttle-time-max")
                        && metric.metricValue() instanceof Double ms
                        && ms > 0);
    }

    private CoverageGap explain(RuntimeException failure) {
        if (failure instanceof AuthorizationException) {
            return denial();
        }
        if (PartialResults.isUnsupported(failure)) {
            return CoverageGap.unsupported(CoverageGap.Kind.UNSUPPORTED, "the telemetry topic", failure);
        }
        if (failure instanceof UnknownTopicOrPartitionException || failure instanceof InvalidTopicException) {
            return new CoverageGap(
                    missingSetup(),
                    "Cannot read pushes: there is no topic " + Quoted.text(topic)
                            + ". Use --topic if it has another name.");
        }
        if (isNativeLibraryFailure(failure)) {
            return new CoverageGap(
                    CoverageGap.Kind.UNAVAILABLE, "Cannot read pushes: " + CompressionLibraries.explain(failure));
        }
        return new CoverageGap(
                CoverageGap.Kind.UNAVAILABLE,
                "Cannot read pushes: " + connection.explanation().apply(failure));
    }

    private CoverageGap denial() {
        return new CoverageGap(
                CoverageGap.Kind.DENIED,
                "Cannot read pushes: the principal needs READ on the topic " + Quoted.text(topic) + ".");
    }

    /** Kafka wraps the errors of its codecs, and the follower uses no other native code. */
    private static boolean isNativeLibraryFailure(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof LinkageError);
    }

    private CoverageGap.Kind missingSetup() {
        if (clock.millis() - pluginCheckedMs >= PLUGIN_CHECK_PERIOD_MS) {
            try {
                missingSetup = connection.missingSetup();
                pluginCheckedMs = clock.millis();
            } catch (KafkaException e) {
                // The previous result is kept. The next attempt reports why the cluster is unreachable.
            }
        }
        return missingSetup;
    }

    private void closeConsumer() {
        if (consumer != null) {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
            consumer = null;
        }
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
            admin = null;
        }
        closeConsumer();
    }
}
