/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Broker;
import dev.clienttelemetry.cli.fleet.Broker.Counter;
import dev.clienttelemetry.cli.fleet.Broker.Quota;
import dev.clienttelemetry.cli.fleet.Broker.Rejection;
import dev.clienttelemetry.cli.fleet.ClientStrings;
import dev.clienttelemetry.cli.fleet.Payloads;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.VersionOrder;
import dev.clienttelemetry.core.client.Software;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.label.Redaction;
import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.core.otlp.PushReader;
import dev.clienttelemetry.core.otlp.PushedMetric;
import dev.clienttelemetry.core.otlp.PushedPoint;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the plugin's own metrics, and keeps the most recently updated brokers within a memory budget. Not thread-safe.
 */
final class Brokers {
    private static final String PREFIX = "client_telemetry.";
    private static final Set<String> REJECTIONS = Set.of("INVALID_RECORD", "TELEMETRY_TOO_LARGE");
    private static final int MAX_SOFTWARE = 256;
    private static final int MAX_QUOTAS = 256;
    private static final int MAX_COUNTERS = 128;
    private static final long QUOTA_MEMORY_MS = 180_000;

    private final Map<Integer, Entry> entries = new LinkedHashMap<>();
    private final PushReader reader = new PushReader();
    private final Downsampling downsampling;
    private final long maxBytes;
    private long bytes;

    /** The totals of some counters, and the raw values in the broker's last record. */
    private static final class Totals<K> {
        private final Map<K, Series> series = new HashMap<>();
        private final Map<K, Double> pushed = new HashMap<>();
        private boolean deltas;

        void add(@Nullable K key, PushedMetric metric, PushedPoint point) {
            if (key != null && pushed.size() < MAX_COUNTERS) {
                pushed.merge(key, point.doubleValue(), Double::sum);
                deltas = metric.isDelta();
            }
        }

        void continueFrom(Totals<K> previous, long timeMs, Downsampling downsampling) {
            pushed.forEach((key, value) -> {
                Series totals = previous.series.getOrDefault(key, Series.EMPTY);
                double before = previous.pushed.getOrDefault(key, 0.0);
                // A total falls if the broker has restarted.
                double increase = deltas || value < before ? value : value - before;
                series.put(key, downsampling.append(totals, timeMs, totals.isEmpty() ? 0 : totals.latest() + increase));
            });
        }
    }

    private record Entry(Broker broker, Totals<Counter> counters, Totals<Rejection> rejections) {
        long bytes() {
            return 1024
                    + broker.counters().values().stream()
                            .mapToLong(Series::bytes)
                            .sum()
                    + broker.rejections().entrySet().stream()
                            .mapToLong(each -> 160
                                    + each.getValue().bytes()
                                    + ClientStrings.bytes(each.getKey().name()))
                            .sum()
                    + broker.connections().keySet().stream()
                            .mapToLong(each -> 80 + ClientStrings.bytes(each.name(), each.version()))
                            .sum()
                    + broker.throttles().entrySet().stream()
                            .mapToLong(each -> 80
                                    + each.getValue().bytes()
                                    + ClientStrings.bytes(
                                            each.getKey().request(),
                                            each.getKey().user(),
                                            each.getKey().clientId()))
                            .sum();
        }
    }

    Brokers(Downsampling downsampling, long maxBytes) {
        this.downsampling = downsampling;
        this.maxBytes = maxBytes;
    }

    void add(TelemetryRecord record, long nowMs) throws MalformedPushException {
        Entry last = entries.get(record.nodeId());
        RecordOrder order = last == null
                ? RecordOrder.FIRST
                : RecordOrder.of(record.receivedMs(), last.broker().lastMs(), nowMs);
        if (order == RecordOrder.REPEATED) {
            return;
        }
        Entry entry = read(record, order == RecordOrder.FIRST ? null : last);
        remove(record.nodeId());
        entries.put(record.nodeId(), entry);
        bytes += entry.bytes();
        while (bytes > maxBytes) {
            remove(entries.keySet().iterator().next());
        }
    }

    void clear() {
        entries.clear();
        bytes = 0;
    }

    private Entry read(TelemetryRecord record, @Nullable Entry previous) throws MalformedPushException {
        Totals<Counter> counters = new Totals<>();
        Totals<Rejection> rejections = new Totals<>();
        Map<Software, Integer> connections = new TreeMap<>(VersionOrder.SOFTWARE);
        Map<Quota, Series> throttles =
                new HashMap<>(previous == null ? Map.of() : previous.broker().throttles());
        throttles.values().removeIf(delays -> delays.since(record.receivedMs() - QUOTA_MEMORY_MS)
                .isEmpty());
        for (PushedMetric metric : reader.read(record.value()).metrics()) {
            String name = metric.name().toString();
            for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
                if (!point.hasValue() || !point.isFinite()) {
                    continue;
                }
                Map<String, String> attributes = Payloads.attributes(point);
                counters.add(counter(name, attributes), metric, point);
                rejections.add(rejection(name, attributes), metric, point);
                if (name.equals(PREFIX + "broker.connections")
                        && point.doubleValue() > 0
                        && connections.size() < MAX_SOFTWARE) {
                    connections.put(software(attributes), (int) point.doubleValue());
                } else if (name.equals(PREFIX + "broker.throttle.time")
                        && (throttles.size() < MAX_QUOTAS || throttles.containsKey(quota(attributes)))) {
                    Quota quota = quota(attributes);
                    throttles.put(
                            quota,
                            downsampling.append(
                                    throttles.getOrDefault(quota, Series.EMPTY),
                                    record.receivedMs(),
                                    point.doubleValue()));
                }
            }
        }
        counters.continueFrom(
                previous == null ? new Totals<>() : previous.counters(), record.receivedMs(), downsampling);
        if (previous != null) {
            // A topic is exported only after its first rejection, so its count was 0 in the previous record.
            Series zero = Series.EMPTY.plus(previous.broker().lastMs(), 0);
            rejections.pushed.keySet().forEach(key -> previous.rejections()
                    .series
                    .putIfAbsent(key, zero));
        }
        rejections.continueFrom(
                previous == null ? new Totals<>() : previous.rejections(), record.receivedMs(), downsampling);
        rejections.series.replaceAll((key, totals) -> totals.increase() > 0 ? totals : totals.last(1));
        return new Entry(
                new Broker(
                        record.nodeId(),
                        record.receivedMs(),
                        Map.copyOf(counters.series),
                        Collections.unmodifiableMap(connections),
                        Map.copyOf(throttles),
                        Map.copyOf(rejections.series)),
                counters,
                rejections);
    }

    private static @Nullable Counter counter(String name, Map<String, String> attributes) {
        return switch (name) {
            case PREFIX + "push.dropped" -> Counter.PUSHES_DROPPED;
            case PREFIX + "broker.push.errors" ->
                REJECTIONS.contains(attributes.getOrDefault("error.type", "")) ? Counter.PUSHES_REJECTED : null;
            case PREFIX + "broker.requests" ->
                switch (attributes.getOrDefault(PREFIX + "request", "")) {
                    case "InitProducerId" -> Counter.INIT_PRODUCER_ID;
                    case "GetTelemetrySubscriptions" -> Counter.GET_SUBSCRIPTIONS;
                    default -> null;
                };
            default -> null;
        };
    }

    private static @Nullable Rejection rejection(String name, Map<String, String> attributes) {
        String topic = attributes.getOrDefault("topic", "");
        return switch (name) {
            case PREFIX + "broker.produce.errors" ->
                new Rejection(Rejection.Kind.PRODUCE_ERROR, attributes.getOrDefault("error.type", ""));
            case PREFIX + "broker.metadata.denials" -> new Rejection(Rejection.Kind.METADATA_DENIAL, "");
            case PREFIX + "broker.topic.rejected" -> new Rejection(Rejection.Kind.TOO_LARGE_FOR_TOPIC, topic);
            case PREFIX + "broker.topic.failures" -> new Rejection(Rejection.Kind.FAILED_IN_TOPIC, topic);
            default -> null;
        };
    }

    private static Quota quota(Map<String, String> attributes) {
        return new Quota(
                attributes.getOrDefault(PREFIX + "request", ""),
                valueOrHash(attributes, "user"),
                valueOrHash(attributes, Label.CLIENT_ID.key()));
    }

    private static String valueOrHash(Map<String, String> attributes, String key) {
        return attributes.getOrDefault(key, attributes.getOrDefault(key + Redaction.HASH_SUFFIX, ""));
    }

    private static Software software(Map<String, String> attributes) {
        return new Software(
                attributes.getOrDefault(Label.CLIENT_SOFTWARE_NAME.key(), ""),
                attributes.getOrDefault(Label.CLIENT_SOFTWARE_VERSION.key(), ""));
    }

    private void remove(int nodeId) {
        Entry removed = entries.remove(nodeId);
        bytes -= removed == null ? 0 : removed.bytes();
    }

    /** Returns the brokers that have reported within the last {@link Downsampling#windowMs} milliseconds. */
    Map<Integer, Broker> current(long nowMs) {
        Map<Integer, Broker> brokers = new TreeMap<>();
        entries.forEach((nodeId, entry) -> brokers.put(nodeId, entry.broker()));
        brokers.values().removeIf(broker -> nowMs - broker.lastMs() > downsampling.windowMs());
        return Collections.unmodifiableMap(brokers);
    }

    long bytes() {
        return bytes;
    }
}
