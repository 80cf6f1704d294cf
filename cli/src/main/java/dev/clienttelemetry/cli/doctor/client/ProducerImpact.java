/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * Assesses the impact on one producer, which means records that fail or are delayed.
 *
 * @param rivals the producers that have the same principal and transactional id, including this one
 */
record ProducerImpact(Snapshot snapshot, Instance producer, Rivals rivals) {
    /** This share of a producer's records counts as all, because its counters are not read at the same moment. */
    private static final double NEARLY_ALL = 0.9;

    /** A producer whose metadata never gets older than this is waiting for a topic or a leader. */
    private static final int FRESH_METADATA_SECONDS = 3;

    /** This many failed producers with the same transactional id cannot be explained by restarts. */
    private static final int FAILED_RIVALS = 4;

    /**
     * Summarizes the producers that share a transactional id.
     *
     * @param failed the producers that have had an error, sorted by the time of their last push
     * @param overlapping the producers that have kept running alongside the newest one. This excludes a restart, in
     *     which the old producer ends soon
     */
    record Rivals(List<Instance> failed, Set<Instance> overlapping) {
        static Rivals of(List<Instance> all) {
            long newestMs = all.stream().mapToLong(Trends::startMs).max().orElse(0);
            return new Rivals(
                    all.stream()
                            .filter(ProducerImpact::hasAborted)
                            .sorted(Comparator.comparingLong(Instance::lastMs))
                            .toList(),
                    all.stream()
                            .filter(each -> each.lastMs() - newestMs >= Limits.RECENT_MS)
                            .collect(Collectors.toSet()));
        }
    }

    /** Returns whether a transactional producer has had an error, even before the window. */
    static boolean hasAborted(Instance producer) {
        return !producer.transactionalId().isEmpty() && producer.pushed(Signal.RECORD_ERRORS) > 0;
    }

    static boolean isIdle(Instance producer) {
        Series sent = Trends.recent(producer, Signal.RECORDS_SENT);
        // librdkafka does not count records, but its latency is 0 while it sends no requests.
        return sent.isEmpty() ? !(producer.latest(Signal.PRODUCER_LATENCY) > 0) : sent.increase() == 0;
    }

    Severity severity() {
        if ((isDisplaced() && hasAborted(producer)) || failsInTurn()) {
            return Severity.CRITICAL;
        }
        Severity ofFailures = severityOfFailures();
        return ofFailures == Severity.ADVICE && waits() ? Severity.WARNING : ofFailures;
    }

    /** Returns whether records have failed, unless delayed records are the greater impact. */
    boolean fails() {
        return errors().increase() > 0 && (severityOfFailures() != Severity.ADVICE || !waits());
    }

    private Severity severityOfFailures() {
        Series failures = Trends.rises(errors());
        if (failures.isEmpty() || snapshot.timeMs() - Trends.lastMs(failures) >= Limits.FAILURE_MS) {
            return Severity.ADVICE;
        }
        // A producer that rarely sends also rarely fails, so check whether it delivered anything in between.
        Series sent = producer.series(Signal.RECORDS_SENT).since(failures.timeMs(0));
        boolean deliversNothing = failures.spanMs() >= Limits.LASTING_MS && !(sent.increase() > failures.increase());
        boolean ongoing = producer.isActive() && (deliversNothing || Trends.keepsRising(errors()));
        // Aborting a transaction or closing the producer fails the pending records. The application is aware of both.
        if (!producer.transactionalId().isEmpty()) {
            return !ongoing ? Severity.ADVICE : deliversNothing ? Severity.CRITICAL : Severity.WARNING;
        }
        boolean atClose = producer.state() == Instance.State.TERMINATED && failures.timeMs(0) == producer.lastMs();
        return ongoing ? Severity.CRITICAL : atClose ? Severity.ADVICE : Severity.WARNING;
    }

    boolean waits() {
        if (producer.state() == Instance.State.TERMINATED) {
            return false;
        }
        boolean queued = lasting(Signal.QUEUE_TIME).min() >= Limits.LONG_QUEUE_MS;
        boolean throttled = lasting(Signal.PRODUCE_THROTTLE).min() >= Limits.LONG_THROTTLE_MS || isSilencedByQuota();
        boolean cannotStart = missesMetadata() && producer.pushed(Signal.RECORDS_SENT) == 0;
        return queued || throttled || cannotStart || retriesAll();
    }

    /** Returns whether the producer is idle while another producer is running with the same transactional id. */
    boolean isDisplaced() {
        return rivals.overlapping().size() > 1
                && rivals.overlapping().contains(producer)
                && producer.isActive()
                && isIdle(producer);
    }

    /** Returns whether the producer is the latest of many that have failed with the same transactional id. */
    boolean failsInTurn() {
        List<Instance> failed = rivals.failed();
        return failed.size() >= FAILED_RIVALS
                && failed.get(failed.size() - 1).equals(producer)
                && snapshot.timeMs() - producer.lastMs() < Limits.FAILURE_MS;
    }

    /**
     * Returns whether a throttled producer has stopped pushing. Pushes share a connection with produce requests, so a
     * backlog of throttled requests blocks them.
     */
    boolean isSilencedByQuota() {
        return producer.latest(Signal.PRODUCE_THROTTLE) > 0
                && producer.state() != Instance.State.TERMINATED
                && !producer.isPushing();
    }

    /**
     * Returns whether nearly all records are being retried. Transactional producers are excluded, because they
     * routinely retry after CONCURRENT_TRANSACTIONS.
     */
    boolean retriesAll() {
        return producer.transactionalId().isEmpty()
                && isNearlyAll(Signal.RECORD_RETRIES, producer.series(Signal.RECORDS_SENT))
                && Trends.keepsRising(producer.series(Signal.RECORD_RETRIES));
    }

    /**
     * Returns whether records have failed for lack of buffer memory although the buffer was draining. An outage also fills
     * the buffer, but then nothing is sent, or batches are retried or expire. Only a failed batch counts for its topic.
     */
    boolean overrunsBuffer() {
        Series exhausted = producer.series(Signal.BUFFER_EXHAUSTED);
        Series sent = producer.series(Signal.RECORDS_SENT);
        Series overruns = Trends.rises(exhausted);
        return fails()
                && exhausted.increase() >= NEARLY_ALL * errors().increase()
                && topic().isEmpty()
                && !isNearlyAll(Signal.RECORD_RETRIES, sent)
                && IntStream.range(0, overruns.size())
                        .mapToLong(overruns::timeMs)
                        .allMatch(timeMs -> Trends.valueAt(sent, timeMs) > Trends.valueAt(sent, timeMs - 1));
    }

    boolean missesMetadata() {
        return lasting(Signal.METADATA_AGE).max() <= FRESH_METADATA_SECONDS;
    }

    /** Returns whether a counter has recently risen nearly as much as a count of sent records. */
    boolean isNearlyAll(Signal counter, Series sent) {
        double records = Trends.tail(sent, Limits.RECENT_MS).increase();
        return records > 0 && Trends.recent(producer, counter).increase() >= NEARLY_ALL * records;
    }

    Series errors() {
        return producer.series(Signal.RECORD_ERRORS);
    }

    /** Returns the topic with the most failed records. */
    Optional<String> topic() {
        return producer.byTopic(Signal.TOPIC_ERRORS).entrySet().stream()
                .filter(entry -> entry.getValue().increase() > 0)
                .max(Comparator.comparingDouble(entry -> entry.getValue().increase()))
                .map(Map.Entry::getKey);
    }

    /** Returns the partitions of {@link #topic} that have no leader, or none if the metadata is not current. */
    List<TopicPartition> partitionsWithoutLeader() {
        if (!snapshot.coverage().admin().current()) {
            return List.of();
        }
        return topic().map(snapshot.topics()::get).stream()
                .flatMap(topic -> topic.partitions().values().stream())
                .filter(partition -> partition.leader() < 0)
                .map(Partition::id)
                .toList();
    }

    /** Returns the recent values of a gauge, or none if they are too few or the last push lacks it. */
    private Series lasting(Signal gauge) {
        Series recent = Trends.recent(producer, gauge);
        return recent.spanMs() >= Limits.RECENT_MS && Trends.lastMs(recent) == producer.lastMs()
                ? recent
                : Series.EMPTY;
    }
}
