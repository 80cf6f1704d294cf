/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.tls;

import dev.clienttelemetry.core.connection.FileContent;
import dev.clienttelemetry.core.connection.KeyPairs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a certificate chain and its private key. No exception quotes the files. */
public record PemFiles(Path certificate, Path key) {
    /** The key store exists only in memory, but its API requires a password. */
    public static final String PASSWORD = "in-memory";

    private static final Pattern PKCS8 = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END");

    /**
     * Returns the certificates in a file.
     *
     * @throws IOException if the file is invalid, or has no certificate
     */
    public static Certificate[] certificates(FileContent file) throws IOException {
        Certificate[] certificates;
        try {
            certificates = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(file.bytes()))
                    .toArray(Certificate[]::new);
        } catch (CertificateException quotesTheFile) {
            throw new IOException(file.path() + " must contain only X.509 certificates in PEM");
        }
        if (certificates.length == 0) {
            throw new IOException(file.path() + " has no certificate");
        }
        return certificates;
    }

    /**
     * Returns a key store with the key and its chain.
     *
     * @throws IOException if a file is invalid, or if the key does not belong to the first certificate
     */
    public KeyStore load(Function<Path, FileContent> files) throws IOException {
        Matcher pem = PKCS8.matcher(new String(files.apply(key).bytes(), StandardCharsets.ISO_8859_1));
        if (!pem.find()) {
            throw new IOException(key + " is not an unencrypted PKCS#8 key in PEM; convert it with"
                    + " 'openssl pkcs8 -topk8 -nocrypt -in FILE -out NEW_FILE', and use the new file");
        }
        Certificate[] chain = certificates(files.apply(certificate));
        try {
            PrivateKey privateKey = KeyFactory.getInstance(
                            chain[0].getPublicKey().getAlgorithm())
                    .generatePrivate(
                            new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.group(1))));
            if (!KeyPairs.match(privateKey, chain[0].getPublicKey())) {
                throw new IOException(key + " is not the key of " + certificate);
            }
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("console", privateKey, PASSWORD.toCharArray(), chain);
            return store;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("cannot use " + certificate + " with " + key + ": " + e.getMessage(), e);
        }
    }
}
