/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

import static dev.clienttelemetry.cli.simulation.Timeline.DAY;
import static dev.clienttelemetry.cli.simulation.Timeline.HOUR;
import static dev.clienttelemetry.cli.simulation.Timeline.MINUTE;
import static dev.clienttelemetry.cli.simulation.Timeline.SECOND;

import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.source.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** Simulates three brokers, which restart every five days on average, and the topics and consumers of one application. */
final class Cluster {
    /** The console's time between samples. */
    static final long STEP_MS = 15 * SECOND;

    /** The age of the last commit when a sample reads the end offsets. */
    private static final long COMMIT_AGE_MS = 3 * SECOND;

    private static final long FIRST_DAY_MS =
            Instant.parse("2026-01-05T00:00:00Z").toEpochMilli();
    private static final int BROKERS = 3;
    private static final int PARTITIONS = 3;
    private static final Map<String, String> CONFIGS =
            Map.of("retention.ms", "604800000", "retention.bytes", "-1", "cleanup.policy", "delete");
    private static final CoverageGap DOWN =
            new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "The cluster does not answer.");
    private static final CoverageGap LOADING =
            new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "The coordinator is loading.");

    final Chance chance;
    final Timeline time;
    final Application application;
    List<Transaction> transactions = List.of();

    /** Whether the next sample may be the first one of a console, which also looks up the times of records. */
    boolean consoleIsStarting;

    /** The previous release's consumers, if they have a group of their own. */
    final List<Application> predecessors = new ArrayList<>();

    private final Map<String, List<Log>> topics = new LinkedHashMap<>();
    private final List<GroupSample> retiredGroups = new ArrayList<>();
    private final List<Observation> observations = new ArrayList<>();
    private int clients;
    private int stoppedBroker = -1;
    private long downUntilMs;
    private long loadingUntilMs;
    private long electingUntilMs;

    Cluster(Kind kind, long seed) {
        chance = new Chance(31 * seed + kind.name().hashCode());
        time = new Timeline(FIRST_DAY_MS + chance.between(0, DAY));
        time.every(() -> HOUR + chance.exponential(5 * DAY), this::restartBrokers);
        application = kind.create(this);
    }

    /** Creates a topic with a varying rate of records per second. */
    List<Log> topic(String name, DoubleSupplier recordsPerSecond) {
        List<Log> logs = IntStream.range(0, PARTITIONS)
                .mapToObj(i ->
                        new Log(this, new TopicPartition(name, i), () -> recordsPerSecond.getAsDouble() / PARTITIONS))
                .toList();
        topics.put(name, logs);
        return logs;
    }

    /** Restarts one broker after the other, or sometimes all at once. */
    void restartBrokers() {
        if (chance.oneIn(4)) {
            long downMs = chance.between(MINUTE, 5 * MINUTE);
            downUntilMs = time.nowMs() + downMs;
            // Clients back off, find their coordinator and join again.
            application.pause(downMs + chance.between(0, 45 * SECOND));
            return;
        }
        for (int broker = 0; broker < BROKERS; broker++) {
            int stopped = broker;
            time.after(broker * 4 * MINUTE, () -> {
                stoppedBroker = stopped;
                electingUntilMs = time.nowMs() + chance.between(0, 10 * SECOND);
                loadingUntilMs = time.nowMs() + chance.between(0, 20 * SECOND);
                application.pause(chance.between(0, 30 * SECOND));
                time.after(chance.between(MINUTE, 3 * MINUTE), () -> stoppedBroker = -1);
            });
        }
    }

    boolean isUp() {
        return time.nowMs() >= downUntilMs;
    }

    int nextNumber() {
        return ++clients;
    }

    void publish(TopicRecord push) {
        observations.add(push);
    }

    /** Keeps listing a group that is no longer used, for the given time. */
    void retain(GroupSample group, long durationMs) {
        retiredGroups.add(group);
        time.after(durationMs, () -> retiredGroups.remove(group));
    }

    /** Advances to the next sample, and returns everything that a console has observed since the last one. */
    List<Observation> step() {
        produce(STEP_MS - COMMIT_AGE_MS);
        application.work();
        predecessors.forEach(Application::work);
        // A sample takes a varying time.
        produce(COMMIT_AGE_MS + chance.between(0, 200));
        observations.add(new TopicStatus(time.nowMs(), 0, 0, isUp() ? null : DOWN));
        observations.add(isUp() ? sample() : ClusterSample.failed(time.nowMs(), DOWN));
        List<Observation> result = List.copyOf(observations);
        observations.clear();
        return result;
    }

    private void produce(long periodMs) {
        time.advance(periodMs);
        topics.values().forEach(logs -> logs.forEach(log -> log.produce(periodMs)));
    }

    private ClusterSample sample() {
        List<GroupSample> groups = new ArrayList<>(retiredGroups);
        GroupSample current = application.sample();
        if (current != null) {
            groups.add(current);
        }
        predecessors.forEach(each -> groups.add(each.sample()));
        Set<String> groupIds = new HashSet<>();
        groups.forEach(group -> groupIds.add(group.id()));
        List<TopicSample> samples = new ArrayList<>();
        topics.forEach((name, logs) -> {
            List<PartitionSample> partitions = new ArrayList<>();
            logs.forEach(log -> partitions.add(sample(log)));
            samples.add(new TopicSample(name, name, partitions, CONFIGS));
        });
        boolean loading = time.nowMs() < loadingUntilMs;
        return new ClusterSample(
                time.nowMs(),
                groupIds,
                loading ? List.of() : groups,
                topics.keySet(),
                samples,
                transactions,
                loading ? List.of(LOADING) : List.of(),
                null);
    }

    /** A stopped broker stays the leader until the controller notices it. */
    private PartitionSample sample(Log log) {
        int preferred = log.id.partition() % BROKERS;
        if (preferred != stoppedBroker) {
            return log.sample(preferred);
        }
        return time.nowMs() < electingUntilMs
                ? PartitionSample.unread(log.id.partition(), preferred, List.of(0, 1, 2))
                : log.sample((preferred + 1) % BROKERS);
    }
}
