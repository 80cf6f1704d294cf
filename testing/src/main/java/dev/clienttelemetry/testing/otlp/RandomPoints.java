/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.otlp;

import static dev.clienttelemetry.testing.otlp.RandomPushes.EPOCH;
import static dev.clienttelemetry.testing.otlp.RandomPushes.SECOND;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import dev.clienttelemetry.testing.junit.Generator;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.EntityRef;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogram;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint.Buckets;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.metrics.v1.Summary;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint.ValueAtQuantile;
import java.util.List;

/** Generates data points and their values. */
final class RandomPoints {
    /** Keys of labels, in spellings that backends merge. */
    private static final List<String> LABEL_KEYS = List.of(
            "client_id",
            "client.id",
            "client-id",
            "client id",
            "client__id",
            "client.-id_",
            "_client_id",
            "clientéid",
            "client\uD83D\uDE00id",
            "client\u0000id",
            "principal",
            "cluster.id",
            "client.source.port",
            "service.name",
            "service_name",
            "service-instance.id",
            "service.namespace",
            "job",
            "instance");
    /** Keys that resemble those of labels, or that backends treat specially. */
    private static final List<String> ODD_KEYS = List.of(
            "Client_ID",
            "\uff4a\uff4f\uff42",
            "__name__",
            "..x",
            "_x",
            "vm_account_id",
            "\u65e5name",
            "clientid",
            "xclient_id",
            "Job",
            "jobs",
            "éob",
            "service_names",
            "");

    private static final List<Double> ODD_DOUBLES = List.of(
            Double.NaN,
            Double.longBitsToDouble(0xFFF8_0000_0000_0001L),
            Double.POSITIVE_INFINITY,
            Double.NEGATIVE_INFINITY,
            -0.0,
            -1.0,
            Double.MIN_VALUE,
            Double.MAX_VALUE);
    private static final List<Integer> FIELD_NUMBERS = List.of(1, 4, 6, 8, 13, 14, 15, 16, 99, 1000, 2047, 536_870_911);

    private final Generator random;

    RandomPoints(Generator random) {
        this.random = random;
    }

    Sum sum() {
        Sum.Builder sum = Sum.newBuilder()
                .setAggregationTemporalityValue(temporality())
                .setIsMonotonic(random.chance(0.75))
                .addAllDataPoints(random.list(0, 4, this::numberPoint));
        return withUnknownFields(sum).build();
    }

    Gauge gauge() {
        Gauge.Builder gauge = Gauge.newBuilder().addAllDataPoints(random.list(0, 3, this::numberPoint));
        return withUnknownFields(gauge).build();
    }

    Histogram histogram() {
        Histogram.Builder histogram = Histogram.newBuilder()
                .setAggregationTemporalityValue(temporality())
                .addAllDataPoints(random.list(0, 2, this::histogramPoint));
        return withUnknownFields(histogram).build();
    }

    ExponentialHistogram exponentialHistogram() {
        ExponentialHistogram.Builder histogram = ExponentialHistogram.newBuilder()
                .setAggregationTemporalityValue(temporality())
                .addAllDataPoints(random.list(0, 2, this::exponentialPoint));
        return withUnknownFields(histogram).build();
    }

    Summary summary() {
        Summary.Builder summary = Summary.newBuilder().addAllDataPoints(random.list(0, 2, this::summaryPoint));
        return withUnknownFields(summary).build();
    }

    private int temporality() {
        return List.of(1, 2, 0, 7, -1).get(random.weighted(12, 3, 2, 1, 1));
    }

    private NumberDataPoint numberPoint() {
        NumberDataPoint.Builder point = NumberDataPoint.newBuilder()
                .setStartTimeUnixNano(startTime())
                .setTimeUnixNano(time())
                .addAllAttributes(attributes(2));
        switch (random.weighted(10, 6, 1)) {
            case 0 -> point.setAsDouble(doubleValue());
            case 1 -> point.setAsInt(longValue());
            default -> {}
        }
        random.maybe(0.1, () -> point.setFlags(count()));
        random.maybe(0.1, () -> point.addExemplars(exemplar()));
        return withUnknownFields(point).build();
    }

    private HistogramDataPoint histogramPoint() {
        HistogramDataPoint.Builder point = HistogramDataPoint.newBuilder()
                .setStartTimeUnixNano(startTime())
                .setTimeUnixNano(time())
                .setCount(longValue())
                .addAllBucketCounts(random.list(0, 4, this::longValue))
                .addAllExplicitBounds(random.list(0, 3, this::doubleValue))
                .addAllAttributes(attributes(2));
        random.maybe(0.5, () -> point.setSum(doubleValue()));
        random.maybe(0.5, () -> point.setMin(doubleValue()));
        random.maybe(0.5, () -> point.setMax(doubleValue()));
        random.maybe(0.1, () -> point.setFlags(count()));
        random.maybe(0.1, () -> point.addExemplars(exemplar()));
        return withUnknownFields(point).build();
    }

    private ExponentialHistogramDataPoint exponentialPoint() {
        ExponentialHistogramDataPoint.Builder point = ExponentialHistogramDataPoint.newBuilder()
                .setStartTimeUnixNano(startTime())
                .setTimeUnixNano(time())
                .setCount(longValue())
                .addAllAttributes(attributes(2));
        random.maybe(0.5, () -> point.setSum(doubleValue()));
        random.maybe(0.3, () -> point.setMin(doubleValue()));
        random.maybe(0.3, () -> point.setMax(doubleValue()));
        random.maybe(0.5, () -> point.setScale(random.anyInt()));
        random.maybe(0.5, () -> point.setZeroCount(longValue()));
        random.maybe(0.5, () -> point.setZeroThreshold(doubleValue()));
        random.maybe(0.5, () -> point.setPositive(buckets()));
        random.maybe(0.5, () -> point.setNegative(buckets()));
        random.maybe(0.1, () -> point.setFlags(count()));
        random.maybe(0.1, () -> point.addExemplars(exemplar()));
        return withUnknownFields(point).build();
    }

    private Buckets buckets() {
        Buckets.Builder buckets =
                Buckets.newBuilder().setOffset(random.anyInt()).addAllBucketCounts(random.list(0, 4, this::longValue));
        return withUnknownFields(buckets).build();
    }

    private SummaryDataPoint summaryPoint() {
        SummaryDataPoint.Builder point = SummaryDataPoint.newBuilder()
                .setStartTimeUnixNano(startTime())
                .setTimeUnixNano(time())
                .setCount(longValue())
                .setSum(doubleValue())
                .addAllQuantileValues(random.list(0, 2, this::quantile))
                .addAllAttributes(attributes(2));
        random.maybe(0.1, () -> point.setFlags(count()));
        return withUnknownFields(point).build();
    }

    private ValueAtQuantile quantile() {
        ValueAtQuantile.Builder quantile =
                ValueAtQuantile.newBuilder().setQuantile(doubleValue()).setValue(doubleValue());
        return withUnknownFields(quantile).build();
    }

    private Exemplar exemplar() {
        Exemplar.Builder exemplar =
                Exemplar.newBuilder().setTimeUnixNano(time()).addAllFilteredAttributes(attributes(1));
        random.maybe(0.5, () -> exemplar.setAsDouble(doubleValue()));
        random.maybe(0.3, () -> exemplar.setAsInt(longValue()));
        random.maybe(0.5, () -> exemplar.setSpanId(bytes()));
        random.maybe(0.5, () -> exemplar.setTraceId(bytes()));
        return withUnknownFields(exemplar).build();
    }

    /**
     * Returns times that are mostly a few seconds apart, so that intervals of one series touch, repeat and overlap
     * within a push.
     */
    private long time() {
        return switch (random.weighted(30, 2, 1)) {
            case 0 -> EPOCH + random.between(1, 8) * SECOND;
            case 1 -> 0;
            default -> random.oneOf(1L, 999_999L, 1_000_001L, Long.MAX_VALUE, Long.MIN_VALUE, -1L);
        };
    }

    private long startTime() {
        return switch (random.weighted(30, 2, 3, 1)) {
            case 0 -> EPOCH + random.between(0, 7) * SECOND;
            case 1 -> EPOCH + random.between(1, 8) * SECOND - SECOND / 1000;
            case 2 -> 0;
            default -> random.oneOf(1L, Long.MAX_VALUE, Long.MIN_VALUE, -1L, -2_000_000L);
        };
    }

    private double doubleValue() {
        return switch (random.weighted(10, 1, 2)) {
            case 0 -> random.between(0, 1000) / 4.0;
            case 1 -> random.nextBoolean() ? random.anyLong() / 100.0 : Double.longBitsToDouble(random.nextLong());
            default -> random.oneOf(ODD_DOUBLES);
        };
    }

    private long longValue() {
        return switch (random.weighted(10, 1, 1)) {
            case 0 -> random.between(0, 1000);
            case 1 -> random.anyLong();
            default -> random.oneOf(Long.MAX_VALUE, Long.MIN_VALUE, -1L);
        };
    }

    int count() {
        return random.oneOf(1, 300, Integer.MAX_VALUE, -1);
    }

    List<KeyValue> attributes(int max) {
        return random.list(0, max, () -> keyValue(2));
    }

    private KeyValue keyValue(int depth) {
        KeyValue.Builder attribute = KeyValue.newBuilder().setKey(key());
        random.maybe(0.95, () -> attribute.setValue(anyValue(depth)));
        random.maybe(0.1, () -> attribute.setKeyStrindex(count()));
        return withUnknownFields(attribute).build();
    }

    private String key() {
        return switch (random.weighted(10, 3, 2, 1)) {
            case 0 -> random.oneOf("topic", "node_id", "group_member_id", "client_rack");
            case 1 -> random.oneOf(LABEL_KEYS);
            case 2 -> random.oneOf(ODD_KEYS);
            default -> string();
        };
    }

    private AnyValue anyValue(int depth) {
        if (depth == 0 || random.chance(0.9)) {
            return scalar();
        }
        AnyValue.Builder value = AnyValue.newBuilder();
        if (random.nextBoolean()) {
            value.setArrayValue(ArrayValue.newBuilder().addAllValues(random.list(0, 2, () -> anyValue(depth - 1))));
        } else {
            value.setKvlistValue(KeyValueList.newBuilder().addAllValues(random.list(0, 2, () -> keyValue(depth - 1))));
        }
        return value.build();
    }

    private AnyValue scalar() {
        AnyValue.Builder value = AnyValue.newBuilder();
        switch (random.nextInt(9)) {
            case 0 -> value.setStringValue(random.oneOf("a", "b", ""));
            case 1 -> value.setStringValue(string());
            case 2 -> value.setBoolValue(random.nextBoolean());
            case 3 -> value.setIntValue(longValue());
            case 4 -> value.setDoubleValue(doubleValue());
            case 5 -> value.setBytesValue(bytes());
            case 6 -> value.setStringValueStrindex(count());
            default -> {}
        }
        return withUnknownFields(value).build();
    }

    EntityRef entityRef() {
        EntityRef.Builder entity = EntityRef.newBuilder()
                .setType(string())
                .addAllIdKeys(random.list(0, 2, this::string))
                .addAllDescriptionKeys(random.list(0, 2, this::string));
        random.maybe(0.5, () -> entity.setSchemaUrl(string()));
        return withUnknownFields(entity).build();
    }

    private ByteString bytes() {
        return ByteString.copyFrom(random.bytes(8));
    }

    String string() {
        return switch (random.nextInt(3)) {
            case 0 -> random.oneOf("", "a", "kafka", "ü", "\uD83D\uDE00", "\u0000");
            case 1 -> random.text(6, 0, 0x7F);
            default -> random.text(3, 0x80, 0xD7FF);
        };
    }

    /** Sometimes adds a field that the schema does not have. Returns the same builder. */
    <B extends Message.Builder> B withUnknownFields(B message) {
        if (random.chance(0.03)) {
            int number = random.until(
                    () -> random.oneOf(FIELD_NUMBERS),
                    each -> message.getDescriptorForType().findFieldByNumber(each) == null);
            message.setUnknownFields(UnknownFieldSet.newBuilder()
                    .addField(number, unknownField())
                    .build());
        }
        return message;
    }

    private UnknownFieldSet.Field unknownField() {
        UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
        switch (random.nextInt(5)) {
            case 0 -> field.addVarint(random.anyLong());
            case 1 -> field.addFixed64(random.anyLong());
            case 2 -> field.addFixed32(random.anyInt());
            case 3 -> field.addLengthDelimited(bytes());
            default ->
                field.addLengthDelimited(bytes()).addVarint(random.anyLong()).addVarint(random.anyLong());
        }
        return field.build();
    }
}
