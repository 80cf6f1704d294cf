/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.message.Causes;
import io.opentelemetry.exporter.internal.TlsUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import okhttp3.ConnectionSpec;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/**
 * The PEM files for the OTLP endpoint. They may be renewed at any time.
 *
 * @param trusted the certificates to trust instead of the JVM's
 * @param chain the client's certificate chain
 * @param key the client's private key
 */
record TlsFiles(
        @Nullable Path trusted,
        @Nullable Path chain,
        @Nullable Path key) {
    private static final String CERTIFICATES = "the path of a readable file with X.509 certificates in PEM";
    private static final String KEY = "the path of a readable file with only an unencrypted PKCS #8 key in PEM"
            + " (openssl pkcs8 -topk8 -nocrypt). otel.exporter.otlp.client.certificate must have the key's"
            + " certificate first, and then its issuers in order";

    static TlsFiles parse(OtelProperties properties) {
        Path trusted = properties
                .option("certificate", CERTIFICATES, TlsFiles::certificates)
                .orElse(null);
        Path chain = properties
                .option("client.certificate", CERTIFICATES + ", and needs otel.exporter.otlp.client.key", s -> {
                    s.require(properties.hasOption("client.key"));
                    return certificates(s);
                })
                .orElse(null);
        Path key = properties
                .option("client.key", KEY, s -> {
                    Path path = Path.of(s.value());
                    keyManager(path, Objects.requireNonNull(chain));
                    return path;
                })
                .orElse(null);
        return new TlsFiles(trusted, chain, key);
    }

    List<Path> paths() {
        return Stream.of(trusted, chain, key).filter(Objects::nonNull).toList();
    }

    /** Returns a text that changes if a file is written or replaced, also behind a symbolic link. */
    String version() throws IOException {
        List<String> versions = new ArrayList<>();
        for (Path path : paths()) {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            versions.add(file.fileKey() + " " + file.lastModifiedTime() + " " + file.size());
        }
        return String.join(",", versions);
    }

    /** Returns a client with the current content of the files. It does not reuse the connections of the given client. */
    OkHttpClient applyTo(OkHttpClient client) throws IOException, GeneralSecurityException {
        X509TrustManager trust = trusted == null ? defaultTrustManager() : trustManager(trusted);
        KeyManager[] keys = key == null || chain == null ? null : new KeyManager[] {keyManager(key, chain)};
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, new TrustManager[] {trust}, null);
        return client.newBuilder()
                .connectionSpecs(List.of(ConnectionSpec.MODERN_TLS))
                .sslSocketFactory(context.getSocketFactory(), trust)
                .build();
    }

    private static X509TrustManager defaultTrustManager() throws SSLException {
        try {
            return TlsUtil.defaultTrustManager();
        } catch (SSLException e) {
            throw new SSLException(
                    "the JVM cannot load its default trust store (" + Causes.text(e) + "); correct the system"
                            + " properties javax.net.ssl.trustStore*, or set otel.exporter.otlp.certificate",
                    e);
        }
    }

    private static Path certificates(OtelProperties.Setting setting) {
        Path path = Path.of(setting.value());
        trustManager(path);
        return path;
    }

    private static X509TrustManager trustManager(Path certificates) {
        try {
            X509TrustManager trust = TlsUtil.trustManager(Files.readAllBytes(certificates));
            if (trust.getAcceptedIssuers().length == 0) {
                throw new IOException(certificates + " has no certificate");
            }
            return trust;
        } catch (IOException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Also tests the key, because a renewal may have replaced only one of the two files so far. */
    private static X509KeyManager keyManager(Path key, Path chain) {
        try {
            X509KeyManager keys = TlsUtil.keyManager(Files.readAllBytes(key), Files.readAllBytes(chain));
            String alias = keys.chooseClientAlias(new String[] {"RSA", "EC"}, null, null);
            boolean rsa = keys.getPrivateKey(alias).getAlgorithm().equals("RSA");
            Signature signature = Signature.getInstance(rsa ? "SHA256withRSA" : "SHA256withECDSA");
            signature.initSign(keys.getPrivateKey(alias));
            byte[] signed = signature.sign();
            signature.initVerify(keys.getCertificateChain(alias)[0].getPublicKey());
            if (!signature.verify(signed)) {
                throw new GeneralSecurityException(key + " is not the key of the first certificate in " + chain);
            }
            return keys;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
