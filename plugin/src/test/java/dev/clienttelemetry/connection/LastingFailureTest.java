/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.export.topic.MockTopic;
import dev.clienttelemetry.export.topic.TopicExporter;
import dev.clienttelemetry.export.topic.TopicSettings;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.subscription.SubscriptionSynchronizer;
import dev.clienttelemetry.subscription.SynchronizerSettings;
import dev.clienttelemetry.testing.broker.CannedListener;
import dev.clienttelemetry.testing.broker.CannedListener.Response;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what the synchronizer and the topic exporter cost the broker while their real Kafka clients keep failing. */
@Tag("extended")
class LastingFailureTest {
    private static final String CLIENT_ID = "lasting-failure";
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    @TempDir
    private Path directory;

    private final CapturedLog log = new CapturedLog();
    private CannedListener listener;
    private TokenEndpoint tokens;
    private AutoCloseable plugin;

    @BeforeEach
    void open() throws IOException {
        listener = new CannedListener(Response.NONE);
        tokens = new TokenEndpoint();
        System.setProperty(ALLOWED_URLS, tokens.url());
    }

    @AfterEach
    void close() throws Exception {
        tokens.close();
        plugin.close();
        listener.close();
        log.close();
        System.clearProperty(ALLOWED_URLS);
    }

    @ParameterizedTest
    @EnumSource
    void aClusterThatIsDownBehindAProxyDoesNotFloodTheLog(PluginClient kind) throws Exception {
        try (CapturedLog kafka = new CapturedLog("org.apache.kafka.clients")) {
            start(kind, Map.of());

            await().until(() -> listener.requests(CLIENT_ID) >= 3);

            List<String> lines = kafka.lines("clientId=" + CLIENT_ID);
            assertThat(lines).isNotEmpty().noneMatch(line -> line.contains("Rebootstrapping"));
            assertThat((long) lines.size()).isLessThan(5 * listener.requests(CLIENT_ID));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ADMIN, TLS_ALERT, security.protocol",
        "ADMIN, HTTP, bootstrap.servers",
        "PRODUCER, TLS_ALERT, security.protocol",
        "PRODUCER, HTTP, bootstrap.servers"
    })
    void noClientConnectsToAPortUntilItSpeaksKafkasProtocol(PluginClient kind, Response response, String setting)
            throws Exception {
        listener.respondWith(response);

        start(kind, Map.of("bootstrap.servers", "localhost:1," + listener.address()));

        await().until(() -> !log.lines(kind.prefix() + setting).isEmpty() || listener.requests(CLIENT_ID) > 0);
        assertThat(listener.requests(CLIENT_ID)).isZero();
        assertThat(log.lines(kind.prefix() + setting))
                .singleElement()
                .asString()
                .startsWith("WARN");

        listener.respondWith(Response.KAFKA);
        await().until(() -> listener.requests(CLIENT_ID) > 0);
    }

    @ParameterizedTest
    @CsvSource({"ADMIN, Kafka", "ADMIN, Strimzi", "PRODUCER, Kafka", "PRODUCER, Strimzi"})
    void theBrokerLogsInWhileThePluginsTokenRequestIsUnanswered(PluginClient kind, String handler) throws Exception {
        tokens.state = TokenEndpoint.State.HANGS;
        Map<String, String> settings = tokens.login(handler);
        settings.put("sasl.login.read.timeout.ms", "3600000");
        start(kind, settings);
        await().until(() -> !tokens.unanswered.isEmpty());

        completes(LastingFailureTest::logInAsTheBroker);

        tokens.state = TokenEndpoint.State.DISCONNECTS;
        tokens.unanswered.forEach(HttpExchange::close);
        await().untilAsserted(() ->
                assertThat(log.lines("WARN")).anyMatch(line -> line.contains("Cannot obtain an OAuth token")));
        tokens.state = TokenEndpoint.State.HEALTHY;
        await().until(() -> listener.requests(CLIENT_ID) > 0);
        assertThat(log.lines("s3cret")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ADMIN, Kafka", "ADMIN, Strimzi", "PRODUCER, Kafka", "PRODUCER, Strimzi"})
    void theWarningOmitsCredentialsThatTheTokenEndpointRepeats(PluginClient kind, String handler) throws Exception {
        tokens.state = TokenEndpoint.State.REJECTS;

        start(kind, tokens.login(handler));

        await().until(() -> !log.lines("invalid_client").isEmpty());
        assertThat(log.lines("s3cret")).isEmpty();
        assertThat(log.lines("invalid_client").get(0)).contains("WARN", "Cannot obtain an OAuth token", " 401 ");
    }

    @Test
    void aFailedLoginDoesNotRepeatItsRequestWithStackTraces() throws Exception {
        tokens.state = TokenEndpoint.State.DISCONNECTS;
        try (CapturedLog kafka = new CapturedLog("org.apache.kafka.common.security")) {
            start(PluginClient.ADMIN, tokens.login("Kafka"));

            await().until(() -> !log.lines("Cannot obtain an OAuth token").isEmpty());

            assertThat(kafka.lines("retry attempt")).isNotEmpty().allMatch(line -> line.contains("retry attempt 1 "));
        }
    }

    /** The token is valid for an hour, so only a new login requests another one. */
    @ParameterizedTest
    @CsvSource({"Kafka", "Strimzi"})
    void theNextAdminClientDoesNotInheritTheTokenOfAFailedOne(String handler) throws Exception {
        Map<String, String> settings = tokens.login(handler);
        settings.put("request.timeout.ms", "200");
        settings.put("default.api.timeout.ms", "200");

        start(PluginClient.ADMIN, settings);

        await().until(() -> tokens.issued.get() > 1);
    }

    @Test
    void anUnansweredRefreshReleasesTheLockThatTheBrokersRefreshNeeds() throws Exception {
        startWithUnansweredRefresh(tokens.login("Kafka"));

        completes(() -> {
            synchronized (OAuthBearerRefreshingLogin.class) {
                logInAsTheBroker();
            }
        });
    }

    private void startWithUnansweredRefresh(Map<String, String> settings) throws IOException {
        // The token is refreshed after half of its lifetime, but only if it has not expired during the login.
        tokens.lifetimeSeconds = 12;
        settings.put("sasl.login.refresh.window.factor", "0.5");
        start(PluginClient.ADMIN, settings);
        await().until(() -> tokens.issued.get() > 0);
        tokens.state = TokenEndpoint.State.HANGS;
        await().until(() -> !tokens.unanswered.isEmpty());
        tokens.state = TokenEndpoint.State.HEALTHY;
    }

    /** Takes Kafka's lock for logins, as each new replica fetcher on a SASL listener does. */
    private static void logInAsTheBroker() {
        Admin.create(Map.of(
                        "bootstrap.servers", "localhost:1",
                        "security.protocol", "SASL_PLAINTEXT",
                        "sasl.mechanism", "PLAIN",
                        "sasl.jaas.config", PlainLoginModule.class.getName() + " required username=a password=b;"))
                .close(Duration.ZERO);
    }

    private static void completes(Runnable action) throws Exception {
        FutureTask<Void> task = new FutureTask<>(action, null);
        new Thread(task, "broker").start();
        await().until(task::isDone);
        task.get();
    }

    private void start(PluginClient kind, Map<String, String> settings) throws IOException {
        Map<String, String> broker = new HashMap<>();
        broker.put("listeners", "PLAINTEXT://" + listener.address());
        broker.put(kind.prefix() + "client.id", CLIENT_ID);
        settings.forEach((key, value) -> broker.put(kind.prefix() + key, value));
        if (kind == PluginClient.ADMIN) {
            Path file = Files.writeString(directory.resolve("s.yaml"), "subscriptions: [{name: a, metrics: [x]}]\n");
            SubscriptionSynchronizer synchronizer = SubscriptionSynchronizer.create(
                    new SynchronizerSettings(null, file.toString(), false, 100, IncludedMetrics.DEFAULT, broker),
                    System::nanoTime);
            plugin = synchronizer;
            synchronizer.start("1", null, new TelemetryMetrics(), () -> 0);
        } else {
            Map<String, Object> producer = TopicSettings.producer(ClientSettings.of(kind, broker, CLIENT_ID), 1 << 20);
            TopicExporter exporter =
                    TopicExporter.open(new TopicSettings("t", true, 1, 1, -1, -1, producer), () -> null);
            plugin = exporter::close;
            exporter.start(MockTopic.HOST);
        }
    }
}
