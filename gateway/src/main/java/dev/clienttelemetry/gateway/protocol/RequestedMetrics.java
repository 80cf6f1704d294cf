/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.client.Release;
import dev.clienttelemetry.core.client.Software;
import java.util.List;
import java.util.Objects;

/** Writes the requested metrics in a form that the client understands. */
final class RequestedMetrics {
    private static final List<String> ALL = List.of("");
    private static final Release FIRST_AFFECTED = new Release(2, 5, 0);
    private static final Release FIRST_FIXED = new Release(2, 10, 1);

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
        Software library = new Software(
                        Objects.requireNonNullElse(client.softwareName(), ""),
                        Objects.requireNonNullElse(client.softwareVersion(), ""))
                .library();
        Release release = Release.of(library.version());
        return library.name().equals(Software.LIBRDKAFKA)
                && !release.isBefore(FIRST_AFFECTED)
                && release.isBefore(FIRST_FIXED);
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
