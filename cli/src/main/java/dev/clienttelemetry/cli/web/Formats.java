/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats numbers for the pages. Unknown values stay null. */
final class Formats {
    private Formats() {}

    /** Formats integers exactly, and other values with about three digits. */
    static @Nullable String number(@Nullable Number number) {
        if (number instanceof Long || number instanceof Integer) {
            return String.format(Locale.ROOT, "%,d", number.longValue());
        }
        if (number == null || Double.isNaN(number.doubleValue())) {
            return null;
        }
        double size = Math.abs(number.doubleValue());
        String format;
        if (size == 0 || (size >= 100 && size < 1e15)) {
            format = "%,.0f";
        } else if (size >= 1 && size < 100) {
            format = "%.1f";
        } else {
            format = "%.2g";
        }
        return String.format(Locale.ROOT, format, number.doubleValue());
    }

    static @Nullable String whole(@Nullable Number number) {
        return number != null && Math.abs(number.doubleValue()) < 100
                ? number(Math.round(number.doubleValue()))
                : number(number);
    }

    /** Returns a visible text for a name, which a client may leave empty. */
    static String name(String name) {
        return name.isBlank() ? "(none)" : name;
    }

    static @Nullable String seconds(@Nullable Number number) {
        if (number == null || Double.isNaN(number.doubleValue())) {
            return null;
        }
        return duration(Duration.ofSeconds(Math.round(number.doubleValue())));
    }

    static String duration(Duration duration) {
        if (duration.toMinutes() < 2) {
            return Math.max(0, duration.toSeconds()) + " s";
        }
        if (duration.toHours() < 2) {
            return duration.toMinutes() + " min";
        }
        return duration.toDays() < 2 ? duration.toHours() + " h" : duration.toDays() + " d";
    }

    static String count(long count, String noun) {
        return number(count) + " " + noun + (count == 1 ? "" : "s");
    }
}
