/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.strimzi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.strimzi.api.kafka.model.kafka.Kafka;
import io.strimzi.api.kafka.model.kafka.KafkaClusterSpec;
import io.strimzi.api.kafka.model.nodepool.KafkaNodePool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Reads the resources in {@code examples/strimzi} with Strimzi's own classes, and fails on any unknown field. */
class StrimziResourcesTest {
    private static final Path DIRECTORY = Path.of("strimzi");

    private final YAMLMapper yaml = YAMLMapper.builder()
            .annotationIntrospector(new JacksonAnnotationIntrospector() {
                private static final long serialVersionUID = 1;

                /** Strimzi's classes accept unknown fields and only warn about them. */
                @Override
                public Boolean hasAnySetter(Annotated annotated) {
                    return false;
                }
            })
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    @Test
    void kafkaAndItsNodePoolHaveOnlyFieldsThatStrimziKnows() throws IOException {
        List<JsonNode> documents = documents("kafka.yaml");

        KafkaNodePool pool = yaml.treeToValue(documents.get(0), KafkaNodePool.class);
        Kafka kafka = yaml.treeToValue(documents.get(1), Kafka.class);

        assertThat(documents)
                .hasSize(2)
                .allMatch(document -> document.get("apiVersion").asText().equals("kafka.strimzi.io/v1"));
        assertThat(pool.getMetadata().getLabels())
                .containsEntry("strimzi.io/cluster", kafka.getMetadata().getName());
        assertThat(kafka.getSpec().getKafka().getTemplate().getPod().getVolumes())
                .first()
                .satisfies(
                        volume -> assertThat(volume.getImage().getReference()).contains("kafka-client-telemetry"));
    }

    @Test
    void aMisspeltFieldIsAnError() throws IOException {
        JsonNode kafka = documents("kafka.yaml").get(1);
        ((ObjectNode) kafka.at("/spec/kafka/template/kafkaContainer")).put("volumeMount", "x");

        assertThatThrownBy(() -> yaml.treeToValue(kafka, Kafka.class))
                .isInstanceOf(UnrecognizedPropertyException.class);
    }

    @Test
    void strimziLetsUsersSetAllOfTheConfiguration() throws IOException {
        Kafka kafka = yaml.treeToValue(documents("kafka.yaml").get(1), Kafka.class);
        List<String> forbidden = List.of(KafkaClusterSpec.FORBIDDEN_PREFIXES.split(", "));

        assertThat(kafka.getSpec().getKafka().getConfig().keySet())
                .contains("metric.reporters", "otel.exporter.otlp.endpoint")
                .noneMatch(key -> forbidden.stream().anyMatch(key::startsWith));
    }

    @Test
    void everyMountedResourceExists() throws IOException {
        Kafka kafka = yaml.treeToValue(documents("kafka.yaml").get(1), Kafka.class);
        Map<String, String> metrics = configMap("metrics.yaml", "kafka-metrics");
        Map<String, String> subscriptions = configMap("client-metrics.yaml", "client-metrics");

        assertThat(kafka.getSpec()
                        .getKafka()
                        .getTemplate()
                        .getPod()
                        .getVolumes()
                        .get(1)
                        .getConfigMap()
                        .getName())
                .isEqualTo("client-metrics");
        assertThat(subscriptions).containsOnlyKeys("client-metrics.yaml");
        assertThat(metrics).containsOnlyKeys("kafka-metrics.yaml");
        assertThat(yaml.readTree(metrics.get("kafka-metrics.yaml")).get("rules"))
                .hasSize(3);
        assertThat(yaml.readTree(subscriptions.get("client-metrics.yaml")))
                .isEqualTo(yaml.readTree(Path.of("client-metrics.yaml").toFile()));
    }

    @Test
    void theConsoleHasOnlyKnownFieldsAndConnectsToThisCluster() throws IOException {
        Kafka kafka = yaml.treeToValue(documents("kafka.yaml").get(1), Kafka.class);
        List<JsonNode> console = documents("../kubernetes/console.yaml");

        PodTemplateSpec pod =
                yaml.treeToValue(console.get(1), Deployment.class).getSpec().getTemplate();
        Service service = yaml.treeToValue(console.get(2), Service.class);
        PersistentVolumeClaim claim = yaml.treeToValue(console.get(3), PersistentVolumeClaim.class);

        assertThat(console.get(1).findValuesAsText("claimName"))
                .containsExactly(claim.getMetadata().getName());
        assertThat(service.getSpec().getSelector()).isEqualTo(pod.getMetadata().getLabels());
        assertThat(pod.getSpec().getContainers().get(0).getArgs())
                .contains("--bootstrap-server=" + kafka.getMetadata().getName() + "-kafka-bootstrap:"
                        + kafka.getSpec().getKafka().getListeners().get(0).getPort());
    }

    private Map<String, String> configMap(String file, String name) throws IOException {
        ConfigMap configMap = yaml.treeToValue(documents(file).get(0), ConfigMap.class);
        assertThat(configMap.getMetadata().getName()).isEqualTo(name);
        return configMap.getData();
    }

    private List<JsonNode> documents(String file) throws IOException {
        try (MappingIterator<JsonNode> documents = yaml.readerFor(JsonNode.class)
                .readValues(DIRECTORY.resolve(file).toFile())) {
            return documents.readAll();
        }
    }
}
