/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import java.util.List;
import java.util.Map;

/**
 * The keys with which a Kafka client configures one of its two stores.
 *
 * @param contentKeys the keys that name the store, by its location or inline
 * @param accessKeys the keys that say how to read the store
 */
record SslStore(List<String> contentKeys, List<String> accessKeys) {
    static final SslStore KEY_STORE = new SslStore(
            List.of("ssl.keystore.location", "ssl.keystore.key", "ssl.keystore.certificate.chain"),
            List.of("ssl.keystore.type", "ssl.keystore.password", "ssl.key.password"));
    static final SslStore TRUST_STORE = new SslStore(
            List.of("ssl.truststore.location", "ssl.truststore.certificates"),
            List.of("ssl.truststore.type", "ssl.truststore.password"));

    boolean hasKey(String key) {
        return contentKeys.contains(key) || accessKeys.contains(key);
    }

    boolean isNamedIn(Map<String, ?> settings) {
        return contentKeys.stream().anyMatch(settings::containsKey);
    }
}
