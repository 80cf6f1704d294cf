/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.label.Redaction;
import dev.clienttelemetry.core.name.IncludedMetrics;
import java.util.List;

/**
 * The metrics, attributes and labels that are not exported.
 *
 * @param included the only metrics that may be exported
 * @param metrics prefixes of the names of metrics that are dropped silently, even if they are included
 * @param attributes keys of attributes of resources and points
 * @param redaction the values that may appear only as a hash
 */
public record Exclusion(IncludedMetrics included, List<String> metrics, List<String> attributes, Redaction redaction) {
    /** Copies the lists. */
    public Exclusion {
        metrics = List.copyOf(metrics);
        attributes = List.copyOf(attributes);
    }
}
