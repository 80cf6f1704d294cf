/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** Why a data point of an accepted push was left out. */
public enum PointDropReason {
    /** A point without a time. */
    NO_TIME,
    /** A metric without a name. */
    NO_NAME,
    /** The metric's name has no prefix of {@code client.telemetry.metrics.include}. */
    NOT_INCLUDED,
    /** The metric's name could be mistaken for one of the plugin, the console or an application metric. */
    RESERVED_NAME,
    /** The point, its scope or its resource has the same key twice. */
    DUPLICATE_KEY,
    /** The attributes of the point, its scope or its resource are too many or too large. */
    ATTRIBUTES_TOO_LARGE,
    /** The metric's name, or a key of the point, its scope or its resource, has no ASCII letter or digit. */
    INVALID_NAME,
    /** In cumulative mode, a delta histogram or an exponential histogram. */
    UNSUPPORTED_TYPE,
    /** In delta mode, a first delta that covers more than a day. */
    BASELINE,
    /** A metric without data. */
    NO_DATA,
    /** A gauge that is NaN: no measurement. */
    NAN_GAUGE,
    /** A NaN, infinite or missing value of a sum, or a delta that would make its total infinite. */
    NON_FINITE,
    /** A sum or a histogram with unspecified temporality. */
    UNSPECIFIED_TEMPORALITY,
    /** A point of a repeated push, or a second value for a series in one push. */
    REPEAT,
    /** The client instance pushes so often, over 300 times a second, that no distinct timestamp is left for the push. */
    TOO_FREQUENT,
    /** A duplicate of another point, with underscores instead of the dots in the topic's name (KIP-1109). */
    TOPIC_TWIN,
    /** A new series that does not fit in {@code client.telemetry.state.max.bytes}. */
    STATE_FULL,
    /** A resource beyond the most resources, or the most bytes of labels, that a push may result in. */
    RESOURCE_BOUND
}
