/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.instance;

import dev.clienttelemetry.convert.Exclusion;
import dev.clienttelemetry.core.label.Redaction;
import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/** Supplies parts of the pipeline without limits and exclusions. */
public final class Unrestricted {
    public static final Exclusion EXCLUSION =
            new Exclusion(IncludedMetrics.ALL, List.of(), List.of(), new Redaction(Set.of()));

    private Unrestricted() {}

    public static ClientInstances instances(LongSupplier nanoClock) {
        return ClientInstances.unbounded(nanoClock, new TelemetryMetrics());
    }
}
