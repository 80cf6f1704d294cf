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
import dev.clienttelemetry.testing.receiver.ReceiverTls;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's real clients connect to a TLS listener that requires a valid client certificate. */
@Tag("extended")
class ExpiredKeyStoreTest {
    private static final Instant EXPIRY = Instant.parse("2020-01-02T03:04:05Z");
    private static final String ALERT = "Received fatal alert";

    @TempDir
    private Path directory;

    private Certificates authority;
    private Path expired;
    private TlsListener listener;

    @BeforeEach
    void listen() throws Exception {
        authority = new Certificates(directory);
        expired = authority.keyStoreThatExpires("old", EXPIRY);
        listener = new TlsListener(authority.mutualTls().context());
    }

    @AfterEach
    void close() throws IOException {
        listener.close();
    }

    @Test
    void theAdminClientsFailureNamesTheKeyStoreAndItsExpiry() throws Exception {
        assertThat(adminFailure(expired, authority.trustStore()))
                .contains(ALERT)
                .contains("key store " + expired + " expired at " + EXPIRY, "dynamic SSL settings")
                .doesNotContain("truststore");
    }

    @Test
    void theTopicExporterLogsTheKeyStoreAndItsExpiry() throws Exception {
        assertThat(topicFailure(expired))
                .contains("WARN", ALERT, "key store " + expired + " expired at " + EXPIRY)
                .contains("client.telemetry.producer.ssl.keystore.location");
    }

    @Test
    void theRealErrorIsLoggedWhetherOrNotTheKeyStoreAlsoHasAnExpiredAlias() throws Exception {
        Path stranger = new Certificates(Files.createDirectory(directory.resolve("other")))
                .issue("stranger")
                .keyStore();
        assertThat(topicFailure(stranger)).contains(ALERT).doesNotContain("expired");

        KeyStore.ProtectionParameter password = new KeyStore.PasswordProtection(authority.password());
        KeyStore old = KeyStore.getInstance(expired.toFile(), authority.password());
        KeyStore both = KeyStore.getInstance(stranger.toFile(), authority.password());
        both.setEntry("expired", old.getEntry(old.aliases().nextElement(), password), password);
        try (OutputStream out = Files.newOutputStream(stranger)) {
            both.store(out, authority.password());
        }

        assertThat(List.of(topicFailure(stranger), adminFailure(stranger, authority.trustStore())))
                .allSatisfy(text -> assertThat(text).contains(ALERT, "possibly because"));
    }

    @Test
    void otherFailuresAreNotBlamedOnAnExpiry() throws Exception {
        Certificates other = new Certificates(Files.createDirectory(directory.resolve("other")));

        assertThat(adminFailure(expired, other.trustStore()))
                .as("the client does not trust the broker")
                .contains("ssl.truststore.location")
                .doesNotContain("key store");
        assertThat(adminFailure(other.issue("stranger").keyStore(), authority.trustStore()))
                .as("the broker does not trust the client")
                .contains("client certificate")
                .doesNotContain("key store");
    }

    @ParameterizedTest
    @CsvSource({"2020-01-02T03:04:05Z, has expired", "2120-01-02T03:04:05Z, is not valid yet"})
    void theDatesOfTheBrokersCertificateAreNotBlamedOnTheClientsStores(Instant expiry, String problem)
            throws Exception {
        Path ofBroker = authority.keyStoreThatExpires("broker", expiry);
        KeyStore keys = KeyStore.getInstance(ofBroker.toFile(), authority.password());
        listener.close();
        listener =
                new TlsListener(ReceiverTls.server(keys, authority.password()).context());

        assertThat(List.of(topicFailure(ofBroker), adminFailure(ofBroker, authority.trustStore())))
                .allSatisfy(text -> assertThat(text)
                        .contains("A broker's certificate", problem)
                        .doesNotContain("truststore", "keystore"));
    }

    private String topicFailure(Path keyStore) throws IOException {
        Map<String, Object> producer =
                TopicSettings.producer(settings(PluginClient.PRODUCER, keyStore, authority.trustStore()), 64 << 20);
        try (CapturedLog log = new CapturedLog();
                TopicExporter exporter =
                        TopicExporter.open(new TopicSettings("telemetry", true, 1, 1, -1, -1, producer), () -> null)) {
            exporter.start(new ServiceIdentity("cluster", "1", "1", Map.of(), Map.of()));

            await().atMost(Duration.ofSeconds(60))
                    .until(() -> !log.lines("Topic telemetry").isEmpty());

            List<String> lines = log.lines("Cannot write to the topic telemetry");
            assertThat(lines).hasSize(1);
            return lines.get(0);
        }
    }

    private String adminFailure(Path keyStore, Path trustStore) {
        Map<String, Object> settings = settings(PluginClient.ADMIN, keyStore, trustStore);
        try (Admin admin = Admin.create(settings)) {
            Throwable failure =
                    catchThrowable(() -> admin.describeCluster().nodes().get());
            assertThat(failure).hasCauseInstanceOf(SslAuthenticationException.class);
            return ClientSettings.failure(PluginClient.ADMIN, settings).probeAndExplain(failure);
        }
    }

    private Map<String, Object> settings(PluginClient kind, Path keyStore, Path trustStore) {
        String password = new String(authority.password());
        Map<String, String> broker = Map.of(
                "listeners",
                "SSL://" + listener.address(),
                "inter.broker.listener.name",
                "SSL",
                "ssl.keystore.location",
                keyStore.toString(),
                "ssl.keystore.password",
                password,
                "ssl.truststore.location",
                trustStore.toString(),
                "ssl.truststore.password",
                password);
        return ClientSettings.of(kind, broker, "expiry");
    }
}
