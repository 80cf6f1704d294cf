/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/**
 * Publishes the metrics, for example in JMX. Receives each series once, starting with the existing ones. Calls come
 * one at a time, on any thread.
 */
public interface Exposition {
    /** Starts publishing a series. */
    void register(InstrumentSeries series);

    /** Stops publishing a registered series. It must not be read afterwards. */
    void unregister(InstrumentSeries series);
}
