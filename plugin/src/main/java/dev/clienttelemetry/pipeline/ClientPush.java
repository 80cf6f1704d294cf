/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import dev.clienttelemetry.core.client.Client;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** A push as a host received it. The pipeline calls each method at most once, during {@link Pipeline#accept}. */
public interface ClientPush {
    /** Returns the client instance id of KIP-714. */
    Uuid clientInstanceId();

    /** Returns what the host knows about the client. */
    Client client();

    /** Returns whether this is the instance's last push. */
    boolean terminating();

    /** Returns the push interval in milliseconds; 0 if the host does not know it. */
    int pushIntervalMs();

    /** Returns OTLP {@code MetricsData}. The pipeline copies the remaining bytes and leaves the buffer unchanged. */
    @Nullable
    ByteBuffer payload();
}
