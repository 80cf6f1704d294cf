/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Broker;
import dev.clienttelemetry.cli.fleet.Coverage;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.Source;
import dev.clienttelemetry.cli.source.recording.Recording;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Passes the observations of a source to a {@link FleetHistory}, on the caller's thread. Cluster failures are not thrown, but
 * reported in {@link Coverage}. Not thread-safe.
 */
public final class FleetReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int MANY_PRODUCERS_PER_MINUTE = 10;

    private final Source source;
    private final FleetHistory fleet;
    private final Clock clock;
    private @Nullable Recording recording;

    /** Receives the progress of the replay. */
    public interface Progress {
        void update(long pushesRead, long recordsRemaining);
    }

    /** Creates a reader that owns the source. */
    public FleetReader(Source source, FleetSettings settings, Clock clock) {
        this.source = source;
        this.fleet = new FleetHistory(settings);
        this.clock = clock;
    }

    /** Returns the history that this reader extends. */
    public FleetHistory history() {
        return fleet;
    }

    /** Adds Kafka's internal topics to all later samples, even if no group consumes them. */
    public void sampleInternalTopics() {
        source.sampleInternalTopics();
    }

    /** Continues to sample while the topic is being replayed, instead of pausing after one sample. */
    public void sampleDuringReplay() {
        source.sampleDuringReplay();
    }

    /** Writes all later observations and the times of snapshots to a recording, which this reader then owns. */
    public void record(Recording target) {
        recording = target;
    }

    /** Replays the window of the topic, and waits for the first sample of the Admin API. */
    public Snapshot load(Progress progress) throws InterruptedException {
        while (!fleet.isLoaded()) {
            fleet.addAll(poll(POLL));
            fleet.report(progress);
        }
        Snapshot snapshot = snapshot(false);
        // The first sample may have aged during a long replay.
        Coverage.SourceState admin = snapshot.coverage().admin();
        return admin.current() || admin.failure() != null ? snapshot : nextSample();
    }

    /**
     * Reads both sources for a period, and extends the history of applications. May be called without {@link #load}.
     */
    public Snapshot follow(Duration period) throws InterruptedException {
        long deadline = System.nanoTime() + period.toNanos();
        for (long left = period.toNanos(); left > 0; left = deadline - System.nanoTime()) {
            read(Duration.ofNanos(left));
        }
        return snapshot(true);
    }

    /**
     * Reads both sources until the next sample of the Admin API arrives, so that the snapshot has the freshest possible
     * offsets, and extends the history of applications. If the sample is overdue, returns after two intervals.
     *
     * @param interval the source's time between two samples
     */
    public Snapshot followUntilSample(Duration interval) throws InterruptedException {
        long dueNanos = System.nanoTime() + interval.toNanos();
        long overdueNanos = dueNanos + interval.toNanos();
        boolean sampled = false;
        for (long left = 2 * interval.toNanos(); left > 0 && !sampled; left = overdueNanos - System.nanoTime()) {
            sampled = read(Duration.ofNanos(left)).stream().anyMatch(ClusterSample.class::isInstance);
        }
        // If evaluations take longer than the interval, a sample is always waiting. The topic must still be read.
        boolean queued = sampled;
        while (queued && dueNanos - System.nanoTime() > 0) {
            queued = !read(Duration.ZERO).isEmpty();
        }
        return snapshot(true);
    }

    /**
     * Reads until the next sample of the Admin API. From now on, only the given groups and their topics are sampled.
     */
    public Snapshot sampleAgain(Set<String> groupIds) throws InterruptedException {
        source.focus(groupIds);
        return nextSample();
    }

    /** Reads until the next sample of the Admin API. */
    public Snapshot nextSample() throws InterruptedException {
        List<Observation> observations;
        do {
            observations = read(POLL);
        } while (observations.stream().noneMatch(ClusterSample.class::isInstance));
        return snapshot(false);
    }

    /** Adds the next observations to the fleet and returns them. */
    private List<Observation> read(Duration timeout) throws InterruptedException {
        List<Observation> observations = poll(timeout);
        observations.forEach(fleet::add);
        return observations;
    }

    private List<Observation> poll(Duration timeout) throws InterruptedException {
        List<Observation> observations = source.poll(timeout);
        if (recording != null) {
            observations.forEach(recording::add);
        }
        return observations;
    }

    private Snapshot snapshot(boolean extendsHistory) {
        long nowMs = clock.millis();
        if (recording != null) {
            recording.mark(nowMs);
        }
        Snapshot snapshot = fleet.snapshot(nowMs, extendsHistory);
        double producersPerMinute = snapshot.brokers().values().stream()
                .mapToDouble(broker ->
                        60 * broker.series(Broker.Counter.INIT_PRODUCER_ID).rate())
                .reduce(0, Load::sum);
        source.describeProducers(producersPerMinute >= MANY_PRODUCERS_PER_MINUTE);
        source.sampleRarely(InactiveGroups.deferrable(snapshot));
        return snapshot;
    }

    @Override
    public void close() {
        if (recording != null) {
            recording.close();
        }
        source.close();
    }
}
