/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

import java.util.Locale;

/** How serious a finding is. The natural order is worst first. */
public enum Severity {
    /** Data is being lost, or processing has stopped or has fallen far behind. */
    CRITICAL,
    /** The problem is getting worse. */
    WARNING,
    /** Something could be improved, may be intentional, or is not yet certain. */
    ADVICE;

    /** Returns whether this severity is at least as high as another. */
    public boolean isAtLeast(Severity other) {
        return compareTo(other) <= 0;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
