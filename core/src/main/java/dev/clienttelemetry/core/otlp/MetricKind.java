/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

/** The kinds of OTLP metrics, which correspond to the fields of the oneof {@code Metric.data}. */
public enum MetricKind {

    /** Points with a value. */
    GAUGE,
    /** Points with a value. */
    SUM,
    /** Points with a count and an optional sum. */
    HISTOGRAM,
    /** Points with a count and an optional sum. */
    EXPONENTIAL_HISTOGRAM,
    /** Points with a count and a sum. */
    SUMMARY
}
