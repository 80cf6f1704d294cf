/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.export.ApplicationSnapshot.Kind;
import java.util.Locale;

/** A value that is computed from the points of a series. Its lower-case name is the last segment of the exported name. */
enum Aggregate {
    TOTAL(Kind.COUNTER),
    MIN(Kind.GAUGE),
    MAX(Kind.GAUGE),
    AVG(Kind.GAUGE),
    /** The number of data points in {@link #AVG}, which is its weight when averaging across brokers. */
    SAMPLES(Kind.GAUGE),
    HISTOGRAM(Kind.HISTOGRAM),
    INSTANCES(Kind.GAUGE);

    final Kind kind;
    final String suffix = "." + name().toLowerCase(Locale.ROOT);

    Aggregate(Kind kind) {
        this.kind = kind;
    }
}
