/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.InstanceEnd;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;

/**
 * A converted push, or the end of a client instance. The bytes of several pushes, one after the other, are the body
 * of one OTLP request.
 *
 * @param instance the client instance; its pushes are sent in order
 * @param client the client as the host knew it with this push
 * @param bytes OTLP {@code MetricsData}; empty for an instance's end. Must not be changed
 * @param points the number of data points in the bytes
 * @param receivedNanos when the push was received, by the monotonic clock
 * @param receivedEpochMillis when the push was received, by the wall clock; later than that of the instance's push
 *     before
 * @param pushIntervalMs the client's push interval in milliseconds; 0 if the host does not provide it
 * @param terminating whether it is the instance's last push
 * @param end why the instance ended, if this is no push; else null
 */
public record OutgoingPush(
        ClientInstance instance,
        Client client,
        byte[] bytes,
        int points,
        long receivedNanos,
        long receivedEpochMillis,
        int pushIntervalMs,
        boolean terminating,
        InstanceEnd end) {
    private static final byte[] NO_BYTES = {};

    /**
     * Returns the end of an instance whose terminating push was not converted.
     *
     * @param instance the instance
     * @param reason why it ended
     * @param nanos when, by the monotonic clock
     * @param epochMillis when, by the wall clock
     */
    public static OutgoingPush endOf(ClientInstance instance, InstanceEnd reason, long nanos, long epochMillis) {
        int intervalMs = (int) TimeUnit.NANOSECONDS.toMillis(instance.pushIntervalNanos());
        boolean terminating = reason == InstanceEnd.TERMINATED;
        return new OutgoingPush(
                instance, instance.client(), NO_BYTES, 0, nanos, epochMillis, intervalMs, terminating, reason);
    }

    /** Returns whether this is a push, which the metrics count, and not an instance's end. */
    public boolean isPush() {
        return end == null;
    }

    /** Returns the size in bytes. */
    public int size() {
        return bytes.length;
    }

    /** Returns the same push without its bytes. */
    OutgoingPush withoutBytes() {
        return new OutgoingPush(
                instance,
                client,
                NO_BYTES,
                points,
                receivedNanos,
                receivedEpochMillis,
                pushIntervalMs,
                terminating,
                end);
    }

    /**
     * Writes the bytes.
     *
     * @param out left open
     * @throws IOException if the stream throws it
     */
    public void writeTo(OutputStream out) throws IOException {
        out.write(bytes);
    }
}
