/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.types.Password;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of the host's settings to text. Kafka passes Strings at startup, but parsed values if a reporter
 * is added later.
 */
public final class ConfigText {
    private ConfigText() {}

    /** Returns a value as trimmed text, which is empty for a missing value. Passwords are not hidden. */
    public static String of(@Nullable Object value) {
        if (value == null) {
            return "";
        }
        if (value instanceof Password password) {
            return password.value();
        }
        if (value instanceof List<?> elements) {
            return elements.stream().map(ConfigText::of).collect(Collectors.joining(","));
        }
        return value.toString().trim();
    }

    /** Returns the trimmed, non-empty elements of a list or of comma-separated text. */
    public static List<String> list(@Nullable Object value) {
        return Arrays.stream(of(value).split(","))
                .map(String::trim)
                .filter(element -> !element.isEmpty())
                .toList();
    }
}
