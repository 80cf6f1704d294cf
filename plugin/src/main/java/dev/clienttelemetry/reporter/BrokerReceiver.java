/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.pipeline.ClientPush;
import dev.clienttelemetry.pipeline.Pipeline;
import java.lang.invoke.MethodHandles;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.telemetry.ClientTelemetryPayload;
import org.jspecify.annotations.Nullable;

/**
 * Passes the broker's pushes to the pipeline. Kafka keeps calling it after the reporter has been closed, at which point
 * it does nothing and retains nothing. Thread-safe.
 */
final class BrokerReceiver {
    private volatile @Nullable Pipeline pipeline;

    /** Loads the classes needed for a push in advance, so that no request thread has to. */
    static void loadClasses() {
        try {
            MethodHandles.lookup().ensureInitialized(BrokerPush.class);
            MethodHandles.lookup().ensureInitialized(RequestClient.class);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    void connect(@Nullable Pipeline target) {
        pipeline = target;
    }

    void push(@Nullable AuthorizableRequestContext context, ClientTelemetryPayload request, int pushIntervalMs) {
        Pipeline target = pipeline;
        if (target != null) {
            target.accept(new BrokerPush(context, request, pushIntervalMs));
        }
    }

    /**
     * Reads Kafka's objects lazily, so that any failure is caught and counted by the pipeline instead of reaching the
     * client.
     */
    private record BrokerPush(
            @Nullable AuthorizableRequestContext context, ClientTelemetryPayload request, int pushIntervalMs)
            implements ClientPush {
        @Override
        public Uuid clientInstanceId() {
            return request.clientInstanceId();
        }

        @Override
        public Client client() {
            return RequestClient.of(context);
        }

        @Override
        public boolean terminating() {
            return request.isTerminating();
        }

        @Override
        public @Nullable ByteBuffer payload() {
            return request.data();
        }
    }
}
