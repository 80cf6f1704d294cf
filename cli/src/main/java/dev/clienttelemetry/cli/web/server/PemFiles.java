/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.server;

import dev.clienttelemetry.core.connection.FileContent;
import dev.clienttelemetry.core.connection.KeyPairs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the server's certificate chain and private key. */
record PemFiles(Path certificate, Path key) {
    /** The key store exists only in memory, but its API requires a password. */
    static final String PASSWORD = "in-memory";

    private static final Pattern PKCS8 = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END");

    KeyStore load(Function<Path, FileContent> files) throws IOException {
        InputStream in = new ByteArrayInputStream(files.apply(certificate).bytes());
        Matcher pem = PKCS8.matcher(new String(files.apply(key).bytes(), StandardCharsets.ISO_8859_1));
        if (!pem.find()) {
            throw new IOException(key
                    + " is not an unencrypted PKCS#8 key; convert it with: openssl pkcs8 -topk8 -nocrypt -in " + key);
        }
        try {
            Certificate[] chain = CertificateFactory.getInstance("X.509")
                    .generateCertificates(in)
                    .toArray(Certificate[]::new);
            if (chain.length == 0) {
                throw new IOException(certificate + " has no certificate");
            }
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
