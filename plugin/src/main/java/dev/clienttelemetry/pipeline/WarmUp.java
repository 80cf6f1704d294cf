/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.otlp.SyntheticPush;
import dev.clienttelemetry.export.queue.ExportBuffer;
import dev.clienttelemetry.export.queue.Intake;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;

/**
 * Loads the classes that accept a push, so that a request thread does not have to. The synthetic pushes have their own
 * state and metrics, so nothing is exported or counted.
 */
final class WarmUp {
    private static final int MAX_PAYLOAD_BYTES = 1 << 20;
    private static final int PUSH_INTERVAL_MS = 60_000;

    private WarmUp() {}

    /** Accepts one push of each kind, and returns the metrics that have counted them. */
    static TelemetryMetrics run() {
        TelemetryMetrics metrics = new TelemetryMetrics();
        PushReceiver receiver = new PushReceiver(
                new PushPayload(MAX_PAYLOAD_BYTES, false),
                ClientInstances.unbounded(System::nanoTime, metrics),
                new Intake(new ExportBuffer(MAX_PAYLOAD_BYTES), metrics, 1, System::nanoTime),
                metrics,
                System::nanoTime);
        Uuid id = new Uuid(1, 1);
        Client client = Client.of("warm-up", "warm-up", "1.0");
        receiver.accept(new Synthetic(id, client, false, PUSH_INTERVAL_MS, ByteBuffer.wrap(SyntheticPush.ofJava())));
        receiver.accept(
                new Synthetic(id, client, true, PUSH_INTERVAL_MS, ByteBuffer.wrap(SyntheticPush.ofLibrdkafka())));
        return metrics;
    }

    private record Synthetic(
            Uuid clientInstanceId, Client client, boolean terminating, int pushIntervalMs, ByteBuffer payload)
            implements ClientPush {}
}
