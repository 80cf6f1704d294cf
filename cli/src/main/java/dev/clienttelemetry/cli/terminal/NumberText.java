/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/** Formats numbers for people. */
public final class NumberText {
    private static final String UNITS = " kMGTPE";

    private NumberText() {}

    /** Returns a number in at most six characters, such as 12.3k; a hyphen for NaN. */
    public static String of(double number) {
        if (Double.isNaN(number)) {
            return "-";
        }
        if (Double.isInfinite(number)) {
            return number > 0 ? "inf" : "-inf";
        }
        double size = Math.abs(number);
        if (size == 0) {
            return "0";
        }
        if (size < 0.01) {
            return number < 0 ? "-0.00" : "<0.01";
        }
        if (size < 9.995) {
            return trimmed(String.format(Locale.ROOT, "%.2f", number));
        }
        int unit = 0;
        double value = number;
        while (Math.abs(value) >= 999.5 && unit < UNITS.length() - 1) {
            value /= 1000;
            unit++;
        }
        if (Math.abs(value) >= 1e6) {
            return String.format(Locale.ROOT, "%.1e", number);
        }
        String text = String.format(Locale.ROOT, Math.abs(value) < 99.95 ? "%.1f" : "%.0f", value);
        return trimmed(text) + (unit == 0 ? "" : UNITS.charAt(unit));
    }

    /** Returns a number with all its integer digits, and a fraction with six significant digits; a hyphen for NaN. */
    public static String exact(double number) {
        if (!Double.isFinite(number)) {
            return of(number);
        }
        double size = Math.abs(number);
        if (number == Math.rint(number) && size < 1e15) {
            return Long.toString((long) number);
        }
        return size >= 1e5 && size < 1e15
                ? String.format(Locale.ROOT, "%.1f", number)
                : new BigDecimal(number)
                        .round(new MathContext(6))
                        .stripTrailingZeros()
                        .toString();
    }

    private static String trimmed(String text) {
        return text.contains(".") ? text.replaceFirst("\\.?0+$", "") : text;
    }

    /** Returns a number of seconds, such as 4s, 12m or 3h. */
    public static String age(double seconds) {
        if (Double.isNaN(seconds)) {
            return "-";
        }
        if (seconds < 120) {
            return Math.round(seconds) + "s";
        }
        return seconds < 7200 ? Math.round(seconds / 60) + "m" : Math.round(seconds / 3600) + "h";
    }
}
