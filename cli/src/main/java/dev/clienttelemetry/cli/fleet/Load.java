/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The throughput, errors, latency and lag of an instance or application at one time. This record is also part of their
 * JSON rows.
 *
 * @param instances the number of active instances that push
 * @param produced records per second
 * @param consumed records per second; derived from committed offsets for members that push no count or have a backlog
 * @param bytes bytes per second, sent and consumed
 * @param errors failed records or acknowledgements per second
 * @param retries retried records per second
 * @param latencyMs the highest average latency of produce requests. Fetch latency is omitted, because it is mostly the
 *     wait for new records
 * @param throttleMs the highest average throttle time
 * @param lag the records between the committed and the end offsets
 * @param lagSeconds the highest estimated time lag
 */
public record Load(
        @JsonIgnore long timeMs,
        @JsonIgnore int instances,
        @JsonProperty("produced_per_second") double produced,
        @JsonProperty("consumed_per_second") double consumed,
        @JsonProperty("bytes_per_second") double bytes,
        @JsonProperty("errors_per_second") double errors,
        @JsonProperty("retries_per_second") double retries,
        double latencyMs,
        double throttleMs,
        double lag,
        double lagSeconds) {
    private static final double UNKNOWN = Double.NaN;

    /** Returns a load without instances in which every value is unknown. */
    public static Load unknown(long timeMs) {
        return ofOffsets(timeMs, UNKNOWN, UNKNOWN, UNKNOWN);
    }

    /** Returns a load that has only the values which can be derived from offsets. */
    public static Load ofOffsets(long timeMs, double consumed, double lag, double lagSeconds) {
        return new Load(timeMs, 0, UNKNOWN, consumed, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, lag, lagSeconds);
    }

    /**
     * Returns the load of some partitions, derived from their committed offsets. The lag is unknown if any partition is
     * not current.
     */
    public static Load of(long timeMs, List<GroupPartition> partitions) {
        Load load = unknown(timeMs);
        for (GroupPartition each : partitions) {
            load = load.plus(ofOffsets(timeMs, each.commitRate(), each.currentLag(), each.lagSeconds()));
        }
        return partitions.stream().allMatch(GroupPartition::current) ? load : load.withoutLag();
    }

    /** Returns a copy whose lag and time lag are unknown. */
    public Load withoutLag() {
        return new Load(
                timeMs, instances, produced, consumed, bytes, errors, retries, latencyMs, throttleMs, UNKNOWN, UNKNOWN);
    }

    Load withConsumed(double rate) {
        return new Load(
                timeMs, instances, produced, rate, bytes, errors, retries, latencyMs, throttleMs, lag, lagSeconds);
    }

    /** Combines two loads. Rates and lag are added up, and the higher latency, throttle time and time lag are kept. */
    public Load plus(Load other) {
        return new Load(
                timeMs,
                instances + other.instances,
                sum(produced, other.produced),
                sum(consumed, other.consumed),
                sum(bytes, other.bytes),
                sum(errors, other.errors),
                sum(retries, other.retries),
                max(latencyMs, other.latencyMs),
                max(throttleMs, other.throttleMs),
                sum(lag, other.lag),
                max(lagSeconds, other.lagSeconds));
    }

    /** Adds two numbers. If one of them is NaN, returns the other. */
    public static double sum(double one, double other) {
        return Double.isNaN(one) ? other : Double.isNaN(other) ? one : one + other;
    }

    /** Returns the larger of two numbers. If one of them is NaN, returns the other. */
    public static double max(double one, double other) {
        return Double.isNaN(one) || other > one ? other : one;
    }
}
