/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.server;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Specifies where the console listens and who may use it.
 *
 * @param address the local address; port 0 selects a free port
 * @param pathPrefix the path under which everything is served, such as {@code /kafka}; empty for none
 * @param externalUrl the console's address as its users see it, for links in alerts
 * @param basicAuthFile a file with one {@code user:password} per line
 * @param behindProxy whether a proxy authenticates the users
 * @param certificate a PEM file with the certificate chain
 * @param key a PEM file with the unencrypted PKCS#8 key
 */
public record ServerSettings(
        InetSocketAddress address,
        String pathPrefix,
        @Nullable URI externalUrl,
        @Nullable Path basicAuthFile,
        boolean behindProxy,
        @Nullable Path certificate,
        @Nullable Path key) {
    /** {@link URI#getHost} does not recognize names that containers often have, such as {@code client_metrics}. */
    private static final Pattern URL =
            Pattern.compile("https?://(?<host>[\\w.-]+|\\[[^]]+])(:(?<port>[1-9]\\d{0,4})?)?(/[^@?#]*)?");

    private static final int MAX_PORT = 65_535;
    private static final String INVALID_URL =
            "--external-url must be a URL such as https://example.com/kafka, and its port must be from 1 to "
                    + MAX_PORT;

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException with a message that names the command's option
     */
    public ServerSettings {
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("--bind: cannot resolve " + address.getHostString());
        }
        if (!address.getAddress().isLoopbackAddress() && basicAuthFile == null && !behindProxy) {
            throw new IllegalArgumentException("--bind " + address.getHostString()
                    + " makes the console reachable from other machines; add --basic-auth-file, or --behind-proxy"
                    + " if a proxy authenticates its users");
        }
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("--tls-certificate and --tls-key must be set together");
        }
        pathPrefix = pathPrefix.replaceFirst("/$", "");
        if (!pathPrefix.matches("(/\\w[\\w.~-]*)*")) {
            throw new IllegalArgumentException("--path-prefix must be a path such as /kafka");
        }
        if (externalUrl != null) {
            Matcher url = URL.matcher(externalUrl.toString());
            if (!url.matches() || (url.group("port") != null && Integer.parseInt(url.group("port")) > MAX_PORT)) {
                throw new IllegalArgumentException(INVALID_URL);
            }
            externalUrl = URI.create(externalUrl.toString().replaceFirst("/?$", "/"));
        }
    }

    /**
     * Parses the value of {@code --external-url}.
     *
     * @throws IllegalArgumentException with a message that names the option
     */
    public static URI parseExternalUrl(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(INVALID_URL, e);
        }
    }

    /** Returns whether the external URL has this host name. */
    boolean isExternalHost(String host) {
        Matcher url = URL.matcher(String.valueOf(externalUrl));
        return url.matches() && host.equalsIgnoreCase(url.group("host"));
    }

    /** Returns the settings for plain HTTP on the loopback address. */
    public static ServerSettings loopback(int port) {
        return new ServerSettings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), "", null, null, false, null, null);
    }
}
