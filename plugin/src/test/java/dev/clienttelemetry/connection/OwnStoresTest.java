/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Kafka's own code loads real stores, with each format of the broker's store beside each format of the plugin's. */
@Tag("extended")
class OwnStoresTest {
    private static Stores brokers;
    private static Stores plugins;

    enum Format {
        JKS,
        PKCS12,
        /** Kafka's default type also reads PKCS12. */
        PKCS12_WITHOUT_TYPE,
        PEM_FILE,
        INLINE_PEM
    }

    @BeforeAll
    static void createStores(@TempDir Path directory) throws Exception {
        brokers = new Stores("broker", directory);
        plugins = new Stores("plugin", directory);
    }

    static List<Arguments> formats() {
        List<Arguments> pairs = new ArrayList<>();
        for (Format ofBroker : Format.values()) {
            for (Format ofPlugin : Format.values()) {
                pairs.add(Arguments.of(ofBroker, ofPlugin, PluginClient.ADMIN, ""));
                pairs.add(Arguments.of(ofBroker, ofPlugin, PluginClient.PRODUCER, "listener.name.ssl."));
            }
        }
        return pairs;
    }

    @ParameterizedTest
    @MethodSource("formats")
    void anOwnKeyStoreReplacesOnlyTheKeyStore(Format ofBroker, Format ofPlugin, PluginClient kind, String brokerPrefix)
            throws Exception {
        Map<String, String> server = broker(ofBroker, brokerPrefix);
        put(server, kind.prefix(), plugins.keyStore(ofPlugin));

        assertLoads(kind, server, plugins.certificate(), brokers.authority());
    }

    @ParameterizedTest
    @MethodSource("formats")
    void anOwnTrustStoreReplacesOnlyTheTrustStore(
            Format ofBroker, Format ofPlugin, PluginClient kind, String brokerPrefix) throws Exception {
        Map<String, String> server = broker(ofBroker, brokerPrefix);
        put(server, kind.prefix(), plugins.trustStore(ofPlugin));

        assertLoads(kind, server, brokers.certificate(), plugins.authority());
    }

    @Test
    void aTypeOrAPasswordAloneDoesNotNameAStore() throws Exception {
        Map<String, String> server = broker(Format.PKCS12_WITHOUT_TYPE, "");
        server.put("client.telemetry.admin.ssl.keystore.type", "PKCS12");
        server.put("client.telemetry.admin.ssl.truststore.password", server.remove("ssl.truststore.password"));

        assertLoads(PluginClient.ADMIN, server, brokers.certificate(), brokers.authority());
    }

    @Test
    void aLocationAloneBorrowsNothingOfTheStoreButKeepsTheOtherSslSettings() throws Exception {
        Map<String, String> server = broker(Format.JKS, "");
        server.put("ssl.keymanager.algorithm", "PKIX");
        server.put("ssl.engine.factory.class", "com.example.Factory");
        server.put("client.telemetry.admin.ssl.keystore.location", "plugin.jks");

        assertThat(ClientSettings.of(PluginClient.ADMIN, server, "id"))
                .doesNotContainKeys("ssl.keystore.type", "ssl.keystore.password", "ssl.key.password")
                .containsEntry("ssl.keymanager.algorithm", "PKIX")
                .containsEntry("ssl.engine.factory.class", "com.example.Factory");
    }

    private static Map<String, String> broker(Format format, String prefix) throws Exception {
        Map<String, String> server =
                new HashMap<>(Map.of("listeners", "SSL://localhost:9093", "inter.broker.listener.name", "SSL"));
        put(server, prefix, brokers.keyStore(format));
        put(server, prefix, brokers.trustStore(format));
        return server;
    }

    private static void put(Map<String, String> server, String prefix, Map<String, String> store) {
        store.forEach((key, value) -> server.put(prefix + key, value));
    }

    private static void assertLoads(
            PluginClient kind, Map<String, String> server, Certificate presented, Certificate trusted)
            throws GeneralSecurityException {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(
                    kind.parse(ClientSettings.check(kind, server, "id")).values());

            assertThat(factory.keystore().getCertificateAlias(presented))
                    .as("the presented certificate")
                    .isNotNull();
            assertThat(factory.truststore().getCertificateAlias(trusted))
                    .as("the trusted authority")
                    .isNotNull();
        }
    }

    /** The stores of one party, which has its own authority and its own passwords. */
    private static final class Stores {
        private final String name;
        private final String password;
        private final Path directory;
        private final Certificates certificates;
        private final Certificates.Identity identity;
        private final KeyStore issued;

        Stores(String name, Path parent) throws IOException, GeneralSecurityException {
            this.name = name;
            password = name + "-store";
            directory = Files.createDirectory(parent.resolve(name));
            certificates = new Certificates(directory);
            identity = certificates.issue(name);
            issued = KeyStore.getInstance(identity.keyStore().toFile(), certificates.password());
            writeStores("JKS", name + "-key");
            writeStores("PKCS12", password);
            Files.writeString(
                    directory.resolve("key.PEM"),
                    Files.readString(identity.key()) + Files.readString(identity.certificate()));
        }

        Certificate certificate() throws GeneralSecurityException {
            return issued.getCertificate(name);
        }

        Certificate authority() throws GeneralSecurityException {
            return issued.getCertificateChain(name)[1];
        }

        Map<String, String> keyStore(Format format) throws IOException {
            return switch (format) {
                case JKS ->
                    Map.of(
                            "ssl.keystore.type",
                            "JKS",
                            "ssl.keystore.location",
                            file("key.JKS"),
                            "ssl.keystore.password",
                            password,
                            "ssl.key.password",
                            name + "-key");
                case PKCS12 ->
                    Map.of(
                            "ssl.keystore.type",
                            "PKCS12",
                            "ssl.keystore.location",
                            file("key.PKCS12"),
                            "ssl.keystore.password",
                            password);
                case PKCS12_WITHOUT_TYPE ->
                    Map.of("ssl.keystore.location", file("key.PKCS12"), "ssl.keystore.password", password);
                case PEM_FILE -> Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", file("key.PEM"));
                case INLINE_PEM ->
                    Map.of(
                            "ssl.keystore.type",
                            "PEM",
                            "ssl.keystore.key",
                            Files.readString(identity.key()),
                            "ssl.keystore.certificate.chain",
                            Files.readString(identity.certificate()));
            };
        }

        Map<String, String> trustStore(Format format) throws IOException {
            Path pem = certificates.authorityPem();
            return switch (format) {
                case JKS -> Map.of("ssl.truststore.location", file("trust.JKS"));
                case PKCS12 ->
                    Map.of(
                            "ssl.truststore.type",
                            "PKCS12",
                            "ssl.truststore.location",
                            file("trust.PKCS12"),
                            "ssl.truststore.password",
                            password);
                case PKCS12_WITHOUT_TYPE ->
                    Map.of("ssl.truststore.location", file("trust.PKCS12"), "ssl.truststore.password", password);
                case PEM_FILE -> Map.of("ssl.truststore.type", "PEM", "ssl.truststore.location", pem.toString());
                case INLINE_PEM ->
                    Map.of("ssl.truststore.type", "PEM", "ssl.truststore.certificates", Files.readString(pem));
            };
        }

        private void writeStores(String type, String keyPassword) throws IOException, GeneralSecurityException {
            KeyStore keys = KeyStore.getInstance(type);
            keys.load(null, null);
            keys.setKeyEntry(
                    name,
                    issued.getKey(name, certificates.password()),
                    keyPassword.toCharArray(),
                    issued.getCertificateChain(name));
            write(keys, "key." + type);

            KeyStore trusted = KeyStore.getInstance(type);
            trusted.load(null, null);
            trusted.setCertificateEntry("authority", authority());
            write(trusted, "trust." + type);
        }

        private void write(KeyStore store, String file) throws IOException, GeneralSecurityException {
            try (OutputStream out = Files.newOutputStream(directory.resolve(file))) {
                store.store(out, password.toCharArray());
            }
        }

        private String file(String file) {
            return directory.resolve(file).toString();
        }
    }
}
