/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.pipeline.ClientPush;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;

/**
 * A push that passed the checks of the protocol.
 *
 * @param metrics OTLP {@code MetricsData}, decompressed
 */
public record PushedMetrics(
        Uuid clientInstanceId, Client client, boolean terminating, int pushIntervalMs, byte[] metrics)
        implements ClientPush {
    @Override
    public ByteBuffer payload() {
        return ByteBuffer.wrap(metrics);
    }
}
