/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * Finds out whether a TLS handshake of one of the plugin's clients may have failed because the client's own certificate has
 * expired. The broker's alert does not say so, and the broker itself is unaffected if its key store has been moved with a
 * dynamic setting. An expiry alone is not reported, because a listener may not ask for a client certificate.
 */
public final class KeyStoreExpiry {
    private static final String LOCATION = "ssl.keystore.location";

    private KeyStoreExpiry() {}

    /**
     * Returns the error, its possible cause and the remedy if an expired certificate could explain a failure. That
     * certificate may be an unused one. After a failed handshake, this reads the key store. Thread-safe.
     *
     * @param settings as {@link ClientSettings#of} returns them
     */
    public static Optional<String> explain(Throwable failure, PluginClient kind, Map<String, Object> settings) {
        // A CertificateException means that the client has rejected the broker's certificate.
        boolean rejectedByBroker = failure instanceof SslAuthenticationException
                && Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .noneMatch(CertificateException.class::isInstance);
        if (!rejectedByBroker) {
            return Optional.empty();
        }
        String location = ConfigText.of(settings.get(LOCATION));
        return firstExpiry(kind, settings)
                .filter(Instant.now()::isAfter)
                .map(expiry -> ExceptionText.text(failure) + ", possibly because a certificate in "
                        + (location.isEmpty()
                                ? "ssl.keystore.certificate.chain"
                                : "the key store " + Quoted.line(location))
                        + " expired at " + expiry
                        + ". The plugin does not follow dynamic SSL settings. If that certificate is in use, "
                        + (location.isEmpty()
                                ? "renew it in server.properties, and restart the broker"
                                : "replace the file, or set " + kind.prefix() + LOCATION
                                        + " with that store's type and passwords, and restart the broker"));
    }

    private static Optional<Instant> firstExpiry(PluginClient kind, Map<String, Object> settings) {
        List<Instant> expiries = new ArrayList<>();
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(kind.parse(settings).values());
            KeyStore store = factory.keystore();
            if (store == null) {
                return Optional.empty();
            }
            for (String alias : Collections.list(store.aliases())) {
                for (Certificate certificate :
                        Objects.requireNonNullElse(store.getCertificateChain(alias), new Certificate[0])) {
                    if (certificate instanceof X509Certificate x509) {
                        expiries.add(x509.getNotAfter().toInstant());
                    }
                }
            }
        } catch (KeyStoreException | RuntimeException unreadable) {
            // The caller reports the original failure.
            return Optional.empty();
        }
        return expiries.stream().min(Instant::compareTo);
    }
}
