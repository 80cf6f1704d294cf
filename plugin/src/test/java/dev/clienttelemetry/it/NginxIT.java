/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.clienttelemetry.testing.backend.Nginx;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Exports through a real nginx that reports its errors with a 2xx status and a gRPC status. */
@Tag("extended")
class NginxIT {
    /** The backlog is about 1.7 MB, so that the batches outgrow the limit even if the backend is slow. */
    private static final int PUSHES = 150;

    private static final String SIZE_LIMIT = "client_max_body_size 256k;";

    private final Queue<String> storedInstances = new ConcurrentLinkedQueue<>();

    static Stream<Arguments> proxies() {
        return Stream.of(
                argumentSet("gRPC", "grpc", Nginx.GRPC_ERROR_PAGES),
                argumentSet("HTTP", "http/protobuf", Nginx.GRPC_ERROR_PAGES),
                argumentSet("Envoy's responses", "grpc", Nginx.ENVOY_ERROR_PAGES));
    }

    @ParameterizedTest
    @MethodSource("proxies")
    void everyPushIsStoredOnceAfterAnOutageWhoseBacklogExceedsTheSizeLimit(
            String protocol, String errorPages, @TempDir Path directory) throws Exception {
        assumeTrue(Nginx.binary() != null, "needs NGINX_BINARY: see CONTRIBUTING.md");
        int grpcPort = FreePorts.next();
        int httpPort = FreePorts.next();
        try (Nginx nginx = Nginx.start(directory, grpcPort, httpPort, errorPages + SIZE_LIMIT);
                BrokerWithPlugin broker = BrokerWithPlugin.builder()
                        .protocol(protocol)
                        .property("otel.exporter.otlp.endpoint", nginx.endpoint())
                        // A request that timed out could be stored twice.
                        .property("otel.exporter.otlp.timeout", "60s")
                        .cluster(KafkaCluster.Builder::jmx)
                        .start();
                BrokerJmx jmx = BrokerJmx.of(broker.node())) {
            List<String> instances = pushOnceFromEachClient(broker);
            await().until(nginx::hasMissedUpstream);

            try (OtlpReceiver backend = OtlpReceiver.builder()
                    .grpcPort(grpcPort)
                    .httpPort(httpPort)
                    .listener(this::store)
                    .start()) {
                await().atMost(BrokerWithPlugin.ARRIVAL)
                        .until(() ->
                                jmx.ours("ClientMetricsPushDeliveredCount") + jmx.ours("ClientMetricsPushDroppedCount")
                                        >= PUSHES);

                assertThat(backend.firstRejection()).isEmpty();
                assertThat(storedInstances).containsExactlyInAnyOrderElementsOf(instances);
                assertThat(jmx.ours("ClientMetricsPushDeliveredCount")).isEqualTo(PUSHES);
                assertThat(nginx.hasRejectedLargeRequest())
                        .as("a batch has exceeded the limit")
                        .isTrue();
            }
        }
    }

    /** Returns the clients' instance ids. */
    private static List<String> pushOnceFromEachClient(BrokerWithPlugin broker) throws IOException {
        RecordedPush recorded = new RecordedPush("java-4.4.0-consumer-1");
        List<String> instances = new ArrayList<>();
        for (int i = 0; i < PUSHES; i++) {
            try (RawClient client = new RawClient(broker.cluster().bootstrapServers(), "orders")) {
                client.subscribe();
                assertThat(client.push(recorded.push(0))).isEqualTo(Errors.NONE);
                instances.add(client.clientInstanceId().toString());
            }
        }
        return instances;
    }

    private void store(ReceivedRequest request) {
        request.points().stream()
                .map(point -> point.resource().get("client_instance_id"))
                .filter(Objects::nonNull)
                .distinct()
                .forEach(storedInstances::add);
    }
}
