/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/**
 * A place that shows the metrics, such as JMX. Receives each series once, first those that exist already. Calls come
 * one at a time, on any thread.
 */
public interface Exposition {
    /** A series can be read from now on. */
    void register(Series series);

    /** A series must not be read any more. It is the same object that {@linkplain #appeared appeared}. */
    void unregister(Series series);
}
