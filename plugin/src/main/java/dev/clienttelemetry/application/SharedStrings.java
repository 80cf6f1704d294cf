/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.core.client.Client;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets clients share equal strings. Of a million instances of a few applications, only the addresses then take memory of their
 * own. Bounded: if it is full, it starts again. For one thread.
 */
final class SharedStrings {
    /** As many as there are ports. */
    private static final int MAX = 65_536;

    private static final int MAX_LENGTH = 64;

    private final Map<String, String> strings = new HashMap<>();

    /** Returns an equal client of shared strings. */
    Client share(Client client) {
        return new Client(
                share(client.clientId()),
                share(client.softwareName()),
                share(client.softwareVersion()),
                client.sourceAddress(),
                share(client.sourcePort()),
                share(client.principal()),
                share(client.listenerName()),
                share(client.securityProtocol()));
    }

    private String share(String text) {
        if (text == null || text.length() > MAX_LENGTH) {
            return text;
        }
        String known = strings.putIfAbsent(text, text);
        if (known != null) {
            return known;
        }
        if (strings.size() > MAX) {
            strings.clear();
        }
        return text;
    }
}
