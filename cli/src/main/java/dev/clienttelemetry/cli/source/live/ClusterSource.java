/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.live;

import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.Source;
import dev.clienttelemetry.cli.source.admin.ClusterSampler;
import dev.clienttelemetry.cli.source.connection.ClusterClock;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.cli.source.topic.TopicFollower;
import dev.clienttelemetry.core.message.ExceptionText;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Observes a live cluster. One thread follows the telemetry topic and another samples the Admin API, so that neither
 * delays the other. Both reconnect after a failure. Thread-safe.
 */
@SuppressWarnings("checkstyle:sleep") // Paces the requests to the cluster.
public final class ClusterSource implements Source {
    private static final int QUEUED_BATCHES = 4;
    private static final long RETRY_MS = 2_000;
    private static final Duration MAX_PERIOD = Duration.ofMinutes(1);
    private static final long CLOSE_TIMEOUT_MS = 2_000;

    private final BlockingQueue<List<Observation>> queue = new ArrayBlockingQueue<>(QUEUED_BATCHES);
    private final CountDownLatch maySampleAgain = new CountDownLatch(1);
    private final List<Thread> threads;
    private volatile @Nullable Set<String> focus;
    private volatile Set<String> inactiveGroups = Set.of();
    private volatile boolean describeProducers;
    private volatile boolean internalTopics;
    private volatile boolean closed;
    private volatile @Nullable Throwable crash;

    private ClusterSource(
            Connection connection,
            String topic,
            Duration window,
            Duration samplePeriod,
            Selection selection,
            ClusterClock clock) {
        threads = List.of(
                new Thread(() -> follow(new TopicFollower(connection, topic, window, clock)), "client-metrics-topic"),
                new Thread(
                        () -> sample(new ClusterSampler(connection, selection, clock), samplePeriod),
                        "client-metrics-admin"));
    }

    /**
     * Starts to observe a cluster.
     *
     * @param topic the name of the telemetry topic
     * @param window how much of the topic is replayed
     * @param samplePeriod the time between two samples of the Admin API, which is capped at one minute
     * @param clock the clock that provides the timestamps of all observations
     */
    public static ClusterSource open(
            Connection connection,
            String topic,
            Duration window,
            Duration samplePeriod,
            Selection selection,
            Clock clock) {
        ClusterSource source =
                new ClusterSource(connection, topic, window, samplePeriod, selection, new ClusterClock(clock));
        for (Thread thread : source.threads) {
            thread.setDaemon(true);
            thread.setUncaughtExceptionHandler((failed, e) -> source.crash = e);
            thread.start();
        }
        return source;
    }

    /** Starts to observe a cluster, and reports failures with the error messages of Kafka's client. */
    public static ClusterSource open(Map<String, ?> settings, String topic, Duration window, Duration samplePeriod) {
        return open(
                new Connection(settings, ExceptionText::text),
                topic,
                window,
                samplePeriod,
                Selection.ALL,
                Clock.systemUTC());
    }

    private void follow(TopicFollower follower) {
        try (follower) {
            while (!closed) {
                queue.put(follower.poll());
                if (!follower.isConnected() || follower.isAtEnd()) {
                    maySampleAgain.countDown();
                }
                if (!follower.isConnected()) {
                    Thread.sleep(RETRY_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sample(ClusterSampler sampler, Duration period) {
        try (sampler) {
            while (!closed) {
                queue.put(List.of(sampler.sample(
                        new ClusterSampler.Request(focus, inactiveGroups, describeProducers, internalTopics))));
                long dueNanos = System.nanoTime() + Math.min(period.toNanos(), MAX_PERIOD.toNanos());
                // Further samples would slow the replay down, and most commands need only one.
                maySampleAgain.await();
                TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public List<Observation> poll(Duration timeout) throws InterruptedException {
        if (crash != null) {
            throw new IllegalStateException("A thread that reads the cluster failed", crash);
        }
        List<Observation> batch = queue.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        return batch == null ? List.of() : batch;
    }

    @Override
    public void focus(Set<String> groupIds) {
        focus = Set.copyOf(groupIds);
    }

    @Override
    public void sampleRarely(Set<String> groupIds) {
        inactiveGroups = Set.copyOf(groupIds);
    }

    @Override
    public void describeProducers(boolean enabled) {
        describeProducers = enabled;
    }

    @Override
    public void sampleInternalTopics() {
        internalTopics = true;
    }

    @Override
    public void sampleDuringReplay() {
        maySampleAgain.countDown();
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
        queue.clear();
        try {
            for (Thread thread : threads) {
                thread.join(CLOSE_TIMEOUT_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
