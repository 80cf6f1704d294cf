/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import static dev.clienttelemetry.core.connection.SslStore.KEY_STORE;
import static dev.clienttelemetry.core.connection.SslStore.TRUST_STORE;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Finds a key store or trust store whose type or password is missing. Kafka's errors do not name these keys, and without
 * its password, a PKCS12 trust store loads as an empty store, so that the client only times out. The check reports only
 * settings with which no handshake can succeed, and leaves every other mistake to Kafka's client. Thread-safe.
 */
public final class StoreCheck {
    /** The JDK reads both of these formats with either type. Kafka's default is JKS. */
    private static final Set<String> JDK_TYPES = Set.of("JKS", "PKCS12");

    private static final String JDK_TLS_PROVIDER = "SunJSSE";

    private final ClientDescription client;
    private final Map<String, ?> settings;

    /**
     * Creates a check.
     *
     * @param settings the client's settings as Kafka has parsed them, including the defaults
     */
    public StoreCheck(ClientDescription client, Map<String, ?> settings) {
        this.client = client;
        this.settings = settings;
    }

    /** Reads the files of both stores, and returns one line that names the missing keys, if there are any. */
    public Optional<String> findMissingSettings() {
        // Custom code may ignore the stores, or read them differently.
        if (!client.usesTls() || isSet("ssl.engine.factory.class") || isSet("security.providers")) {
            return Optional.empty();
        }
        List<String> problems = new ArrayList<>();
        missingPemType(KEY_STORE).or(this::missingKeyStorePassword).ifPresent(problems::add);
        missingPemType(TRUST_STORE).or(this::missingTrustStorePassword).ifPresent(problems::add);
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", problems));
    }

    private Optional<String> missingPemType(SslStore store) {
        if (!hasJdkType(store)) {
            return Optional.empty();
        }
        Optional<String> inline = store.inline().stream().filter(this::isSet).findFirst();
        if (inline.isEmpty() && !isPemFile(store)) {
            return Optional.empty();
        }
        // Kafka rejects a password for a PEM store.
        String removePassword = isSet(store.password()) ? ", and remove " + client.nameOf(store.password()) : "";
        return Optional.of("The store in " + client.nameOf(inline.orElse(store.location()))
                + " is in PEM format, but its type is " + text(store.type()) + ". Set " + client.nameOf(store.type())
                + " to PEM" + removePassword + ".");
    }

    private Optional<String> missingKeyStorePassword() {
        if (!isFileWithoutPassword(KEY_STORE) || text(KEY_STORE.type()).equalsIgnoreCase("PEM")) {
            return Optional.empty();
        }
        return Optional.of("The store in " + client.nameOf(KEY_STORE.location()) + " needs a password. Set "
                + client.nameOf(KEY_STORE.password()) + ".");
    }

    private Optional<String> missingTrustStorePassword() {
        if (!isFileWithoutPassword(TRUST_STORE) || !hasJdkType(TRUST_STORE) || !trustsNothingWithoutPassword()) {
            return Optional.empty();
        }
        return Optional.of("The store in " + client.nameOf(TRUST_STORE.location())
                + " has no certificate that can be read without a password. Set "
                + client.nameOf(TRUST_STORE.password()) + ", or add the brokers' CA if the store is empty.");
    }

    private boolean isPemFile(SslStore store) {
        if (!isSet(store.location())) {
            return false;
        }
        try {
            String content = new String(read(store), StandardCharsets.ISO_8859_1);
            boolean binary = content.indexOf('\0') >= 0;
            return !binary && content.contains("-----BEGIN ");
        } catch (IOException | InvalidPathException reportedByKafka) {
            return false;
        }
    }

    private boolean trustsNothingWithoutPassword() {
        try {
            KeyStore store = KeyStore.getInstance(text(TRUST_STORE.type()));
            store.load(new ByteArrayInputStream(read(TRUST_STORE)), /* password= */ null);
            TrustManagerFactory factory = TrustManagerFactory.getInstance(text("ssl.trustmanager.algorithm"));
            if (!factory.getProvider().getName().equals(JDK_TLS_PROVIDER)) {
                // Another provider may get its certificates from elsewhere.
                return false;
            }
            factory.init(store);
            return factory.getTrustManagers()[0] instanceof X509TrustManager trusted
                    && trusted.getAcceptedIssuers().length == 0;
        } catch (IOException | InvalidPathException | GeneralSecurityException reportedByKafka) {
            return false;
        }
    }

    private byte[] read(SslStore store) throws IOException {
        return FileContent.of(Path.of(text(store.location()))).bytes();
    }

    private boolean isFileWithoutPassword(SslStore store) {
        return !text(store.location()).isEmpty() && !isSet(store.password());
    }

    private boolean hasJdkType(SslStore store) {
        return JDK_TYPES.contains(text(store.type()).toUpperCase(Locale.ROOT));
    }

    private boolean isSet(String key) {
        return settings.get(key) != null;
    }

    private String text(String key) {
        return Objects.toString(settings.get(key), "");
    }
}
