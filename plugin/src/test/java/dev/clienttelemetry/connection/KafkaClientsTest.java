/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.CannedListener;
import dev.clienttelemetry.testing.broker.CannedListener.Response;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.logging.log4j.Level;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaClientsTest {
    private static final List<String> EVENTS = new CopyOnWriteArrayList<>();

    private final KafkaClients clients = new KafkaClients(PluginClient.ADMIN);
    private final Map<String, Object> settings = new HashMap<>(Map.of(
            "bootstrap.servers", "localhost:1",
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.kerberos.service.name", "kafka",
            "sasl.jaas.config", RecordingModule.class.getName() + " required;"));

    @TempDir
    private Path directory;

    /** Stands for a module that calls a KDC or a token endpoint. */
    public static final class RecordingModule extends PlainLoginModule {
        @Override
        public boolean login() {
            EVENTS.add(Thread.holdsLock(LoginManager.class) ? "login under the lock" : "login");
            return true;
        }
    }

    /** Stands for an operator's own login class. */
    public static final class RecordingLogin extends DefaultLogin {
        @Override
        public void close() {
            EVENTS.add(Thread.holdsLock(LoginManager.class) ? "close under the lock" : "close");
        }
    }

    @BeforeEach
    void forgetEvents() {
        EVENTS.clear();
    }

    @ParameterizedTest
    @CsvSource({
        ", login",
        "GSSAPI, login",
        "OAUTHBEARER, login",
        "PLAIN, login under the lock",
        "SCRAM-SHA-512, login under the lock"
    })
    void onlyTheLoginsThatCallAnotherServiceAreDeferred(String mechanism, String event) {
        settings.compute("sasl.mechanism", (key, none) -> mechanism);

        clients.admin(settings).close();
        new KafkaClients(PluginClient.PRODUCER)
                .producer(settings, new ByteArraySerializer())
                .close();

        assertThat(EVENTS).containsExactly(event, event);
    }

    /** Kafka's TRACE message about a new login asks for the subject while Kafka holds its lock. */
    @Test
    void traceLoggingDoesNotMoveTheLoginUnderTheLock() {
        try (CapturedLog log = new CapturedLog(LoginManager.class.getName(), Level.TRACE)) {
            clients.admin(settings).close();

            assertThat(log.lines("TRACE")).isNotEmpty();
            assertThat(EVENTS).containsExactly("login");
        }
    }

    @Test
    void overlappingClientsShareTheOperatorsLoginWhichIsClosedOutsideTheLock() {
        settings.put("sasl.login.class", RecordingLogin.class.getName());

        Admin first = clients.admin(settings);
        Admin second = clients.admin(settings);
        first.close();
        second.close();

        await().until(() -> EVENTS.size() > 1);
        assertThat(EVENTS).containsExactly("login", "close");
    }

    @ParameterizedTest
    @CsvSource({", 10000", "25000, 25000"})
    void theLoginsTimeoutsAreOnlyDefaults(String configured, String expected) {
        settings.compute("sasl.login.connect.timeout.ms", (key, none) -> configured);
        settings.compute("sasl.login.read.timeout.ms", (key, none) -> configured);

        try (CapturedLog log = new CapturedLog("org.apache.kafka")) {
            clients.admin(settings).close();

            assertThat(String.join("\n", log.lines()))
                    .contains(
                            "sasl.login.connect.timeout.ms = " + expected, "sasl.login.read.timeout.ms = " + expected);
        }
    }

    @Test
    void theLoginsDefaultsAreNotTakenForCredentials() {
        settings.remove("sasl.jaas.config");

        assertThatThrownBy(() -> clients.admin(settings)).hasMessageContaining("requires credentials");
    }

    @Test
    void aProtocolAndAMechanismFromAConfigProviderAreRespected() throws IOException {
        Path file = Files.writeString(directory.resolve("values"), "protocol=SASL_SSL\nmechanism=OAUTHBEARER\n");
        try (CannedListener listener = new CannedListener(Response.TLS_ALERT)) {
            settings.put("bootstrap.servers", listener.address());
            settings.put("config.providers", "file");
            settings.put("config.providers.file.class", FileConfigProvider.class.getName());
            settings.put("security.protocol", "${file:" + file + ":protocol}");
            settings.put("sasl.mechanism", "${file:" + file + ":mechanism}");

            clients.admin(settings).close();

            assertThat(EVENTS).containsExactly("login");
        }
    }

    @Test
    void aWrongPortStaysRejectedWhileItIsDown() throws IOException {
        try (CannedListener listener = new CannedListener(Response.TLS_ALERT)) {
            Map<String, Object> plaintext = Map.of("bootstrap.servers", listener.address());
            assertThatThrownBy(() -> clients.admin(plaintext)).hasMessageContaining("speaks TLS");

            listener.respondWith(Response.NONE);
            assertThatThrownBy(() -> clients.admin(plaintext)).hasMessageContaining("speaks TLS");

            listener.respondWith(Response.KAFKA);
            clients.admin(plaintext).close();
            listener.respondWith(Response.NONE);
            clients.admin(plaintext).close();
        }
    }

    @ParameterizedTest
    @CsvSource({"LoginManager, GSSAPI", "KerberosLogin, GSSAPI", "OAuthBearerRefreshingLogin, OAUTHBEARER"})
    void withoutAnInternalClassKafkasOwnLoginIsUsedWithOneWarning(String missing, String mechanism) throws Exception {
        settings.put("sasl.mechanism", mechanism);
        ClassLoader loader = new LaterKafka(missing);
        Class<?> kind = loader.loadClass(PluginClient.class.getName());
        Class<?> type = loader.loadClass(KafkaClients.class.getName());
        Object reloaded =
                type.getConstructor(kind).newInstance(kind.getField("ADMIN").get(null));

        try (CapturedLog log = new CapturedLog()) {
            for (int i = 0; i < 2; i++) {
                ((Admin) type.getMethod("admin", Map.class).invoke(reloaded, settings)).close();
            }

            assertThat(EVENTS).containsExactly("login under the lock", "login under the lock");
            assertThat(log.lines("can block the broker"))
                    .singleElement()
                    .asString()
                    .contains(missing);
        }
    }

    /** Loads this package again, and hides one of Kafka's classes from it. */
    private static final class LaterKafka extends ClassLoader {
        private final String missing;

        LaterKafka(String missing) {
            super(KafkaClients.class.getClassLoader());
            this.missing = missing;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.endsWith("." + missing)) {
                throw new ClassNotFoundException(name);
            }
            if (!name.startsWith(KafkaClients.class.getPackageName()) || findLoadedClass(name) != null) {
                return super.loadClass(name, resolve);
            }
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
