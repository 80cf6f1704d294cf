/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.RateLimitedLog;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Reloads changed key stores and trust stores before each new connection. Kafka's clients otherwise read them only once,
 * and the plugin's clients live as long as the broker. Thread-safe.
 */
public final class RenewingSslEngineFactory implements SslEngineFactory {
    private final RateLimitedLog log =
            new RateLimitedLog(LoggerFactory.getLogger(RenewingSslEngineFactory.class), System::nanoTime);
    private volatile Map<String, Object> configs = Map.of();
    private volatile DefaultSslEngineFactory current = new DefaultSslEngineFactory();

    @Override
    public void configure(Map<String, ?> settings) {
        configs = new HashMap<>(settings);
        DefaultSslEngineFactory loaded = new DefaultSslEngineFactory();
        loaded.configure(settings);
        current = loaded;
    }

    @Override
    public SSLEngine createClientSslEngine(String peerHost, int peerPort, String endpointIdentification) {
        try {
            if (shouldBeRebuilt(configs)) {
                configure(configs);
            }
        } catch (RuntimeException e) {
            log.warn(
                    "tls",
                    "Cannot load the changed TLS key store or trust store, so the previous ones stay in use: "
                            + ExceptionText.text(e));
        }
        return current.createClientSslEngine(peerHost, peerPort, endpointIdentification);
    }

    @Override
    public SSLEngine createServerSslEngine(String peerHost, int peerPort) {
        return current.createServerSslEngine(peerHost, peerPort);
    }

    @Override
    public boolean shouldBeRebuilt(Map<String, Object> nextConfigs) {
        return current.shouldBeRebuilt(nextConfigs);
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return current.reconfigurableConfigs();
    }

    @Override
    public @Nullable KeyStore keystore() {
        return current.keystore();
    }

    @Override
    public @Nullable KeyStore truststore() {
        return current.truststore();
    }

    @Override
    public void close() {
        current.close();
    }
}
