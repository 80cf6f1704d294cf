/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kafka's real clients connect to a TLS listener that closes each connection after the handshake. */
@Tag("extended")
class KeyStoreRenewalTest {
    @ParameterizedTest
    @EnumSource(PluginClient.class)
    void newConnectionsPresentTheLastValidKeyStore(PluginClient kind, @TempDir Path directory) throws Exception {
        Certificates authority = new Certificates(directory);
        Path keyStore = authority.issue("first").keyStore();
        try (SSLServerSocket listener = (SSLServerSocket) authority
                .mutualTls()
                .context()
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listener.setNeedClientAuth(true);
            listener.setSoTimeout(60_000);
            Map<String, String> broker = Map.of(
                    "listeners",
                    "SSL://127.0.0.1:" + listener.getLocalPort(),
                    "inter.broker.listener.name",
                    "SSL",
                    "ssl.keystore.location",
                    keyStore.toString(),
                    "ssl.keystore.password",
                    new String(authority.password()),
                    "ssl.truststore.location",
                    authority.trustStore().toString(),
                    "ssl.truststore.password",
                    new String(authority.password()));
            Runnable close = start(kind, ClientSettings.of(kind, broker, "renewal"));
            try {
                assertThat(nextPeer(listener)).isEqualTo("CN=first");

                Files.writeString(keyStore, "half written");
                // The first of these connections may have begun before the change.
                assertThat(nextPeer(listener)).isEqualTo("CN=first");
                assertThat(nextPeer(listener)).isEqualTo("CN=first");

                Files.move(authority.issue("second").keyStore(), keyStore, StandardCopyOption.ATOMIC_MOVE);
                nextPeer(listener);
                assertThat(nextPeer(listener)).isEqualTo("CN=second");
            } finally {
                close.run();
            }
        }
    }

    private static Runnable start(PluginClient kind, Map<String, Object> settings) {
        if (kind == PluginClient.ADMIN) {
            Admin admin = Admin.create(settings);
            return () -> admin.close(Duration.ZERO);
        }
        var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        return () -> producer.close(Duration.ZERO);
    }

    private static String nextPeer(SSLServerSocket listener) throws IOException {
        try (SSLSocket socket = (SSLSocket) listener.accept()) {
            socket.getInputStream().read();
            return socket.getSession().getPeerPrincipal().getName();
        }
    }
}
