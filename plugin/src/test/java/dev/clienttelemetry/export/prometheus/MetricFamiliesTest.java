/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.message.RateLimitedLog;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramBuckets;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.resources.Resource;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.helpers.NOPLogger;

class MetricFamiliesTest {
    private static final Resource SHOP = Metrics.application("client_id", "shop", "broker_id", "1");
    private static final Resource BANK = Metrics.application("client_id", "bank", "broker_id", "1");

    private final MetricFamilies families =
            new MetricFamilies(new RateLimitedLog(NOPLogger.NOP_LOGGER, System::nanoTime));

    @Test
    void everySeriesHasTheLabelsOfItsApplication() throws IOException {
        families.addWithResourceLabels(List.of(
                Metrics.counter(SHOP, "app.record.send.total", 3, "topic", "orders"),
                Metrics.counter(SHOP, "app.record.send.total", 4, "topic", "returns"),
                Metrics.gauge(SHOP, "app.instances", 2),
                Metrics.counter(BANK, "app.record.send.total", 5, "topic", "orders")));

        assertThat(text())
                .contains(
                        "# TYPE app_record_send_total counter",
                        "app_record_send_total{broker_id=\"1\",client_id=\"shop\",topic=\"orders\"} 3.0",
                        "app_record_send_total{broker_id=\"1\",client_id=\"shop\",topic=\"returns\"} 4.0",
                        "app_record_send_total{broker_id=\"1\",client_id=\"bank\",topic=\"orders\"} 5.0",
                        "# TYPE app_instances gauge",
                        "app_instances{broker_id=\"1\",client_id=\"shop\"} 2.0")
                .doesNotHaveDuplicates();
    }

    @Test
    void whoSendsIsNoLabelOfAnApplication() throws IOException {
        families.addWithResourceLabels(List.of(Metrics.gauge(
                Metrics.application("client_id", "shop", "service.name", "x", "service.instance.id", "y/1"),
                "app.g",
                1)));

        assertThat(text()).contains("app_g{client_id=\"shop\"} 1.0");
    }

    @Test
    void theResourceOfThePluginIsInTargetInfo() throws IOException {
        Resource plugin = Metrics.application("service.name", "kafka-client-telemetry", "kafka.node.id", "1");
        families.addTarget(plugin);
        families.add(List.of(Metrics.counter(plugin, "client_telemetry.push.received", 9)));

        assertThat(text())
                .contains(
                        "target_info{kafka_node_id=\"1\",service_name=\"kafka-client-telemetry\"} 1",
                        "client_telemetry_push_received_total 9.0");
    }

    /** Values are a client's: its client id may be anything. */
    @Test
    void labelValuesAreEscaped() throws IOException {
        families.addWithResourceLabels(
                List.of(Metrics.gauge(Metrics.application("client_id", "a\"b\\c\nd{}=\u0000"), "app.g", 1)));

        assertThat(text()).contains("app_g{client_id=\"a\\\"b\\\\c\\nd{}=\u0000\"} 1.0");
    }

    @Test
    void anAttributeOfAPointDoesNotReplaceALabelOfItsResource() throws IOException {
        families.addWithResourceLabels(
                List.of(Metrics.gauge(SHOP, "app.g", 1, "client.id", "bank", "a.b", "1", "a_b", "2")));

        assertThat(text()).contains("app_g{a_b=\"1;2\",broker_id=\"1\",client_id=\"shop\"} 1.0");
    }

    @Test
    void aMetricThatWouldMakeTheScrapeInvalidIsLeftOut() throws IOException {
        families.addWithResourceLabels(List.of(
                Metrics.counter(SHOP, "app.a", 1),
                Metrics.gauge(BANK, "app.a", 2),
                Metrics.gauge(BANK, "app.a.total", 3),
                Metrics.counter(SHOP, "app.a", 4),
                Metrics.gauge(BANK, "app.b", 5)));

        assertThat(text())
                .contains("app_a_total{broker_id=\"1\",client_id=\"shop\"} 1.0")
                .contains("app_b{broker_id=\"1\",client_id=\"bank\"} 5.0")
                .filteredOn(line -> !line.startsWith("#"))
                .hasSize(2);
    }

    @Test
    void histogramsHaveTheirBuckets() throws IOException {
        families.addWithResourceLabels(List.of(Metrics.histogram(SHOP, "app.latency", 1, 2, 3)));

        assertThat(text())
                .contains(
                        "app_latency_milliseconds_bucket{broker_id=\"1\",client_id=\"shop\",le=\"1.0\"} 1",
                        "app_latency_milliseconds_bucket{broker_id=\"1\",client_id=\"shop\",le=\"10.0\"} 3",
                        "app_latency_milliseconds_bucket{broker_id=\"1\",client_id=\"shop\",le=\"+Inf\"} 6",
                        "app_latency_milliseconds_count{broker_id=\"1\",client_id=\"shop\"} 6",
                        "app_latency_milliseconds_sum{broker_id=\"1\",client_id=\"shop\"} 7.0");
    }

    /** In OpenTelemetry, bucket i at scale s is from above 2^(i/2^s) to 2^((i+1)/2^s). */
    @Test
    void exponentialHistogramsHaveClassicBucketsAtPowersOfTwo() throws IOException {
        ExponentialHistogramBuckets positive =
                buckets(3, 0, LongStream.range(0, 17).map(i -> 1).toArray());
        families.addWithResourceLabels(
                List.of(Metrics.exponentialHistogram(SHOP, "app.latency", 3, 2, positive, buckets(3, 0, 5), 30)));

        List<String> text = text();
        assertThat(text)
                .contains(
                        "app_latency_bucket{broker_id=\"1\",client_id=\"shop\",le=\"0.0\"} 7",
                        "app_latency_bucket{broker_id=\"1\",client_id=\"shop\",le=\"1.0\"} 7",
                        "app_latency_bucket{broker_id=\"1\",client_id=\"shop\",le=\"2.0\"} 15",
                        "app_latency_bucket{broker_id=\"1\",client_id=\"shop\",le=\"4.0\"} 23",
                        "app_latency_bucket{broker_id=\"1\",client_id=\"shop\",le=\"8.0\"} 24",
                        "app_latency_bucket{broker_id=\"1\",client_id=\"shop\",le=\"+Inf\"} 24",
                        "app_latency_count{broker_id=\"1\",client_id=\"shop\"} 24");
    }

    @Test
    void valuesOutsideTheRangeOfTheClassicBucketsAreCounted() throws IOException {
        MetricData tiny = Metrics.exponentialHistogram(
                SHOP, "app.tiny", 0, 0, buckets(0, -1000, 1), ExponentialHistogramBuckets.create(0, 0, List.of()), 0);
        MetricData huge = Metrics.exponentialHistogram(
                SHOP, "app.huge", 0, 0, buckets(0, 1000, 1), ExponentialHistogramBuckets.create(0, 0, List.of()), 0);
        families.addWithResourceLabels(List.of(tiny, huge));

        assertThat(text())
                .contains("app_tiny_bucket{broker_id=\"1\",client_id=\"shop\",le=\"9.765625E-4\"} 1")
                .contains("app_huge_bucket{broker_id=\"1\",client_id=\"shop\",le=\"1.099511627776E12\"} 0")
                .contains("app_huge_bucket{broker_id=\"1\",client_id=\"shop\",le=\"+Inf\"} 1");
    }

    @ParameterizedTest
    @CsvSource({
        "client_telemetry.push.received, {push}, true, false, client_telemetry_push_received",
        "client_telemetry.push.size, By, true, false, client_telemetry_push_size_bytes",
        "client_telemetry.oldest_push.age, s, false, true, client_telemetry_oldest_push_age_seconds",
        "client_telemetry.backend.reachable, 1, false, true, client_telemetry_backend_reachable_ratio",
        "record.send.total, '', true, false, record_send",
        "record.send.total, '', false, true, record_send_total",
        "9lives.über..all__x, '', false, true, _9lives_ber_all_x",
        "a:b, '', false, true, a:b",
        "client_telemetry.series.count, {series}, false, false, client_telemetry_series",
        "client_telemetry.instance.count, {client}, true, false, client_telemetry_instance_count",
        "-, '', false, true, _",
    })
    void namesAreThoseOfPrometheusOtlpReceiver(
            String name, String unit, boolean counter, boolean gauge, String expected) {
        assertThat(PrometheusNames.metric(name, unit, counter, gauge)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"client.id, client_id", "a:b, a_b", "1st, key_1st", "__x, _x", "-, _"})
    void labelNamesAreThoseOfPrometheusOtlpReceiver(String key, String expected) {
        assertThat(PrometheusNames.label(key)).isEqualTo(expected);
    }

    private static ExponentialHistogramBuckets buckets(int scale, int offset, long... counts) {
        return ExponentialHistogramBuckets.create(
                scale, offset, LongStream.of(counts).boxed().toList());
    }

    private List<String> text() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(out, families.snapshots(), EscapingScheme.UNDERSCORE_ESCAPING);
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
