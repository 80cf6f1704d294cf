/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.connection.Connection;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link TimeSearch}es with a limited number of lookups in flight per broker. Most searches end within the sample
 * that starts them. Searches in tiered storage run on a separate thread and continue over several samples. That thread
 * has its own Admin client, because a broker answers the requests of one connection in order. Not thread-safe.
 */
final class TimeLookups implements AutoCloseable {
    /**
     * In a tiered topic, every lookup is a task for the broker's remote log readers, even if the records are local. The
     * queue of these readers holds 100 tasks by default.
     */
    private static final int LOCAL_IN_FLIGHT = 64;

    /** A broker has ten remote log readers by default, and consumers need them too. */
    private static final int TIERED_IN_FLIGHT = 4;

    /** How long a sample waits for the searches that it has started in tiered storage. Some commands take only one. */
    private static final long TIERED_WAIT_MS = 2_000;

    private final Connection connection;
    /** The searches whose results have not been taken yet, in the order of their priority. */
    private final Map<TopicPartition, Pending> pending = new LinkedHashMap<>();

    private @Nullable Thread tieredThread;

    private record Pending(TopicPartition partition, TimeSearch search, boolean tiered) {
        boolean hasEnded() {
            return search.nextMs().isEmpty();
        }
    }

    TimeLookups(Connection connection) {
        this.connection = connection;
    }

    /** Returns whether a partition has a search whose result has not been taken yet. */
    boolean isPending(TopicPartition partition) {
        return pending.containsKey(partition);
    }

    /** Drops the searches in topics that no longer exist. */
    void retainTopics(Set<String> names) {
        pending.keySet().removeIf(partition -> !names.contains(partition.topic()));
    }

    /**
     * Starts new searches, and continues those that an earlier sample has not finished.
     *
     * @param added the new searches, in the order of their priority
     * @param starts the log start offsets of the partitions of the new searches
     * @param leaders the leaders of the partitions in this sample. Searches in other partitions wait
     * @return the searches in this sample's partitions that have ended. Each is returned only once
     */
    Map<TopicPartition, TimeSearch> run(
            Admin admin,
            PartialResults results,
            Map<TopicPartition, TimeSearch> added,
            Map<TopicPartition, ListOffsetsResultInfo> starts,
            Map<TopicPartition, Integer> leaders) {
        Set<TopicPartition> tiered = tiered(admin, results, added.keySet(), starts);
        added.forEach((partition, search) ->
                pending.put(partition, new Pending(partition, search, tiered.contains(partition))));
        boolean idle = tieredThread == null || !tieredThread.isAlive();
        Map<Boolean, List<Pending>> byTiered = pending.values().stream()
                .filter(each -> leaders.containsKey(each.partition()) && !each.hasEnded())
                .collect(Collectors.partitioningBy(Pending::tiered));
        List<Pending> remote = byTiered.getOrDefault(true, List.of());
        if (idle && !remote.isEmpty()) {
            tieredThread = new Thread(() -> lookUpTiered(remote, leaders), "client-metrics-lookups");
            tieredThread.setDaemon(true);
            tieredThread.start();
        }
        lookUp(
                admin,
                byTiered.getOrDefault(false, List.of()),
                leaders,
                LOCAL_IN_FLIGHT,
                () -> results.timed(new ListOffsetsOptions()));
        if (!tiered.isEmpty()) {
            awaitTiered();
        }

        Map<TopicPartition, TimeSearch> ended = new HashMap<>();
        long remaining = 0;
        for (Pending each : pending.values()) {
            if (leaders.containsKey(each.partition())) {
                if (each.hasEnded()) {
                    ended.put(each.partition(), each.search());
                } else if (each.tiered()) {
                    remaining++;
                }
            }
        }
        pending.keySet().removeAll(ended.keySet());
        if (remaining > 0) {
            results.add(new CoverageGap(
                    CoverageGap.Kind.LOADING,
                    "The time lag is not known yet in " + remaining + (remaining == 1 ? " partition" : " partitions")
                            + ", because the lookups of timestamps in tiered storage have not finished."));
        }
        return ended;
    }

    /** Returns the partitions whose oldest records are, or may be, only in tiered storage. */
    private static Set<TopicPartition> tiered(
            Admin admin,
            PartialResults results,
            Set<TopicPartition> partitions,
            Map<TopicPartition, ListOffsetsResultInfo> starts) {
        Map<TopicPartition, KafkaException> failures = new HashMap<>();
        var localStarts = PartialResults.collect(
                TopicSampler.listOffsets(
                        admin,
                        TopicSampler.specs(partitions, OffsetSpec.earliestLocal()),
                        results.timed(new ListOffsetsOptions())),
                failures);
        // A broker that does not support the request is too old to have tiered storage.
        failures.values().removeIf(PartialResults::isUnsupported);
        Set<TopicPartition> tiered = new HashSet<>(failures.keySet());
        localStarts.forEach((partition, local) -> {
            if (local.offset() > Objects.requireNonNull(starts.get(partition)).offset()) {
                tiered.add(partition);
            }
        });
        return tiered;
    }

    private void lookUpTiered(List<Pending> searches, Map<TopicPartition, Integer> leaders) {
        Admin admin = null;
        try {
            admin = connection.admin();
            // The request tells the broker its timeout, so that the broker cancels the reads when the client gives up.
            lookUp(admin, searches, leaders, TIERED_IN_FLIGHT, () -> new ListOffsetsOptions()
                    .timeoutMs(connection.requestTimeoutMs()));
        } catch (KafkaException e) {
            // The next sample reports why the cluster is unreachable, or continues the searches.
        } finally {
            if (admin != null) {
                admin.close(Duration.ZERO);
            }
        }
    }

    private void awaitTiered() {
        try {
            if (tieredThread != null) {
                tieredThread.join(TIERED_WAIT_MS);
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /**
     * Runs searches in rounds of one request per broker. A search keeps its place in the rounds until it has ended. If
     * one of its lookups fails, it is left for a later sample.
     */
    private static void lookUp(
            Admin admin,
            List<Pending> searches,
            Map<TopicPartition, Integer> leaders,
            int inFlight,
            Supplier<ListOffsetsOptions> options) {
        Collection<LinkedHashSet<Pending>> byBroker = searches.stream()
                .collect(Collectors.groupingBy(
                        each -> leaders.get(each.partition()), Collectors.toCollection(LinkedHashSet::new)))
                .values();
        while (byBroker.stream().anyMatch(queue -> !queue.isEmpty())) {
            Map<Pending, Long> timesMs = new HashMap<>();
            byBroker.stream()
                    .flatMap(queue -> queue.stream().limit(inFlight))
                    .forEach(each -> timesMs.put(each, each.search().nextMs().orElseThrow()));
            Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
            timesMs.forEach((each, timeMs) -> specs.put(each.partition(), OffsetSpec.forTimestamp(timeMs)));
            var found = PartialResults.optional(TopicSampler.listOffsets(admin, specs, options.get()));
            timesMs.forEach((each, timeMs) -> {
                ListOffsetsResultInfo first = found.get(each.partition());
                if (first == null) {
                    each.search().failed();
                } else {
                    each.search().found(timeMs, first);
                }
                if (first == null || each.hasEnded()) {
                    byBroker.forEach(queue -> queue.remove(each));
                }
            });
        }
    }

    /** Stops the lookups in tiered storage. A later sample continues their searches. */
    @Override
    public void close() {
        if (tieredThread != null) {
            tieredThread.interrupt();
        }
    }
}
