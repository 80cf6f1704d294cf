/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats one entry of {@code bootstrap.servers} in the forms that Kafka's clients accept: {@code host:port} or
 * {@code [IPv6 address]:port}, optionally preceded by a listener name such as {@code SSL://}. Thread-safe.
 */
public final class BootstrapAddress {
    private static final Pattern ADDRESS = Pattern.compile("(?:[\\w.%-]*://)?\\[?(?<host>[\\w.%:-]*)]?:(?<port>\\d+)");

    private BootstrapAddress() {}

    /** Returns {@code host:port}, with an IPv6 address in brackets. */
    public static String format(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /** Returns the host without brackets, or null if the address is malformed. */
    static @Nullable String host(String address) {
        Matcher parts = ADDRESS.matcher(address);
        return parts.matches() ? parts.group("host") : null;
    }

    /**
     * Returns the port, or null if the address is malformed. The port may be 0 or above 65535.
     *
     * @throws NumberFormatException if the port does not fit in an int
     */
    public static @Nullable Integer port(String address) {
        Matcher parts = ADDRESS.matcher(address);
        return parts.matches() ? Integer.valueOf(parts.group("port")) : null;
    }
}
