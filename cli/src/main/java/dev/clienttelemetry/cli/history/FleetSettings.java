/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.ZonesFile;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * The limits and options of a {@link FleetHistory}.
 *
 * @param window how long the history of instances, members and offsets is kept
 * @param maxBytes the budget for the estimated size of the model
 * @param keepsMetrics selects the records for which all metrics are kept, not only the signals
 * @param clientZones the zones of the clients' addresses
 * @param pricePerGb the price of 10<sup>9</sup> bytes that cross zones; NaN if the user has given none
 * @param topicName the name of the telemetry topic
 */
public record FleetSettings(
        Duration window,
        long maxBytes,
        Predicate<TelemetryRecord> keepsMetrics,
        ZonesFile clientZones,
        double pricePerGb,
        String topicName) {
    public static final String DEFAULT_TOPIC = "client-telemetry";
    public static final Duration DEFAULT_WINDOW = Duration.ofMinutes(10);

    /** Creates settings for the default topic, without a zones file and without a price. */
    public FleetSettings(Duration window, long maxBytes, Predicate<TelemetryRecord> keepsMetrics) {
        this(window, maxBytes, keepsMetrics, ZonesFile.NONE, Double.NaN, DEFAULT_TOPIC);
    }

    /**
     * Returns settings that keep only signals, and use at most 45% of the heap. Snapshots and buffers need the rest.
     */
    public static FleetSettings of(Duration window) {
        return new FleetSettings(window, Runtime.getRuntime().maxMemory() / 100 * 45, record -> false);
    }

    /** Returns a copy that keeps all metrics of the matching records. */
    public FleetSettings keepingMetrics(Predicate<TelemetryRecord> records) {
        return new FleetSettings(window, maxBytes, records, clientZones, pricePerGb, topicName);
    }

    /** Returns a copy with the zones of clients and the price per GB of cross-zone traffic. */
    public FleetSettings withTraffic(ZonesFile zones, double price) {
        return new FleetSettings(window, maxBytes, keepsMetrics, zones, price, topicName);
    }

    /** Returns a copy with another name of the telemetry topic. */
    public FleetSettings withTopic(String name) {
        return new FleetSettings(window, maxBytes, keepsMetrics, clientZones, pricePerGb, name);
    }
}
