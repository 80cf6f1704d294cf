/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.distribution;

import static dev.clienttelemetry.distribution.Operator.recipe;
import static dev.clienttelemetry.distribution.Operator.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the recipe that finds producers with {@code acks=0} in Kafka's request log. The recipe needs jq. */
@Tag("extended")
class RequestLogIT {
    private static final Path TROUBLESHOOTING = Path.of("../src/site/markdown/troubleshooting.md");
    private static final String TOPIC = "clicks";

    /** What a full disk or a crash can leave of an entry. */
    private static final String TRUNCATED_ENTRY =
            "Completed request:{\"requestHeader\":{\"clientId\":\"cut\"},\"request\":{\"acks\":0,\"timeo\n";

    /** The tests' brokers log to standard output, whereas Kafka's own configuration gives this logger a file. */
    private static final String LOG_FILE = """
            appender.requests.type=File
            appender.requests.name=requests
            appender.requests.fileName=%s
            appender.requests.layout.type=PatternLayout
            appender.requests.layout.pattern=[%%d] %%p %%m (%%c)%%n
            logger.requests.name=kafka.request.logger
            logger.requests.level=WARN
            logger.requests.additivity=false
            logger.requests.appenderRef.requests.ref=requests
            """;

    private KafkaCluster cluster;
    private Path home;
    private Path log;

    @BeforeEach
    void startBroker() throws IOException {
        cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion()).build();
        home = cluster.node(1).directory();
        log = home.resolve("logs/kafka-request.log");
        Files.writeString(home.resolve("log4j2.properties"), LOG_FILE.formatted(log), StandardOpenOption.APPEND);
        Operator.addScript(home, "kafka-configs.sh", "org.apache.kafka.tools.ConfigCommand");
        cluster.start();
    }

    @AfterEach
    void stopBroker() {
        cluster.close();
    }

    @Test
    void theRecipeMeasuresTheLogListsOnlyProducersWithoutAcknowledgementsAndCleansUp() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            Uuid topicId = admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1)))
                    .topicId(TOPIC)
                    .get();

            assertThat(follow("free-space")).hasLineCount(2);

            logRequestsOf(Map.of("checkout", "-1", "billing", "1", "clicks, \"web\"", "0"));
            Path rotated = rotateLog();
            assertThat(follow("log-size"))
                    .contains("logs/kafka-request.log\n", "logs/" + rotated.getFileName() + "\n")
                    .hasLineCount(3);

            logRequestsOf(Map.of("nightly-job", "0"));
            Files.writeString(log, TRUNCATED_ENTRY, StandardOpenOption.APPEND);
            assertThat(follow("list-producers").lines())
                    .satisfiesExactly(
                            line -> assertThat(line).startsWith("[\"clicks, \\\"web\\\"\",\"apache-kafka-java\","),
                            line -> assertThat(line).startsWith("[\"nightly-job\",\"apache-kafka-java\","))
                    .allMatch(line -> line.endsWith("\"User:ANONYMOUS\",\"127.0.0.1\",\"" + topicId + "\"]"));

            follow("delete-request-log");
            assertThat(loggers(admin).get("kafka.request.logger").value()).isEqualTo("WARN");
            assertThat(log).isEmptyFile();
            assertThat(rotated).doesNotExist();
        }
    }

    private String follow(String step) throws Exception {
        return run(home, recipe(TROUBLESHOOTING, step));
    }

    /** Follows the step that logs the requests, and runs producers in place of its ten seconds of sleep. */
    private void logRequestsOf(Map<String, String> acksByClientId) throws Exception {
        String[] enableAndDisable = recipe(TROUBLESHOOTING, "log-requests")
                .replace("localhost:9092", cluster.bootstrapServers())
                .split("sleep 10\n", -1);
        assertThat(enableAndDisable).hasSize(2);

        run(home, enableAndDisable[0]);
        acksByClientId.forEach(this::produceUntilLogged);
        run(home, enableAndDisable[1]);
    }

    private void produceUntilLogged(String clientId, String acks) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "client.id", clientId, "acks", acks);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            await().until(() -> {
                producer.send(new ProducerRecord<>(TOPIC, "click")).get();
                return Files.readString(log).contains("\"acks\":" + acks + ",");
            });
        }
    }

    /** Moves the entries to another file, as Kafka does every hour. */
    private Path rotateLog() throws IOException {
        Path rotated = Files.copy(log, log.resolveSibling("kafka-request.log.2026-01-01-00"));
        Files.write(log, new byte[0]);
        return rotated;
    }

    private static Config loggers(Admin admin) throws Exception {
        ConfigResource loggers = new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1");
        return admin.describeConfigs(List.of(loggers)).values().get(loggers).get();
    }
}
