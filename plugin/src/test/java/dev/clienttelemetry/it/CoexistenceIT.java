/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.MavenArtifacts;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the plugin on a broker that also has the OpenTelemetry Java agent, another OpenTelemetry SDK with its OkHttp and
 * Kotlin, another metrics reporter and a second telemetry plugin. All of them must work.
 */
@Tag("extended")
class CoexistenceIT {
    private static final String STRIMZI = "io.strimzi.kafka.metrics.KafkaPrometheusMetricsReporter";

    @TempDir
    Path directory;

    @Test
    void allAgentsAndReportersWorkTogether() throws Exception {
        List<Path> others = others();
        Path agent = others.stream()
                .filter(jar -> jar.getFileName().toString().startsWith("opentelemetry-javaagent"))
                .findFirst()
                .orElseThrow();
        RecordedPushes secondPlugin = new RecordedPushes(directory);
        int port = FreePorts.next();
        Set<String> ofAgent = ConcurrentHashMap.newKeySet();
        try (OtlpReceiver agents =
                        OtlpReceiver.start(request -> request.points().forEach(point -> ofAgent.add(point.name())));
                BrokerWithPlugin broker = secondPlugin
                        .broker()
                        .property(
                                "metric.reporters",
                                String.join(
                                        ",",
                                        "org.apache.kafka.common.metrics.JmxReporter",
                                        STRIMZI,
                                        PushRecorder.class.getName(),
                                        BrokerWithPlugin.REPORTER))
                        .property("prometheus.metrics.reporter.listener", "http://127.0.0.1:" + port)
                        .cluster(cluster -> cluster.jars(others.stream()
                                        .filter(jar -> !jar.equals(agent))
                                        .toArray(Path[]::new))
                                .jvmOptions("-javaagent:" + agent)
                                .environment(
                                        "OTEL_EXPORTER_OTLP_ENDPOINT",
                                        agents.httpEndpoint().toString())
                                .environment("OTEL_TRACES_EXPORTER", "none")
                                .environment("OTEL_LOGS_EXPORTER", "none")
                                .environment("OTEL_METRIC_EXPORT_INTERVAL", "1000"))
                        .start();
                KafkaProducer<String, String> producer = broker.producer("beside")) {
            producer.send(new ProducerRecord<>("beside", "value"));
            producer.flush();
            Uuid id = producer.clientInstanceId(BrokerWithPlugin.ARRIVAL);

            broker.awaitRecordsSent(producer, id);

            assertThat(secondPlugin.count(id)).isPositive();
            await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> ofAgent.contains("jvm.thread.count"));
            assertThat(ofAgent).noneMatch(name -> name.startsWith("org.apache.kafka."));
            assertThat(scrape(port)).contains("kafka_server_");
            assertThat(broker.node().log() + broker.node().standardError())
                    .doesNotContain("NoSuchMethodError", "NoClassDefFoundError", "LinkageError", "ClassCastException");
        }
    }

    private static List<Path> others() throws IOException {
        try (InputStream pom = CoexistenceIT.class.getResourceAsStream("others.xml")) {
            String text = new String(pom.readAllBytes(), StandardCharsets.UTF_8);
            Path directory =
                    MavenArtifacts.install("others", text, "what runs beside the plugin", List.of(), artifact -> {});
            try (Stream<Path> jars = Files.list(directory.resolve("libs"))) {
                return jars.toList();
            }
        }
    }

    private static String scrape(int port) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics"))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
