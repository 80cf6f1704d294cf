/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.strimzi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.clienttelemetry.testing.product.Recipe;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.openshift.api.model.monitoring.v1.PodMonitor;
import io.fabric8.openshift.api.model.monitoring.v1.Prometheus;
import io.fabric8.openshift.api.model.monitoring.v1.PrometheusRule;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import io.strimzi.api.kafka.model.kafka.Kafka;
import io.strimzi.api.kafka.model.kafka.KafkaClusterSpec;
import io.strimzi.api.kafka.model.kafka.KafkaResources;
import io.strimzi.api.kafka.model.nodepool.KafkaNodePool;
import io.strimzi.api.kafka.model.user.KafkaUser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the resources of {@code kubernetes.md} with the Java models of their APIs, and checks the references between
 * them. The command line's {@code ServiceIT} runs their settings against a real broker.
 */
@Tag("extended")
class StrimziResourcesTest {
    private static final Path PAGES = Path.of("../src/site/markdown");
    private static final Map<String, Class<?>> MODELS = Map.ofEntries(
            Map.entry("Kafka", Kafka.class),
            Map.entry("KafkaNodePool", KafkaNodePool.class),
            Map.entry("KafkaUser", KafkaUser.class),
            Map.entry("ConfigMap", ConfigMap.class),
            Map.entry("Deployment", Deployment.class),
            Map.entry("NetworkPolicy", NetworkPolicy.class),
            Map.entry("PersistentVolumeClaim", PersistentVolumeClaim.class),
            Map.entry("Service", Service.class),
            Map.entry("PodMonitor", PodMonitor.class),
            Map.entry("Prometheus", Prometheus.class),
            Map.entry("PrometheusRule", PrometheusRule.class),
            Map.entry("ServiceMonitor", ServiceMonitor.class));

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .annotationIntrospector(new JacksonAnnotationIntrospector() {
                private static final long serialVersionUID = 1;

                /** The models would otherwise accept unknown fields. */
                @Override
                public Boolean hasAnySetter(Annotated annotated) {
                    return false;
                }
            })
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private static JsonNode kustomization;
    private static List<JsonNode> resources;
    private static JsonNode kafka;
    private static String cluster;
    private static String page;
    private static String passwordRecipe;

    @BeforeAll
    static void readResources() throws IOException {
        kustomization = YAML.readTree(read("kustomization.yaml"));
        resources = new ArrayList<>(documents(read("strimzi/kafka.yaml")));
        for (JsonNode file : kustomization.get("resources")) {
            resources.addAll(documents(read(file.asText())));
        }
        kafka = resource("Kafka").at("/spec/kafka");
        cluster = name("Kafka");
        page = Files.readString(PAGES.resolve("kubernetes.md"));
        passwordRecipe = Recipe.read("kubernetes.md", "console-password");
    }

    @Test
    void switchingToOtlpLeavesNoKeyOfThePrometheusExporter() throws IOException {
        ObjectNode config = kafka.get("config").deepCopy();
        config.setAll((ObjectNode) recipe("otlp-exporter").at("/spec/kafka/config"));
        config.remove(
                List.of(Recipe.read("kubernetes.md", "unused-host"), Recipe.read("kubernetes.md", "unused-port")));

        assertThat(config.fieldNames()).toIterable().noneMatch(key -> key.startsWith("client.telemetry.prometheus."));
    }

    @Test
    void theHeadersFileIsAKeyOfTheMountedSecret() throws IOException {
        JsonNode settings = recipe("headers-volume").at("/spec/kafka");
        JsonNode volume = settings.at("/template/pod/volumes/0");
        JsonNode mount = settings.at("/template/kafkaContainer/volumeMounts/0");
        Path file = Path.of(text(settings, "/config/client.telemetry.otlp.headers.path"));

        assertThat(mount.get("name")).isEqualTo(volume.get("name"));
        assertThat(file.getParent()).hasToString(text(mount, "/mountPath"));
        assertThat(Recipe.read("kubernetes.md", "headers-secret"))
                .contains(text(volume, "/secret/secretName") + " --from-literal=" + file.getFileName() + "=");
    }

    @Test
    void theResourcesAndTheDocsHaveOnlyKnownFields() throws IOException {
        for (JsonNode resource : resources) {
            parse(resource);
        }
        for (JsonNode block : yamlBlocks(page)) {
            parse(block);
        }
    }

    @Test
    void aMisspeltFieldIsAnError() {
        for (JsonNode resource : resources) {
            JsonNode copy = resource.deepCopy();
            ((ObjectNode) (copy.has("spec") ? copy.get("spec") : copy)).put("selecter", "x");

            assertThatThrownBy(() -> parse(copy)).isInstanceOf(UnrecognizedPropertyException.class);
        }
    }

    @Test
    void strimziLetsUsersSetAllOfTheConfiguration() throws IOException {
        List<String> forbidden = List.of(KafkaClusterSpec.FORBIDDEN_PREFIXES.split(", "));
        List<String> keys = new ArrayList<>();
        kafka.get("config").fieldNames().forEachRemaining(keys::add);
        for (JsonNode block : yamlBlocks(page)) {
            block.at("/spec/kafka/config").fieldNames().forEachRemaining(keys::add);
        }

        assertThat(keys)
                .contains("metric.reporters", "otel.exporter.otlp.protocol")
                .noneMatch(key -> forbidden.stream().anyMatch(key::startsWith));
    }

    @Test
    void theDocsGiveAnExistingClusterTheSameSettingsAsANewOne() throws IOException {
        JsonNode block = recipe("kafka").at("/spec/kafka");

        assertThat(block.get("jvmOptions")).isEqualTo(kafka.get("jvmOptions"));
        assertThat(block.get("template")).isEqualTo(kafka.get("template"));
        assertThat(block.get("config").properties())
                .containsExactlyElementsOf(kafka.get("config").properties().stream()
                        .filter(setting -> setting.getKey().matches("(metrics?|client\\.telemetry|otel)\\..*"))
                        .toList());
    }

    @Test
    void theDocsPromoteTheSameAttributesAsTheRecipeForPrometheus() throws IOException {
        JsonNode recipe = YAML.readTree(Recipe.read("backends.md", "prometheus-receiver"));

        assertThat(recipe("otlp-receiver").findValue("promoteResourceAttributes"))
                .isNotEmpty()
                .isEqualTo(recipe.findValue("promote_resource_attributes"));
    }

    @Test
    void theBrokersMountThePluginAndTheSubscriptions() {
        JsonNode volumes = kafka.at("/template/pod/volumes");
        JsonNode mounts = kafka.at("/template/kafkaContainer/volumeMounts");

        assertThat(mounts.findValuesAsText("name")).containsExactly(text(volumes, "/0/name"), text(volumes, "/1/name"));
        assertThat(mounts.findValuesAsText("mountPath")).allMatch(path -> path.startsWith("/mnt/"));
        assertThat(text(kafka, "/template/kafkaContainer/env/0/value")).isEqualTo(text(mounts, "/0/mountPath") + "/*");
        assertThat(text(kafka, "/config/client.telemetry.subscriptions.path")).isEqualTo(text(mounts, "/1/mountPath"));
        assertThat(text(volumes, "/1/configMap/name")).isEqualTo(text(kustomization, "/configMapGenerator/0/name"));
        assertThat(kafka.findValues("secretKeyRef"))
                .as("Secrets that nothing creates")
                .isEmpty();
        assertThat(resource("KafkaNodePool").findValue("template")).isNull();
        assertThat(text(resource("KafkaNodePool"), "/metadata/labels/strimzi.io~1cluster"))
                .isEqualTo(cluster);
    }

    @Test
    void prometheusScrapesThePluginsPortOnTheBrokersAndMayReachIt() {
        JsonNode brokers = YAML.valueToTree(Map.of("strimzi.io/name", KafkaResources.kafkaComponentName(cluster)));
        String port = text(kafka, "/config/client.telemetry.prometheus.port");
        JsonNode relabeling = resource("PodMonitor").at("/spec/podMetricsEndpoints/0/relabelings/0");

        assertThat(resource("PodMonitor").at("/spec/selector/matchLabels")).isEqualTo(brokers);
        assertThat(resource("NetworkPolicy").at("/spec/podSelector/matchLabels"))
                .isEqualTo(brokers);
        assertThat(text(resource("NetworkPolicy"), "/spec/ingress/0/ports/0/port"))
                .isEqualTo(port);
        assertThat(text(kafka, "/config/client.telemetry.prometheus.host")).isEqualTo("0.0.0.0");
        for (String pod : List.of("10.0.0.7:", "[fd00::7]:")) {
            assertThat((pod + 9091)
                            .replaceAll("^" + text(relabeling, "/regex") + "$", text(relabeling, "/replacement")))
                    .isEqualTo(pod + port);
        }
    }

    @Test
    void theConsoleConnectsToTheListenerAsItsKafkaUser() {
        JsonNode pod = resource("Deployment").at("/spec/template/spec");
        JsonNode sources = pod.at("/volumes/0/projected/sources");

        assertThat(pod.at("/containers/0/args"))
                .map(JsonNode::asText)
                .contains("--bootstrap-server=" + KafkaResources.bootstrapServiceName(cluster) + ":"
                        + text(kafka, "/listeners/0/port"));
        assertThat(text(resource("KafkaUser"), "/metadata/labels/strimzi.io~1cluster"))
                .isEqualTo(cluster);
        assertThat(text(resource("KafkaUser"), "/spec/authentication/type"))
                .isEqualTo(text(kafka, "/listeners/0/authentication/type"));
        assertThat(text(resource("KafkaUser"), "/spec/authorization/type"))
                .isEqualTo(text(kafka, "/authorization/type"));
        assertThat(sources.findValuesAsText("name"))
                .containsExactly(
                        name("ConfigMap"),
                        passwordSecret(),
                        name("KafkaUser"),
                        KafkaResources.clusterCaCertificateSecretName(cluster));
        assertThat(passwordSecret()).isNotEqualTo(name("KafkaUser"));
        assertThat(sources.findValuesAsText("path"))
                .containsExactly("users", "user.crt", "user.key", "ca.crt")
                .isEqualTo(sources.findValuesAsText("key"));
        assertThat(pod.findValuesAsText("claimName")).containsExactly(name("PersistentVolumeClaim"));
    }

    @Test
    void prometheusScrapesTheConsoleWithThePasswordFromTheDocs() {
        JsonNode service = resource("Service");
        JsonNode pod = resource("Deployment").at("/spec/template");
        JsonNode monitor = resource("ServiceMonitor").get("spec");

        assertThat(monitor.at("/selector/matchLabels")).isNotEmpty().isEqualTo(service.at("/metadata/labels"));
        assertThat(service.at("/spec/selector")).isNotEmpty().isEqualTo(pod.at("/metadata/labels"));
        assertThat(text(monitor, "/endpoints/0/port")).isEqualTo(text(service, "/spec/ports/0/name"));
        assertThat(text(service, "/spec/ports/0/targetPort")).isEqualTo(text(pod, "/spec/containers/0/ports/0/name"));
        assertThat(monitor.at("/endpoints/0/basicAuth")).hasSize(2).allSatisfy(reference -> {
            assertThat(text(reference, "/name")).isEqualTo(passwordSecret());
            assertThat(passwordRecipe).contains("--from-literal=" + text(reference, "/key") + "=");
        });
    }

    @Test
    void thePrometheusRuleHasTheGroupsOfBothRuleFiles() throws IOException {
        List<JsonNode> groups = new ArrayList<>();
        for (String file : List.of("client-telemetry-prometheus", "console")) {
            YAML.readTree(read("prometheus/" + file + ".rules.yaml"))
                    .get("groups")
                    .forEach(groups::add);
        }

        assertThat(resource("PrometheusRule").at("/spec/groups")).containsExactlyElementsOf(groups);
    }

    @Test
    void kustomizeKeepsTheResourcesAndAddsTheSubscriptionsAndDashboards() throws Exception {
        String kustomize = System.getenv("KUSTOMIZE");
        assumeTrue(kustomize != null, "needs KUSTOMIZE: see CONTRIBUTING.md");
        Process process = new ProcessBuilder(kustomize, "build", ".")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();

        List<JsonNode> built = documents(output);
        for (JsonNode resource : built) {
            parse(resource);
            assertThat(text(resource, "/metadata/namespace")).isEqualTo("kafka");
            assertThat(text(resource, "/metadata/labels/release")).isEqualTo("kube-prometheus-stack");
            if (resource.has("spec")) {
                assertThat(resource.get("spec"))
                        .isEqualTo(resource(text(resource, "/kind")).get("spec"));
            }
        }
        assertThat(named(built, "client-metrics").get("data"))
                .isEqualTo(YAML.valueToTree(Map.of("client-metrics.yaml", read("client-metrics.yaml"))));
        for (String name : List.of("overview", "application", "instances", "plugin")) {
            JsonNode dashboard = named(built, "client-telemetry-dashboard-" + name);
            assertThat(text(dashboard, "/metadata/labels/grafana_dashboard")).isEqualTo("1");
            assertThat(dashboard.get("data"))
                    .map(JsonNode::asText)
                    .containsExactly(read("grafana/prometheus/" + name + ".json"));
            // kubectl apply copies a resource into an annotation, and Kubernetes limits the size of annotations.
            assertThat(dashboard.toString()).hasSizeLessThan(256 * 1024);
        }
    }

    private static void parse(JsonNode resource) throws IOException {
        YAML.treeToValue(resource, MODELS.get(text(resource, "/kind")));
    }

    private static JsonNode resource(String kind) {
        return only(resources, "/kind", kind);
    }

    private static JsonNode named(List<JsonNode> candidates, String name) {
        return only(candidates, "/metadata/name", name);
    }

    private static JsonNode only(List<JsonNode> candidates, String pointer, String value) {
        List<JsonNode> found = candidates.stream()
                .filter(candidate -> text(candidate, pointer).equals(value))
                .toList();
        assertThat(found).as(value).hasSize(1);
        return found.get(0);
    }

    private static String name(String kind) {
        return text(resource(kind), "/metadata/name");
    }

    /** Returns a value that must exist. */
    private static String text(JsonNode node, String pointer) {
        return node.requiredAt(pointer).asText();
    }

    /** Returns the name of the Secret with the console's password. */
    private static String passwordSecret() {
        return Pattern.compile("create secret generic (\\S+)")
                .matcher(passwordRecipe)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static JsonNode recipe(String name) throws IOException {
        return YAML.readTree(Recipe.read("kubernetes.md", name));
    }

    private static List<JsonNode> yamlBlocks(String markdown) throws IOException {
        return documents(String.join(
                "\n---\n",
                Pattern.compile("(?s)```yaml\\R(.*?)```")
                        .matcher(markdown)
                        .results()
                        .map(block -> block.group(1))
                        .toList()));
    }

    private static String read(String file) throws IOException {
        return Files.readString(Path.of(file));
    }

    private static List<JsonNode> documents(String text) throws IOException {
        try (MappingIterator<JsonNode> documents =
                YAML.readerFor(JsonNode.class).readValues(text)) {
            return documents.readAll();
        }
    }
}
