/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects proxy variables such as {@code HTTPS_PROXY}, which most programs follow but the JVM ignores. It keeps only the
 * name of a variable, because the value may contain credentials. Immutable.
 */
public final class ProxyVariables {
    private final @Nullable String name;

    /** Looks for a proxy variable, in upper or lower case, among the environment variables. */
    public ProxyVariables(Map<String, String> environment) {
        name = Stream.of("HTTPS_PROXY", "HTTP_PROXY", "ALL_PROXY")
                .flatMap(each -> Stream.of(each, each.toLowerCase(Locale.ROOT)))
                .filter(each -> !environment.getOrDefault(each, "").isBlank())
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns advice for an endpoint that cannot be reached, without a final period. There is none if no variable is
     * set, or if the JVM already has a proxy for the endpoint's scheme.
     *
     * @param tls whether the endpoint's URL begins with {@code https}
     */
    public Optional<String> remedy(boolean tls) {
        String scheme = tls ? "https" : "http";
        if (name == null || !System.getProperty(scheme + ".proxyHost", "").isBlank()) {
            return Optional.empty();
        }
        return Optional.of(name + " is set, but the JVM ignores it. A proxy applies to the whole JVM, including its"
                + " OAuth requests, except for the hosts in -Dhttp.nonProxyHosts. If the endpoint requires the proxy, add"
                + " the hosts that must bypass it to that list, and set the JVM options -D" + scheme
                + ".proxyHost and -D" + scheme + ".proxyPort");
    }
}
