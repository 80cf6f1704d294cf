/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.label;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Set;

/**
 * Hides values from OTLP and scrapes. A hidden label is omitted, or replaced by its hash where series would otherwise
 * be indistinguishable.
 *
 * @param keys the labels that are disabled, and the attributes that are excluded
 */
public record Redaction(Set<String> keys) {
    /** The suffix appended to the key of an attribute whose value is hashed. */
    public static final String HASH_SUFFIX = "_hash";

    private static final int HASH_BYTES = 8;

    /** Copies the keys. */
    public Redaction {
        keys = Set.copyOf(keys);
    }

    /** Returns whether a label is disabled. */
    public boolean hides(Label label) {
        return keys.contains(label.key());
    }

    /** Returns whether the name of an application is copied from a hidden value. */
    public boolean hides(ApplicationRules.Match name) {
        return name.sources().stream().anyMatch(keys::contains);
    }

    /** Returns the attribute key to use with a label's {@link #value}, which has a suffix if the value is hashed. */
    public String key(Label label, String key) {
        return hides(label) ? key + HASH_SUFFIX : key;
    }

    /** Returns the value of a label, or its hash if the label is disabled. */
    public String value(Label label, String value) {
        return hides(label) ? hash(value) : value;
    }

    /** Returns a hash that is the same in all processes. It is not keyed with a secret. An empty value stays empty. */
    public static String hash(String value) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(value.getBytes(StandardCharsets.UTF_8));
            return value.isEmpty() ? "" : HexFormat.of().formatHex(digest, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java runtime has SHA-256", e);
        }
    }
}
