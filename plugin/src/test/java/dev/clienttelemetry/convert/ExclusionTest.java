/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static dev.clienttelemetry.convert.ConverterFixture.attribute;
import static dev.clienttelemetry.convert.ConverterFixture.counter;
import static dev.clienttelemetry.convert.ConverterFixture.delta;
import static dev.clienttelemetry.convert.ConverterFixture.gauge;
import static dev.clienttelemetry.convert.ConverterFixture.metrics;
import static dev.clienttelemetry.convert.ConverterFixture.push;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.testing.otlp.Payloads;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ExclusionTest {
    private static final byte[] CONSUMER = Payloads.read("java-4.4.0-consumer-1");
    private static final String CONSUMED = "org.apache.kafka.consumer.fetch.manager.records.consumed.total";

    @Test
    void metricsAreExcludedByPrefix() throws Exception {
        MetricsData left = apply(List.of("org.apache.kafka.consumer.fetch.manager."), List.of(), CONSUMER);

        assertThat(metrics(left)).isNotEmpty();
        assertThat(names(left)).noneMatch(name -> name.startsWith("org.apache.kafka.consumer.fetch.manager."));
        assertThat(metrics(left))
                .isEqualTo(metrics(apply(List.of(), List.of(), CONSUMER)).stream()
                        .filter(metric -> !metric.getName().startsWith("org.apache.kafka.consumer.fetch.manager."))
                        .toList());
    }

    @Test
    void anExcludedAttributeIsRemovedFromResourcesAndPointsWithoutDuplicatingSeries() throws Exception {
        MetricsData left = apply(List.of(), List.of("group_member_id", "topic", "partition"), CONSUMER);

        assertThat(left.toString()).doesNotContain("group_member_id", "\"topic\"", "\"partition\"");
        assertThat(left.toString()).contains("group_id", "node_id");
        Set<String> series = new HashSet<>();
        metrics(left).forEach(metric -> metric.getGauge().getDataPointsList().forEach(point -> assertThat(
                        series.add(metric.getName() + point.getAttributesList()))
                .isTrue()));
        assertThat(sums(left, CONSUMED)).containsExactly(12_900.0);
    }

    @Test
    void mergedPointsHaveTheSumOfDeltasAndTheMaximumOfGauges() throws Exception {
        MetricsData left = apply(
                List.of(),
                List.of("thread"),
                push(
                                counter("c", with("1", delta(10, 20, 3)), with("2", delta(5, 21, 4))),
                                counter("c", with("3", delta(10, 20, 2.5))),
                                gauge("g", with("1", delta(0, 20, 3)), with("2", delta(0, 20, 7))),
                                gauge("g", with("3", delta(0, 20, Double.NaN))),
                                gauge("g", with("4", delta(0, 20, Double.POSITIVE_INFINITY))))
                        .toByteArray());

        assertThat(ConverterFixture.sums(left)).containsExactly("76984-77000:9.5");
        assertThat(metrics(left).get(1).getGauge().getDataPointsList())
                .map(NumberDataPoint::getAsInt)
                .containsExactly(7L);
    }

    @Test
    void mergedDeltasBecomeCumulative() throws Exception {
        ConverterFixture fixture = new ConverterFixture();
        fixture.exclusion =
                new Exclusion(IncludedMetrics.ALL, List.of(), List.of("topic"), Unrestricted.EXCLUSION.redaction());
        MetricsData converted = fixture.convert(CONSUMER);

        // These are the zero point and the sum.
        assertThat(sums(converted, CONSUMED)).containsExactly(0.0, 12_900.0);
    }

    private static NumberDataPoint with(String thread, NumberDataPoint point) {
        return point.toBuilder().addAttributes(attribute("thread", thread)).build();
    }

    private static MetricsData apply(List<String> metrics, List<String> attributes, byte[] payload) throws Exception {
        ConverterFixture fixture = new ConverterFixture();
        fixture.temporality = Temporality.DELTA;
        fixture.exclusion = new Exclusion(IncludedMetrics.ALL, metrics, attributes, Unrestricted.EXCLUSION.redaction());
        return fixture.convert(payload);
    }

    private static List<String> names(MetricsData data) {
        return metrics(data).stream().map(Metric::getName).toList();
    }

    private static List<Double> sums(MetricsData data, String name) {
        List<Double> values = new ArrayList<>();
        for (Metric metric : metrics(data)) {
            if (metric.getName().equals(name)) {
                metric.getSum().getDataPointsList().forEach(point -> values.add(point.getAsDouble()));
            }
        }
        return values;
    }

    @Test
    void mergedDeltasNeverBecomeInfinite() throws Exception {
        byte[] push = push(counter("c", with("1", delta(1, 2, 1e308)), with("2", delta(1, 2, 1e308))))
                .toByteArray();

        assertThat(metrics(apply(List.of(), List.of("thread"), push))).isEmpty();
    }
}
