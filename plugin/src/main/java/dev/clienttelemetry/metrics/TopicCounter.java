/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.yammer.metrics.core.Metered;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

/**
 * Turns one kind of Kafka's topic meters into the totals that one metric reader observes, for the topics with the highest
 * recent rate. Thread-safe.
 *
 * <p>The meters' own counts are not enough. Kafka recreates a topic's meters when the broker leads one of its partitions
 * again, so a count can decrease. And the SDK computes a delta from the previous collection only, so it would export the
 * whole count of a topic that was missing there.
 */
final class TopicCounter {
    static final int MAX_TOPICS = 50;

    private final String mBeanPrefix;
    private final AggregationTemporality temporality;

    /** The last exported reading of each topic, for as long as Kafka has a meter for the topic. */
    @GuardedBy("this")
    private final Map<String, Reading> exported = new HashMap<>();

    /** The totals that the reader continues from. */
    @GuardedBy("this")
    private final Map<String, Long> totals = new HashMap<>();

    private record Reading(String topic, Metered meter, long count, double recentRate) {}

    TopicCounter(String meterName, AggregationTemporality temporality) {
        // Only the name of the MBean has the exact topic. The meter's scope has underscores instead of dots.
        this.mBeanPrefix = "kafka.server:type=BrokerTopicMetrics,name=" + meterName + ",topic=";
        this.temporality = temporality;
    }

    /** Returns the totals by topic. Call this once for each collection of the reader. */
    synchronized Map<String, Long> collect() {
        List<Reading> readings = read();
        Map<String, Long> observed = new HashMap<>();
        for (Reading reading : readings.subList(0, Math.min(MAX_TOPICS, readings.size()))) {
            Reading before = exported.put(reading.topic(), reading);
            long increase = before != null && before.meter().equals(reading.meter())
                    ? reading.count() - before.count()
                    : reading.count();
            observed.put(reading.topic(), totals.merge(reading.topic(), increase, Long::sum));
        }
        Set<String> existing = readings.stream().map(Reading::topic).collect(Collectors.toSet());
        exported.keySet().retainAll(existing);
        totals.keySet().retainAll(temporality == AggregationTemporality.DELTA ? observed.keySet() : existing);
        return observed;
    }

    /** Returns the meters that have counted anything, with the highest recent rate first. */
    private List<Reading> read() {
        List<Reading> readings = new ArrayList<>();
        KafkaYammerMetrics.defaultRegistry().allMetrics().forEach((name, metric) -> {
            if (name.getMBeanName().startsWith(mBeanPrefix) && metric instanceof Metered meter && meter.count() > 0) {
                String topic = name.getMBeanName().substring(mBeanPrefix.length());
                readings.add(new Reading(topic, meter, meter.count(), meter.oneMinuteRate()));
            }
        });
        readings.sort(Comparator.comparingDouble(Reading::recentRate).reversed());
        return readings;
    }
}
