/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import dev.clienttelemetry.core.name.IncludedMetrics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings with which a broker keeps the cluster's subscriptions in sync with a source.
 *
 * @param provider a name in {@code config.providers}; null for a {@link ClientMetricsConfigProvider} with its defaults
 * @param path the path handed to that provider
 * @param prune whether subscriptions that the source has never supplied are deleted too
 * @param refreshMs the longest time between comparisons with the cluster, and the time between reads of a source
 *     without a TTL, in milliseconds
 * @param included the metrics that the broker exports, against which the subscriptions are reviewed
 * @param broker the broker's whole configuration: the providers, the inter-broker listener,
 *     {@code client.telemetry.admin.*}. It contains secrets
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
