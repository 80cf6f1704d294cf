/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.export.topic.TopicExporter;
import dev.clienttelemetry.export.topic.TopicSettings;
import dev.clienttelemetry.metrics.ServiceIdentity;
import dev.clienttelemetry.testing.broker.TlsListener;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The error for a store with a missing setting names that setting, and a real handshake succeeds once it is set. */
@Tag("extended")
class IncompleteStoresTest {
    private static final String KEY_STORE = "ssl.keystore.location";
    private static final String TRUST_STORE = "ssl.truststore.location";
    private static final String KEY_PASSWORD = "key-s3cret";

    @TempDir
    private static Path directory;

    private static Certificates authority;
    private static Certificates.Identity identity;
    private static String password;

    @BeforeAll
    static void createStores() throws Exception {
        authority = new Certificates(directory);
        password = new String(authority.password());
        identity = authority.issue("plugin");
        authority.issue("broker");
        authority.trustStore();
        authority.authorityPem();
        Files.writeString(
                directory.resolve("both.pem"),
                Files.readString(identity.key()) + Files.readString(identity.certificate()));

        KeyStore issued = KeyStore.getInstance(identity.keyStore().toFile(), authority.password());
        KeyStore keys = KeyStore.getInstance("JKS");
        keys.load(null, null);
        keys.setKeyEntry(
                "plugin",
                issued.getKey("plugin", authority.password()),
                KEY_PASSWORD.toCharArray(),
                issued.getCertificateChain("plugin"));
        write(keys, "plugin.jks");

        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", issued.getCertificateChain("plugin")[1]);
        write(trusted, "trust.jks");
        writeTrustStoreWithoutPassword();
    }

    private static void write(KeyStore store, String name) throws Exception {
        try (OutputStream out = Files.newOutputStream(directory.resolve(name))) {
            store.store(out, authority.password());
        }
    }

    /** Writes the format of the JDK's cacerts, which JDK 17 can select only with system properties. */
    private static void writeTrustStoreWithoutPassword() throws Exception {
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-J-Dkeystore.pkcs12.certProtectionAlgorithm=NONE",
                        "-J-Dkeystore.pkcs12.macAlgorithm=NONE",
                        "-importcert",
                        "-noprompt",
                        "-storepass",
                        "unused",
                        "-file",
                        file("authority.pem"),
                        "-keystore",
                        file("cacerts"))
                .start();
        assertThat(keytool.waitFor()).isZero();
    }

    static Stream<Arguments> incompleteStores() throws Exception {
        String key = Files.readString(identity.key());
        String chain = Files.readString(identity.certificate());
        return Stream.of(
                Arguments.of("ssl.keystore.password", password, Map.of(KEY_STORE, file("plugin.p12"))),
                Arguments.of(
                        "ssl.key.password",
                        KEY_PASSWORD,
                        Map.of(KEY_STORE, file("plugin.jks"), "ssl.keystore.password", password)),
                Arguments.of("ssl.keystore.type", "PEM", Map.of(KEY_STORE, file("both.pem"))),
                Arguments.of(
                        "ssl.keystore.type",
                        "PEM",
                        Map.of("ssl.keystore.key", key, "ssl.keystore.certificate.chain", chain)),
                Arguments.of(
                        "ssl.keystore.certificate.chain",
                        chain,
                        Map.of("ssl.keystore.key", key, "ssl.keystore.type", "PEM")),
                Arguments.of(
                        "ssl.keystore.key",
                        key,
                        Map.of("ssl.keystore.certificate.chain", chain, "ssl.keystore.type", "PEM")),
                Arguments.of("ssl.truststore.password", password, Map.of(TRUST_STORE, file("trust.p12"))),
                Arguments.of(
                        "ssl.truststore.password",
                        password,
                        Map.of(TRUST_STORE, file("trust.p12"), "ssl.truststore.type", "pkcs12")),
                Arguments.of("ssl.truststore.type", "PEM", Map.of(TRUST_STORE, file("authority.pem"))),
                Arguments.of("ssl.truststore.type", "PEM", Map.of("ssl.truststore.certificates", chain)));
    }

    @ParameterizedTest(name = "[{index}] {0}")
    @MethodSource("incompleteStores")
    void theErrorNamesTheMissingKey(String missing, String value, Map<String, String> own) throws Exception {
        assertThat(adminFailure(own))
                .contains("client.telemetry.admin." + missing)
                .doesNotContain(password, "BEGIN", "\n");
        assertThat(topicFailure(own))
                .contains("client.telemetry.producer." + missing)
                .doesNotContain(password, "BEGIN", "advertised.listeners");

        Map<String, String> completed = new HashMap<>(own);
        completed.put(missing, value);

        assertHandshake(completed);
    }

    @Test
    void oneErrorCoversBothStores() {
        assertThat(adminFailure(Map.of(
                        KEY_STORE,
                        file("plugin.p12"),
                        TRUST_STORE,
                        file("authority.pem"),
                        "ssl.truststore.password",
                        password)))
                .contains("Set client.telemetry.admin.ssl.keystore.password")
                .contains("Set client.telemetry.admin.ssl.truststore.type to PEM")
                .contains("remove client.telemetry.admin.ssl.truststore.password");
    }

    @Test
    void aLocationFromAConfigProviderIsChecked() throws Exception {
        Path values = Files.writeString(directory.resolve("values"), "path=" + file("trust.p12"));
        Map<String, String> own = Map.of(
                "config.providers",
                "file",
                "config.providers.file.class",
                FileConfigProvider.class.getName(),
                TRUST_STORE,
                "${file:" + values + ":path}");

        assertThat(adminFailure(own)).contains("Set client.telemetry.admin.ssl.truststore.password");
    }

    @Test
    void otherMistakesAreNotBlamedOnAMissingKey() {
        assertThat(adminFailure(Map.of(TRUST_STORE, file("missing.p12"))))
                .contains(file("missing.p12"))
                .doesNotContain("Set ");
        assertThat(adminFailure(Map.of(KEY_STORE, file("plugin.jks"), "ssl.keystore.password", "wrong")))
                .contains(file("plugin.jks"))
                .doesNotContain("Set ");
    }

    static Stream<Map<String, String>> healthyStores() {
        return Stream.of(
                Map.of(),
                Map.of(TRUST_STORE, file("trust.jks")),
                Map.of(TRUST_STORE, file("cacerts")),
                Map.of(TRUST_STORE, file("cacerts"), "ssl.truststore.type", "PKCS12"),
                Map.of(
                        TRUST_STORE,
                        file("trust.p12"),
                        "ssl.engine.factory.class",
                        FactoryWithPassword.class.getName()));
    }

    @ParameterizedTest
    @MethodSource("healthyStores")
    void aStoreThatNeedsNoFurtherSettingWorks(Map<String, String> own) throws Exception {
        assertHandshake(own);
    }

    @Test
    void theStoresOfAClientWithoutTlsAreIgnored() {
        assertThat(catchThrowable(() -> admin(
                                Map.of("security.protocol", "PLAINTEXT", TRUST_STORE, file("trust.p12")), "localhost:1")
                        .close(Duration.ZERO)))
                .isNull();
    }

    /** Gets the trust store's password from elsewhere than the settings. */
    public static final class FactoryWithPassword extends DefaultSslEngineFactory {
        @Override
        public void configure(Map<String, ?> settings) {
            Map<String, Object> completed = new HashMap<>(settings);
            completed.put("ssl.truststore.password", new Password(password));
            super.configure(completed);
        }
    }

    private static void assertHandshake(Map<String, String> own) throws Exception {
        try (TlsListener listener = new TlsListener(authority.mutualTls().context())) {
            Admin admin = admin(own, listener.address());
            try {
                await().until(() -> listener.handshakes() > 0);
            } finally {
                admin.close(Duration.ZERO);
            }
        }
    }

    private static String adminFailure(Map<String, String> own) {
        Throwable failure = catchThrowable(() -> admin(own, "localhost:1").close(Duration.ZERO));
        assertThat(failure).isInstanceOf(ClientCreationException.class);
        return failure.getMessage();
    }

    private static String topicFailure(Map<String, String> own) {
        Map<String, Object> producer =
                TopicSettings.producer(settings(PluginClient.PRODUCER, own, "localhost:1"), 64 << 20);
        try (CapturedLog log = new CapturedLog();
                TopicExporter exporter =
                        TopicExporter.open(new TopicSettings("telemetry", true, 1, 1, -1, -1, producer), () -> null)) {
            exporter.start(new ServiceIdentity("cluster", "1", "1", Map.of(), Map.of()));
            await().until(() -> !log.lines("Topic telemetry").isEmpty());
            return log.lines("Topic telemetry").get(0);
        }
    }

    private static Admin admin(Map<String, String> own, String address) {
        return new KafkaClients(PluginClient.ADMIN).admin(settings(PluginClient.ADMIN, own, address));
    }

    private static Map<String, Object> settings(PluginClient kind, Map<String, String> own, String address) {
        Map<String, String> broker = new HashMap<>();
        broker.put("listeners", "SSL://" + address);
        broker.put("inter.broker.listener.name", "SSL");
        broker.put(KEY_STORE, file("broker.p12"));
        broker.put("ssl.keystore.password", password);
        broker.put(TRUST_STORE, file("trust.p12"));
        broker.put("ssl.truststore.password", password);
        own.forEach((key, value) -> broker.put(kind.prefix() + key, value));
        // The broker calls this method at startup, which an incomplete store must not prevent.
        return ClientSettings.check(kind, broker, "stores");
    }

    private static String file(String name) {
        return directory.resolve(name).toString();
    }
}
