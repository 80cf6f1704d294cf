/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.receiver;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** The receiver's certificate and, if it requires client certificates, the authorities that it trusts. Immutable. */
public final class ReceiverTls {
    private final KeyManager[] keyManagers;
    private final TrustManager[] trustManagers;

    private ReceiverTls(KeyManager[] keyManagers, TrustManager[] trustManagers) {
        this.keyManagers = keyManagers;
        this.trustManagers = trustManagers;
    }

    /**
     * Returns TLS settings that do not require a client certificate.
     *
     * @param keys holds the server's key and certificate chain
     * @param password the password of the keys
     * @throws GeneralSecurityException if they cannot be used
     */
    public static ReceiverTls server(KeyStore keys, char[] password) throws GeneralSecurityException {
        return new ReceiverTls(keyManagers(keys, password), null);
    }

    /**
     * Returns TLS settings that require a trusted client certificate.
     *
     * @param keys holds the server's key and certificate chain
     * @param password the password of the keys
     * @param trusted holds the certificates of the authorities that may issue client certificates
     * @throws GeneralSecurityException if they cannot be used
     */
    public static ReceiverTls mutual(KeyStore keys, char[] password, KeyStore trusted) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        return new ReceiverTls(keyManagers(keys, password), factory.getTrustManagers());
    }

    private static KeyManager[] keyManagers(KeyStore keys, char[] password) throws GeneralSecurityException {
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keys, password);
        return factory.getKeyManagers();
    }

    boolean requiresClientCertificate() {
        return trustManagers != null;
    }

    KeyManager[] keyManagers() {
        return keyManagers.clone();
    }

    TrustManager[] trustManagers() {
        return trustManagers == null ? null : trustManagers.clone();
    }

    /** Returns a new context with these certificates. */
    public SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers, trustManagers, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }
}
