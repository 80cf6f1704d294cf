/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import java.util.Locale;

/** Writes the numbers in the text of a finding. */
final class Evidence {
    /** Larger numbers are forged or overflowed: not worth a line of digits. */
    private static final double MAX_PLAIN = 1e15;

    private Evidence() {}

    static String number(double value) {
        double size = Math.abs(value);
        if (size < MAX_PLAIN && (size >= 100 || value == Math.rint(value))) {
            return String.format(Locale.ROOT, "%,.0f", value);
        }
        return String.format(Locale.ROOT, size >= 1 && size < MAX_PLAIN ? "%.1f" : "%.2g", value);
    }

    static String percent(double share) {
        return number(Math.rint(share * 100)) + " %";
    }
}
