/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.receiver;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class StrictBackendTest {
    private static final long NOW = Duration.ofDays(20_000).toNanos();
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    static Stream<Arguments> faults() {
        UnknownFieldSet unknown = UnknownFieldSet.newBuilder()
                .addField(1000, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                .build();
        return Stream.of(
                fault("too old", metric -> point(metric).setTimeUnixNano(NOW - 61 * MINUTE)),
                fault("in the future", metric -> point(metric).setTimeUnixNano(NOW + 11 * MINUTE)),
                fault("not cumulative", StrictBackendTest::makeDelta),
                fault("the name", metric -> metric.setName("...")),
                fault("the key", metric -> point(metric).addAttributesBuilder().setKey("-")),
                fault("occurs twice", metric -> addAttributes(metric, 2, i -> "a")),
                fault("too many attributes", metric -> addAttributes(metric, 65, i -> "a" + i)),
                fault("too long", metric -> addAttributes(metric, 1, i -> "a".repeat(2049))),
                fault("too long", metric -> metric.setName("a".repeat(2049))),
                fault("the value", metric -> point(metric)
                        .addAttributesBuilder()
                        .setKey("a")
                        .getValueBuilder()
                        .setStringValue("a".repeat(2049))),
                fault("is empty", metric -> metric.getSumBuilder().clearDataPoints()),
                fault("unknown field", metric -> point(metric).setUnknownFields(unknown)),
                fault("two points", metric -> metric.getSumBuilder()
                        .addDataPointsBuilder()
                        .setTimeUnixNano(NOW + 1)
                        .setAsInt(2)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void rejectsARequestWithOneFault(String reason, Consumer<Metric.Builder> fault) {
        assertThat(rejection(new StrictBackend(false), fault)).get().asString().contains(reason);
    }

    @Test
    void acceptsARetryButNoOtherValueInALaterRequest() {
        StrictBackend backend = new StrictBackend(false);

        assertThat(rejection(backend, metric -> {})).isEmpty();
        assertThat(rejection(backend, metric -> {})).isEmpty();
        assertThat(rejection(backend, metric -> point(metric).setAsInt(2))).isPresent();
    }

    @Test
    void aBackendForDeltasAcceptsThem() {
        assertThat(rejection(new StrictBackend(true), StrictBackendTest::makeDelta))
                .isEmpty();
    }

    private static Arguments fault(String reason, Consumer<Metric.Builder> change) {
        return Arguments.of(reason, change);
    }

    private static void addAttributes(Metric.Builder metric, int count, IntFunction<String> keys) {
        for (int i = 0; i < count; i++) {
            point(metric).addAttributesBuilder().setKey(keys.apply(i));
        }
    }

    private static void makeDelta(Metric.Builder metric) {
        metric.getSumBuilder().setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA);
    }

    private static NumberDataPoint.Builder point(Metric.Builder metric) {
        return metric.getSumBuilder().getDataPointsBuilder(0);
    }

    private static Optional<String> rejection(StrictBackend backend, Consumer<Metric.Builder> change) {
        ExportMetricsServiceRequest.Builder request = ExportMetricsServiceRequest.newBuilder();
        Metric.Builder metric = request.addResourceMetricsBuilder()
                .addScopeMetricsBuilder()
                .addMetricsBuilder()
                .setName("sent");
        metric.getSumBuilder()
                .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE)
                .addDataPointsBuilder()
                .setTimeUnixNano(NOW)
                .setAsInt(1);
        change.accept(metric);
        return backend.rejection(request.build(), NOW);
    }
}
