/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.memory.Owner;
import java.util.concurrent.TimeUnit;

/**
 * A checked push that is not yet converted.
 *
 * @param instance the client instance that pushed
 * @param client the client as the host knew it with this push
 * @param payload the payload, exactly as long as the push
 * @param terminating whether it is the instance's last push
 * @param receivedNanos when it was received, by the monotonic clock
 */
public record ReceivedPush(
        ClientInstance instance, Client client, byte[] payload, boolean terminating, long receivedNanos) {
    /** Returns the size of the payload in bytes. */
    public int size() {
        return payload.length;
    }

    Owner owner() {
        return instance.owner();
    }

    long cost() {
        return ExportBuffer.cost(size(), client);
    }

    /** Returns the converted item that replaces this push. Only the instance's worker may call this. */
    public OutgoingPush converted(ExportItem.Kind kind, byte[] bytes, int points) {
        long epochMillis = instance.previousPush().exportedEpochMillis();
        int intervalMs = (int) TimeUnit.NANOSECONDS.toMillis(instance.pushIntervalNanos());
        return new OutgoingPush(
                kind, instance, client, bytes, points, receivedNanos, epochMillis, intervalMs, terminating);
    }
}
