/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.List;

/**
 * Describes the zones of the cluster, and the bytes that have flowed within and between them. Immutable.
 *
 * @param totals the counters that have increased within the last hour
 * @param pricePerGb the price of 10<sup>9</sup> bytes that cross zones; NaN if the user has given none
 */
public record Traffic(Zones zones, List<Total> totals, double pricePerGb) {
    /**
     * The largest number of bytes that is accepted from one push, or as the increase behind a current rate. The limit
     * keeps forged values from overflowing a shared sum.
     */
    public static final double MAX_BYTES = 1e14;

    /** The bytes that all applications with one name have pushed for a route since the process started. */
    public record Total(String application, Route route, double bytes) {}
}
