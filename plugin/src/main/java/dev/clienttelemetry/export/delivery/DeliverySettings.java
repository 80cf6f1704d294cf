/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

/**
 * How items are batched and delivered through one exporter.
 *
 * @param batchMaxBytes the maximum request body before compression, at least 1; a larger item is sent alone
 * @param batchLingerMs how long a queued item waits for others, at least 0; longer while requests are in flight
 * @param batchMaxAgeMs the age at which an undelivered item is dropped, at least 1
 * @param requestsInFlightMax the maximum number of parallel requests, at least 1
 */
public record DeliverySettings(int batchMaxBytes, long batchLingerMs, long batchMaxAgeMs, int requestsInFlightMax) {
    /** Returns settings under which each item is sent at once. */
    public DeliverySettings withoutLinger(int inFlightMax) {
        return new DeliverySettings(batchMaxBytes, 0, batchMaxAgeMs, inFlightMax);
    }
}
