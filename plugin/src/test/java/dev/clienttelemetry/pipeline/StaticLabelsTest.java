/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code client.telemetry.static.labels} from the configuration to OTLP and to scrapes. */
class StaticLabelsTest {
    private static final String KEY = "client.telemetry.static.labels";
    private static final String SENT = "org.apache.kafka.producer.record.send.total";

    private final Map<String, String> settings =
            new HashMap<>(Map.of(KEY, "env=prod, service.Tier = a%2Cb%20c+d", "client.telemetry.batch.linger.ms", "0"));

    @Test
    void everySeriesHasTheLabelsInOtlpAndInScrapes() throws IOException {
        Queue<ReceivedPoint> points = new ConcurrentLinkedQueue<>();
        int port = FreePorts.next();
        settings.put("client.telemetry.exporters", "otlp,prometheus");
        settings.put("client.telemetry.prometheus.port", String.valueOf(port));
        settings.put("client.telemetry.applications.interval.ms", "100");
        String scraped;
        try (OtlpReceiver receiver = OtlpReceiver.start(request -> points.addAll(request.points()));
                Pipeline pipeline = start(receiver)) {
            byte[] payload = new RecordedPush("java-4.4.0-producer-1").push(0);
            pipeline.accept(TestPush.of(new Uuid(1, 1), "orders", false, payload));
            scraped = await().until(() -> scrape(port), text -> text.contains("kafka_application_instances{"));
        }

        assertThat(points)
                .allSatisfy(point -> assertThat(point.resource())
                        .containsEntry("env", "prod")
                        .containsEntry("service.Tier", "a,b c+d"))
                .extracting(ReceivedPoint::name)
                .contains(SENT, "kafka.application." + SENT, "client_telemetry.push.received");
        assertThat(scraped.lines().filter(line -> !line.startsWith("#")))
                .allMatch(line -> line.contains("env=\"prod\"") && line.contains("service_Tier=\"a,b c+d\""))
                .anyMatch(line -> line.startsWith("client_telemetry_push_received_total{"));

        Set<String> others = Pattern.compile("[{,](\\w+)=\"")
                .matcher(scraped)
                .results()
                .map(match -> match.group(1))
                .filter(name -> !name.equals("env") && !name.equals("service_Tier"))
                .collect(Collectors.toSet());
        assertThat(others).as("the other labels of the scrape").isNotEmpty().allSatisfy(name -> assertThatThrownBy(
                        () -> new ClientTelemetryConfig(Map.of(KEY, name + "=x")), "%s", name)
                .isInstanceOf(ConfigException.class));
    }

    @Test
    void aClientCannotOverrideALabelInAnyPlaceOrSpelling() throws IOException {
        List<KeyValue> attributes = Stream.of("env", "ENV", "_env.", "\uff45nv", "service_tier", "environment")
                .map(key -> KeyValue.newBuilder()
                        .setKey(key)
                        .setValue(AnyValue.newBuilder().setStringValue(key.equals("environment") ? "own" : "forged"))
                        .build())
                .toList();
        MetricsData.Builder push = MetricsData.newBuilder();
        ResourceMetrics.Builder resource = push.addResourceMetricsBuilder();
        resource.getResourceBuilder().addAllAttributes(attributes);
        ScopeMetrics.Builder scope = resource.addScopeMetricsBuilder();
        scope.getScopeBuilder().addAllAttributes(attributes);
        scope.addMetricsBuilder()
                .setName("org.apache.kafka.lies")
                .getGaugeBuilder()
                .addDataPointsBuilder()
                .setTimeUnixNano(1)
                .setAsInt(1)
                .addAllAttributes(attributes);
        Queue<String> requests = new ConcurrentLinkedQueue<>();

        try (OtlpReceiver receiver = OtlpReceiver.start(
                        request -> requests.add(request.message().toString()));
                Pipeline pipeline = start(receiver)) {
            pipeline.accept(
                    TestPush.of(new Uuid(1, 1), "liar", false, push.build().toByteArray()));
        }

        assertThat(requests)
                .filteredOn(request -> request.contains("org.apache.kafka.lies"))
                .singleElement()
                .asString()
                .contains("\"prod\"", "\"environment\"")
                .doesNotContain("forged");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            cluster_id=a             | 'cluster_id' collides
            Listener.Name=a          | 'Listener.Name' collides
            service.name=a           | 'service.name' collides
            job=a                    | 'job' collides
            kafka.node.id=a          | 'kafka.node.id' collides
            le=a                     | 'le' collides
            user=a                   | 'user' collides
            gateway=a                | 'gateway' collides
            partition=a              | 'partition' collides
            env=a,env=b              | 'env' collides
            data.center=a,Data_Center=b | 'Data_Center' collides
            shop=a                   | client.telemetry.applications.attributes
            team.name=a              | otel.resource.attributes
            env                      | 'env' is not
            env=                     | must not be empty
            env=a%00b                | without control characters
            env=%ff                  | must be UTF-8
            otel.scope.name=a        | the backend adds
            =prod                    | '=prod' is not
            __name__=a               | '__name__=a' is not
            1st=a                    | '1st=a' is not
            env=100%                 | percent-encoded
            """)
    void anInvalidOrCollidingLabelIsAConfigurationError(String labels, String message) {
        settings.put("client.telemetry.applications.attributes", "topic,shop");
        settings.put("otel.resource.attributes", "team_name=platform");

        assertRejected(labels, message);
    }

    @Test
    void theLabelsAreLimitedInNumberAndSize() {
        String sixteen = IntStream.range(0, 16).mapToObj(i -> "k" + i + "=v").collect(Collectors.joining(","));
        for (String allowed : List.of("", sixteen, "k".repeat(128) + "=" + "v".repeat(1024))) {
            settings.put(KEY, allowed);
            Pipeline.create(new ClientTelemetryConfig(settings), false).close();
        }

        assertRejected(sixteen + ",more=v", "at most 16");
        assertRejected("k".repeat(129) + "=v", "128");
        assertRejected("k=" + "v".repeat(1025), "1024");
    }

    private void assertRejected(String labels, String message) {
        settings.put(KEY, labels);
        assertThatThrownBy(() -> Pipeline.create(new ClientTelemetryConfig(settings), false)
                        .close())
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(KEY, message);
    }

    private Pipeline start(OtlpReceiver receiver) {
        settings.put("otel.exporter.otlp.protocol", "http/protobuf");
        settings.put("otel.exporter.otlp.endpoint", receiver.httpEndpoint().toString());
        Pipeline pipeline = Pipeline.create(new ClientTelemetryConfig(settings), false);
        pipeline.start("7", "cluster");
        return pipeline;
    }

    private static String scrape(int port) throws IOException {
        try (InputStream body =
                URI.create("http://localhost:" + port + "/metrics").toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
