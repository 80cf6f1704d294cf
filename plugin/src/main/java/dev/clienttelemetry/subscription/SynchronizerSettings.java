/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import dev.clienttelemetry.core.name.IncludedMetrics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a broker keeps the cluster's subscriptions equal to a source.
 *
 * @param provider a name in {@code config.providers}; null for a {@link ClientMetricsConfigProvider} with its defaults
 * @param path the path handed to that provider
 * @param prune whether subscriptions that are not supplied are deleted
 * @param refreshMs how often the source is read again if it gives no TTL, and how often the cluster is compared at
 *     least, in milliseconds
 * @param included the metrics that the broker exports, against which the subscriptions are reviewed
 * @param broker the broker's whole configuration: the providers, the inter-broker listener, {@code
 *     client.telemetry.admin.*}. Holds secrets
 */
public record SynchronizerSettings(
        @Nullable String provider,
        String path,
        boolean prune,
        long refreshMs,
        IncludedMetrics included,
        Map<String, ?> broker) {

    /** Omits the broker's configuration, which contains secrets. */
    @Override
    public String toString() {
        return "SynchronizerSettings[provider=" + provider + ", path=" + path + ", prune=" + prune + ", refreshMs="
                + refreshMs + "]";
    }
}
