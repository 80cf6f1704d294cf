/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.TelemetryMetrics;

/** Reads and converts checked payloads, as a worker does. */
final class PayloadConverter {
    private final ClientPushReader reader;
    private final PushConverter converter;

    PayloadConverter(ConversionSettings settings, TelemetryMetrics metrics, Timestamps timestamps) {
        reader = new ClientPushReader(settings, metrics);
        converter = new PushConverter(settings, metrics, timestamps);
    }

    ConvertedPush convert(ClientInstance instance, Client client, byte[] payload, long receivedNanos) {
        try (Push push = reader.read(instance, client, payload)) {
            return converter.convert(instance, client, push, receivedNanos);
        }
    }

    void forget(ClientInstance instance) {
        converter.forget(instance);
    }
}
