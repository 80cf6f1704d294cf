/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.gateway.PushedGauge;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.ProducerCounts;
import dev.clienttelemetry.testing.receiver.Certificates;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.io.EOFException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests a gateway in front of a broker that requires SASL, with and without TLS. The gateway must reject the same
 * clients as the broker.
 */
@Tag("extended")
class SaslUpstreamIT {
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=\"admin\" password=\"secret\"";
    private static final int FLOODING_CONNECTIONS = 20;

    @TempDir
    static Path directory;

    private static KafkaCluster upstream;
    private static RunningGateway plaintext;
    private static RunningGateway tls;

    @BeforeAll
    static void start() throws Exception {
        Certificates certificates = new Certificates(Files.createDirectory(directory.resolve("certificates")));
        String password = new String(certificates.password());
        KafkaCluster.Builder cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .listener("CLIENTS", "SASL_PLAINTEXT")
                .listener("SECURE", "SASL_SSL")
                .property("sasl.enabled.mechanisms", "PLAIN")
                .property("sasl.mechanism.inter.broker.protocol", "PLAIN")
                // The broker closes the connection if a request is delayed beyond the last 5 % of a session.
                .property("connections.max.reauth.ms", "12000")
                .property(
                        "listener.name.secure.ssl.keystore.location",
                        certificates.issue("localhost").keyStore().toString())
                .property("listener.name.secure.ssl.keystore.password", password);
        for (String listener : new String[] {"clients", "secure"}) {
            cluster.property(
                    "listener.name." + listener + ".plain.sasl.jaas.config", LOGIN + " user_admin=\"secret\";");
        }
        upstream = cluster.start();
        plaintext = RunningGateway.before(
                Files.createDirectory(directory.resolve("plaintext")),
                upstream,
                "bootstrapServers: " + upstream.bootstrapServers("CLIENTS"),
                "instancesMax: 100");
        tls = RunningGateway.before(
                Files.createDirectory(directory.resolve("tls")),
                upstream,
                """
                bootstrapServers: %s
                tls:
                  trust:
                    storeFile: %s
                    storeType: PEM
                """.formatted(upstream.bootstrapServers("SECURE"), certificates.authorityPem()),
                "instancesMax: 100");
    }

    @AfterAll
    static void stop() {
        for (RunningGateway gateway : new RunningGateway[] {plaintext, tls}) {
            if (gateway != null) {
                gateway.close();
            }
        }
        if (upstream != null) {
            upstream.close();
        }
    }

    static Stream<Arguments> gateways() {
        return Stream.of(Arguments.of(Named.of("SASL_PLAINTEXT", plaintext)), Arguments.of(Named.of("SASL_SSL", tls)));
    }

    /** Requests that a broker answers before authentication. */
    private enum First {
        NOTHING,
        API_VERSIONS,
        SASL_HANDSHAKE
    }

    private static RawConnection connect(RunningGateway gateway, First first) throws Exception {
        RawConnection connection = new RawConnection(gateway.port, "hostile");
        if (first == First.API_VERSIONS) {
            connection.call(
                    (Uuid) null,
                    new ApiVersionsRequestData().setClientSoftwareName("raw").setClientSoftwareVersion("1"),
                    3,
                    new ApiVersionsResponseData());
        } else if (first == First.SASL_HANDSHAKE) {
            connection.call(
                    (Uuid) null,
                    new SaslHandshakeRequestData().setMechanism("PLAIN"),
                    1,
                    new SaslHandshakeResponseData());
        }
        return connection;
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("gateways")
    void anUnauthenticatedConnectionIsClosedAndNotCounted(RunningGateway gateway) throws Exception {
        for (First first : First.values()) {
            try (RawConnection subscribing = connect(gateway, first)) {
                subscribing.send(null, new GetTelemetrySubscriptionsRequestData(), 0);
                assertThat(subscribing.isClosedByPeer()).isTrue();
            }
            try (RawConnection pushing = connect(gateway, first)) {
                pushing.send(null, new PushTelemetryRequestData().setClientInstanceId(Uuid.randomUuid()), 0);
                assertThat(pushing.isClosedByPeer()).isTrue();
            }
        }
        // Only the normal client's instance is new, whichever test ran first.
        assertThat(gateway.prometheus())
                .doesNotContainPattern("(?m)^client_telemetry_unknown_instance_requests_total\\S* [1-9]")
                .doesNotContainPattern("(?m)^client_telemetry_new_instance_requests_total\\S* ([2-9]|1\\d)");
    }

    /** The producer's session expires afterwards, so it authenticates again on the connection that carries its pushes. */
    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("gateways")
    void anUnauthenticatedFloodDoesNotAffectTheMetricsOfOtherClients(RunningGateway gateway) throws Exception {
        AtomicBoolean flooding = new AtomicBoolean(true);
        AtomicInteger closed = new AtomicInteger();
        ExecutorService threads = Executors.newFixedThreadPool(FLOODING_CONNECTIONS);
        List<Future<?>> flood = new ArrayList<>();
        try (KafkaProducer<String, String> producer = producer(gateway)) {
            for (int i = 0; i < FLOODING_CONNECTIONS; i++) {
                boolean pushing = i % 2 == 0;
                flood.add(threads.submit(() -> {
                    while (flooding.get()) {
                        attack(gateway, pushing);
                        closed.incrementAndGet();
                    }
                    return null;
                }));
            }
            do {
                producer.send(new ProducerRecord<>("flooded", "value")).get();
            } while (closed.get() < 10 * FLOODING_CONNECTIONS);

            awaitCount(gateway, producer);
            flooding.set(false);
            for (Future<?> connection : flood) {
                connection.get();
            }
            await().until(() -> reauthentications(producer) > 0);
            producer.send(new ProducerRecord<>("flooded", "value")).get();
            awaitCount(gateway, producer);
            assertThat(gateway.points())
                    .noneMatch(point -> "hostile".equals(point.resource().get("client_id")));
            assertThat(gateway.prometheus("client_telemetry_instances")).isEqualTo(1);
        } finally {
            flooding.set(false);
            threads.shutdownNow();
        }
    }

    private static void awaitCount(RunningGateway gateway, KafkaProducer<?, ?> producer) {
        await().untilAsserted(() -> assertThat(gateway.points().stream()
                        .filter(point -> point.name().equals(ProducerCounts.RECORDS_SENT)
                                && "normal".equals(point.resource().get("client_id")))
                        .map(ReceivedPoint::value))
                .contains(ProducerCounts.recordsSent(producer)));
    }

    /** Tries to subscribe and push without authenticating, and returns when the connection is closed. */
    private static void attack(RunningGateway gateway, boolean pushing) throws Exception {
        try (RawConnection hostile = connect(gateway, First.API_VERSIONS)) {
            if (pushing) {
                hostile.send(
                        null,
                        new PushTelemetryRequestData()
                                .setClientInstanceId(Uuid.randomUuid())
                                .setMetrics(ByteBuffer.allocate(500_000)),
                        0);
                assertThat(hostile.isClosedByPeer()).isTrue();
                return;
            }
            GetTelemetrySubscriptionsResponseData subscription = hostile.call(
                    (Uuid) null,
                    new GetTelemetrySubscriptionsRequestData(),
                    0,
                    new GetTelemetrySubscriptionsResponseData());
            hostile.call(
                    (Uuid) null,
                    new PushTelemetryRequestData()
                            .setClientInstanceId(subscription.clientInstanceId())
                            .setSubscriptionId(subscription.subscriptionId())
                            .setMetrics(PushedGauge.of("org.apache.kafka.hostile.gauge")),
                    0,
                    new PushTelemetryResponseData());
        } catch (EOFException closed) {
            // A broker does the same.
        }
    }

    private static double reauthentications(KafkaProducer<?, ?> producer) {
        return producer.metrics().entrySet().stream()
                .filter(entry -> entry.getKey().name().equals("successful-reauthentication-total"))
                .mapToDouble(entry -> (double) entry.getValue().metricValue())
                .sum();
    }

    private static KafkaProducer<String, String> producer(RunningGateway gateway) {
        Map<String, Object> configuration = new HashMap<>();
        configuration.put("bootstrap.servers", gateway.bootstrap());
        configuration.put("client.id", "normal");
        configuration.put("security.protocol", "SASL_PLAINTEXT");
        configuration.put("sasl.mechanism", "PLAIN");
        configuration.put("sasl.jaas.config", LOGIN + ";");
        return new KafkaProducer<>(configuration, new StringSerializer(), new StringSerializer());
    }
}
