/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** Why a data point of an accepted push was left out or held back. */
public enum PointDropReason {
    /** A point without a time. */
    NO_TIME,
    /** A metric without a name. */
    NO_NAME,
    /** A metric without data. */
    NO_DATA,
    /** A gauge that is NaN: no measurement. */
    NAN_GAUGE,
    /** A NaN, infinite or missing value of a sum, or a delta that would make its total infinite. */
    NON_FINITE,
    /** A sum with unspecified temporality. */
    UNSPECIFIED_TEMPORALITY,
    /** The same interval again. */
    REPEAT,
    /**
     * Held because the client's clock is before the last point sent. Its delta is in a later point, if one comes while
     * the series' state lasts.
     */
    CLOCK_BACK,
    /** A duplicate of another point, with underscores instead of the dots in the topic's name (KIP-1109). */
    TOPIC_TWIN,
    /** A new series that does not fit in {@code client.telemetry.state.max.bytes}. */
    STATE_FULL,
    /** A resource beyond the most resources, or the most bytes of labels, that a push may result in. */
    RESOURCE_BOUND
}
