/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.Topic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Estimates the rate at which a topic receives records that no producer has counted. Offsets and pushes never cover the same
 * period, so the topic's lowest recent rate must clearly exceed the highest rates of its known producers.
 */
public final class UnreportedRates {
    /** The number of periods in which the offsets must agree. It takes one more sample than this to measure them. */
    public static final int PERIODS = 3;

    /** The length of all periods together. The first period has then been pushed at the recommended interval. */
    private static final long SPAN_MS = 180_000;

    private static final double MARGIN = 1.2;
    private static final double MIN_RECORDS_PER_SECOND = 1;

    private final Snapshot snapshot;
    private final Map<String, Reported> byTopic = new HashMap<>();

    /** The offsets per second that known producers can account for; NaN if a producer has pushed only once. */
    private record Reported(double peak, double latest) {
        Reported plus(Reported other) {
            return new Reported(peak + other.peak, latest + other.latest);
        }
    }

    UnreportedRates(Snapshot snapshot) {
        this.snapshot = snapshot;
        for (Instance producer : snapshot.instances().values()) {
            if (producer.isActive() || snapshot.timeMs() - producer.lastMs() < SPAN_MS) {
                producer.byTopic(Signal.TOPIC_RECORDS_SENT).forEach((topic, sent) -> add(producer, topic, sent));
            }
        }
    }

    private void add(Instance producer, String name, Series sent) {
        Topic topic = snapshot.topics().get(name);
        if (topic == null) {
            return;
        }
        double peak = peak(sent);
        double markers = 0;
        if (!producer.transactionalId().isEmpty()) {
            // A transaction takes at least one request, and writes one marker to each partition that has a record of
            // it.
            double byRequests = peak(producer.series(Signal.PRODUCER_REQUESTS))
                    * topic.partitions().size();
            markers = byRequests < peak ? byRequests : peak;
        }
        byTopic.merge(name, new Reported(peak + markers, sent.last(2).rate() + markers), Reported::plus);
    }

    private static double peak(Series counter) {
        return IntStream.range(1, counter.size())
                .mapToDouble(i -> rate(counter, counter.timeMs(i - 1), counter.timeMs(i)))
                .max()
                .orElse(Double.NaN);
    }

    private static double rate(Series counter, long fromMs, long toMs) {
        return 1000 * (Trends.valueAt(counter, toMs) - Trends.valueAt(counter, fromMs)) / (toMs - fromMs);
    }

    /** Returns the records per second, 0 if there is no clear excess, or NaN if there is too little data to tell. */
    double of(Topic topic) {
        if (!snapshot.coverage().topic().current()
                || topic.partitions().isEmpty()
                || !topic.partitions().values().stream().allMatch(Partition::current)) {
            return Double.NaN;
        }
        List<Series> ends =
                topic.partitions().values().stream().map(Partition::end).toList();
        Reported reported = byTopic.get(topic.name());
        if (reported == null) {
            double rate = ends.stream().mapToDouble(Series::currentRate).sum();
            return rate < MIN_RECORDS_PER_SECOND ? 0 : rate;
        }
        Series times = Trends.tail(ends.get(0), SPAN_MS);
        int periods = Math.min(PERIODS, times.size() - 1);
        double lowest = IntStream.range(0, periods)
                .mapToDouble(period -> {
                    long fromMs = times.timeMs(period * (times.size() - 1) / periods);
                    long toMs = times.timeMs((period + 1) * (times.size() - 1) / periods);
                    return ends.stream()
                            .mapToDouble(end -> rate(end, fromMs, toMs))
                            .sum();
                })
                .min()
                .orElse(Double.NaN);
        if (lowest < MARGIN * reported.peak() + MIN_RECORDS_PER_SECOND) {
            return 0;
        }
        return periods < PERIODS ? Double.NaN : lowest - reported.latest();
    }
}
