/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import dev.clienttelemetry.core.client.Client;
import java.util.List;
import java.util.Objects;

/** Writes the requested metrics in a form that the client understands. */
final class RequestedMetrics {
    private static final List<String> ALL = List.of("");
    private static final String LIBRDKAFKA = "librdkafka";

    /** Bindings append the version of librdkafka to their own, as in {@code 2.6.0-rdkafka-2.6.1}. */
    private static final String EMBEDDED_VERSION = "rdkafka-";

    private RequestedMetrics() {}

    /**
     * Returns the prefixes to request.
     *
     * @param prefixes the prefixes of the client's subscriptions; {@code *} for all metrics
     * @param client the client
     */
    static List<String> of(List<String> prefixes, Client client) {
        if (prefixes.contains("*")) {
            // Some clients treat "*" as a literal prefix, but all of them treat "" as every metric.
            return ALL;
        }
        return prefixes.size() > 1 && seesOnlyTheLastPrefix(client) ? List.of(commonPrefix(prefixes)) : prefixes;
    }

    /**
     * Returns whether a client is librdkafka 2.5.0 to 2.10.0, which uses only the last prefix (librdkafka issue 5105).
     */
    private static boolean seesOnlyTheLastPrefix(Client client) {
        String text = Objects.requireNonNullElse(client.softwareVersion(), "");
        int embedded = text.indexOf(EMBEDDED_VERSION);
        if (embedded < 0 && !LIBRDKAFKA.equals(client.softwareName())) {
            return false;
        }
        String[] version = text.substring(embedded < 0 ? 0 : embedded + EMBEDDED_VERSION.length())
                .split("[.-]", -1);
        int major = number(version, 0);
        int minor = number(version, 1);
        return major == 2 && (minor >= 5 && minor < 10 || minor == 10 && number(version, 2) == 0);
    }

    private static int number(String[] version, int index) {
        try {
            return index < version.length ? Integer.parseInt(version[index]) : 0;
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    private static String commonPrefix(List<String> prefixes) {
        String common = prefixes.get(0);
        for (String prefix : prefixes) {
            int length = 0;
            while (length < Math.min(common.length(), prefix.length())
                    && common.charAt(length) == prefix.charAt(length)) {
                length++;
            }
            common = common.substring(0, length);
        }
        return common;
    }
}
