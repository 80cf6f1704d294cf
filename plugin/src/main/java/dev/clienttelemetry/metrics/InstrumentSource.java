/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** Where an instrument's values come from. */
public enum InstrumentSource {
    /** A stage or the host {@linkplain TelemetryMetrics#provide provides} them; absent until then. */
    PROVIDED,
    /** The same for each exporter: {@link ExporterMetrics#provide}. */
    PROVIDED_BY_EXPORTER,
    /** Counted once in the plugin, by {@link TelemetryMetrics}. */
    PLUGIN,
    /** Counted for each exporter, by {@link ExporterMetrics}. */
    EXPORTER
}
