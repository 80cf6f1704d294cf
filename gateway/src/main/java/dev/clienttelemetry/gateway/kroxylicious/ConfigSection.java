/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.kroxylicious;

import dev.clienttelemetry.core.message.NearestName;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Reads typed values from one map of the YAML configuration. Error messages name the full key. They never include the
 * value of an unknown key, because it may be a misplaced secret.
 */
final class ConfigSection {
    private final String prefix;
    private final Map<?, ?> values;

    /**
     * Creates a section.
     *
     * @param prefix the prefix of its keys, empty or with a dot at its end
     * @param values the keys and values
     * @param known the valid keys
     * @throws ConfigException for an unknown key, with the nearest valid one
     */
    ConfigSection(String prefix, Map<?, ?> values, Collection<String> known) {
        this.prefix = prefix;
        this.values = values;
        Set<String> unknown = new TreeSet<>();
        values.keySet().forEach(key -> unknown.add(String.valueOf(key)));
        unknown.removeAll(known);
        if (!unknown.isEmpty()) {
            String key = unknown.iterator().next();
            throw new ConfigException("Unknown configuration " + prefix + key + ": expected "
                    + NearestName.expected(key, known)
                    + (unknown.size() == 1 ? "" : " (and " + (unknown.size() - 1) + " more)"));
        }
    }

    /** Returns a string, or the default if the key is absent or empty. Accepts numbers and booleans. */
    String text(String key, String absent) {
        return Objects.requireNonNullElse(text(key), absent);
    }

    @Nullable
    String text(String key) {
        Object value = values.get(key);
        if (value == null) {
            return null;
        }
        if (value instanceof Map || value instanceof Collection) {
            throw new ConfigException(prefix + key + " must be one value, not " + kind(value));
        }
        return value.toString();
    }

    /** Returns a boolean, or the default if the key is absent or empty. */
    boolean flag(String key, boolean absent) {
        Object value = values.get(key);
        if (value == null) {
            return absent;
        }
        if (value instanceof Boolean flag) {
            return flag;
        }
        return switch (text(key, "")) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new ConfigException(prefix + key, value, "must be true or false");
        };
    }

    /** Returns a whole number of at least 0, or the default if the key is absent or empty. */
    int wholeNumber(String key, int absent) {
        return (int) wholeNumber(key, absent, Integer.MAX_VALUE);
    }

    /** Returns a whole number of at least 0, or the default if the key is absent or empty. */
    long wholeNumber(String key, long absent) {
        return wholeNumber(key, absent, Long.MAX_VALUE);
    }

    private long wholeNumber(String key, long absent, long most) {
        String text = text(key);
        if (text == null) {
            return absent;
        }
        BigDecimal number;
        try {
            number = new BigDecimal(text);
        } catch (NumberFormatException e) {
            throw new ConfigException(prefix + key, text, "must be a whole number");
        }
        if (number.signum() < 0) {
            throw new ConfigException(prefix + key, text, "must not be negative");
        }
        if (number.compareTo(BigDecimal.valueOf(most)) > 0) {
            throw new ConfigException(prefix + key, text, "must be at most " + most);
        }
        try {
            return number.longValueExact();
        } catch (ArithmeticException e) {
            throw new ConfigException(prefix + key, text, "must be a whole number");
        }
    }

    @Nullable
    Map<?, ?> map(String key) {
        Object value = values.get(key);
        if (value == null || value instanceof Map) {
            return (Map<?, ?>) value;
        }
        // Omit the value, because these maps contain secrets.
        throw new ConfigException(prefix + key + " must be a map of keys and values, not " + kind(value));
    }

    /**
     * Returns the map under a key with its values as strings, like a broker's properties. A list becomes a
     * comma-separated string.
     */
    Map<String, String> properties(String key) {
        Map<String, String> properties = new LinkedHashMap<>();
        Map<?, ?> map = map(key);
        if (map != null) {
            map.forEach((name, value) -> {
                if (value instanceof List<?> list) {
                    properties.put(
                            String.valueOf(name),
                            list.stream().map(String::valueOf).collect(Collectors.joining(",")));
                } else if (value instanceof Map) {
                    throw new ConfigException(
                            prefix + key + ": " + name + " must be one value; write keys in full, with their dots");
                } else if (value != null) {
                    properties.put(String.valueOf(name), value.toString());
                }
            });
        }
        return properties;
    }

    private static String kind(Object value) {
        return value instanceof Map ? "a map" : value instanceof Collection ? "a list" : "one value";
    }
}
