/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.distribution;

import static dev.clienttelemetry.distribution.Operator.TARGET;
import static dev.clienttelemetry.distribution.Operator.VERSION;
import static dev.clienttelemetry.distribution.Operator.recipe;
import static dev.clienttelemetry.distribution.Operator.unpack;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.ClassData;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs every command from the unpacked archive, without a Kafka installation, against a SASL_SSL listener. */
@Tag("extended")
class CommandLineArchiveIT {
    private static final Path PAGE = Path.of("../src/site/markdown/command-line.md");

    @TempDir
    private static Path archive;

    private static BrokerWithPlugin broker;
    private static KafkaProducer<String, String> producer;
    private static String connection;

    /** Simulates the login module of a managed cluster, which is not in the archive. */
    public static final class VendorLoginModule extends PlainLoginModule {}

    @BeforeAll
    static void start(@TempDir Path keys) throws Exception {
        Certificates certificates = new Certificates(keys);
        broker = BrokerWithPlugin.builder()
                .interval(null)
                .cluster(cluster -> cluster.listener("PLAINTEXT", "PLAINTEXT").listener("SECURE", "SASL_SSL"))
                .property(
                        "ssl.keystore.location",
                        certificates.issue("broker").keyStore().toString())
                .property("ssl.keystore.password", new String(certificates.password()))
                .property("sasl.enabled.mechanisms", "PLAIN")
                .property(
                        "listener.name.secure.plain.sasl.jaas.config",
                        PlainLoginModule.class.getName() + " required user_ops=\"ops-secret\";")
                .property("client.telemetry.exporters", "topic")
                .property("client.telemetry.topic.replication.factor", "1")
                .start();
        unpack("client-metrics", archive);
        String login = recipe(PAGE, "sasl-plain")
                        .replace(
                                "/etc/kafka/ca.pem", certificates.authorityPem().toString())
                + "default.api.timeout.ms=120000\n";
        Files.writeString(archive.resolve("client.properties"), login);
        Files.writeString(
                archive.resolve("vendor.properties"),
                login.replace(PlainLoginModule.class.getName(), VendorLoginModule.class.getName()));
        connection = broker.cluster().bootstrapServers("SECURE") + " --command-config client.properties";

        Operator.setInterval(archive, "1s");
        run(readme("apply"));
        DistributionIT.awaitSubscription(broker.node());
        producer = broker.producer("checkout");
        producer.send(new ProducerRecord<>("orders.v1", "value")).get();
        // It exits with 0 as soon as it has enough pushes to examine.
        await().untilAsserted(() -> run("bin/client-metrics doctor --bootstrap-server " + connection));
    }

    @AfterAll
    static void stop() {
        if (producer != null) {
            producer.close();
        }
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "validate config/client-metrics.yaml, valid",
        "list-metrics, org.apache.kafka.producer.record.send.total",
        "diff config/client-metrics.yaml CLUSTER, The cluster has these subscriptions",
        "export CLUSTER, librdkafka",
        "match --software-name apache-kafka-java --software-version 4.4.0 CLUSTER, org.apache.kafka.producer.",
        "show checkout CLUSTER, producer"
    })
    void aCommandWorks(String arguments, String expected) throws Exception {
        assertThat(run("bin/client-metrics " + arguments.replace("CLUSTER", "--bootstrap-server " + connection)))
                .contains(expected)
                .doesNotContain("SLF4J");
    }

    @Test
    void theReadmeExamplesWork() throws Exception {
        assertThat(run(readme("inspect"))).contains("checkout", "orders.v1", "apache-kafka-java");
    }

    @Test
    void theConsoleShowsTheApplication() throws Exception {
        int port = FreePorts.next();
        String command = "exec " + readme("console").strip() + " --port " + port;
        JavaProcess console = JavaProcess.start(archive, "console", List.of("bash", "-c", command), Map.of());
        try {
            await().ignoreExceptions().untilAsserted(() -> {
                try (InputStream in = URI.create("http://localhost:" + port + "/api/v1/applications")
                        .toURL()
                        .openStream()) {
                    assertThat(in.readAllBytes()).asString().contains("checkout");
                }
            });
        } finally {
            console.kill();
        }
    }

    @Test
    void theJarRunsWithoutTheScript() throws Exception {
        assertThat(run("java -jar client-metrics.jar --version")).startsWith("client-metrics " + VERSION);
    }

    @Test
    void theShellLoadsTheCompletion() throws Exception {
        assertThat(run("PATH=$PWD/bin:$PATH\n" + recipe(PAGE, "completion") + "complete -p client-metrics"))
                .contains("_complete_client-metrics");
    }

    @Test
    void aLoginModuleIsFoundOnTheClassPath() throws Exception {
        String export = "bin/client-metrics export --bootstrap-server "
                + connection.replace("client.properties", "vendor.properties");

        assertThat(run("! " + export)).contains("VendorLoginModule");
        assertThat(run("CLASSPATH='" + TARGET.resolve("test-classes") + "' " + export))
                .contains("librdkafka");
    }

    private static String run(String commands) throws Exception {
        ClassData classData = new ClassData(archive.resolve("client-metrics.jar"), true);
        String output = Operator.run(
                archive, "export CLIENT_METRICS_OPTS='" + String.join(" ", classData.options()) + "'\n" + commands);
        classData.publish();
        return output;
    }

    private static String readme(String name) throws Exception {
        return recipe(archive.resolve("README.md"), name).replace("localhost:9092", connection);
    }
}
