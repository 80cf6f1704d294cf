/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.export;

import static dev.clienttelemetry.cli.doctor.Offsets.steady;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.clienttelemetry.cli.doctor.Story;
import dev.clienttelemetry.cli.doctor.lifecycle.Change;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.history.Samples;
import dev.clienttelemetry.cli.history.ZonedFleet;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.BrokerSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.testing.receiver.Certificates;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports the real model with the real SDK to an HTTP server, and as the text of a scrape. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("extended")
class ExportTest {
    private static final String ENDPOINT = "otel.exporter.otlp.endpoint";
    private static final String LAG = "kafka.consumer_group.lag";
    private static final URI URL = URI.create("http://console/");
    private static final String WIDE = "\u20ac".repeat(10_000);

    private final FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<ReceivedPoint> points = new CopyOnWriteArrayList<>();
    private final List<LogRecord> records = new CopyOnWriteArrayList<>();
    private final List<Integer> requestSizes = new CopyOnWriteArrayList<>();
    private volatile Snapshot snapshot;
    private volatile boolean rejectsKey;
    private long timeMs = 1_000_000;
    private HttpServer server;
    private String address;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::receive);
        server.start();
        address = "http://127.0.0.1:" + server.getAddress().getPort();
        sample(billing());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            requestSizes.add(body.length);
            if (rejectsKey) {
                exchange.sendResponseHeaders(401, 0);
                String key = exchange.getRequestHeaders().getFirst("Authorization");
                exchange.getResponseBody().write(("no such key: " + key).getBytes(StandardCharsets.UTF_8));
                return;
            }
            if (exchange.getRequestURI().getPath().endsWith("metrics")) {
                points.addAll(ReceivedPoint.of(ExportMetricsServiceRequest.parseFrom(body)));
            } else {
                ExportLogsServiceRequest.parseFrom(body)
                        .getResourceLogsList()
                        .forEach(logs -> records.addAll(logs.getScopeLogs(0).getLogRecordsList()));
            }
            exchange.sendResponseHeaders(200, -1);
        }
    }

    private static Samples billing() {
        return new Samples().topic("orders", "1", 100, 200).group("billing", "orders", List.of("a", "b"), 90, 150);
    }

    private void sample(Samples samples) {
        timeMs += 15_000;
        fleet.add(samples.at(timeMs));
        snapshot = fleet.snapshot(timeMs);
    }

    private MetricPoints metricPoints(boolean partitionLag) {
        return new MetricPoints(snapshot, null, snapshot.coverage(), true, 0, URL, partitionLag);
    }

    private String scrape(boolean partitionLag) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Scrape.write(metricPoints(partitionLag), out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private OtlpExport export(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "otel.exporter.otlp.protocol", "http/protobuf",
                "otel.metric.export.interval", "500",
                "otel.blrp.schedule.delay", "50"));
        settings.putAll(more);
        OtlpExport export = new OtlpExport(settings, log::add);
        export.observe(() -> metricPoints(true));
        return export;
    }

    private void emit(OtlpExport export, Change.Kind kind, String text) {
        Finding finding = Json.mapper()
                .convertValue(
                        Map.of(
                                "id",
                                text,
                                "rule",
                                "partition-stuck",
                                "subject",
                                "group " + text,
                                "application",
                                text,
                                "group_id",
                                text,
                                "evidence",
                                "evidence of " + text,
                                "remedy",
                                "remedy of " + text),
                        Finding.class)
                .with(Severity.CRITICAL, null, null, null, null);
        export.emit(new Change(kind, finding), URL.resolve(text), snapshot);
    }

    private List<ReceivedPoint> points(String name) {
        return points.stream().filter(point -> point.name().equals(name)).toList();
    }

    /** Waits until a whole export has begun and ended after this call. */
    private void awaitNextExport() {
        int before = points("client_metrics.console.ready").size();
        await().until(() -> points("client_metrics.console.ready").size() >= before + 3);
    }

    @Test
    void aScrapeHasTheNamesOfKafkaExporterOnlyOnRequest() throws IOException {
        String group = "{client_application=\"billing\",consumergroup=\"billing\"";

        assertThat(scrape(true).lines())
                .contains(
                        "kafka_consumergroup_lag" + group + ",partition=\"1\",topic=\"orders\"} 50.0",
                        "kafka_consumergroup_current_offset" + group + ",partition=\"0\",topic=\"orders\"} 90.0",
                        "kafka_consumergroup_lag_sum" + group + ",topic=\"orders\"} 60.0",
                        "kafka_consumergroup_members" + group + "} 2.0",
                        "kafka_topic_partition_current_offset{partition=\"1\",topic=\"orders\"} 200.0");
        assertThat(scrape(false)).contains("client_metrics_group_lag_records").doesNotContain("kafka_");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"rules: {} | 600.0 | 120.0", "overrides: [{topic: orders, max-lag: 1h}] | 3600.0 | 3600.0"})
    void aGroupHasTheSignalsAndLimitsOfItsWorstTopic(String rules, String lagLimit, String stallLimit)
            throws IOException {
        Story story = new Story().rules(rules);
        story.log("refunds", 0).end(steady().stoppingAt(ofSeconds(100)));
        story.group("billing", steady().stoppingAt(ofSeconds(300)))
                .commits("refunds", 0, steady().stoppingAt(ofSeconds(100)));
        snapshot = story.runUntil(ofSeconds(360)).snapshot();
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        Scrape.write(new MetricPoints(snapshot, story.diagnosis(), snapshot.coverage(), true, 0, URL, false), out);

        String labels = "_seconds{client_application=\"billing\",group_id=\"billing\"} ";
        assertThat(out.toString(StandardCharsets.UTF_8).lines())
                .contains(
                        "client_metrics_group_lag_limit" + labels + lagLimit,
                        "client_metrics_group_stall" + labels + "45.0",
                        "client_metrics_group_stall_limit" + labels + stallLimit);
    }

    @Test
    void aScrapeHasTheBrokersAndReplicasUnderTheNamesOfKafkaExporter() throws IOException {
        timeMs += 15_000;
        fleet.add(billing()
                .replicas("orders", 1, List.of(2, 1, 3), List.of(1, 3))
                .topic("healthy", "2", 5)
                .replicas("healthy", 3, List.of(3, 1), List.of(1, 3))
                .at(timeMs)
                .withBrokers(
                        List.of(new BrokerSample(1, "kafka-1", 9092, "a"), new BrokerSample(3, "fd00::3", 9093, ""))));
        snapshot = fleet.snapshot(timeMs);
        String orders = "{partition=\"1\",topic=\"orders\"} ";
        String healthy = "{partition=\"0\",topic=\"healthy\"} ";

        assertThat(scrape(true).lines())
                .contains(
                        "kafka_brokers 2.0",
                        "kafka_broker_info{address=\"kafka-1:9092\",id=\"1\"} 1.0",
                        "kafka_broker_info{address=\"[fd00::3]:9093\",id=\"3\"} 1.0",
                        "kafka_topic_partitions{topic=\"orders\"} 2.0",
                        "kafka_consumergroup_current_offset_sum"
                                + "{client_application=\"billing\",consumergroup=\"billing\",topic=\"orders\"} 240.0",
                        "kafka_topic_partition_oldest_offset" + orders + "0.0",
                        "kafka_topic_partition_leader" + orders + "1.0",
                        "kafka_topic_partition_leader_is_preferred" + orders + "0.0",
                        "kafka_topic_partition_leader_is_preferred" + healthy + "1.0",
                        "kafka_topic_partition_replicas" + orders + "3.0",
                        "kafka_topic_partition_in_sync_replica" + orders + "2.0",
                        "kafka_topic_partition_under_replicated_partition" + orders + "1.0",
                        "kafka_topic_partition_under_replicated_partition" + healthy + "0.0");
    }

    @Test
    void aPartitionWithoutALeaderHasReplicasButNoOffsets() throws IOException {
        sample(billing().replicas("orders", -1, List.of(2, 1), List.of()));

        assertThat(scrape(true).lines().filter(line -> line.matches("kafka_.*topic=.*") && !line.contains("\"1\"")))
                .containsExactlyInAnyOrder(
                        "kafka_topic_partitions{topic=\"orders\"} 2.0",
                        "kafka_topic_partition_leader_is_preferred{partition=\"0\",topic=\"orders\"} 0.0",
                        "kafka_topic_partition_replicas{partition=\"0\",topic=\"orders\"} 2.0",
                        "kafka_topic_partition_in_sync_replica{partition=\"0\",topic=\"orders\"} 0.0",
                        "kafka_topic_partition_under_replicated_partition{partition=\"0\",topic=\"orders\"} 1.0");
    }

    @Test
    void anOverdueSampleEndsTheSeriesOfBrokersAndReplicas() throws IOException {
        fleet.add(billing()
                .replicas("orders", 1, List.of(1), List.of(1))
                .at(timeMs + 15_000)
                .withBrokers(List.of(new BrokerSample(1, "kafka-1", 9092, ""))));
        snapshot = fleet.snapshot(timeMs + 300_000);

        assertThat(scrape(true)).doesNotContain("kafka_");
    }

    @ParameterizedTest
    @ValueSource(strings = {"invalid key", "only the certificate", "empty authority"})
    void metricsAndLogRecordsUseRenewedFilesAndKeepTheOldOnesDuringAnIncompleteRenewal(
            String fault, @TempDir Path directory) throws Exception {
        Certificates certificates = new Certificates(directory);
        Certificates.Identity files = certificates.issue("first");
        Certificates.Identity renewed = certificates.issue("renewed");
        Path authority = Files.copy(certificates.authorityPem(), directory.resolve("trusted.pem"));
        Set<String> requests = serveMutualTls(certificates);

        try (OtlpExport export = export(Map.of(
                ENDPOINT,
                "https://localhost:" + server.getAddress().getPort(),
                "otel.metric.export.interval",
                "50",
                "otel.exporter.otlp.certificate",
                authority.toString(),
                "otel.exporter.otlp.client.certificate",
                files.certificate().toString(),
                "otel.exporter.otlp.client.key",
                files.key().toString()))) {
            switch (fault) {
                case "invalid key" -> Files.writeString(files.key(), "hunter2");
                case "only the certificate" ->
                    Files.write(files.certificate(), Files.readAllBytes(renewed.certificate()));
                default -> Files.writeString(authority, "");
            }
            emit(export, Change.Kind.FIRING, "billing");
            await().untilAsserted(() -> assertThat(requests).contains("CN=first /v1/metrics", "CN=first /v1/logs"));

            Files.write(authority, Files.readAllBytes(certificates.authorityPem()));
            Files.write(files.certificate(), Files.readAllBytes(renewed.certificate()));
            Files.write(files.key(), Files.readAllBytes(renewed.key()));
            emit(export, Change.Kind.RESOLVED, "billing");

            await().untilAsserted(() -> assertThat(requests).contains("CN=renewed /v1/metrics", "CN=renewed /v1/logs"));
        }
        assertThat(log).anyMatch(line -> line.contains("previous")).noneMatch(line -> line.contains("hunter2"));
    }

    @ParameterizedTest
    @CsvSource({
        "another key, is not the key of",
        "DER key, is not an unencrypted PKCS#8 key in PEM",
        "empty authority, has no certificate"
    })
    void filesThatARenewalWouldRejectAreRejectedAtTheStart(String fault, String message, @TempDir Path directory)
            throws IOException {
        Certificates certificates = new Certificates(directory);
        Certificates.Identity files = certificates.issue("first");
        Path authority = certificates.authorityPem();
        switch (fault) {
            case "another key" ->
                Files.write(
                        files.key(),
                        Files.readAllBytes(certificates.issue("other").key()));
            case "DER key" ->
                Files.write(
                        files.key(),
                        Base64.getMimeDecoder()
                                .decode(Files.readString(files.key()).replaceAll("-----.*-----", "")));
            default -> Files.writeString(authority, "");
        }
        Map<String, String> settings = Map.of(
                ENDPOINT,
                "https://localhost:1",
                "otel.exporter.otlp.certificate",
                authority.toString(),
                "otel.exporter.otlp.client.certificate",
                files.certificate().toString(),
                "otel.exporter.otlp.client.key",
                files.key().toString());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> export(settings).close())
                .withMessageContainingAll("OTEL_EXPORTER_OTLP_CERTIFICATE", "OTEL_EXPORTER_OTLP_CLIENT_KEY", message);
    }

    @Test
    void differentFaultsOfTheFilesAreEachLoggedOnce() {
        SdkLog sdkLog = new SdkLog(log::add);
        for (String fault : List.of("no key", "no key", "no certificate")) {
            sdkLog.warn("Invalid files", new IOException(fault));
        }
        sdkLog.close();

        assertThat(log).filteredOn(line -> line.contains("Invalid files")).hasSize(2);
    }

    /** Replaces the server with one that requires a certificate, and returns the subjects and paths of its requests. */
    private Set<String> serveMutualTls(Certificates certificates) throws Exception {
        Set<String> requests = ConcurrentHashMap.newKeySet();
        HttpsServer secure = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        secure.setHttpsConfigurator(
                new HttpsConfigurator(certificates.mutualTls().context()) {
                    @Override
                    public void configure(HttpsParameters parameters) {
                        SSLParameters tls = getSSLContext().getDefaultSSLParameters();
                        tls.setNeedClientAuth(true);
                        parameters.setSSLParameters(tls);
                    }
                });
        secure.createContext("/", exchange -> {
            requests.add(
                    ((HttpsExchange) exchange).getSSLSession().getPeerPrincipal() + " " + exchange.getRequestURI());
            receive(exchange);
        });
        secure.start();
        server.stop(0);
        server = secure;
        return requests;
    }

    @Test
    void aScrapeEscapesTheTextOfClients() throws IOException {
        sample(billing().group("a\"} 1\n\\", "orders", List.of(), 1));

        assertThat(scrape(false)).contains("group_id=\"a\\\"} 1\\n\\\\\"} 99.0");
    }

    @Test
    void aFailedSampleEndsAllLagSeries() throws IOException {
        fleet.add(ClusterSample.failed(timeMs + 15_000, new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "No answer.")));
        snapshot = fleet.snapshot(timeMs + 15_000);

        assertThat(scrape(true)).contains("console_gaps").doesNotContain("kafka_", "group_lag");
    }

    @Test
    void theDocsHaveBothNamesOfEachMetricOfLagExporters() throws IOException {
        String page = Files.readString(Path.of("../src/site/markdown/console.md"));

        assertThat(Metric.ALL)
                .filteredOn(metric -> metric.name().startsWith("kafka"))
                .allSatisfy(metric -> assertThat(page.lines())
                        .filteredOn(line -> line.startsWith("| `" + metric.scrapedName() + "` |"))
                        .singleElement()
                        .asString()
                        .contains(metric.name().equals(metric.scrapedName()) ? "the same" : "`" + metric.name() + "`"));
    }

    @Test
    @SuppressWarnings("try")
    void otlpHasTheTrafficCounter() {
        ZonedFleet zoned = new ZonedFleet();
        zoned.producer("shop", 0, 7).rack("az1");
        snapshot = zoned.run(2);

        try (OtlpExport export = export(Map.of(ENDPOINT, address))) {
            await().until(() -> !points("client_metrics.traffic.bytes").isEmpty());
        }

        ReceivedPoint point = points("client_metrics.traffic.bytes").get(0);
        assertThat(point.value()).isEqualTo(70);
        assertThat(point.attributes())
                .containsOnlyKeys("client_application", "direction", "client_zone", "broker_zone")
                .containsValues("shop", "produced", "az1", "az2");
    }

    @Test
    @SuppressWarnings("try")
    void otlpHasTheNamesOfTheCollectorAndADeletedGroupGetsNoMorePoints() {
        try (OtlpExport export = export(Map.of(ENDPOINT, address))) {
            await().until(() -> !points(LAG).isEmpty());
            assertThat(points(LAG)).anySatisfy(point -> {
                assertThat(point.attributes())
                        .containsOnlyKeys("client_application", "group", "topic", "partition")
                        .containsEntry("group", "billing");
                assertThat(point.value()).isEqualTo(50);
                assertThat(point.resource())
                        .containsEntry("service.name", "client-metrics-console")
                        .doesNotContainKey("service.instance.id");
            });

            sample(new Samples().topic("orders", "1", 100, 200));
            awaitNextExport();
            points.clear();
            awaitNextExport();

            assertThat(points).extracting(ReceivedPoint::name).noneMatch(name -> name.contains("group"));
        }
    }

    @Test
    void longNamesMergeNoSeriesAndKeepEachRequestBelowFourMebibytes() {
        long[] offsets = LongStream.range(0, 2500).toArray();
        String topic = "t".repeat(249);
        sample(new Samples()
                .topic(topic, "2", offsets)
                .group(WIDE + 1, topic, List.of(), offsets)
                .group(WIDE + 2, topic, List.of(), offsets));

        try (OtlpExport export = export(Map.of(ENDPOINT, address, "otel.metric.export.interval", "3000"))) {
            for (int i = 0; i < 200; i++) {
                emit(export, Change.Kind.FIRING, WIDE);
            }

            await().until(() -> records.size() == 200);
            await().until(() -> points(LAG).stream()
                            .map(ReceivedPoint::attributes)
                            .distinct()
                            .count()
                    == 5000);
        }
        assertThat(Collections.max(requestSizes)).isLessThan(OtlpReceiver.MAX_GRPC_MESSAGE_BYTES);
    }

    @Test
    void allSeriesShareTheKeysOfTheirAttributes() {
        Point point = Point.EMPTY.with("topic", "orders").with("partition", 1);

        try (OtlpExport export = new OtlpExport(Map.of(), log::add)) {
            assertThat(export.attributes(point).asMap().keySet())
                    .usingElementComparator((one, other) -> one == other ? 0 : 1)
                    .containsExactlyElementsOf(export.attributes(point).asMap().keySet());
        }
    }

    @Test
    void aLogRecordHasEvidenceRemedyAndLink() {
        try (OtlpExport export = export(Map.of("otel.exporter.otlp.logs.endpoint", address + "/v1/logs"))) {
            for (Change.Kind kind : Change.Kind.values()) {
                emit(export, kind, "billing");
            }
            await().until(() -> records.size() == 3);
        }

        assertThat(records).extracting(LogRecord::getSeverityText).containsExactly("ERROR", "ERROR", "INFO");
        assertThat(records.get(1).getBody().getStringValue()).startsWith("CHANGED critical partition-stuck");
        assertThat(records.get(2).getAttributesList())
                .extracting(each -> each.getKey() + "=" + each.getValue().getStringValue())
                .contains("change=resolved", "client_application=billing", "url=http://console/billing")
                .contains("evidence=evidence of billing", "remedy=remedy of billing");
    }

    @ParameterizedTest
    @CsvSource({
        "otel.service.name, false",
        "otel.exporter.otlp.logs.endpoint, false",
        "otel.exporter.otlp.metrics.endpoint, true"
    })
    void metricsAreReadOnlyIfAnEndpointApplies(String key, boolean expected) {
        AtomicInteger readings = new AtomicInteger();
        OtlpExport export = new OtlpExport(
                Map.of(key, address + "/metrics", "otel.exporter.otlp.protocol", "http/protobuf"), log::add);
        export.observe(() -> {
            readings.incrementAndGet();
            return metricPoints(true);
        });

        export.close();

        await().untilAsserted(() -> assertThat(readings.get() > 0).isEqualTo(expected));
    }

    @Test
    @Timeout(120)
    void anUnresponsiveBackendBlocksNeitherFindingsNorTheShutdown() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                OtlpExport export = export(Map.of(
                        ENDPOINT, "http://127.0.0.1:" + silent.getLocalPort(), "otel.exporter.otlp.timeout", "1h"))) {
            for (int i = 0; i < 3000; i++) {
                emit(export, Change.Kind.FIRING, "billing");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "otel.exporter.otlp.endpoint, collector:4317, must be a valid URL: collector:4317",
        "otel.exporter.otlp.endpoint, htp://me:hunter2@collector, must be a valid URL",
        "otel.exporter.otlp.endpoint, http://collector/?key=hunter2, must not have a query",
        "otel.exporter.otlp.headers, hunter2, otel.exporter.otlp.headers",
        "otel.exporter.otlp.headers, Authorization: Basic hunter2=%, Cannot decode header",
        "otel.exporter.otlp.protocol, http/json, http/json",
        "otel.exporter.otlp.certificate, -----BEGIN KEY-----hunter2, certificate",
        "otel.metric.export.interval, soon, otel.metric.export.interval",
        "otel.metric.export.interval, 0, interval must be positive"
    })
    void anInvalidSettingIsNamedWithoutSecrets(String key, String value, String message) {
        Map<String, String> settings = new HashMap<>(Map.of(ENDPOINT, address));
        settings.put(key, value);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> export(settings))
                .withMessageContainingAll("OTEL_*", message)
                .withMessageNotContaining("hunter2")
                .withNoCause();
    }

    @ParameterizedTest
    @CsvSource({
        "otel.exporter.otlp., RSA PRIVATE KEY, OTEL_EXPORTER_OTLP_CLIENT_KEY",
        "otel.exporter.otlp.metrics., EC PRIVATE KEY, OTEL_EXPORTER_OTLP_METRICS_CLIENT_KEY",
        "otel.exporter.otlp.logs., ENCRYPTED PRIVATE KEY, OTEL_EXPORTER_OTLP_LOGS_CLIENT_KEY"
    })
    void aClientKeyInAnotherFormatNamesItsVariableAndTheConversion(
            String prefix, String label, String variable, @TempDir Path keys) throws IOException {
        Path key = Files.writeString(
                keys.resolve("key.pem"), "-----BEGIN " + label + "-----\nhunter22\n-----END " + label + "-----\n");
        Map<String, String> settings = Map.of(
                ENDPOINT,
                "https://localhost:1",
                prefix + "client.key",
                key.toString(),
                prefix + "client.certificate",
                Files.createFile(keys.resolve("chain.pem")).toString());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> export(settings))
                .withMessageContainingAll(variable, "PKCS#8", "openssl pkcs8 -topk8 -nocrypt")
                .withMessageNotContaining("hunter2");
    }

    @Test
    @SuppressWarnings("try")
    // The SDK's loggers are global, so a late failure of an earlier test's export would use up the log's rate limit.
    @Order(1)
    void aRejectedKeyIsLoggedOnceAndHidden() {
        rejectsKey = true;
        // The SDK truncates the response within the second word.
        String key = "hunter%2B2%20" + "long.hunter.".repeat(170);

        try (OtlpExport export =
                export(Map.of(ENDPOINT, address, "otel.exporter.otlp.headers", "authorization=Bearer%20" + key))) {
            await().until(() -> requestSizes.size() >= 3);
        }

        assertThat(log)
                .filteredOn(line -> line.contains("401"))
                .singleElement()
                .asString()
                .contains("Unauthorized", "no such key");
        assertThat(log).noneMatch(line -> line.contains("hunter"));
    }
}
