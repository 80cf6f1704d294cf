/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.core.name.MetricPrefixes;
import dev.clienttelemetry.core.otlp.MetricKind;
import dev.clienttelemetry.core.otlp.PushedMetric;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which client metrics are aggregated, and how. Not thread-safe, because it caches its decisions. */
final class MetricSelection {
    private static final Map<String, List<Aggregate>> DEFAULTS = readDefaults();

    /** Kafka Streams pushes these as monotonic sums although their values can decrease. */
    private static final Set<String> FALLING_TOTALS = Set.of(
            "org.apache.kafka.stream.state.number.open.files",
            "org.apache.kafka.stream.task.restore.remaining.records.total");

    private static final int CACHE_SLOTS = 2048;
    private static final int MAX_CACHED_NAME_BYTES = 128;

    private final boolean defaults;
    private final List<String> prefixes;
    private final List<String> histograms;
    /** A hash table with linear probing, so that a look-up does not allocate. It is cleared when it is half full. */
    private final @Nullable Decision[] cache = new Decision[CACHE_SLOTS];

    private int cached;

    private record Decision(long hash, ApplicationMetric metric) {}

    MetricSelection(ApplicationSettings settings) {
        List<String> metrics = new ArrayList<>(settings.metrics());
        this.defaults = metrics.remove(ApplicationSettings.DEFAULT_METRICS);
        this.prefixes = MetricPrefixes.parse(metrics).stream()
                .map(MetricSelection::normalizePrefix)
                .toList();
        this.histograms = MetricPrefixes.parse(settings.histograms()).stream()
                .map(MetricSelection::normalizePrefix)
                .toList();
    }

    /**
     * Returns the application metric for a pushed metric. The result has no aggregates if the metric is not selected.
     */
    ApplicationMetric select(PushedMetric pushed) {
        boolean gauge = pushed.kind() == MetricKind.GAUGE;
        long hash = gauge ? pushed.nameHash() : ~pushed.nameHash();
        int slot = (int) hash & (CACHE_SLOTS - 1);
        for (Decision decision = cache[slot]; decision != null; decision = cache[slot]) {
            if (decision.hash() == hash) {
                return decision.metric();
            }
            slot = (slot + 1) & (CACHE_SLOTS - 1);
        }
        String name = ApplicationMetric.normalize(pushed.name().toString());
        ApplicationMetric metric = name.isEmpty() ? ApplicationMetric.NONE : gauge ? gauge(name) : counter(name);
        if (cached == CACHE_SLOTS / 2) {
            Arrays.fill(cache, null);
            cached = 0;
        } else if (pushed.name().length() <= MAX_CACHED_NAME_BYTES) {
            cache[slot] = new Decision(hash, metric);
            cached++;
        }
        return metric;
    }

    private ApplicationMetric counter(String name) {
        boolean selected = matches(prefixes, name) || defaultsOf(name).contains(Aggregate.TOTAL);
        return selected && !FALLING_TOTALS.contains(name) ? ApplicationMetric.counter(name) : ApplicationMetric.NONE;
    }

    private ApplicationMetric gauge(String name) {
        List<Aggregate> aggregates = new ArrayList<>(matches(prefixes, name) ? meaningful(name) : defaultsOf(name));
        aggregates.remove(Aggregate.TOTAL);
        if (matches(histograms, name)) {
            aggregates.add(Aggregate.HISTOGRAM);
        }
        return aggregates.isEmpty() ? ApplicationMetric.NONE : ApplicationMetric.gauge(name, aggregates);
    }

    private List<Aggregate> defaultsOf(String name) {
        return defaults ? DEFAULTS.getOrDefault(name, List.of()) : List.of();
    }

    private static List<Aggregate> meaningful(String gauge) {
        return switch (gauge.substring(gauge.lastIndexOf('.') + 1)) {
            case "max" -> List.of(Aggregate.MAX);
            case "min" -> List.of(Aggregate.MIN);
            case "rate" -> List.of(Aggregate.AVG, Aggregate.SAMPLES);
            default -> List.of(Aggregate.MIN, Aggregate.MAX, Aggregate.AVG, Aggregate.SAMPLES);
        };
    }

    private static boolean matches(List<String> prefixes, String name) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private static String normalizePrefix(String prefix) {
        return ApplicationMetric.normalize(prefix) + (prefix.matches(".*[._-]") ? "." : "");
    }

    private static Map<String, List<Aggregate>> readDefaults() {
        try (InputStream in = MetricSelection.class.getResourceAsStream("default-metrics.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" "))
                    .collect(Collectors.toUnmodifiableMap(
                            words -> "org.apache.kafka." + words[0], words -> Stream.of(words)
                                    .skip(1)
                                    .map(word -> Aggregate.valueOf(word.toUpperCase(Locale.ROOT)))
                                    .toList()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
