/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.core.label.Redaction;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.delivery.TestExporter;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.otlp.Payloads;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/**
 * A filter takes effect, or the plugin warns about it. Each setting is read as a line of a properties file, and applied
 * to recorded pushes of three client libraries.
 */
@Tag("extended")
class FiltersTest {
    private static final String PREFIX = "client.telemetry.";
    private static final String SELECTED = "instances.export=selected";
    private static final long START_MS = 1_800_000_000_000L;

    /** Long enough to deliver two intervals of application metrics. */
    private static final long RUN_MS = 150_000;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "metrics.include=org.apache.kafka.consumer.fetch.",
                "metrics.exclude=org.apache.kafka.consumer.fetch.",
                "applications.metrics=org.apache.kafka.producer.record.",
                "applications.histograms=org.apache.kafka.producer.record."
            })
    void aTrailingStarDoesNotChangeAPrefix(String setting) throws IOException {
        assertThat(export(setting + "*")).isEqualTo(export(setting)).isNotEqualTo(export());
        assertThat(warnings(setting + "*")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "org.*", "org.apache.kafka.", "my.app., org.apache.kafka.*"})
    void excludingEveryMetricCausesAWarning(String prefixes) throws IOException {
        String setting = "metrics.exclude=" + prefixes;

        assertThat(export(setting)).noneMatch(series -> series.contains("org.apache.kafka."));
        assertOneWarning("no client metric is exported", setting);
    }

    @Test
    void keepingOnlyTheApplicationsOwnMetricsCausesNoWarning() throws IOException {
        String[] settings = {"metrics.include=*", "metrics.exclude=org.apache.kafka.*"};

        assertThat(export(settings)).anyMatch(series -> series.startsWith("my.app."));
        assertThat(warnings(settings)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            group.id         | group_id         | demo-group
            GROUP_ID         | group_id         | demo-group
            groupId          | group_id         | demo-group
            transactional.id | transactional_id | payments
            node.id          | node_id          | node[._]id=
            member.id        | group_member_id  | member_id=
            Topic            | topic            | topic=
            PARTITION        | partition        | partition=
            """)
    void aStandardAttributeIsExcludedInAnySpelling(String spelling, String key, String hidden) throws IOException {
        // Without this, the client ids would reveal the group and the transactional id.
        String labels = "labels=client_instance_id,client_application";
        String kept = "applications.attributes=" + key;
        String revealing = ".*" + hidden + ".*";

        assertThat(export(labels, kept)).anyMatch(series -> series.matches(revealing));
        assertThat(export(labels, kept, "attributes.exclude=" + spelling))
                .noneMatch(series -> series.matches(revealing))
                .isEqualTo(export(labels, kept, "attributes.exclude=" + key));
        assertThat(warnings("attributes.exclude=" + spelling)).isEmpty();
    }

    @Test
    void applicationNamesAreHashedForAnySpellingOfTheirSource() throws IOException {
        assertThat(export("attributes.exclude=group.id, transactional.id"))
                .anyMatch(series -> series.contains("client_application=" + Redaction.hash("demo-group")))
                .anyMatch(series -> series.contains("client_application=" + Redaction.hash("payments")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"group_id,topic\"", "'group_id', 'topic'", "[group_id, topic]"})
    void quotedStandardAttributesAreHiddenWithAWarningForEach(String list) throws IOException {
        assertThat(export("attributes.exclude=" + list)).isEqualTo(export("attributes.exclude=group_id,topic"));
        assertThat(warnings("attributes.exclude=" + list))
                .satisfiesExactly(
                        first -> assertThat(first).endsWith("Write it as group_id"),
                        second -> assertThat(second).endsWith("Write it as topic"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            applications.attributes | group.id | group_id
            applications.attributes | default | group_id,topic
            metrics.include | "my.app." | my.app.
            metrics.include | ORG.APACHE.KAFKA. | org.apache.kafka.
            metrics.exclude | org_apache_kafka_consumer_fetch_ | org.apache.kafka.consumer.fetch.
            metrics.exclude | org.apache.kafka.producer.record-send-total | org.apache.kafka.producer.record.send.total
            metrics.exclude | consumer.fetch.manager. | org.apache.kafka.consumer.fetch.manager.
            applications.metrics | producer.batch.* | org.apache.kafka.producer.batch.
            applications.metrics | DEFAULT | default
            applications.metrics | "default | default
            applications.metrics | producer.batch.size.max | org.apache.kafka.producer.batch.size.max
            applications.metrics | kafka.application.org.apache.kafka.producer.* | org.apache.kafka.producer.
            applications.metrics | kafka.application.org.apache.kafka.producer.batch.size.avg.max | org.apache.kafka.producer.batch.size.avg
            applications.histograms | kafka.application.org.apache.kafka.producer.batch.size.avg | org.apache.kafka.producer.batch.size.avg
            applications.histograms | kafka_application_org_apache_kafka_producer_batch_size_avg_histogram_bucket | org.apache.kafka.producer.batch.size.avg
            applications.histograms | org.apache.kafka.producer.batch.size.avg.* | org.apache.kafka.producer.batch.size.avg
            """)
    void theWarningGivesAFormThatTakesEffect(String key, String entry, String rightForm) throws IOException {
        assertThat(warnings(key + "=" + entry + ", " + entry))
                .singleElement()
                .asString()
                .contains(PREFIX + key, entry)
                .endsWith("Write it as " + rightForm);

        assertThat(warnings(key + "=" + rightForm)).isEmpty();
        assertThat(export(key + "=" + rightForm)).isNotEqualTo(export(key + "=" + entry));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            attributes.exclude=group_*                       | List whole names
            attributes.exclude=group_id topic                | separated by commas
            attributes.exclude=client.id                     | client_id, which is a label. To hide it
            attributes.exclude=service.name                  | the plugin or the backend adds
            applications.attributes=group_id,topic,CLIENT_ID | client_id, which is a label. To keep it
            metrics.exclude=org.apache.kafka.*.rate          | List literal prefixes
            metrics.exclude=^org[.]apache.+                  | List literal prefixes
            metrics.exclude=.*                               | List literal prefixes
            metrics.exclude=kafka.application.*              | is reserved
            metrics.exclude=kafka.application.instances      | is reserved
            applications.histograms=default                  | is a keyword only in
            """)
    void anEntryWithoutEffectCausesOneWarning(String setting, String advice) throws IOException {
        assertThat(export(setting)).isEqualTo(export());
        assertOneWarning(advice, setting);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "attributes.exclude=shop, Order.Type, größe, http/route",
                "applications.attributes=shop, tenant.id, member_id, node_id",
                "metrics.include=org.apache.kafka., My_App_*, producer.batch.size.max",
                "metrics.exclude=app., org_, org.apache.kafka.my_app., org.apache.kafka.producer.total",
                "applications.metrics=default, default.app., my_app.*, *",
                "application.rules=client_id=a-[a-z]*, group_id=(.*) => $1"
            })
    void unknownNamesAndCorrectPatternsCauseNoWarning(String setting) throws IOException {
        assertThat(warnings(setting)).isEmpty();
    }

    @Test
    void anApplicationsOwnPrefixMayResembleAStandardOne() throws IOException {
        assertThat(warnings("metrics.include=*", "metrics.exclude=consumer.")).isEmpty();
    }

    @Test
    void keepingLibrdkafkasNodeIdLeadsToTheKeyThatCoversAllLibraries() throws IOException {
        assertOneWarning("Write it as node_id", "applications.attributes=node.id");
        assertThat(export("applications.attributes=node_id", "applications.metrics=*"))
                .filteredOn(series -> series.startsWith("kafka.application.") && series.contains("node_id="))
                .anyMatch(series -> series.contains("client_application=orders"))
                .anyMatch(series -> series.contains("client_application=payments"));
    }

    @Test
    void aGlobThatSelectsInstancesIsCorrected() throws IOException {
        String glob = "instances.match=client_software_name=.+, client_id=orders-*";
        String regex = glob.replace("orders-*", "orders-.*");

        assertOneWarning("write 'orders-.*'", glob, SELECTED);
        assertThat(export(glob, SELECTED)).noneMatch(series -> series.contains("orders-17"));
        assertThat(export(regex, SELECTED)).anyMatch(series -> series.contains("orders-17"));
        assertThat(warnings(regex, SELECTED)).isEmpty();
    }

    @Test
    void aGlobInAnApplicationRuleIsCorrected() throws IOException {
        String glob = "application.rules=client_id=orders-* => renamed";
        String regex = glob.replace("orders-*", "orders-.*");

        assertOneWarning("write 'orders-.*'", glob);
        assertThat(export(glob)).isEqualTo(export());
        assertThat(export(regex)).anyMatch(series -> series.contains("client_application=renamed"));
        assertThat(warnings(regex)).isEmpty();
    }

    /** Asserts that the only warning has the advice and the key of the first setting. */
    private static void assertOneWarning(String advice, String... settings) throws IOException {
        String key = PREFIX + settings[0].substring(0, settings[0].indexOf('='));
        assertThat(warnings(settings)).singleElement().asString().contains(key, advice);
    }

    private static List<String> warnings(String... settings) throws IOException {
        try (CapturedLog log = new CapturedLog(ClientTelemetryConfig.class.getName())) {
            new ClientTelemetryConfig(read(settings));
            return log.lines("WARN");
        }
    }

    private static Map<String, Object> read(String... settings) throws IOException {
        Properties properties = new Properties();
        for (String setting : settings) {
            properties.load(new StringReader(PREFIX + setting));
        }
        return Utils.propsToMap(properties);
    }

    /** Returns the series of client instances and applications that a backend receives. */
    private static Set<String> export(String... settings) throws IOException {
        Backend backend = new Backend();
        AtomicLong millis = new AtomicLong(START_MS);
        HostClock clock = new HostClock(millis::get, () -> TimeUnit.MILLISECONDS.toNanos(millis.get()));
        ClientTelemetryConfig config = new ClientTelemetryConfig(read(settings));
        try (Pipeline pipeline =
                Pipeline.create(config, false, (ignored, otel) -> List.of(backend), clock, () -> 0.5)) {
            pipeline.assemble("1", "cluster");
            push(pipeline, "consumer-demo-group-1", "java-4.4.0-consumer-1", Map.of());
            push(pipeline, "producer-payments", "java-4.4.0-producer-1", Map.of("transactional_id", "payments"));
            push(pipeline, "orders-17", "librdkafka-2.15-producer-1", Map.of("member_id", "m-1"));
            push(pipeline, "shop", "franz-go-user-1", Map.of());
            while (millis.addAndGet(1000) < START_MS + RUN_MS) {
                pipeline.step();
            }
            Set<String> series = new TreeSet<>(backend.series);
            // Closing needs the threads.
            pipeline.startThreads();
            return series;
        }
    }

    /** Passes on a recorded push, with the resource attributes that its library adds in other configurations. */
    private static void push(Pipeline pipeline, String clientId, String recording, Map<String, String> attributes)
            throws IOException {
        MetricsData.Builder push = MetricsData.parseFrom(Payloads.read(recording)).toBuilder();
        for (ResourceMetrics.Builder metrics : push.getResourceMetricsBuilderList()) {
            attributes.forEach((key, value) -> metrics.getResourceBuilder()
                    .addAttributesBuilder()
                    .setKey(key)
                    .getValueBuilder()
                    .setStringValue(value));
        }
        pipeline.accept(TestPush.of(
                new Uuid(1, clientId.hashCode()), clientId, false, push.build().toByteArray()));
    }

    /** Keeps a line for each point of a gauge or a sum, and the name of each histogram. */
    private static final class Backend extends TestExporter {
        private final Set<String> series = new ConcurrentSkipListSet<>();

        Backend() {
            super(
                    new Descriptor("otlp", "otlp", null, false, 0),
                    new Reachability("otlp", NOPLogger.NOP_LOGGER, () -> 0));
        }

        @Override
        public boolean accepts(ExportItem.Kind kind) {
            return kind == ExportItem.Kind.PUSH || kind == ExportItem.Kind.APPLICATION_METRICS;
        }

        @Override
        public void export(Batch batch, Consumer<ExportResult> onResult) {
            try {
                ByteArrayOutputStream body = new ByteArrayOutputStream();
                batch.writeTo(body);
                store(ExportMetricsServiceRequest.parseFrom(body.toByteArray()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            onResult.accept(ExportResult.accepted(0, ""));
        }

        private void store(ExportMetricsServiceRequest request) {
            for (ReceivedPoint point : ReceivedPoint.of(request)) {
                series.add(point.name() + point.resource() + point.attributes() + point.value());
            }
            request.getResourceMetricsList().stream()
                    .flatMap(resource -> resource.getScopeMetricsList().stream())
                    .flatMap(scope -> scope.getMetricsList().stream())
                    .filter(Metric::hasExponentialHistogram)
                    .forEach(histogram -> series.add(histogram.getName()));
        }
    }
}
