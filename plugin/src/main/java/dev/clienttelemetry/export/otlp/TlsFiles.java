/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.connection.FileContent;
import dev.clienttelemetry.core.connection.KeyPairs;
import dev.clienttelemetry.core.message.ExceptionText;
import io.opentelemetry.exporter.internal.TlsUtil;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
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
 * The PEM files for the OTLP endpoint. They may be renewed at any time. A file that an environment variable or a system
 * property names may be invalid when the plugin starts. Such a file is ignored until it becomes valid.
 *
 * @param trusted the certificates to trust instead of the JVM's
 * @param chain the client's certificate chain
 * @param key the client's private key
 * @param usesTrusted whether {@code trusted} is set and has been valid at some time
 * @param usesKey whether {@code key} and {@code chain} are set and have been valid at some time
 */
record TlsFiles(
        @Nullable Path trusted,
        @Nullable Path chain,
        @Nullable Path key,
        boolean usesTrusted,
        boolean usesKey) {
    private static final String CERTIFICATES = "the path of a readable file with X.509 certificates in PEM";
    private static final String KEY = "the path of a readable file with only an unencrypted PKCS #8 key in PEM, as"
            + " 'openssl pkcs8 -topk8 -nocrypt -in FILE -out NEW_FILE' writes it. otel.exporter.otlp.client.certificate"
            + " must contain the key's certificate first, followed by its issuers in order";

    static TlsFiles parse(OtelProperties properties) {
        Optional<Path> validTrusted = properties.option("certificate", CERTIFICATES, TlsFiles::certificates);
        Path chain = properties
                .option("client.certificate", CERTIFICATES + ", and needs otel.exporter.otlp.client.key", s -> {
                    s.require(properties.path("client.key") != null);
                    return certificates(s);
                })
                .orElse(properties.path("client.certificate"));
        Optional<Path> validKey = properties.option("client.key", KEY, s -> {
            Path path = Path.of(s.value());
            keyManager(FileContent.of(path), FileContent.of(Objects.requireNonNull(chain)));
            return path;
        });
        return new TlsFiles(
                validTrusted.orElse(properties.path("certificate")),
                chain,
                validKey.orElse(properties.path("client.key")),
                validTrusted.isPresent(),
                validKey.isPresent());
    }

    /** Returns a copy that also uses the files that were ignored so far but have since become valid. */
    TlsFiles rechecked(Function<Path, FileContent> files) {
        return new TlsFiles(
                trusted,
                chain,
                key,
                usesTrusted || (trusted != null && isValid(() -> trustManager(files.apply(trusted)))),
                usesKey
                        || (key != null
                                && chain != null
                                && isValid(() -> keyManager(files.apply(key), files.apply(chain)))));
    }

    private static boolean isValid(Runnable load) {
        try {
            load.run();
            return true;
        } catch (RuntimeException invalid) {
            return false;
        }
    }

    /** Returns the files in use. The value of an ignored setting must not be logged, because it may be a key itself. */
    List<Path> paths() {
        return Stream.of(usesTrusted ? trusted : null, usesKey ? chain : null, usesKey ? key : null)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns all files, including those that are ignored until they become valid. */
    List<Path> watched() {
        return Stream.of(trusted, chain, key).filter(Objects::nonNull).toList();
    }

    /** Returns a client with this content of the files. It does not reuse the connections of the given client. */
    OkHttpClient applyTo(OkHttpClient client, Function<Path, FileContent> files) throws IOException {
        X509TrustManager trust =
                trusted == null || !usesTrusted ? defaultTrustManager() : trustManager(files.apply(trusted));
        KeyManager[] keys = key == null || chain == null || !usesKey
                ? null
                : new KeyManager[] {keyManager(files.apply(key), files.apply(chain))};
        SSLContext context;
        try {
            context = SSLContext.getInstance("TLS");
            context.init(keys, new TrustManager[] {trust}, null);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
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
                    "the JVM cannot load its default trust store (" + ExceptionText.text(e) + "); correct the system"
                            + " properties javax.net.ssl.trustStore*, or set otel.exporter.otlp.certificate",
                    e);
        }
    }

    private static Path certificates(OtelProperties.Setting setting) {
        Path path = Path.of(setting.value());
        trustManager(FileContent.of(path));
        return path;
    }

    private static X509TrustManager trustManager(FileContent certificates) {
        try {
            X509TrustManager trust = TlsUtil.trustManager(certificates.bytes());
            if (trust.getAcceptedIssuers().length == 0) {
                throw new IOException(certificates.path() + " has no certificate");
            }
            return trust;
        } catch (IOException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static X509KeyManager keyManager(FileContent key, FileContent chain) {
        try {
            X509KeyManager keys = TlsUtil.keyManager(key.bytes(), chain.bytes());
            String alias = keys.chooseClientAlias(new String[] {"RSA", "EC"}, null, null);
            if (!KeyPairs.match(keys.getPrivateKey(alias), keys.getCertificateChain(alias)[0].getPublicKey())) {
                throw new IOException(key.path() + " is not the key of the first certificate in " + chain.path());
            }
            return keys;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
