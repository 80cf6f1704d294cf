/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of conversion.
 *
 * @param labels the labels to add
 * @param serviceName the source of {@code service.name}: a label's key, or {@code =} and a literal
 * @param brokerId the host's node id
 * @param clusterId the host's cluster id
 * @param temporality how monotonic delta sums are converted
 * @param dropNanGauges whether gauge points that are NaN are dropped
 * @param exclusion the metrics and attributes to drop
 * @param applicationRules the source of {@code client_application}
 */
public record ConversionSettings(
        Set<Label> labels,
        String serviceName,
        @Nullable String brokerId,
        @Nullable String clusterId,
        Temporality temporality,
        boolean dropNanGauges,
        Exclusion exclusion,
        ApplicationRules applicationRules) {
    /** {@code service.name} if its label has no value. */
    public static final String UNKNOWN_SERVICE = "unknown_service";
}
