/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import java.util.regex.Pattern;

/**
 * Hides secrets in messages from Kafka and the JDK. Those messages quote the values of settings, and an operator may
 * have put a private key or a JAAS configuration into the wrong setting.
 */
public final class Secrets {
    private static final Pattern PEM = Pattern.compile("-----BEGIN.*?(-----END[^-]*-----|$)", Pattern.DOTALL);
    private static final Pattern ASSIGNED = Pattern.compile(
            "(?i)((?:password|secret|token)\\w*\\s*=\\s*)(\"(?:\\\\.|[^\"\\\\])*\"?|'[^']*'?|[^\\s;,]+)");
    /** Kafka quotes the parts of a JAAS configuration that it cannot parse, and they may be parts of a password. */
    private static final Pattern QUOTED = Pattern.compile("'.*'", Pattern.DOTALL);

    private Secrets() {}

    /**
     * Returns a message without PEM keys and certificates, password assignments, and quoted parts of a JAAS
     * configuration.
     */
    public static String hidden(String message) {
        String hidden = PEM.matcher(message).replaceAll("(hidden PEM)");
        hidden = ASSIGNED.matcher(hidden).replaceAll("$1(hidden)");
        return hidden.contains("in JAAS config") ? QUOTED.matcher(hidden).replaceAll("'...'") : hidden;
    }
}
