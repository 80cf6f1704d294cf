/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import org.apache.kafka.server.telemetry.ClientTelemetryExporter;
import org.apache.kafka.server.telemetry.ClientTelemetryExporterProvider;

/**
 * The reporter for Kafka 4.2 and later (KIP-1217), to be listed in {@code metric.reporters}. The broker passes the push
 * interval with each push.
 */
public final class ClientTelemetryReporter extends BrokerReporter implements ClientTelemetryExporterProvider {
    /** Creates an unconfigured reporter. */
    public ClientTelemetryReporter() {
        // Brokers that have this interface decompress pushes.
        super(false);
    }

    @Override
    public ClientTelemetryExporter clientTelemetryExporter() {
        BrokerReceiver receiver = receiver();
        return (context, payload) -> receiver.push(
                context == null ? null : context.authorizableRequestContext(),
                payload,
                context == null ? 0 : context.pushIntervalMs());
    }
}
