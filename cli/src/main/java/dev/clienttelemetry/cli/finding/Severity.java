/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

import java.util.Locale;

/** The harm that a finding reports. The natural order is worst first. */
public enum Severity {
    /** Data is being lost, or processing has stopped or has fallen far behind. */
    CRITICAL,
    /** The situation gets worse. */
    WARNING,
    /** Something could be better, may be intended, or is not yet certain. */
    ADVICE;

    /** Returns whether this is as bad as another severity, or worse. */
    public boolean isAtLeast(Severity other) {
        return compareTo(other) <= 0;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
