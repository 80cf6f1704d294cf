/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

/**
 * An interval of application metrics that has ended.
 *
 * @param startEpochNanos the end of the previous interval in Unix nanoseconds
 * @param endEpochNanos its end in Unix nanoseconds
 * @param endNanos its end by {@link ApplicationMetrics#nowNanos}
 */
record Interval(long startEpochNanos, long endEpochNanos, long endNanos) {}
