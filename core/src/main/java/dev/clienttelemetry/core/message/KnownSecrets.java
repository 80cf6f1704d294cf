/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Hides the credentials of a request in a response that repeats them. Unlike {@link Secrets}, it recognizes them by their
 * values instead of by the surrounding text. Immutable.
 */
public final class KnownSecrets {
    /** Hides nothing. */
    public static final KnownSecrets NONE = new KnownSecrets(List.of());

    /** A secret is also recognized by its beginning, because a long response may have been truncated within it. */
    private static final int PREFIX_LENGTH = 8;

    /** The longest secret is first, because it may contain a shorter secret. */
    private final List<String> secrets;

    /**
     * Creates an instance for the given secrets.
     *
     * @param secrets non-empty words without white space
     */
    public KnownSecrets(Collection<String> secrets) {
        this.secrets = secrets.stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    /** Returns a text without the secrets. */
    public String hidden(String text) {
        String hidden = text;
        for (String secret : secrets) {
            hidden = hidden.replace(secret, Secrets.HIDDEN);
            if (secret.length() > PREFIX_LENGTH) {
                hidden = hidden.replaceAll(Pattern.quote(secret.substring(0, PREFIX_LENGTH)) + "\\S*", Secrets.HIDDEN);
            }
        }
        return hidden;
    }
}
