/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.server;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.jsoup.nodes.DataNode;
import org.jsoup.nodes.Element;

/**
 * Appends a missing final slash to the URL of the overview, so that relative links stay below the prefix. A proxy that
 * strips a prefix sends the same request for {@code /kafka} and {@code /kafka/}, so only the browser can tell them
 * apart. The script is inline, because the URL of a script file would be resolved incorrectly too.
 */
public final class TrailingSlash {
    private static final String SCRIPT = "if (!location.pathname.endsWith('/'))"
            + " location.replace(location.origin + location.pathname + '/' + location.search + location.hash);";

    /** The source expression with which a Content Security Policy allows this inline script and no other. */
    static final String POLICY_SOURCE = "'sha256-" + Base64.getEncoder().encodeToString(hash()) + "'";

    private TrailingSlash() {}

    public static Element script() {
        return new Element("script").appendChild(new DataNode(SCRIPT));
    }

    private static byte[] hash() {
        try {
            return MessageDigest.getInstance("SHA-256").digest(SCRIPT.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
