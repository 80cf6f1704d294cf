/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import dev.clienttelemetry.core.label.ApplicationRules;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the labels and the value of one series. Immutable.
 *
 * @param labels strings and integers, by their names in OTLP
 * @param value NaN if unknown
 */
record Point(Map<String, Object> labels, double value) {
    static final Point EMPTY = new Point(Map.of(), Double.NaN);

    /** Bounds the size of a request, because a client can choose a group id of 32 KB. */
    private static final int MAX_LABEL_LENGTH = ApplicationRules.MAX_NAME_LENGTH;

    Point withValue(double newValue) {
        return new Point(labels, newValue);
    }

    /** Returns this point with another label, unless its value is missing or empty. */
    Point with(String name, @Nullable Object label) {
        if (label == null || label.equals("")) {
            return this;
        }
        Map<String, Object> more = new TreeMap<>(labels);
        more.put(name, label instanceof String text && text.length() > MAX_LABEL_LENGTH ? shortened(text) : label);
        return new Point(more, value);
    }

    /**
     * Shortens a label, and appends a hash that keeps the series distinct. The result exceeds the limit, so it cannot
     * equal a label that was not shortened.
     */
    private static String shortened(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return text.substring(0, MAX_LABEL_LENGTH) + "~"
                    + Base64.getUrlEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
