/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static dev.clienttelemetry.convert.ConverterFixture.MS;
import static dev.clienttelemetry.convert.ConverterFixture.attribute;
import static dev.clienttelemetry.convert.ConverterFixture.counter;
import static dev.clienttelemetry.convert.ConverterFixture.delta;
import static dev.clienttelemetry.convert.ConverterFixture.gauge;
import static dev.clienttelemetry.convert.ConverterFixture.metrics;
import static dev.clienttelemetry.convert.ConverterFixture.push;
import static dev.clienttelemetry.convert.ConverterFixture.resource;
import static io.opentelemetry.proto.metrics.v1.AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;
import static io.opentelemetry.proto.metrics.v1.AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA;
import static io.opentelemetry.proto.metrics.v1.AggregationTemporality.AGGREGATION_TEMPORALITY_UNSPECIFIED;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.StrictBackend;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the plugin exports. A strict backend gets all output. Times are milliseconds since the test's start. */
class AllowListTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long START = 1_800_000_000_000L;

    private final ConverterFixture fixture = new ConverterFixture();
    private StrictBackend backend = new StrictBackend(false);

    @BeforeEach
    void setClock() {
        fixture.nanos = START * MS;
    }

    @Test
    void unknownFieldsAreRemovedAndTheirPointStays() {
        UnknownFieldSet unknown = UnknownFieldSet.newBuilder()
                .addField(1000, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                .build();
        MetricsData.Builder data =
                push(gauge("g", at(0, 1).toBuilder().setUnknownFields(unknown).build())).toBuilder();
        data.setUnknownFields(unknown).getResourceMetricsBuilder(0).setUnknownFields(unknown);

        assertThat(metrics(export(data.build()))).containsExactly(gauge("g", at(0, 1)));
    }

    @Test
    void exemplarsAndMetadataAreRemoved() {
        Exemplar invalid = Exemplar.newBuilder()
                .setTraceId(ByteString.copyFromUtf8("short"))
                .build();
        Metric metric = gauge("g", at(0, 1).toBuilder().addExemplars(invalid).build()).toBuilder()
                .addMetadata(attribute("-", "v"))
                .build();

        assertThat(metrics(export(push(metric)))).containsExactly(gauge("g", at(0, 1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"...", "-", "地区"})
    void aNameWithoutALetterOrDigitIsDropped(String name) {
        assertThat(names(export(push(gauge(name, at(0, 1)), gauge(name + "1", at(0, 1))))))
                .containsExactly(name + "1");
        assertThat(dropped(PointDropReason.INVALID_NAME)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-", "地区"})
    void aPointWithAKeyWithoutALetterOrDigitIsDropped(String key) {
        NumberDataPoint odd =
                at(0, 1).toBuilder().addAttributes(attribute(key, "v")).build();
        MetricsData.Builder inScope = push(gauge("s", at(0, 1))).toBuilder();
        inScope.getResourceMetricsBuilder(0)
                .getScopeMetricsBuilder(0)
                .getScopeBuilder()
                .addAttributes(attribute(key, "v"));

        MetricsData exported = export(inScope.mergeFrom(push(resource(attribute(key, "v")), gauge("r", at(0, 1))))
                .mergeFrom(push(gauge("g", odd, at(0, 2))))
                .build());

        assertThat(metrics(exported)).containsExactly(gauge("g", at(0, 2)));
        assertThat(dropped(PointDropReason.INVALID_NAME)).isEqualTo(3);
    }

    @Test
    void cumulativeModeExportsNeitherDeltasNorExponentialHistograms() {
        MetricsData exported = export(push(
                histogram("delta", AGGREGATION_TEMPORALITY_DELTA),
                histogram("cumulative", AGGREGATION_TEMPORALITY_CUMULATIVE),
                histogram("unspecified", AGGREGATION_TEMPORALITY_UNSPECIFIED),
                exponentialHistogram("exponential", AGGREGATION_TEMPORALITY_CUMULATIVE)));

        assertThat(names(exported)).containsExactly("cumulative");
        assertThat(dropped(PointDropReason.UNSUPPORTED_TYPE)).isEqualTo(2);
        assertThat(dropped(PointDropReason.UNSPECIFIED_TEMPORALITY)).isEqualTo(1);
    }

    @Test
    void deltaModeKeepsAllTypes() {
        deltaMode();
        MetricsData data = push(
                counter("c", over(-1000, 0, 5)),
                histogram("delta", AGGREGATION_TEMPORALITY_DELTA),
                exponentialHistogram("exponential", AGGREGATION_TEMPORALITY_DELTA));

        assertThat(metrics(export(data))).isEqualTo(metrics(data));
    }

    @Test
    void theLogNamesTheClientOnce() {
        try (CapturedLog log = new CapturedLog()) {
            export(push(gauge("...", at(HOUR, 1)), gauge("g", at(HOUR, 1))));
            export(push(gauge("...", at(HOUR + 1, 1)), gauge("g", at(HOUR + 1, 1))));

            assertThat(log.lines())
                    .hasSize(1)
                    .allSatisfy(line -> assertThat(line).contains("orders", "User:alice", fixture.instance.idText()))
                    .anyMatch(line -> line.contains("invalid_name"));
        }
    }

    private void deltaMode() {
        fixture.temporality = Temporality.DELTA;
        backend = new StrictBackend(true);
    }

    private MetricsData export(MetricsData push) {
        MetricsData exported = fixture.convert(push);
        assertThat(backend.rejection(exported, fixture.nanos)).isEmpty();
        return exported;
    }

    private long dropped(PointDropReason reason) {
        return fixture.metrics.pointsDropped().total(reason);
    }

    private static List<String> names(MetricsData data) {
        return metrics(data).stream().map(Metric::getName).toList();
    }

    private static NumberDataPoint at(long time, long value) {
        return delta(0, START + time, value);
    }

    private static NumberDataPoint over(long start, long time, long value) {
        return delta(START + start, START + time, value);
    }

    private static Metric histogram(String name, AggregationTemporality temporality) {
        Metric.Builder metric = Metric.newBuilder().setName(name);
        metric.getHistogramBuilder()
                .setAggregationTemporality(temporality)
                .addDataPointsBuilder()
                .setStartTimeUnixNano((START - 1000) * MS)
                .setTimeUnixNano(START * MS)
                .setCount(1);
        return metric.build();
    }

    private static Metric exponentialHistogram(String name, AggregationTemporality temporality) {
        Metric.Builder metric = Metric.newBuilder().setName(name);
        metric.getExponentialHistogramBuilder()
                .setAggregationTemporality(temporality)
                .addDataPointsBuilder()
                .setStartTimeUnixNano((START - 1000) * MS)
                .setTimeUnixNano(START * MS)
                .setCount(1);
        return metric.build();
    }
}
