/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import dev.clienttelemetry.core.topic.TelemetryRecord;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Adds the header {@link TelemetryRecord#ORIGIN} to each record. It takes the cluster id from the producer's metadata,
 * because a gateway's {@code clusterId} can be any name. Thread-safe.
 */
final class OriginSerializer extends ByteArraySerializer implements ClusterResourceListener {
    private volatile @Nullable String clusterId;

    @Override
    public void onUpdate(ClusterResource cluster) {
        clusterId = cluster.clusterId();
    }

    @Override
    public byte[] serialize(String topic, Headers headers, byte[] value) {
        String origin = clusterId;
        if (origin != null) {
            headers.add(TelemetryRecord.ORIGIN, origin.getBytes(StandardCharsets.UTF_8));
        }
        return value;
    }
}
