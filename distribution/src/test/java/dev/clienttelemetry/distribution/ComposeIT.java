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

import dev.clienttelemetry.testing.backend.GrafanaDashboard;
import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.backend.PromqlAnswer;
import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests as much of {@code examples/compose} as is possible without a container engine. */
class ComposeIT {
    private static final Path PAGES = Path.of("../src/site/markdown");
    private static final String APPLICATIONS = "Applications, worst first";
    private static final String CONFIG_MOUNT = "/etc/client-telemetry";
    private static final String ENDPOINT = "KAFKA_OTEL_EXPORTER_OTLP_METRICS_ENDPOINT";
    private static final String BASE64_WORKAROUND = "-XX:-UseBASE64Intrinsics";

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
        String settings = recipe(README, "broker-settings").replace(Operator.KAFKA + "/config", CONFIG_MOUNT);

        assertThat(settings.strip().lines())
                .allSatisfy(setting -> assertThat(variables).contains(asVariable(setting) + "\n"));
    }

    @Test
    void theInstallationDocsHaveTheLabelOfAClusterAsAVariable() throws IOException {
        Path installation = PAGES.resolve("installation.md");

        assertThat(recipe(installation, "cluster-variable"))
                .isEqualTo(asVariable(recipe(installation, "cluster-label")));
    }

    @Test
    void theInstallationDocsAndTheStackDisableTheVulnerableBase64Decoder() throws IOException {
        String variable = "KAFKA_OPTS: " + BASE64_WORKAROUND + "\n";

        assertThat(recipe(PAGES.resolve("installation.md"), "compose")).contains(variable);
        assertThat(ComposeFile.DIRECTORY.resolve("compose.yaml")).content().contains(variable);
    }

    private static String asVariable(String setting) {
        String[] keyAndValue = setting.strip().split("=", 2);
        return "KAFKA_" + keyAndValue[0].toUpperCase(Locale.ROOT).replace('.', '_') + ": " + keyAndValue[1];
    }

    /** If a file is mounted alone, the container keeps the old file after an editor has replaced it. */
    @Test
    void theInstallationDocsMountTheDirectoryOfTheSubscriptions() throws IOException {
        assertThat(recipe(PAGES.resolve("installation.md"), "compose"))
                .contains("- ./kafka-client-telemetry-" + Operator.VERSION + "/config:" + CONFIG_MOUNT + ":ro\n");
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

    /** Debian's Prometheus has no OTLP receiver, so VictoriaMetrics receives OTLP and everything that Prometheus scrapes. */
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
                        Prometheus.binaries(),
                        directory,
                        compose.translate("prometheus", Files.readString(scrapes)) + remoteWrite(otlp))) {
            // Compose does not wait for the broker either.
            JavaProcess shop = start("shop", compose.command("shop"), Map.of());
            start("console", withShortLimits(compose.command("console")), Map.of());
            JavaProcess broker = startBroker(compose, otlp.otlpEndpoint() + "/v1/metrics");

            List<String> empty = queries(compose);
            await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                for (String query : List.copyOf(empty)) {
                    if (!PromqlAnswer.of(otlp.query(query)).values().isEmpty()) {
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
            assertThat(broker.out()).as("the JVM's flags").contains(BASE64_WORKAROUND);

            await().atMost(Duration.ofMinutes(6))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertTheFaultsAreShown(otlp));

            shop.kill();
            assertTheLagIsTheClusters(otlp, compose.translate("shop", "kafka:19092"));
            JavaProcess restarted = start("restarted-shop", compose.command("shop"), Map.of());
            assertThat(restarted.awaitOutput("The applications are running", Duration.ofMinutes(2)))
                    .as(restarted.err())
                    .isTrue();
        }
    }

    /** With the default limits, the console would take over two minutes to report both faults. */
    private List<String> withShortLimits(List<String> console) throws IOException {
        Path rules = Files.writeString(directory.resolve("rules.yaml"), """
                rules:
                  lag-grows: {lag-seconds: 10}
                overrides:
                  - {group: invoicing, max-lag: 30s}
                """);
        List<String> command = new ArrayList<>(console);
        command.replaceAll(word -> word.replace("--state=/tmp", "--state=" + directory));
        command.add("--rules=" + rules);
        return command;
    }

    private static String remoteWrite(VictoriaMetrics backend) {
        return "remote_write: [{url: '%s', queue_config: {batch_send_deadline: 1s}}]%n"
                .formatted(URI.create(backend.otlpEndpoint()).resolve("/api/v1/write"));
    }

    private static void assertTheFaultsAreShown(VictoriaMetrics backend) throws Exception {

        GrafanaDashboard application = GrafanaDashboard.example("prometheus", "application");
        Map<String, Double> status = shown(
                backend,
                GrafanaDashboard.example("prometheus", "overview").query(APPLICATIONS, "Status"),
                "client_application");

        assertThat(status)
                .containsOnlyKeys("storefront", "billing", "shipping", "reporting", "invoicing", "notifications");
        assertThat(application.statusText(status.get("invoicing"))).isIn("Warning", "Critical");
        assertThat(application.statusText(status.get("notifications"))).isIn("Warning", "Critical");
        assertThat(application.statusText(status.get("billing"))).isEqualTo("No findings");
        assertThat(shown(backend, application.set("application", "invoicing").query("Open findings"), "rule"))
                .containsKey("partition-stuck");
        assertThat(shown(
                        backend, application.set("application", "notifications").query("Open findings"), "rule"))
                .containsKey("hot-partition");
    }

    /** The offsets stand still once the shop has been killed, so all three dashboards must show the exact lag. */
    private static void assertTheLagIsTheClusters(VictoriaMetrics backend, String broker) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker))) {
            for (String group : List.of("invoicing", "notifications", "reporting")) {
                await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                    Map<String, Double> partitions = lagByPartition(admin, group);
                    double lag = partitions.values().stream().reduce(0.0, Double::sum);

                    assertThat(shown(backend, lagQuery("application", "Consumer groups", group), ""))
                            .containsValue(lag);
                    // The other groups are too young to be expected back, so they will be retired.
                    if (group.equals("invoicing")) {
                        assertThat(shown(backend, lagQuery("overview", APPLICATIONS, group), ""))
                                .containsValue(lag);
                        assertThat(shown(backend, lagQuery("application", "Committed lag", group), ""))
                                .containsValue(lag);
                    }
                    assertThat(shown(backend, lagQuery("instances", "Partitions", group), "partition"))
                            .isEqualTo(partitions);
                });
            }
        }
    }

    private static String lagQuery(String dashboard, String panel, String application) throws IOException {
        return GrafanaDashboard.example("prometheus", dashboard)
                .set("application", application)
                .query(panel, panel.equals(APPLICATIONS) ? "Lag" : "Committed lag");
    }

    private static Map<String, Double> lagByPartition(Admin admin, String group) throws Exception {
        Map<String, Double> lag = new HashMap<>();
        for (var commit : admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .entrySet()) {
            TopicPartition partition = commit.getKey();
            double end = admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                    .partitionResult(partition)
                    .get()
                    .offset();
            lag.put(
                    Integer.toString(partition.partition()),
                    end - commit.getValue().offset());
        }
        return lag;
    }

    private static Map<String, Double> shown(VictoriaMetrics backend, String query, String label) throws Exception {
        Map<String, Double> values = new HashMap<>();
        PromqlAnswer.of(backend.query(query))
                .values()
                .forEach((labels, value) -> values.merge(labels.getOrDefault(label, ""), value, Double::sum));
        return values;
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

        List<String> kafka =
                new ArrayList<>(List.of("java", "-Xmx512m", "-Dlog4j2.level=WARN", "-XX:+PrintCommandLineFlags"));
        // Kafka's start script passes the words of this variable to the JVM.
        kafka.addAll(List.of(environment.get("KAFKA_OPTS").split(" +")));
        kafka.addAll(List.of(
                "-cp",
                classPath,
                "kafka.Kafka",
                config.resolve("server.properties").toString()));
        return start("kafka", kafka, environment);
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
        for (String name : List.of("overview.json", "application.json", "instances.json")) {
            queries.addAll(new GrafanaDashboard(dashboards.resolve(name)).queriesWithZeros());
        }
        // The stack has no Kafka Streams, zones, quotas or share consumers.
        // Its console is running, so committed offsets replace the lag and the rate that consumers report.
        queries.removeIf(Pattern.compile(
                        "kafka_stream_|zone!=|broker_throttle|acknowledgements|(records_lag|consumed_total).* unless|is not running")
                .asPredicate());
        return queries;
    }
}
