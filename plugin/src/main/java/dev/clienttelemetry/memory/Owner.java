/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.message.Quoted;
import java.util.Objects;

/**
 * Identifies who is charged for memory and processing time, which is normally a principal. Unauthenticated clients all
 * have the same principal, so each of their addresses is a separate owner. It is comparable so that {@code HashMap} can
 * fall back to a tree search when hash codes collide.
 *
 * @param principal type and name, for example {@code User:alice}
 * @param address the host of an unauthenticated client; empty if the client is authenticated or its host is unknown
 */
public record Owner(String principal, String address) implements Comparable<Owner> {
    private static final String ANONYMOUS = "User:ANONYMOUS";

    /** Returns the owner of a client's state. A client whose principal is unknown counts as unauthenticated. */
    public static Owner of(Client client) {
        String principal = Objects.requireNonNullElse(client.principal(), ANONYMOUS);
        return new Owner(
                principal, principal.equals(ANONYMOUS) ? Objects.requireNonNullElse(client.sourceAddress(), "") : "");
    }

    boolean isAnonymous() {
        return principal.equals(ANONYMOUS);
    }

    @Override
    public int compareTo(Owner other) {
        int byPrincipal = principal.compareTo(other.principal);
        return byPrincipal != 0 ? byPrincipal : address.compareTo(other.address);
    }

    @Override
    public String toString() {
        return "principal " + Quoted.text(principal) + (address.isEmpty() ? "" : " at " + address);
    }
}
