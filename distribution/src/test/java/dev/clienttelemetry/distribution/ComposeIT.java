/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.distribution;

import static dev.clienttelemetry.distribution.Operator.README;
import static dev.clienttelemetry.distribution.Operator.recipe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.backend.PromqlAnswer;
import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests as much of {@code examples/compose} as is possible without a container engine. */
class ComposeIT {
    private static final Path PAGES = Path.of("../src/site/markdown");
    private static final String ENDPOINT = "KAFKA_OTEL_EXPORTER_OTLP_METRICS_ENDPOINT";

    private final List<JavaProcess> processes = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stopProcesses() {
        processes.forEach(JavaProcess::kill);
    }

    @Test
    void theInstallationDocsHaveTheReadmesSettingsAsVariables() throws IOException {
        String variables = recipe(PAGES.resolve("installation.md"), "compose");

        assertThat(recipe(README, "broker-settings").strip().lines()).allSatisfy(line -> {
            String[] setting = line.strip().split("=", 2);
            String name = "KAFKA_" + setting[0].toUpperCase(Locale.ROOT).replace('.', '_');
            assertThat(variables).contains(name + ": " + setting[1] + "\n");
        });
    }

    /** No test can send OTLP to Prometheus, so the stack must at least not differ from the documented recipe. */
    @Test
    void theStackFollowsTheRecipeForPrometheus() throws IOException {
        Path backends = PAGES.resolve("backends.md");
        String endpoint = recipe(backends, "prometheus-exporter")
                .lines()
                .findFirst()
                .orElseThrow()
                .replace("otel.exporter.otlp.metrics.endpoint=", ENDPOINT + ": ");

        assertThat(ComposeFile.DIRECTORY.resolve("prometheus.yml"))
                .content()
                .contains(recipe(backends, "prometheus-receiver"));
        assertThat(ComposeFile.DIRECTORY.resolve("compose.yaml"))
                .content()
                .contains(endpoint + "\n", "- --web.enable-otlp-receiver\n");
    }

    @Test
    @Tag("extended")
    void theImagesArePinnedTheMountsExistAndThePortsAreLocal() throws Exception {
        assertThat(composeFile().services()).hasSize(5).allSatisfy(service -> {
            assertThat(service.get("image").asText()).containsPattern(":v?\\d+\\.\\d+\\.\\d+");
            assertThat(service.get("volumes"))
                    .allSatisfy(volume ->
                            assertThat(Path.of(volume.get("source").asText())).exists());
            assertThat(service.path("ports"))
                    .allSatisfy(
                            port -> assertThat(port.path("host_ip").asText()).isEqualTo("127.0.0.1"));
        });
    }

    /** Debian's Prometheus has no OTLP receiver, so it only scrapes the console, and VictoriaMetrics receives OTLP. */
    @Test
    @Tag("extended")
    void theServicesFillTheDashboardsAndTheShopCanRestart() throws Exception {
        assumeTrue(
                VictoriaMetrics.binary() != null && Prometheus.binaries() != null,
                "needs VictoriaMetrics and Prometheus: run .ci/run, or set VICTORIA_METRICS and PROMETHEUS as it does");
        ComposeFile compose = composeFile();
        Path scrapes = Path.of(compose.translate("prometheus", "/etc/prometheus/prometheus.yml"));
        try (VictoriaMetrics otlp = VictoriaMetrics.start(
                        VictoriaMetrics.binary(), directory, "-opentelemetry.usePrometheusNaming");
                Prometheus prometheus = Prometheus.startWith(
                        Prometheus.binaries(), directory, compose.translate("prometheus", Files.readString(scrapes)))) {
            // Compose does not wait for the broker either.
            JavaProcess shop = start("shop", compose.command("shop"), Map.of());
            start("console", compose.command("console"), Map.of());
            JavaProcess broker = startBroker(compose, otlp.otlpEndpoint() + "/v1/metrics");

            List<String> empty = queries(compose);
            await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                for (String query : List.copyOf(empty)) {
                    Map<?, ?> series = query.contains("client_metrics_")
                            ? prometheus.query(query)
                            : PromqlAnswer.of(otlp.query(query)).values();
                    if (!series.isEmpty()) {
                        empty.remove(query);
                    }
                }
                assertThat(processes)
                        .allSatisfy(process ->
                                assertThat(process.isAlive()).as(process.err()).isTrue());
                assertThat(empty).as("queries without data").isEmpty();
            });
            assertThat(prometheus.ruleFiles())
                    .containsExactlyInAnyOrder("client-telemetry-prometheus.rules.yaml", "console.rules.yaml");
            assertThat(broker.out())
                    .as("the plugin's warnings, of which none is about Kafka's decompression")
                    .contains("the cluster has no authorizer")
                    .doesNotContain("see SECURITY.md");

            shop.kill();
            JavaProcess restarted = start("restarted-shop", compose.command("shop"), Map.of());
            assertThat(restarted.awaitOutput("The applications are running", Duration.ofMinutes(2)))
                    .as(restarted.err())
                    .isTrue();
        }
    }

    private static ComposeFile composeFile() throws Exception {
        String program = System.getenv("DOCKER_COMPOSE");
        assumeTrue(program != null, "needs Docker Compose: run .ci/run, or set DOCKER_COMPOSE as it does");
        return new ComposeFile(program);
    }

    /** Does what the launch script of the image does: it writes the configuration, formats the storage and starts. */
    private JavaProcess startBroker(ComposeFile compose, String endpoint) throws Exception {
        String version = compose.services().at("/kafka/image").asText().replace("apache/kafka:", "");
        List<String> jars = compose.mountedIn("kafka", "/opt/kafka/libs");
        jars.add(KafkaDistribution.of(version).libs().resolve("*").toString());
        String classPath = String.join(File.pathSeparator, jars);
        Map<String, String> environment = compose.environment("kafka");
        environment.replace(ENDPOINT, endpoint);
        environment.replace("KAFKA_LOG_DIRS", directory.resolve("data").toString());
        Path none = Files.createDirectory(directory.resolve("none"));
        Path config = Files.createDirectory(directory.resolve("config"));

        JavaProcess setup = start(
                "setup",
                List.of(
                        "java",
                        "-cp",
                        classPath,
                        "kafka.docker.KafkaDockerWrapper",
                        "setup",
                        "--default-configs-dir=" + none,
                        "--mounted-configs-dir=" + none,
                        "--final-configs-dir=" + config),
                environment);
        await().until(() -> !setup.isAlive());
        assertThat(setup.exitCode()).as(setup.out() + setup.err()).isZero();
        processes.remove(setup);

        return start(
                "kafka",
                List.of(
                        "java",
                        "-Xmx512m",
                        "-Dlog4j2.level=WARN",
                        "-cp",
                        classPath,
                        "kafka.Kafka",
                        config.resolve("server.properties").toString()),
                environment);
    }

    private JavaProcess start(String name, List<String> command, Map<String, String> environment) throws IOException {
        assertThat(command).startsWith("java");
        List<String> local = JavaProcess.shortLived(command.stream().skip(1).toArray(String[]::new));
        JavaProcess process = JavaProcess.start(directory, name, local, environment);
        processes.add(process);
        return process;
    }

    /** Returns the queries of the provisioned dashboards, with every variable set to "All". */
    private static List<String> queries(ComposeFile compose) throws IOException {
        Path provider = Path.of(compose.mountedIn("grafana", "/etc/grafana/provisioning/dashboards")
                .get(0));
        Path dashboards = Path.of(
                compose.translate("grafana", Files.readString(provider)).replaceAll("(?s).* path: (.*?)\\n.*", "$1"));
        List<String> queries = new ArrayList<>();
        for (String name : List.of("overview.json", "instances.json")) {
            JsonNode dashboard =
                    new ObjectMapper().readTree(dashboards.resolve(name).toFile());
            assertThat(dashboard.findValuesAsText("expr")).isNotEmpty();
            for (String query : dashboard.findValuesAsText("expr")) {
                queries.add(query.replace("$window", "5m").replaceAll("\"[$][a-z]+\"", "\".*\""));
            }
        }
        // The stack has neither Kafka Streams nor zones. The first finding takes a minute, so only check-compose.sh
        // awaits it.
        queries.removeIf(
                Pattern.compile("kafka_stream_|zone!=|client_metrics_findings").asPredicate());
        return queries;
    }
}
