/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Counts the data points of client instances at the built-in OTLP receiver, and keeps a few to show. Thread-safe. */
final class ReceivedPoints implements Delivery.Source {
    private static final List<String> SHOWN_METRICS = List.of(
            "org.apache.kafka.producer.topic.record.send.total",
            "org.apache.kafka.producer.request.latency.avg",
            "org.apache.kafka.consumer.fetch.manager.records.lag");
    private static final List<String> SHOWN_LABELS =
            List.of("client_application", "client_id", "principal", "topic", "partition");

    @GuardedBy("this")
    private final Map<String, ReceivedPoint> highest = new HashMap<>();

    @GuardedBy("this")
    private final Set<String> instances = new HashSet<>();

    @GuardedBy("this")
    private long points;

    synchronized void add(List<ReceivedPoint> received) {
        for (ReceivedPoint point : received) {
            // Application metrics and the plugin's own metrics have no instance.
            String instance = point.resource().get("client_instance_id");
            if (instance != null) {
                instances.add(instance);
                points++;
                if (SHOWN_METRICS.contains(point.name())) {
                    highest.merge(point.name(), point, (old, next) -> next.value() > old.value() ? next : old);
                }
            }
        }
    }

    @Override
    public synchronized Delivery read() {
        return new Delivery(points, instances.size());
    }

    @Override
    public synchronized List<String> samples() {
        List<String> lines = new ArrayList<>();
        if (highest.size() == SHOWN_METRICS.size()) {
            for (String name : SHOWN_METRICS) {
                ReceivedPoint point = highest.get(name);
                lines.add(name + " = "
                        + new DecimalFormat("0.#", DecimalFormatSymbols.getInstance(Locale.ROOT))
                                .format(point.value()));
                lines.add("  " + labels(point));
            }
        }
        return lines;
    }

    private static String labels(ReceivedPoint point) {
        Map<String, String> all = new HashMap<>(point.resource());
        all.putAll(point.attributes());
        return SHOWN_LABELS.stream()
                .filter(all::containsKey)
                .map(key -> key + "=" + all.get(key))
                .collect(Collectors.joining(" ", "", " ..."));
    }
}
