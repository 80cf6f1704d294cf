/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

import dev.clienttelemetry.core.client.Client;
import org.jspecify.annotations.Nullable;

/** Estimates retained heap in bytes. The estimates are upper bounds on a JVM with compressed references. */
public final class HeapSize {
    /** The string, the header of its array, and padding. */
    private static final int STRING_BYTES = 48;

    private static final int CLIENT_BYTES = 56;

    private HeapSize() {}

    /** Returns the size of a string. One character that is not Latin-1 makes all of them take two bytes. */
    public static long of(@Nullable String text) {
        return text == null ? 0 : STRING_BYTES + 2L * text.length();
    }

    /** Returns the size of a client with its strings. */
    public static long of(Client client) {
        return CLIENT_BYTES
                + of(client.clientId())
                + of(client.softwareName())
                + of(client.softwareVersion())
                + of(client.sourceAddress())
                + of(client.sourcePort())
                + of(client.principal())
                + of(client.listenerName())
                + of(client.securityProtocol());
    }
}
