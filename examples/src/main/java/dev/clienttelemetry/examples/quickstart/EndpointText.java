/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import java.net.URI;
import java.net.URISyntaxException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the URL of a collector. Never prints an invalid URL, because it may contain credentials. */
final class EndpointText implements ITypeConverter<URI> {
    private static final int HIGHEST_PORT = 65_535;

    @Override
    public URI convert(String text) {
        try {
            URI endpoint = new URI(text);
            if (endpoint.getScheme() != null
                    && endpoint.getScheme().matches("https?")
                    && endpoint.getHost() != null
                    && endpoint.getPort() <= HIGHEST_PORT
                    && endpoint.getRawQuery() == null
                    && endpoint.getRawFragment() == null) {
                return endpoint;
            }
        } catch (URISyntaxException e) {
            // The message contains the URL.
        }
        throw new TypeConversionException(
                "must be an http or https URL without a query, such as http://localhost:4317");
    }

    /** Returns whether an endpoint has a path, which gRPC does not support. */
    static boolean hasPath(URI endpoint) {
        return endpoint.getRawPath() != null && !endpoint.getRawPath().matches("/?");
    }

    /**
     * Returns an endpoint's scheme, host, port and path. The user, password and query are omitted because they may be
     * secret.
     */
    static String shown(URI endpoint) {
        return endpoint.getScheme() + "://" + endpoint.getHost()
                + (endpoint.getPort() < 0 ? "" : ":" + endpoint.getPort())
                + (endpoint.getRawPath() == null ? "" : endpoint.getRawPath());
    }
}
