/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import java.util.regex.Pattern;

/**
 * Hides secrets in messages of Kafka and of the JDK. They quote values of settings, and an operator may have written a
 * private key or a login configuration into the wrong setting.
 */
public final class Secrets {
    private static final Pattern PEM = Pattern.compile("-----BEGIN.*?(-----END[^-]*-----|$)", Pattern.DOTALL);
    private static final Pattern ASSIGNED = Pattern.compile(
            "(?i)((?:password|secret|token)\\w*\\s*=\\s*)(\"(?:\\\\.|[^\"\\\\])*\"?|'[^']*'?|[^\\s;,]+)");
    /** Kafka quotes parts of a login configuration that it cannot parse, which may be parts of a password. */
    private static final Pattern QUOTED = Pattern.compile("'.*'", Pattern.DOTALL);

    private Secrets() {}

    /**
     * Returns a message without PEM keys and certificates, assigned passwords and quoted parts of a login
     * configuration.
     */
    public static String hidden(String message) {
        String hidden = PEM.matcher(message).replaceAll("(hidden PEM)");
        hidden = ASSIGNED.matcher(hidden).replaceAll("$1(hidden)");
        return hidden.contains("in JAAS config") ? QUOTED.matcher(hidden).replaceAll("'...'") : hidden;
    }
}
