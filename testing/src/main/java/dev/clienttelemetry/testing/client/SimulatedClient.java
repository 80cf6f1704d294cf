/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.client;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;

/**
 * A client that pushes a recorded payload repeatedly, each time for the interval since its last push. Not thread-safe.
 */
public final class SimulatedClient implements AutoCloseable {
    private final RawClient connection;
    private final RecordedPush recorded;
    private final int pushIntervalMillis;
    private long lastPushMillis;

    /**
     * Asks for the client's subscription.
     *
     * @param connection a client that has no subscription yet; closed with this one
     * @param recorded the payload that it pushes, regardless of its subscription
     */
    public SimulatedClient(RawClient connection, RecordedPush recorded) throws IOException {
        this.connection = connection;
        this.recorded = recorded;
        pushIntervalMillis = connection.subscribe().pushIntervalMs();
        lastPushMillis = System.currentTimeMillis();
    }

    /** Returns the push interval of its subscription. */
    public int pushIntervalMillis() {
        return pushIntervalMillis;
    }

    /** Pushes and returns the broker's response. */
    public Errors push() throws IOException {
        Errors answer = push(false);
        if (answer == Errors.UNKNOWN_SUBSCRIPTION_ID) {
            connection.subscribe();
        }
        return answer;
    }

    /** Pushes for the last time, but stays connected. */
    public Errors fallSilent() throws IOException {
        return push(true);
    }

    private Errors push(boolean terminating) throws IOException {
        long now = System.currentTimeMillis();
        byte[] payload =
                recorded.push(TimeUnit.MILLISECONDS.toNanos(lastPushMillis), TimeUnit.MILLISECONDS.toNanos(now));
        lastPushMillis = now;
        return connection.push(payload, (byte) 0, terminating);
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
