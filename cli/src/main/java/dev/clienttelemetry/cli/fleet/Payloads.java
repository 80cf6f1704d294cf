/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import com.github.luben.zstd.Zstd;
import dev.clienttelemetry.core.otlp.AttributeReader;
import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.core.otlp.PushReader;
import dev.clienttelemetry.core.otlp.PushedMetric;
import dev.clienttelemetry.core.otlp.PushedPoint;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps the last two pushes of an instance compressed, and decodes all their metrics on demand. Immutable. */
public final class Payloads {
    public static final Payloads NONE = new Payloads(new byte[0], new byte[0]);

    private static final int FASTEST_LEVEL = 1;

    private final byte[] previous;
    private final byte[] last;

    private record Value(MetricValue metric, long startNanos, long timeNanos) {}

    private Payloads(byte[] previous, byte[] last) {
        this.previous = previous;
        this.last = last;
    }

    /** Returns a copy that holds this object's last push and the given OTLP payload. */
    public Payloads plus(byte[] push) {
        return new Payloads(last, compress(push));
    }

    /** Keeps a push as it is if zstd cannot be loaded, because a topic with gzip can still be read. */
    private static byte[] compress(byte[] push) {
        try {
            return Zstd.compress(push, FASTEST_LEVEL);
        } catch (LinkageError e) {
            return push;
        }
    }

    private static byte[] decompress(byte[] compressed) {
        try {
            return Zstd.decompress(compressed, (int) Zstd.getFrameContentSize(compressed));
        } catch (LinkageError e) {
            // The JVM does not load a class again after a failure, so the push has not been compressed either.
            return compressed;
        }
    }

    long bytes() {
        return 64L + previous.length + last.length;
    }

    /** Returns the metrics of the last push, sorted by name and attributes. */
    List<MetricValue> metrics() {
        return read(last, read(previous, Map.of())).values().stream()
                .map(Value::metric)
                .toList();
    }

    private static Map<String, Value> read(byte[] compressed, Map<String, Value> before) {
        Map<String, Value> values = new TreeMap<>();
        if (compressed.length == 0) {
            return values;
        }
        for (PushedMetric metric : metricsOf(decompress(compressed))) {
            String name = ClientStrings.truncate(metric.name().toString());
            boolean isNumber = metric.isNumber();
            for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
                if (!isNumber || point.hasValue()) {
                    SortedMap<String, String> attributes = attributes(point);
                    String key = attributes.isEmpty() ? name : name + " " + attributes;
                    double value = isNumber ? point.doubleValue() : (double) point.count();
                    double rate = metric.isMonotonic() ? rate(metric, point, before.get(key)) : Double.NaN;
                    values.put(
                            key,
                            new Value(new MetricValue(name, attributes, value, rate), point.startTime(), point.time()));
                }
            }
        }
        return values;
    }

    /**
     * Returns an empty list for a malformed push. That can happen because only the signals were validated on arrival.
     */
    private static List<PushedMetric> metricsOf(byte[] push) {
        try {
            return new PushReader().read(push).metrics();
        } catch (MalformedPushException e) {
            return List.of();
        }
    }

    /** Returns the attributes of a data point, with keys and values {@linkplain Texts#truncate truncated}. */
    public static SortedMap<String, String> attributes(PushedPoint point) {
        SortedMap<String, String> attributes = new TreeMap<>();
        AttributeReader reader = point.attributes();
        while (reader.next()) {
            attributes.put(ClientStrings.truncate(reader.key().toString()), ClientStrings.truncate(reader.valueText()));
        }
        return Collections.unmodifiableSortedMap(attributes);
    }

    private static double rate(PushedMetric metric, PushedPoint point, @Nullable Value before) {
        if (metric.isDelta()) {
            return point.doubleValue() / seconds(point.startTime(), point.time());
        }
        if (before == null) {
            return Double.NaN;
        }
        double increase = point.doubleValue() - before.metric().value();
        // A new sequence starts shortly before its push, but its total covers the time since the previous push.
        boolean restarted = increase < 0 || point.startTime() != before.startNanos();
        return (restarted ? point.doubleValue() : increase) / seconds(before.timeNanos(), point.time());
    }

    private static double seconds(long fromNanos, long toNanos) {
        return fromNanos == 0 || toNanos <= fromNanos ? Double.NaN : (toNanos - fromNanos) / 1e9;
    }
}
