/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static dev.clienttelemetry.convert.ConverterFixture.attribute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.otlp.PushCheck;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.StrictBackend;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which of a client's names, keys and values are exported with the plugin's real configuration. */
class NamesAndAttributesTest {
    private static final String INCLUDE = "client.telemetry.metrics.include";
    private static final String ODD = "org.apache.kafka.odd";
    private static final String HEALTHY = "org.apache.kafka.healthy";
    private static final long NOW = Duration.ofDays(20_000).toNanos();
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final ClientInstances instances = Unrestricted.instances(() -> 0);
    private final Map<String, String> settings = new HashMap<>();
    private String clientId = "orders";
    private int pushes;

    /** The messages that have attributes. */
    enum Place {
        RESOURCE((push, attributes) -> push.getResourceBuilder().addAllAttributes(attributes)),
        SCOPE((push, attributes) -> scope(push).getScopeBuilder().addAllAttributes(attributes)),
        POINT((push, attributes) ->
                metric(push).getGaugeBuilder().getDataPointsBuilder(0).addAllAttributes(attributes)),
        SUMMARY_POINT((push, attributes) -> metric(push)
                .getSummaryBuilder()
                .addDataPointsBuilder()
                .setTimeUnixNano(NOW)
                .addAllAttributes(attributes));

        final BiConsumer<ResourceMetrics.Builder, List<KeyValue>> add;

        Place(BiConsumer<ResourceMetrics.Builder, List<KeyValue>> add) {
            this.add = add;
        }
    }

    /** The strings of a push, other than keys. */
    enum Text {
        NAME((push, text) -> metric(push).setName(text), push -> metric(push).getName()),
        UNIT((push, text) -> metric(push).setUnit(text), push -> metric(push).getUnit()),
        DESCRIPTION((push, text) -> metric(push).setDescription(text), push -> metric(push)
                .getDescription()),
        SCOPE_NAME(
                (push, text) -> scope(push).getScopeBuilder().setName(text),
                push -> scope(push).getScope().getName()),
        SCOPE_VERSION(
                (push, text) -> scope(push).getScopeBuilder().setVersion(text),
                push -> scope(push).getScope().getVersion()),
        SCOPE_SCHEMA((push, text) -> scope(push).setSchemaUrl(text), push -> scope(push)
                .getSchemaUrl()),
        RESOURCE_SCHEMA(ResourceMetrics.Builder::setSchemaUrl, ResourceMetrics.Builder::getSchemaUrl),
        GROUP_ID(
                (push, text) -> Place.RESOURCE.add.accept(push, List.of(attribute("group_id", text))),
                push -> value(push.getResource().getAttributesList(), "group_id")),
        TOPIC(
                (push, text) -> Place.POINT.add.accept(push, List.of(attribute("topic", text))),
                push -> value(metric(push).getGauge().getDataPoints(0).getAttributesList(), "topic"));

        final BiConsumer<ResourceMetrics.Builder, String> set;
        final Function<ResourceMetrics.Builder, String> get;

        Text(BiConsumer<ResourceMetrics.Builder, String> set, Function<ResourceMetrics.Builder, String> get) {
            this.set = set;
            this.get = get;
        }
    }

    @Test
    void byDefaultOnlyKafkasMetricsAreExportedAndTheLogNamesTheOthers() {
        try (CapturedLog log = new CapturedLog()) {
            assertThat(names(convert(gauge("my.app.orders"), gauge(HEALTHY), gauge("my.app\ntemp"))))
                    .containsExactly(HEALTHY);

            assertThat(dropped(PointDropReason.NOT_INCLUDED)).isEqualTo(2);
            assertThat(log.lines("WARN"))
                    .singleElement()
                    .asString()
                    .contains("my.app.orders, my.app\\ntemp", "client id orders", INCLUDE);
        }
    }

    @Test
    void otherPrefixesCanBeIncludedAndExclusionWinsWithoutAWarning() {
        settings.put(INCLUDE, "org.apache.kafka., my.");
        settings.put("client.telemetry.metrics.exclude", "my.secret,other.");
        try (CapturedLog log = new CapturedLog()) {
            assertThat(names(convert(gauge("my.app"), gauge("my.secret"), gauge("other.app"), gauge(HEALTHY))))
                    .containsExactly("my.app", HEALTHY);
            assertThat(log.lines("WARN")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"java-4.4.0-consumer-2", "java-4.4.0-producer-2", "librdkafka-2.15-producer-1"})
    void theDefaultsDropNothingOfARealClientExceptUnmeasuredGauges(String recording) {
        assertThat(names(convert(new RecordedPush(recording).push(NOW - MINUTE, NOW))))
                .isNotEmpty();

        assertThat(metrics.pointsDropped().total()).isEqualTo(dropped(PointDropReason.NAN_GAUGE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client_metrics.findings",
                "client_telemetry.backend.reachable",
                "kafka.application.instances",
                "kafka_consumergroup_lag",
                "client_telemetry:partition_lag:max",
                "client.metrics.findings",
                "__Client--TELEMETRY/x",
                "client\u00e9metrics\u00e9findings",
                "\uff4bafka.application.instances",
                "ka\u200bfka.application.instances",
                // Prometheus moves these words to the end of a name.
                "total.client.total.telemetry.push.dropped",
                "client.ratio.telemetry.pushing.share",
                // Prometheus appends the unit, which can supply the rest of a name.
                "client_metrics",
                "client",
                "kafka",
                "total"
            })
    void thePluginsOwnMetricNamesAreNeverIncluded(String name) {
        settings.put(INCLUDE, "*");

        assertThat(names(convert(gauge(name), gauge(HEALTHY)))).containsExactly(HEALTHY);
        assertThat(dropped(PointDropReason.RESERVED_NAME)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"client.orders", "clients.metrics.x", "kafkajs.requests", "total.orders", "my.kafka.lag"})
    void aWildcardIncludesSimilarNames(String name) {
        settings.put(INCLUDE, "*");

        assertThat(names(convert(gauge(name)))).containsExactly(name);
    }

    @ParameterizedTest
    @EnumSource
    void theKeysOfTheBrokersOwnMetricsAreReserved(Place place) {
        List<KeyValue> forged = Stream.of("kafka.cluster.id", "kafka_node_id", "Kafka-Node-Id")
                .map(key -> attribute(key, "forged"))
                .toList();

        assertThat(convertWith(place, forged).toString()).contains(ODD).doesNotContain("forged");
    }

    @ParameterizedTest
    @EnumSource
    void aDuplicateKeyDropsOnlyTheAffectedPoints(Place place) {
        List<KeyValue> attributes = List.of(attribute("a", "1"), attribute("b", "2"), attribute("a", "3"));

        assertThat(names(convertWith(place, attributes))).containsExactly(HEALTHY);
        assertThat(dropped(PointDropReason.DUPLICATE_KEY)).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void attributesAreLimitedInNumberAndSize(Place place) {
        KeyValue.Builder array = KeyValue.newBuilder().setKey("array");
        KeyValue.Builder list = KeyValue.newBuilder().setKey("list");
        for (KeyValue element : attributes(20, 100)) {
            array.getValueBuilder().getArrayValueBuilder().addValues(element.getValue());
            list.getValueBuilder().getKvlistValueBuilder().addValues(element);
        }
        List<KeyValue> longestKey = List.of(attribute("k".repeat(128), "v"));
        for (List<KeyValue> allowed : List.of(attributes(32, 1), attributes(5, 1024), longestKey)) {
            assertThat(names(convertWith(place, allowed))).containsExactly(ODD, HEALTHY);
        }

        for (List<KeyValue> excessive : List.of(
                attributes(33, 1),
                attributes(6, 1024),
                List.of(attribute("k".repeat(129), "v")),
                List.of(array.build()),
                List.of(list.build()))) {
            assertThat(names(convertWith(place, excessive))).containsExactly(HEALTHY);
        }
        assertThat(dropped(PointDropReason.ATTRIBUTES_TOO_LARGE)).isEqualTo(5);
    }

    @ParameterizedTest
    @EnumSource
    void longStringsAreTruncatedAndStayDistinct(Text text) {
        assertTruncated(value -> {
            ResourceMetrics.Builder push = gauge(ODD);
            text.set.accept(push, value);
            return text.get.apply(convert(push).getResourceMetrics(0).toBuilder());
        });
    }

    @Test
    void longLabelsAreTruncatedAndStayDistinct() {
        assertTruncated(value -> {
            clientId = value;
            return value(convert(gauge(ODD)).getResourceMetrics(0).getResource().getAttributesList(), "client_id");
        });
    }

    @Test
    void librdkafkasScopeDoesNotRevealADisabledClientId() {
        clientId = "rdk-producer";
        byte[] push = new RecordedPush("librdkafka-2.15-producer-1").push(NOW - MINUTE, NOW);
        assertThat(convert(push).toString()).contains("rdk-producer#producer-1");

        settings.put("client.telemetry.labels", "client_instance_id");

        assertThat(convert(push).toString()).contains("2.15.0").doesNotContain(clientId);
    }

    private static void assertTruncated(Function<String, String> export) {
        String longest = ODD + "x".repeat(1024 - ODD.length());
        assertThat(export.apply(longest)).isEqualTo(longest);
        List<String> exported = new ArrayList<>(List.of(longest));
        for (String stem : List.of(longest, ODD + "x".repeat(30_000), ODD + "x" + "\u20ac".repeat(400))) {
            exported.add(export.apply(stem + "1"));
            exported.add(export.apply(stem + "2"));
            assertThat(exported).contains(export.apply(stem + "1"));
        }
        assertThat(exported).doesNotHaveDuplicates().allSatisfy(value -> {
            assertThat(value).startsWith(ODD).doesNotContain("\ufffd");
            assertThat(value.getBytes(StandardCharsets.UTF_8).length).isBetween(1020, 1024);
        });
    }

    private MetricsData convertWith(Place place, List<KeyValue> attributes) {
        ResourceMetrics.Builder odd = gauge(ODD);
        place.add.accept(odd, attributes);
        return convert(odd, gauge(HEALTHY));
    }

    private MetricsData convert(ResourceMetrics.Builder... resources) {
        MetricsData.Builder push = MetricsData.newBuilder();
        Stream.of(resources).forEach(push::addResourceMetrics);
        return convert(push.build().toByteArray());
    }

    /** Converts the first push of a new client instance, and requires that a strict backend accepts the result. */
    private MetricsData convert(byte[] payload) {
        Client client = Client.of(clientId, "test", "1.0");
        PayloadConverter converter = new PayloadConverter(
                new ClientTelemetryConfig(settings).conversion("1", "cluster", Temporality.CUMULATIVE),
                metrics,
                ConverterFixture.timestamps(() -> NOW, () -> NOW));
        try {
            PushCheck.check(payload, payload.length);
            byte[] bytes = converter
                    .convert(instances.pushed(1, ++pushes, client, 0, false), client, payload, NOW)
                    .bytes();
            assertThat(new StrictBackend(false).rejection(ExportMetricsServiceRequest.parseFrom(bytes), NOW))
                    .isEmpty();
            return MetricsData.parseFrom(bytes);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private long dropped(PointDropReason reason) {
        return metrics.pointsDropped().total(reason);
    }

    private static List<KeyValue> attributes(int count, int valueBytes) {
        return IntStream.range(0, count)
                .mapToObj(i -> attribute("key" + i, "v".repeat(valueBytes)))
                .toList();
    }

    private static ResourceMetrics.Builder gauge(String name) {
        ResourceMetrics.Builder push = ResourceMetrics.newBuilder();
        push.addScopeMetricsBuilder()
                .addMetricsBuilder()
                .setName(name)
                .getGaugeBuilder()
                .addDataPointsBuilder()
                .setTimeUnixNano(NOW)
                .setAsInt(1);
        return push;
    }

    private static ScopeMetrics.Builder scope(ResourceMetrics.Builder push) {
        return push.getScopeMetricsBuilder(0);
    }

    private static Metric.Builder metric(ResourceMetrics.Builder push) {
        return scope(push).getMetricsBuilder(0);
    }

    private static String value(List<KeyValue> attributes, String key) {
        return attributes.stream()
                .filter(attribute -> attribute.getKey().equals(key))
                .findFirst()
                .orElseThrow()
                .getValue()
                .getStringValue();
    }

    private static List<String> names(MetricsData data) {
        return ConverterFixture.metrics(data).stream().map(Metric::getName).toList();
    }
}
