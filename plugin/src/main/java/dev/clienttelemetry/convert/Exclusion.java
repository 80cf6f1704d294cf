/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import java.util.List;

/**
 * The metrics and attributes that are dropped from pushes.
 *
 * @param metrics prefixes of the names of metrics
 * @param attributes keys of attributes of resources and points
 */
public record Exclusion(List<String> metrics, List<String> attributes) {
    /** Excludes nothing. */
    public static final Exclusion NONE = new Exclusion(List.of(), List.of());

    /** Copies the lists. */
    public Exclusion {
        metrics = List.copyOf(metrics);
        attributes = List.copyOf(attributes);
    }
}
