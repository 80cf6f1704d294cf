/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.yammer.metrics.core.Gauge;
import com.yammer.metrics.core.MetricName;
import com.yammer.metrics.core.MetricsRegistry;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the metrics as {@code kafka.server:type=ClientMetrics,name=...} in the broker's own registry, which JMX and
 * other reporters read. As in Kafka, the sum of an instrument that is split by reason has no tag. Durations are in
 * milliseconds.
 *
 * <p>This class needs kafka-server-common and Yammer, so it may be used only in brokers.
 */
public final class JmxExposition implements Exposition, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JmxExposition.class);
    private static final String GROUP = "kafka.server";
    private static final String TYPE = "ClientMetrics";

    private final TelemetryMetrics metrics;
    private final MetricsRegistry registry;

    @GuardedBy("this")
    private final Map<InstrumentSeries, List<MetricName>> shown = new HashMap<>();

    /**
     * Publishes the metrics in the broker's registry until this object is closed.
     *
     * @param metrics the metrics to publish
     */
    public JmxExposition(TelemetryMetrics metrics) {
        this(metrics, KafkaYammerMetrics.defaultRegistry());
    }

    JmxExposition(TelemetryMetrics metrics, MetricsRegistry registry) {
        this.metrics = metrics;
        this.registry = registry;
        metrics.show(this);
    }

    @Override
    public synchronized void register(InstrumentSeries series) {
        List<MetricName> names = new ArrayList<>();
        gaugesOf(series).forEach((name, value) -> {
            Gauge<Object> gauge = new Gauge<>() {
                @Override
                public @Nullable Object value() {
                    return value.get();
                }
            };
            if (registry.newGauge(name, gauge) == gauge) {
                names.add(name);
            } else {
                LOG.warn("{} is not shown, because the broker already has a metric of that name", name.getMBeanName());
            }
        });
        shown.put(series, names);
    }

    @Override
    public synchronized void unregister(InstrumentSeries series) {
        List<MetricName> names = shown.remove(series);
        if (names != null) {
            names.forEach(registry::removeMetric);
        }
    }

    /** Removes the MBeans that this object registered. Idempotent. */
    @Override
    public void close() {
        metrics.hide(this);
        synchronized (this) {
            List.copyOf(shown.keySet()).forEach(this::unregister);
        }
    }

    private static Map<MetricName, Supplier<@Nullable Object>> gaugesOf(InstrumentSeries series) {
        Map<MetricName, Supplier<@Nullable Object>> gauges = new LinkedHashMap<>();
        Instrument instrument = series.instrument();
        MetricName name = name(instrument.jmxName(), series.exporter(), "reason", series.tag());
        Distribution distribution = series.distribution();
        if (distribution == null) {
            gauges.put(name, valueOf(instrument, series.value()));
            return gauges;
        }
        gauges.put(name, () -> millis(distribution.totalNanos()));
        if (series.tag() == null) {
            long[] bounds = distribution.boundsNanos();
            for (int i = 0; i <= bounds.length; i++) {
                int bucket = i;
                String bound = i == bounds.length
                        ? "inf"
                        : BigDecimal.valueOf(bounds[i], 6).stripTrailingZeros().toPlainString();
                gauges.put(
                        name(instrument.jmxName() + "Bucket", series.exporter(), "le", bound),
                        () -> countUpTo(bucket, distribution));
            }
        }
        return gauges;
    }

    private static MetricName name(String name, @Nullable String exporter, String tag, @Nullable String tagValue) {
        LinkedHashMap<String, String> tags = new LinkedHashMap<>();
        if (exporter != null) {
            tags.put("exporter", exporter);
        }
        if (tagValue != null) {
            tags.put(tag, tagValue);
        }
        return KafkaYammerMetrics.getMetricName(GROUP, TYPE, name, tags);
    }

    private static Supplier<@Nullable Object> valueOf(Instrument instrument, LongSupplier reading) {
        boolean isDuration = instrument.isDuration();
        return () -> {
            long value = reading.getAsLong();
            if (value == Instrument.NOT_KNOWN) {
                return null;
            }
            if (isDuration) {
                return millis(value);
            }
            return value;
        };
    }

    private static double millis(long nanos) {
        // A Unix timestamp in nanoseconds has more digits than a double holds, but it is a whole number of
        // milliseconds.
        return nanos % 1_000_000 == 0 ? (double) TimeUnit.NANOSECONDS.toMillis(nanos) : nanos / 1e6;
    }

    /** Returns a cumulative bucket count, as in Prometheus. */
    private static long countUpTo(int bucket, Distribution distribution) {
        long[] counts = distribution.counts();
        long total = 0;
        for (int i = 0; i <= bucket; i++) {
            total += counts[i];
        }
        return total;
    }
}
