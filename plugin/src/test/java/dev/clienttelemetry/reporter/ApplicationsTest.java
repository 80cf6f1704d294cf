/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.telemetry.ClientTelemetryContext;
import org.apache.kafka.server.telemetry.ClientTelemetryExporter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Pushes recorded payloads from thousands of client instances of fifty applications through the interface that Kafka
 * uses. It compares the exported values with totals that it computes from the payloads with the official classes.
 */
@Tag("extended")
class ApplicationsTest {
    private static final int APPLICATIONS = 50;
    private static final int PUSHES_PER_INSTANCE = 2;
    private static final int AT_ONCE = 500;
    private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();
    private static final String PREFIX = "kafka.application.";
    private static final String LATENCY = "org.apache.kafka.producer.request.latency.avg";
    private static final List<Recorded> CONSUMER = recordings("java-4.4.0-consumer-1");
    private static final List<Recorded> PRODUCER = recordings("java-4.4.0-producer-1");

    /** A push, and those of its points that are aggregated. */
    private record Recorded(byte[] payload, List<ReceivedPoint> points) {}

    private record Series(String application, String name, Map<String, String> attributes) {}

    private record Context(AuthorizableRequestContext authorizableRequestContext) implements ClientTelemetryContext {
        @Override
        public int pushIntervalMs() {
            return 300_000;
        }
    }

    /** Returns ten pushes of a client with advancing times and values. */
    private static List<Recorded> recordings(String name) {
        return IntStream.range(0, 10)
                .mapToObj(number -> recorded(RecordedPush.current(name).get(0), number))
                .toList();
    }

    private static Recorded recorded(byte[] payload, int number) {
        try {
            MetricsData.Builder data = MetricsData.parseFrom(payload).toBuilder();
            for (ResourceMetrics.Builder resource : data.getResourceMetricsBuilderList()) {
                Metric.Builder metric = resource.getScopeMetricsBuilder(0).getMetricsBuilder(0);
                List<NumberDataPoint.Builder> points = metric.hasSum()
                        ? metric.getSumBuilder().getDataPointsBuilderList()
                        : metric.getGaugeBuilder().getDataPointsBuilderList();
                for (NumberDataPoint.Builder point : points) {
                    point.setTimeUnixNano(point.getTimeUnixNano() + number * INTERVAL_NANOS);
                    point.setAsDouble(point.getAsDouble() * (number + 1));
                    if (point.getStartTimeUnixNano() != 0) {
                        point.setStartTimeUnixNano(point.getTimeUnixNano() - INTERVAL_NANOS);
                    }
                }
            }
            byte[] moved = data.build().toByteArray();
            return new Recorded(moved, finestForms(ReceivedPoint.of(ExportMetricsServiceRequest.parseFrom(moved))));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    /** Omits points without a topic or partition if the same metric also has points with one. */
    private static List<ReceivedPoint> finestForms(List<ReceivedPoint> points) {
        Map<String, Long> finest =
                points.stream().collect(Collectors.toMap(ReceivedPoint::name, ApplicationsTest::fineness, Math::max));
        return points.stream()
                .filter(point -> fineness(point) == finest.get(point.name()))
                .filter(point -> Double.isFinite(point.value()))
                .toList();
    }

    private static long fineness(ReceivedPoint point) {
        return point.attributes().keySet().stream()
                .filter(key -> key.equals("topic") || key.equals("partition"))
                .count();
    }

    /** Returns the pushes of an instance. Every second instance is a consumer, and each application has both kinds. */
    private static List<Recorded> pushesOf(int instance) {
        List<Recorded> all = instance % 2 == 0 ? CONSUMER : PRODUCER;
        int first = instance / (2 * APPLICATIONS);
        return IntStream.range(first, first + PUSHES_PER_INSTANCE)
                .mapToObj(number -> all.get(number % all.size()))
                .toList();
    }

    private static String applicationOf(int instance) {
        return "app" + instance / 2 % APPLICATIONS;
    }

    @Test
    void tenTimesAsManyInstancesYieldTheSameSeriesWithExactValues() throws Exception {
        Set<Series> few = send(300);
        Set<Series> many = send(3000);

        assertThat(many).isEqualTo(few).hasSizeGreaterThan(APPLICATIONS * 100);
    }

    /** Adds up all pushes; samples are those of the gauge that becomes a histogram. */
    private static Map<Series, Double> expected(int instances, Map<String, List<Double>> samples) {
        Map<Series, Double> expected = new HashMap<>();
        for (int application = 0; application < APPLICATIONS; application++) {
            Map<Recorded, Integer> pushes = new IdentityHashMap<>();
            int members = 0;
            for (int instance = 0; instance < instances; instance++) {
                if (applicationOf(instance).equals("app" + application)) {
                    members++;
                    pushesOf(instance).forEach(push -> pushes.merge(push, 1, Integer::sum));
                }
            }
            String clientId = "app" + application;
            expected.put(
                    new Series(
                            clientId,
                            PREFIX + "instances",
                            Map.of("client_software_name", "apache-kafka-java", "client_software_version", "4.4.0")),
                    (double) members);
            pushes.forEach((push, times) -> push.points().forEach(point -> {
                if (point.name().equals(LATENCY)) {
                    samples.computeIfAbsent(clientId, absent -> new ArrayList<>())
                            .addAll(Collections.nCopies(times, point.value()));
                }
                add(expected, clientId, point, times);
            }));
        }
        return expected;
    }

    private static void add(Map<Series, Double> expected, String clientId, ReceivedPoint point, int times) {
        String name = PREFIX + point.name();
        Map<String, String> kept = new TreeMap<>(point.resource());
        kept.putAll(point.attributes());
        kept.keySet().retainAll(List.of("group_id", "topic"));
        if (point.monotonic()) {
            expected.merge(new Series(clientId, name, kept), times * point.value(), Double::sum);
            return;
        }
        if (!name.endsWith(".max") && !name.endsWith(".rate")) {
            expected.merge(new Series(clientId, name + ".min", kept), point.value(), Math::min);
        }
        if (!name.endsWith(".min") && !name.endsWith(".rate")) {
            expected.merge(new Series(clientId, name + ".max", kept), point.value(), Math::max);
        }
    }

    /** Returns the last value of each counter and the extremes of each gauge. Averages depend on the intervals. */
    private static Map<Series, Double> values(Collection<ReceivedRequest> requests) {
        Map<Series, Double> values = new HashMap<>();
        for (ReceivedRequest request : requests) {
            Map<Series, Double> interval = new HashMap<>();
            for (ReceivedPoint point : request.points()) {
                if (point.name().startsWith(PREFIX)) {
                    assertThat(point.resource()).doesNotContainKey("client_instance_id");
                    interval.put(
                            new Series(point.resource().get("client_application"), point.name(), point.attributes()),
                            point.value());
                }
            }
            interval.forEach((series, value) -> {
                if (series.name().endsWith(".min")) {
                    values.merge(series, value, Math::min);
                } else if (series.name().endsWith(".max")) {
                    values.merge(series, value, Math::max);
                } else if (!series.name().endsWith(".samples") && !series.name().endsWith(".avg")) {
                    values.put(series, value);
                }
            });
        }
        return values;
    }

    private static void check(Collection<ReceivedRequest> requests, Map<Series, Double> expected) {
        Map<Series, Double> values = values(requests);
        assertThat(values.keySet()).isEqualTo(expected.keySet());
        values.forEach((series, value) -> assertThat(value).as("%s", series).isEqualTo(expected.get(series)));
    }

    /** Checks that each quantile is in the bucket that the histogram reports. */
    private static void checkQuantiles(Collection<ReceivedRequest> requests, Map<String, List<Double>> samples) {
        Map<String, ExponentialHistogramDataPoint> histograms = new HashMap<>();
        for (ReceivedRequest request : requests) {
            for (ResourceMetrics resource : request.message().getResourceMetricsList()) {
                String application = resource.getResource().getAttributesList().stream()
                        .filter(attribute -> attribute.getKey().equals("client_application"))
                        .map(attribute -> attribute.getValue().getStringValue())
                        .findAny()
                        .orElse("");
                resource.getScopeMetrics(0).getMetricsList().stream()
                        .filter(Metric::hasExponentialHistogram)
                        .forEach(metric -> histograms.put(
                                application, metric.getExponentialHistogram().getDataPoints(0)));
            }
        }
        assertThat(histograms.keySet()).isEqualTo(samples.keySet()).hasSize(APPLICATIONS);
        samples.forEach((application, values) -> {
            ExponentialHistogramDataPoint histogram = histograms.get(application);
            Collections.sort(values);
            assertThat(histogram.getCount()).isEqualTo(values.size());
            for (double quantile : new double[] {0.1, 0.5, 0.9, 0.99}) {
                int rank = (int) Math.ceil(quantile * values.size());
                double exact = values.get(rank - 1);
                assertThat(quantile(histogram, rank)).isBetween(exact, exact * Math.pow(2, 1 / 8.0));
            }
        });
    }

    private static double quantile(ExponentialHistogramDataPoint histogram, int rank) {
        long before = histogram.getZeroCount();
        int index = histogram.getPositive().getOffset();
        for (long count : histogram.getPositive().getBucketCountsList()) {
            before += count;
            index++;
            if (before >= rank) {
                break;
            }
        }
        return Math.pow(2, index / Math.pow(2, histogram.getScale()));
    }

    /** Lets some instances push, checks what arrives, and returns its series. */
    private static Set<Series> send(int instances) throws Exception {
        Map<String, List<Double>> samples = new HashMap<>();
        Map<Series, Double> expected = expected(instances, samples);
        Queue<ReceivedRequest> requests = new ConcurrentLinkedQueue<>();
        try (OtlpReceiver receiver = OtlpReceiver.start(requests::add);
                ClientTelemetryReporter reporter = new ClientTelemetryReporter()) {
            reporter.configure(Map.of(
                    "otel.exporter.otlp.endpoint",
                    receiver.grpcEndpoint().toString(),
                    "client.telemetry.instances.export",
                    "none",
                    "client.telemetry.applications.metrics",
                    "*",
                    "client.telemetry.applications.histograms",
                    LATENCY,
                    "client.telemetry.applications.interval.ms",
                    "1000",
                    "metric.reporters",
                    ClientTelemetryReporter.class.getName()));
            reporter.contextChange(new KafkaMetricsContext(
                    "kafka.server", Map.of("kafka.cluster.id", "cluster", "kafka.node.id", "1")));
            push(reporter.clientTelemetryExporter(), reporter.metrics(), instances);
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> {
                        check(requests, expected);
                        checkQuantiles(requests, samples);
                    });
            assertThat(reporter.metrics().exporter("otlp").pushesDropped().total())
                    .isZero();
        }
        return expected.keySet();
    }

    private static void push(ClientTelemetryExporter exporter, TelemetryMetrics metrics, int instances) {
        long pushed = 0;
        for (int number = 0; number < PUSHES_PER_INSTANCE; number++) {
            for (int instance = 0; instance < instances; instance++) {
                exporter.exportMetrics(
                        new Context(RequestClientTest.context(
                                applicationOf(instance), "10.1.2.3", 5000, "alice", "apache-kafka-java", "4.4.0")),
                        Push.of(
                                new Uuid(1, instance),
                                pushesOf(instance).get(number).payload()));
                if (++pushed % AT_ONCE == 0) {
                    long wanted = pushed;
                    await().atMost(Duration.ofMinutes(1))
                            .pollInterval(Duration.ofMillis(2))
                            .until(() -> metrics.exporter("otlp")
                                            .counter(Instrument.PUSHES_SKIPPED)
                                            .total()
                                    == wanted);
                }
            }
        }
    }
}
