/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** Why a data point of a push was left out of its application's metrics. */
public enum ApplicationDropReason {
    /** The metric name and the kept attributes together are longer than 1,024 characters. */
    TOO_LONG,
    /** A gauge that has no measurement, because its value is NaN, infinite or missing. */
    NAN_GAUGE,
    /** A NaN, infinite or missing delta. */
    NON_FINITE,
    /** A negative delta of a monotonic sum. */
    NEGATIVE_DELTA,
    /** A value beyond the range of a 64-bit integer. */
    OUT_OF_RANGE,
    /** A sum that does not have delta temporality. */
    NOT_DELTA,
    /** A first delta that covers more than a day. */
    BASELINE,
    /** A histogram, a summary, or a sum that is not monotonic. */
    OTHER_KIND,
    /** A new series beyond {@code client.telemetry.applications.series.max}. */
    SERIES_LIMIT,
    /** A new series or application that does not fit in the state budget. */
    STATE_FULL
}
