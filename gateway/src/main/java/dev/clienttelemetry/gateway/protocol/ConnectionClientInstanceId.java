/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Enforces KIP-1313's header rule for one connection. The rule depends on the first request whose header version can
 * carry a client instance id. If that request has an id, every later request must carry the same id, or may omit it if
 * so configured. If it has no id, no later request may carry one. Requests with an older header version are exempt.
 *
 * <p>Not thread-safe, because a connection's requests are handled one at a time.
 */
public final class ConnectionClientInstanceId {
    /** The first header version that can carry the id in the published KIP-1313. Later revisions of the KIP say 3. */
    private static final short FIRST_HEADER_VERSION = 2;

    private final boolean mayBeOmitted;
    private boolean decided;
    private @Nullable Uuid id;

    /**
     * Creates the rule for a new connection.
     *
     * @param mayBeOmitted whether later requests may omit the id, in which case the first request's id applies to them
     */
    public ConnectionClientInstanceId(boolean mayBeOmitted) {
        this.mayBeOmitted = mayBeOmitted;
    }

    /** Returns whether the rule applies to requests with this header. */
    public static boolean appliesTo(short headerVersion) {
        return headerVersion >= FIRST_HEADER_VERSION;
    }

    /**
     * Checks the connection's next request.
     *
     * @param headerVersion the version of its header
     * @param headerId the id in its header
     * @return the id that applies to the request, {@link Uuid#ZERO_UUID} for none
     * @throws InvalidHeaderException if the request breaks the rule
     */
    public Uuid check(short headerVersion, @Nullable Uuid headerId) throws InvalidHeaderException {
        if (!appliesTo(headerVersion)) {
            return Uuid.ZERO_UUID;
        }
        if (!decided) {
            decided = true;
            id = headerId;
        } else if (headerId == null ? id != null && !mayBeOmitted : !headerId.equals(id)) {
            throw new InvalidHeaderException((headerId == null ? "no id" : "the id " + headerId)
                    + ", but the connection's first request had " + (id == null ? "none" : id));
        }
        return id == null ? Uuid.ZERO_UUID : id;
    }
}
