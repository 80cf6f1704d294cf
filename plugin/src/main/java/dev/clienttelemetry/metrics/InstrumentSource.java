/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

/** Where an instrument's values come from. */
public enum InstrumentSource {
    /**
     * A stage or the host {@linkplain TelemetryMetrics#provide provides} the values. The instrument is absent until
     * then.
     */
    PROVIDED,
    /** Provided separately for each exporter, through {@link ExporterMetrics#provide}. */
    PROVIDED_BY_EXPORTER,
    /** Counted once in the plugin, by {@link TelemetryMetrics}. */
    PLUGIN,
    /** Counted for each exporter, by {@link ExporterMetrics}. */
    EXPORTER
}
