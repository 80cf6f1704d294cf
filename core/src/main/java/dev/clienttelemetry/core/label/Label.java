/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.label;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The labels that the plugin adds to a push as resource attributes. A label's key is the lower-case name of its
 * constant, as in KIP-714.
 */
public enum Label {
    /** The client instance id as Kafka writes it: 22 characters of URL-safe Base64. */
    CLIENT_INSTANCE_ID,
    /** The client id of the request header. */
    CLIENT_ID,
    /** The name that {@link ApplicationRules} assign to the instance on its first push. */
    CLIENT_APPLICATION,
    /** The software name that the client sends with ApiVersions. */
    CLIENT_SOFTWARE_NAME,
    /** The software version that the client sends with ApiVersions. */
    CLIENT_SOFTWARE_VERSION,
    /** The client's IP address. */
    CLIENT_SOURCE_ADDRESS,
    /** The authenticated principal, for example {@code User:alice}. */
    PRINCIPAL,
    /** The node id of the broker that received the push. */
    BROKER_ID,
    /** The client's port as a decimal number. */
    CLIENT_SOURCE_PORT,
    /** The listener that the client is connected to. */
    LISTENER_NAME,
    /** The listener's security protocol, for example {@code SASL_SSL}. */
    SECURITY_PROTOCOL,
    /** The id of the broker's cluster. */
    CLUSTER_ID;

    private static final Label[] ALL = values();

    private final String key = name().toLowerCase(Locale.ROOT);

    /** Returns the label with the given key, or null if there is none. */
    public static @Nullable Label of(String key) {
        for (Label label : ALL) {
            if (label.key.equals(key)) {
                return label;
            }
        }
        return null;
    }

    /** Returns the attribute's key, for example {@code client_id}. */
    public String key() {
        return key;
    }
}
