/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import org.apache.kafka.server.telemetry.ClientTelemetry;
import org.apache.kafka.server.telemetry.ClientTelemetryReceiver;

/**
 * The reporter for Kafka 3.7 to 4.1 (KIP-714), to be listed in {@code metric.reporters}. On later versions
 * {@link ClientTelemetryReporter} is the better choice, because the broker passes the push interval to it.
 */
@SuppressWarnings({"deprecation", "removal"}) // The other reporter implements the interface that replaces this one.
public final class ClientTelemetryReceiverReporter extends BrokerReporter implements ClientTelemetry {
    /** Creates an unconfigured reporter. */
    public ClientTelemetryReceiverReporter() {
        this(isKafka37());
    }

    ClientTelemetryReceiverReporter(boolean compressionIsLeftToPlugins) {
        super(compressionIsLeftToPlugins);
    }

    @Override
    public ClientTelemetryReceiver clientReceiver() {
        BrokerReceiver receiver = receiver();
        return (context, payload) -> receiver.push(context, payload, 0);
    }

    /** Detects Kafka 3.7, which leaves pushes compressed, by the absence of a class that was added in 3.8. */
    private static boolean isKafka37() {
        try {
            Class.forName(
                    "org.apache.kafka.common.compress.Compression", false, ClientTelemetry.class.getClassLoader());
            return false;
        } catch (ClassNotFoundException e) {
            return true;
        }
    }
}
