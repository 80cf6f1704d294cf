/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.Answer;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a misbehaving HTTP backend with a real broker. The cluster has a separate controller, and uses KIP-714's
 * reporter on a Kafka that also supports KIP-1217.
 */
@Tag("extended")
class HttpBackendIT {
    private static BrokerWithPlugin broker;

    @BeforeAll
    static void start() throws Exception {
        broker = BrokerWithPlugin.builder()
                .protocol("http/protobuf")
                .reporter(BrokerWithPlugin.RECEIVER_REPORTER)
                .property("otel.exporter.otlp.timeout", "1000")
                .cluster(cluster -> cluster.separate(1, 1))
                // The JVM cannot load this trust store, and an endpoint without TLS must not need it.
                .cluster(cluster -> cluster.jvmOptions("-Djavax.net.ssl.trustStoreType=BCFKS"))
                .start();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void accept() {
        broker.receiver().answerWith(request -> Answer.ACCEPT);
    }

    @Test
    void retriesATemporaryErrorAndLosesNothing() {
        ReceivedPoint sent = broker.sendDuringTemporaryErrors(
                "later", new Answer.Http(503, Map.of("Retry-After", "1"), "starting up"));

        assertThat(sent.resource()).containsEntry("client_id", "later");
    }

    @Test
    void aPermanentlyRejectedPushDoesNotBlockOtherClients() throws Exception {
        try (KafkaProducer<String, String> good = broker.producer("good");
                RawClient poison = new RawClient(broker.cluster().bootstrapServers(), "poison")) {
            Uuid id = good.clientInstanceId(BrokerWithPlugin.ARRIVAL);
            broker.awaitNextPush(id);
            broker.receiver()
                    .answerWith(request -> hasLies(request)
                            ? new Answer.Http(400, Map.of(), "forged pushes are not stored here")
                            : Answer.ACCEPT);
            poison.subscribe();

            assertThat(poison.push(ForgedLabels.payload())).isEqualTo(Errors.NONE);

            await().atMost(BrokerWithPlugin.ARRIVAL)
                    .until(() -> broker.node().log().contains("forged pushes are not stored here"));
            broker.awaitNextPush(id);
            broker.awaitNextPush(id);
        }
    }

    @Test
    void theMessageOfAPartialSuccessIsLogged() {
        broker.receiver().answerWith(request -> new Answer.PartialSuccess(3, "three points are too old"));
        try (KafkaProducer<String, String> producer = broker.producer("partial")) {
            broker.awaitNextPush(producer.clientInstanceId(BrokerWithPlugin.ARRIVAL));

            await().atMost(BrokerWithPlugin.ARRIVAL)
                    .until(() -> broker.node().log().contains("three points are too old"));
        }
    }

    @Test
    void aStalledResponseBodyTimesOut() {
        try (KafkaProducer<String, String> producer = broker.producer("stalled")) {
            Uuid id = producer.clientInstanceId(BrokerWithPlugin.ARRIVAL);
            AtomicInteger stalled = new AtomicInteger();
            broker.receiver()
                    .answerWith(request -> stalled.incrementAndGet() <= 2 ? new Answer.Stall(true) : Answer.ACCEPT);

            await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> stalled.get() > 2);

            broker.awaitNextPush(id);
        }
    }

    @Test
    void thePluginDoesNothingOnAControllerOnlyNode() {
        assertThat(broker.cluster().node(2).log())
                .contains("This node is a controller and not a broker")
                .doesNotContain("Kafka Client Telemetry ");
        assertThat(broker.node().log().lines().filter(line -> line.contains("Kafka Client Telemetry ")))
                .hasSize(1);
    }

    private static boolean hasLies(ReceivedRequest request) {
        return request.points().stream().anyMatch(point -> point.name().equals(ForgedLabels.METRIC));
    }
}
