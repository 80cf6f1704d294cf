/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.receiver;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import okhttp3.tls.HeldCertificate;

/**
 * A private certificate authority for testing TLS, with its files in a directory. Its keys are protected by a publicly
 * known password, so never use them in production.
 */
public final class Certificates {
    private static final String PASSWORD = "changeit";

    private final Path directory;
    private final HeldCertificate authority;

    /**
     * Creates an authority.
     *
     * @param directory an existing directory for its files
     */
    public Certificates(Path directory) {
        this.directory = directory;
        authority = builder("Examples").certificateAuthority(0).build();
    }

    /**
     * An identity signed by the authority.
     *
     * @param keyStore a PKCS#12 file with key and chain, protected by {@link #password()}
     * @param certificate a PEM file with the chain
     * @param key a PEM file with the unencrypted PKCS#8 key
     */
    public record Identity(Path keyStore, Path certificate, Path key) {}

    /**
     * Issues a server and client certificate that is valid for the names of the loopback interface.
     *
     * @param name becomes the common name and the name of the files
     */
    public Identity issue(String name) throws IOException {
        HeldCertificate issued = issued(name);
        Path certificate = Files.writeString(
                directory.resolve(name + ".pem"), issued.certificatePem() + authority.certificatePem());
        Path key = Files.writeString(directory.resolve(name + ".key.pem"), issued.privateKeyPkcs8Pem());
        return new Identity(write(keyStore(name, issued), name + ".p12"), certificate, key);
    }

    /**
     * Issues a certificate like {@link #issue}, which is valid for the 30 days before the given time.
     *
     * @return its PKCS#12 file
     */
    public Path keyStoreThatExpires(String name, Instant expiry) throws IOException {
        HeldCertificate issued = forLoopback(name)
                .validityInterval(expiry.minus(30, ChronoUnit.DAYS).toEpochMilli(), expiry.toEpochMilli())
                .build();
        return write(keyStore(name, issued), name + ".p12");
    }

    /** Returns a PEM file with the authority's certificate. */
    public Path authorityPem() throws IOException {
        return Files.writeString(directory.resolve("authority.pem"), authority.certificatePem());
    }

    /** Returns a PKCS#12 file that trusts the authority, protected by {@link #password()}. */
    public Path trustStore() throws IOException {
        return write(trusted(), "trust.p12");
    }

    /** Returns the password of all key stores. */
    public char[] password() {
        return PASSWORD.toCharArray();
    }

    /** Returns TLS settings for a receiver that does not require client certificates. */
    public ReceiverTls serverTls() throws IOException, GeneralSecurityException {
        return ReceiverTls.server(keyStore("receiver", issued("receiver")), password());
    }

    /** Returns TLS settings like {@link #serverTls}, with a certificate that is valid only for the given host. */
    public ReceiverTls serverTlsFor(String host) throws IOException, GeneralSecurityException {
        return ReceiverTls.server(keyStoreOnlyFor(host), password());
    }

    /** Returns a PKCS#12 file with a certificate that is valid only for the given host. */
    public Path keyStoreFor(String host) throws IOException {
        return write(keyStoreOnlyFor(host), host + ".p12");
    }

    private KeyStore keyStoreOnlyFor(String host) throws IOException {
        return keyStore(
                host,
                builder(host)
                        .addSubjectAlternativeName(host)
                        .signedBy(authority)
                        .build());
    }

    /** Returns TLS settings for a receiver that requires a client certificate from this authority. */
    public ReceiverTls mutualTls() throws IOException, GeneralSecurityException {
        return ReceiverTls.mutual(keyStore("receiver", issued("receiver")), password(), trusted());
    }

    private HeldCertificate issued(String name) {
        return forLoopback(name).build();
    }

    private HeldCertificate.Builder forLoopback(String name) {
        return builder(name)
                .addSubjectAlternativeName("localhost")
                .addSubjectAlternativeName("127.0.0.1")
                .signedBy(authority);
    }

    private static HeldCertificate.Builder builder(String commonName) {
        return new HeldCertificate.Builder().commonName(commonName).duration(30, TimeUnit.DAYS);
    }

    private KeyStore keyStore(String name, HeldCertificate held) throws IOException {
        Certificate[] chain = {held.certificate(), authority.certificate()};
        return filled(store -> store.setKeyEntry(name, held.keyPair().getPrivate(), password(), chain));
    }

    private KeyStore trusted() throws IOException {
        return filled(store -> store.setCertificateEntry("authority", authority.certificate()));
    }

    private interface Filling {
        void fill(KeyStore store) throws GeneralSecurityException;
    }

    private static KeyStore filled(Filling filling) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            filling.fill(store);
            return store;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot make a key store", e);
        }
    }

    private Path write(KeyStore store, String file) throws IOException {
        Path path = directory.resolve(file);
        try (OutputStream out = Files.newOutputStream(path)) {
            store.store(out, password());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot write " + path, e);
        }
        return path;
    }
}
