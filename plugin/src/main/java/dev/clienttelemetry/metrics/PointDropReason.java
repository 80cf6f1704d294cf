/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** Why a data point was dropped from an accepted push. */
public enum PointDropReason {
    /** A point without a timestamp. */
    NO_TIME,
    /** A metric without a name. */
    NO_NAME,
    /** The metric's name does not start with any prefix in {@code client.telemetry.metrics.include}. */
    NOT_INCLUDED,
    /** The metric's name could be mistaken for a metric of the plugin or the console, or for an application metric. */
    RESERVED_NAME,
    /** The point, its scope or its resource has the same key twice. */
    DUPLICATE_KEY,
    /** The attributes of the point, its scope or its resource are too many or too large. */
    ATTRIBUTES_TOO_LARGE,
    /** The metric's name, or a key of the point, its scope or its resource, has no ASCII letter or digit. */
    INVALID_NAME,
    /** In cumulative mode, a delta histogram or an exponential histogram. */
    UNSUPPORTED_TYPE,
    /** A histogram has too many buckets, or a summary has too many quantiles. */
    TOO_MANY_BUCKETS,
    /** In delta mode, a first delta that covers more than a day. */
    BASELINE,
    /** A metric without data. */
    NO_DATA,
    /** A gauge that is NaN or infinite, which means that there is no measurement. */
    NAN_GAUGE,
    /** A NaN, infinite or missing value of a sum, or a delta that would make its total infinite. */
    NON_FINITE,
    /** A sum or a histogram with unspecified temporality. */
    UNSPECIFIED_TEMPORALITY,
    /** A point of a duplicate push, or a second value for a series in the same push. */
    REPEAT,
    /** The client instance pushes so often, over 300 times a second, that no distinct timestamp is left for the push. */
    TOO_FREQUENT,
    /** A duplicate of another point, with underscores instead of the dots in the topic's name (KIP-1109). */
    TOPIC_TWIN,
    /** A new series that does not fit in {@code client.telemetry.state.max.bytes}. */
    STATE_FULL,
    /** The point's resource exceeds the limit on the number of resources, or on the bytes of labels, per push. */
    RESOURCE_BOUND,
    /** The push expands to too many series in a backend, weighted by the size of their labels. */
    SERIES_BOUND
}
