/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import dev.clienttelemetry.metrics.Counter;

/**
 * Counts telemetry requests since startup. Thread-safe.
 *
 * @param newInstances GetTelemetrySubscriptions without a client instance id: KIP-714's ClientMetricsNewInstanceCount
 * @param unknownInstances requests with an unknown client instance id: KIP-714's ClientMetricsUnknownInstanceCount
 * @param throttledPushes pushes sent before the push interval had elapsed: KIP-714's ClientMetricsThrottleCount
 * @param unknownSubscriptions pushes whose SubscriptionId is not the instance's current one
 * @param unsupportedCompressions pushes with an unknown compression type
 * @param tooLarge pushes whose payload is too large, as sent or decompressed, or has too many compressed blocks
 * @param undecompressable pushes whose payload cannot be decompressed with its compression type; they never reach the
 *     exporter
 */
public record TelemetryRequestMetrics(
        Counter newInstances,
        Counter unknownInstances,
        Counter throttledPushes,
        Counter unknownSubscriptions,
        Counter unsupportedCompressions,
        Counter tooLarge,
        Counter undecompressable) {
    /** Creates counters at zero. */
    public TelemetryRequestMetrics() {
        this(new Counter(), new Counter(), new Counter(), new Counter(), new Counter(), new Counter(), new Counter());
    }
}
