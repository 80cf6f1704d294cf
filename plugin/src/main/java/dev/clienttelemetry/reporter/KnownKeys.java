/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.core.message.NearestName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.config.ConfigException;

/** Refuses unknown keys that begin as the plugin's keys do. */
final class KnownKeys {
    private static final String PREFIX = ClientTelemetryConfig.PREFIX;

    /** The prefixes of the settings of the plugin's Kafka clients, whose names Kafka defines. */
    private static final List<String> CLIENT_PREFIXES =
            List.of(ClientTelemetryConfig.ADMIN_PREFIX, ClientTelemetryConfig.PRODUCER_PREFIX);

    private KnownKeys() {}

    /**
     * Checks keys.
     *
     * @param keys the keys of the host's configuration
     * @throws ConfigException for the first unknown key of the plugin, with the nearest known one
     */
    static void check(Collection<String> keys) {
        for (String key : keys) {
            boolean known = !isOurs(key)
                    || ClientTelemetryConfig.definition().names().contains(key)
                    || CLIENT_PREFIXES.stream()
                            .anyMatch(prefix -> key.startsWith(prefix) && key.length() > prefix.length());
            if (!known) {
                throw new ConfigException("Unknown configuration " + key + ": " + expected(key));
            }
        }
    }

    private static String expected(String key) {
        List<String> known = List.copyOf(ClientTelemetryConfig.definition().names());
        // What all keys have in common does not show which one was meant.
        List<String> names = new ArrayList<>(
                known.stream().map(name -> name.substring(PREFIX.length())).toList());
        String name = key.substring(Math.min(key.length(), PREFIX.length()));
        int dot = name.indexOf('.');
        String group = dot < 0 ? name : name.substring(0, dot);
        List<String> groups = CLIENT_PREFIXES.stream()
                .map(prefix -> prefix.substring(PREFIX.length(), prefix.length() - 1))
                .toList();
        String nearestGroup = NearestName.of(group, groups);
        if (nearestGroup != null) {
            names.add(nearestGroup + '.' + (dot < 0 || dot == name.length() - 1 ? "*" : name.substring(dot + 1)));
        }
        String nearest = NearestName.of(name, names);
        return nearest != null
                ? "the nearest known key is " + PREFIX + nearest
                : "known keys are " + String.join(", ", known) + ", " + String.join("*, ", CLIENT_PREFIXES) + "*";
    }

    /**
     * Returns whether a key begins with the plugin's prefix in any letter case and with any separators, because it is
     * then probably meant for the plugin.
     */
    private static boolean isOurs(String key) {
        String folded = key.replace('-', '.').replace('_', '.') + '.';
        return folded.regionMatches(true, 0, PREFIX, 0, PREFIX.length());
    }
}
