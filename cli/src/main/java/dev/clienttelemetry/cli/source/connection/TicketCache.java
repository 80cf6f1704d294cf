/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.connection;

import java.time.Instant;
import java.util.Optional;

/**
 * Watches the Kerberos ticket cache for one source, which must replace its clients when {@code kinit} has renewed the
 * ticket. If the connection does not use a ticket cache, there is never a ticket. Not thread-safe.
 */
public final class TicketCache {
    private final Optional<KerberosCredentials> credentials;
    private Optional<Instant> expiry = Optional.empty();
    private boolean hadTicket;

    public TicketCache(Connection connection) {
        credentials = KerberosCredentials.of(connection.settings());
    }

    /** Reads the cache, and returns whether it has a valid ticket that it did not have at the previous call. */
    public boolean hasNewTicket() {
        Optional<Instant> before = expiry;
        expiry = credentials.flatMap(KerberosCredentials::cachedTicketExpiry);
        hadTicket |= expiry.isPresent();
        return expiry.isPresent() && !expiry.equals(before);
    }

    /** Returns whether the cache has had a valid ticket, but had none when it was last read. */
    public boolean hasExpired() {
        return hadTicket && expiry.isEmpty();
    }
}
