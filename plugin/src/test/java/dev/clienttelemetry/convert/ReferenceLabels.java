/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.testing.otlp.DecodedPoints;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.nio.ByteBuffer;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The labels and the reserved keys of {@link ReferenceConversion}. */
final class ReferenceLabels {
    private static final Set<String> OTHERS_RESERVED = Set.of(
            "principal_hash",
            "kafka_cluster_id",
            "kafka_node_id",
            "job",
            "instance",
            "service_name",
            "service_namespace",
            "service_instance_id",
            "vm_account_id",
            "vm_project_id");

    private ReferenceLabels() {}

    static long countForged(MetricsData push) {
        List<KeyValue> all = new ArrayList<>();
        for (ResourceMetrics resource : push.getResourceMetricsList()) {
            all.addAll(resource.getResource().getAttributesList());
            for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                all.addAll(scope.getScope().getAttributesList());
                for (Metric metric : scope.getMetricsList()) {
                    DecodedPoints.points(metric).forEach(point -> all.addAll(DecodedPoints.attributes(point)));
                }
            }
        }
        return all.stream().filter(attribute -> reserved(attribute.getKey())).count();
    }

    static boolean reserved(String key) {
        String plain = Normalizer.normalize(key, Normalizer.Form.NFKC)
                .replaceAll("\\p{Cf}", "")
                .chars()
                .mapToObj(c -> String.valueOf(Character.toLowerCase(Character.toUpperCase((char) c))))
                .collect(Collectors.joining());
        return plain.matches("(?s)|[\\p{ASCII}&&[^A-Za-z0-9]]{2}.*")
                || Stream.of(key, plain)
                        .anyMatch(form -> form.matches("(?i)([^a-z0-9]{2,}|[^a-z0-9\\p{ASCII}])name[^a-z0-9]*"))
                || reservedName(key.toLowerCase(Locale.ROOT))
                || reservedName(plain);
    }

    static boolean reservedName(String key) {
        String mapped = key.replaceAll("[^a-z0-9]+", "_").replaceAll("^_|_$", "");
        for (Label label : Label.values()) {
            if (label.key().equals(mapped)) {
                return true;
            }
        }
        return OTHERS_RESERVED.contains(mapped);
    }

    static List<KeyValue> labels(ConversionSettings settings, ClientInstance instance, Client client) {
        List<KeyValue> labels = new ArrayList<>();
        for (Label label : settings.labels()) {
            String value = value(settings, label, instance, client);
            if (value != null && !value.isEmpty()) {
                labels.add(attribute(label.key(), value));
            }
        }
        String name = settings.serviceName();
        String service = null;
        if (name.startsWith("=")) {
            service = name.substring(1);
        } else {
            for (Label label : Label.values()) {
                if (label.key().equals(name)) {
                    service = value(settings, label, instance, client);
                }
            }
        }
        labels.add(attribute("service.name", service == null || service.isEmpty() ? "unknown_service" : service));
        labels.add(attribute("service.instance.id", value(settings, Label.CLIENT_INSTANCE_ID, instance, client)));
        return labels;
    }

    private static String value(ConversionSettings settings, Label label, ClientInstance instance, Client client) {
        return switch (label) {
            case CLIENT_INSTANCE_ID ->
                Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(ByteBuffer.allocate(16)
                                .putLong(instance.idMostSignificantBits())
                                .putLong(instance.idLeastSignificantBits())
                                .array());
            case CLIENT_APPLICATION -> instance.application();
            case CLIENT_ID -> client.clientId();
            case CLIENT_SOFTWARE_NAME -> client.softwareName();
            case CLIENT_SOFTWARE_VERSION -> client.softwareVersion();
            case CLIENT_SOURCE_ADDRESS -> client.sourceAddress();
            case PRINCIPAL -> client.principal();
            case BROKER_ID -> settings.brokerId();
            case CLIENT_SOURCE_PORT -> client.sourcePort();
            case LISTENER_NAME -> client.listenerName();
            case SECURITY_PROTOCOL -> client.securityProtocol();
            case CLUSTER_ID -> settings.clusterId();
        };
    }

    static KeyValue attribute(String key, String value) {
        return KeyValue.newBuilder()
                .setKey(key)
                .setValue(AnyValue.newBuilder().setStringValue(value))
                .build();
    }
}
