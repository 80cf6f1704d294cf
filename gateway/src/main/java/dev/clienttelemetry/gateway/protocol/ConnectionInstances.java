/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * Limits the client instances of one connection, because each takes memory, and a normal client has only one. Not
 * thread-safe, because a connection's requests are handled one at a time.
 */
public final class ConnectionInstances {
    /** The maximum number of instances of one connection. */
    private static final int MAX = 10;

    private final Set<Uuid> ids = new HashSet<>();

    /** Creates the limit for a new connection. */
    public ConnectionInstances() {}

    /**
     * Returns whether the connection's next telemetry request is within the limit.
     *
     * @param id the client instance id in the request's body. It is zero in a request for a new id, which is counted
     *     once it is {@linkplain #register registered}
     */
    public boolean admits(Uuid id) {
        return ids.contains(id) || (ids.size() < MAX && (Uuid.ZERO_UUID.equals(id) || ids.add(id)));
    }

    /**
     * Counts an id that a response assigned to the client.
     *
     * @param id the id; zero if there is none in the response
     */
    public void register(Uuid id) {
        if (!Uuid.ZERO_UUID.equals(id)) {
            ids.add(id);
        }
    }
}
