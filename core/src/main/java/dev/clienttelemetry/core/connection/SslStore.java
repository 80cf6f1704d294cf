/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import java.util.List;
import java.util.Map;

/**
 * The keys with which a Kafka client configures one of its two stores.
 *
 * @param location the key of the store's file
 * @param inline the keys that hold the store's content as PEM instead
 * @param type the key of the store's format
 * @param password the key of the file's password
 * @param others the remaining keys that apply only to this store
 */
public record SslStore(String location, List<String> inline, String type, String password, List<String> others) {
    public static final SslStore KEY_STORE = new SslStore(
            "ssl.keystore.location",
            List.of("ssl.keystore.key", "ssl.keystore.certificate.chain"),
            "ssl.keystore.type",
            "ssl.keystore.password",
            List.of("ssl.key.password"));
    public static final SslStore TRUST_STORE = new SslStore(
            "ssl.truststore.location",
            List.of("ssl.truststore.certificates"),
            "ssl.truststore.type",
            "ssl.truststore.password",
            List.of());

    /** Returns whether a key applies only to this store. */
    public boolean hasKey(String key) {
        return List.of(location, type, password).contains(key) || inline.contains(key) || others.contains(key);
    }

    /** Returns whether the settings name this store, by its location or inline. */
    public boolean isNamedIn(Map<String, ?> settings) {
        return settings.containsKey(location) || inline.stream().anyMatch(settings::containsKey);
    }
}
