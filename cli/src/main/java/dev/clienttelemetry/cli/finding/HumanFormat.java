/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats numbers, durations and lists for people: in findings, on the terminal and on the pages. */
public final class HumanFormat {
    private static final int MAX_LISTED = 5;
    /** Large enough for the longest topic name with a partition number. */
    private static final int MAX_NAME_LENGTH = 260;

    private static final double MAX_PLAIN = 1e15;

    private static final double MIN_PLAIN = 1e-4;
    private static final String UNITS = " kMGTPE";

    private HumanFormat() {}

    /** Returns a number with at least two significant digits, such as 0.25, 2.5 or 12,345. */
    public static String number(double value) {
        double size = Math.abs(value);
        if (size >= MAX_PLAIN || (size > 0 && size < MIN_PLAIN)) {
            return String.format(Locale.ROOT, "%.1e", value);
        }
        if (size > 0 && size < 1) {
            return trimmed(String.format(Locale.ROOT, "%.2g", value));
        }
        return String.format(Locale.ROOT, size < 10 && value != Math.rint(value) ? "%.1f" : "%,.0f", value);
    }

    /** Returns a number in at most six characters, such as 12.3k; a hyphen for NaN. */
    public static String compact(double number) {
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
            return compact(number);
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

    public static String count(double value, String noun) {
        return number(value) + " " + noun + (value == 1 ? "" : "s");
    }

    public static String percent(double share) {
        return Math.round(100 * share) + " %";
    }

    public static String duration(long ms) {
        return seconds(ms / 1000.0);
    }

    /** Returns a duration in up to two units, such as 2 min 15 s or 3 h 20 min, so that a value can be told from its limit. */
    public static String exactDuration(long ms) {
        Duration time = Duration.ofMillis(ms);
        if (time.toMinutes() < 2) {
            return time.toSeconds() + " s";
        }
        if (time.toHours() < 2) {
            return duration(ms) + (time.toSecondsPart() == 0 ? "" : " " + time.toSecondsPart() + " s");
        }
        return time.toDays() < 2
                ? duration(ms) + (time.toMinutesPart() == 0 ? "" : " " + time.toMinutesPart() + " min")
                : duration(ms) + (time.toHoursPart() == 0 ? "" : " " + time.toHoursPart() + " h");
    }

    /** Returns a duration in the largest unit in which its value is at least 2, such as 90 s, 12 min, 3 h or 7 d. */
    public static String seconds(double seconds) {
        Duration whole = Duration.ofSeconds((long) seconds);
        if (whole.toMinutes() < 2) {
            return number(seconds) + " s";
        }
        if (whole.toHours() < 2) {
            return whole.toMinutes() + " min";
        }
        return whole.toDays() < 2 ? whole.toHours() + " h" : number((double) whole.toDays()) + " d";
    }

    /** Returns {@link #seconds} for a narrow column, such as 4s or 12m; a hyphen for NaN. */
    public static String compactSeconds(double seconds) {
        return Double.isNaN(seconds)
                ? "-"
                : seconds((double) Math.round(seconds)).replace(" min", "m").replace(" ", "");
    }

    public static String list(Collection<?> items) {
        String first = items.stream()
                .limit(MAX_LISTED)
                .map(String::valueOf)
                .map(name -> name.length() > MAX_NAME_LENGTH ? name.substring(0, MAX_NAME_LENGTH) + "..." : name)
                .collect(Collectors.joining(", "));
        return items.size() > MAX_LISTED ? first + " and " + (items.size() - MAX_LISTED) + " more" : first;
    }
}
