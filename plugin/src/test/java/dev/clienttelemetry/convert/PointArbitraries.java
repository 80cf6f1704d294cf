/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static dev.clienttelemetry.convert.MetricsDataArbitraries.EPOCH;
import static dev.clienttelemetry.convert.MetricsDataArbitraries.SECOND;
import static dev.clienttelemetry.convert.MetricsDataArbitraries.temporalities;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.UnknownFieldSet;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.EntityRef;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogram;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.Summary;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Builders;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;

/** Generates data points and their values. */
final class PointArbitraries {
    private PointArbitraries() {}

    static Arbitrary<NumberDataPoint> numberPoints() {
        Arbitrary<NumberDataPoint> value = Arbitraries.frequencyOf(
                Tuple.of(10, doubles().map(v -> NumberDataPoint.newBuilder()
                        .setAsDouble(v)
                        .build())),
                Tuple.of(6, longs().map(v -> NumberDataPoint.newBuilder()
                        .setAsInt(v)
                        .build())),
                Tuple.of(1, Arbitraries.just(NumberDataPoint.getDefaultInstance())));
        return Builders.withBuilder(NumberDataPoint::newBuilder)
                .use(startTimes())
                .in(NumberDataPoint.Builder::setStartTimeUnixNano)
                .use(times())
                .in(NumberDataPoint.Builder::setTimeUnixNano)
                .use(value)
                .in(NumberDataPoint.Builder::mergeFrom)
                .use(attributes(2))
                .in(NumberDataPoint.Builder::addAllAttributes)
                .use(counts())
                .withProbability(0.1)
                .in(NumberDataPoint.Builder::setFlags)
                .use(exemplars())
                .withProbability(0.1)
                .in(NumberDataPoint.Builder::addExemplars)
                .use(unknownFields(NumberDataPoint.getDescriptor()))
                .in(NumberDataPoint.Builder::setUnknownFields)
                .build(NumberDataPoint.Builder::build);
    }

    static Arbitrary<Exemplar> exemplars() {
        return Builders.withBuilder(Exemplar::newBuilder)
                .use(times())
                .in(Exemplar.Builder::setTimeUnixNano)
                .use(doubles())
                .withProbability(0.5)
                .in(Exemplar.Builder::setAsDouble)
                .use(longs())
                .withProbability(0.3)
                .in(Exemplar.Builder::setAsInt)
                .use(bytes())
                .withProbability(0.5)
                .in(Exemplar.Builder::setSpanId)
                .use(bytes())
                .withProbability(0.5)
                .in(Exemplar.Builder::setTraceId)
                .use(attributes(1))
                .in(Exemplar.Builder::addAllFilteredAttributes)
                .use(unknownFields(Exemplar.getDescriptor()))
                .in(Exemplar.Builder::setUnknownFields)
                .build(Exemplar.Builder::build);
    }

    static Arbitrary<Histogram> histograms() {
        Arbitrary<HistogramDataPoint> points = Builders.withBuilder(HistogramDataPoint::newBuilder)
                .use(startTimes())
                .in(HistogramDataPoint.Builder::setStartTimeUnixNano)
                .use(times())
                .in(HistogramDataPoint.Builder::setTimeUnixNano)
                .use(longs())
                .in(HistogramDataPoint.Builder::setCount)
                .use(doubles())
                .withProbability(0.5)
                .in(HistogramDataPoint.Builder::setSum)
                .use(doubles())
                .withProbability(0.5)
                .in(HistogramDataPoint.Builder::setMin)
                .use(doubles())
                .withProbability(0.5)
                .in(HistogramDataPoint.Builder::setMax)
                .use(longs().list().ofMaxSize(4))
                .in(HistogramDataPoint.Builder::addAllBucketCounts)
                .use(doubles().list().ofMaxSize(3))
                .in(HistogramDataPoint.Builder::addAllExplicitBounds)
                .use(exemplars())
                .withProbability(0.1)
                .in(HistogramDataPoint.Builder::addExemplars)
                .use(counts())
                .withProbability(0.1)
                .in(HistogramDataPoint.Builder::setFlags)
                .use(attributes(2))
                .in(HistogramDataPoint.Builder::addAllAttributes)
                .use(unknownFields(HistogramDataPoint.getDescriptor()))
                .in(HistogramDataPoint.Builder::setUnknownFields)
                .build(HistogramDataPoint.Builder::build);
        return Builders.withBuilder(Histogram::newBuilder)
                .use(temporalities())
                .in(Histogram.Builder::setAggregationTemporalityValue)
                .use(points.list().ofMaxSize(2))
                .in(Histogram.Builder::addAllDataPoints)
                .use(unknownFields(Histogram.getDescriptor()))
                .in(Histogram.Builder::setUnknownFields)
                .build(Histogram.Builder::build);
    }

    static Arbitrary<ExponentialHistogram> exponentialHistograms() {
        Arbitrary<ExponentialHistogramDataPoint.Buckets> buckets = Builders.withBuilder(
                        ExponentialHistogramDataPoint.Buckets::newBuilder)
                .use(Arbitraries.integers())
                .in(ExponentialHistogramDataPoint.Buckets.Builder::setOffset)
                .use(longs().list().ofMaxSize(4))
                .in(ExponentialHistogramDataPoint.Buckets.Builder::addAllBucketCounts)
                .use(unknownFields(ExponentialHistogramDataPoint.Buckets.getDescriptor()))
                .in(ExponentialHistogramDataPoint.Buckets.Builder::setUnknownFields)
                .build(ExponentialHistogramDataPoint.Buckets.Builder::build);
        Arbitrary<ExponentialHistogramDataPoint> points = Builders.withBuilder(
                        ExponentialHistogramDataPoint::newBuilder)
                .use(startTimes())
                .in(ExponentialHistogramDataPoint.Builder::setStartTimeUnixNano)
                .use(times())
                .in(ExponentialHistogramDataPoint.Builder::setTimeUnixNano)
                .use(longs())
                .in(ExponentialHistogramDataPoint.Builder::setCount)
                .use(doubles())
                .withProbability(0.5)
                .in(ExponentialHistogramDataPoint.Builder::setSum)
                .use(doubles())
                .withProbability(0.3)
                .in(ExponentialHistogramDataPoint.Builder::setMin)
                .use(doubles())
                .withProbability(0.3)
                .in(ExponentialHistogramDataPoint.Builder::setMax)
                .use(Arbitraries.integers())
                .withProbability(0.5)
                .in(ExponentialHistogramDataPoint.Builder::setScale)
                .use(longs())
                .withProbability(0.5)
                .in(ExponentialHistogramDataPoint.Builder::setZeroCount)
                .use(doubles())
                .withProbability(0.5)
                .in(ExponentialHistogramDataPoint.Builder::setZeroThreshold)
                .use(buckets)
                .withProbability(0.5)
                .in(ExponentialHistogramDataPoint.Builder::setPositive)
                .use(buckets)
                .withProbability(0.5)
                .in(ExponentialHistogramDataPoint.Builder::setNegative)
                .use(exemplars())
                .withProbability(0.1)
                .in(ExponentialHistogramDataPoint.Builder::addExemplars)
                .use(counts())
                .withProbability(0.1)
                .in(ExponentialHistogramDataPoint.Builder::setFlags)
                .use(attributes(2))
                .in(ExponentialHistogramDataPoint.Builder::addAllAttributes)
                .use(unknownFields(ExponentialHistogramDataPoint.getDescriptor()))
                .in(ExponentialHistogramDataPoint.Builder::setUnknownFields)
                .build(ExponentialHistogramDataPoint.Builder::build);
        return Builders.withBuilder(ExponentialHistogram::newBuilder)
                .use(temporalities())
                .in(ExponentialHistogram.Builder::setAggregationTemporalityValue)
                .use(points.list().ofMaxSize(2))
                .in(ExponentialHistogram.Builder::addAllDataPoints)
                .use(unknownFields(ExponentialHistogram.getDescriptor()))
                .in(ExponentialHistogram.Builder::setUnknownFields)
                .build(ExponentialHistogram.Builder::build);
    }

    static Arbitrary<Summary> summaries() {
        Arbitrary<SummaryDataPoint.ValueAtQuantile> quantiles = Builders.withBuilder(
                        SummaryDataPoint.ValueAtQuantile::newBuilder)
                .use(doubles())
                .in(SummaryDataPoint.ValueAtQuantile.Builder::setQuantile)
                .use(doubles())
                .in(SummaryDataPoint.ValueAtQuantile.Builder::setValue)
                .use(unknownFields(SummaryDataPoint.ValueAtQuantile.getDescriptor()))
                .in(SummaryDataPoint.ValueAtQuantile.Builder::setUnknownFields)
                .build(SummaryDataPoint.ValueAtQuantile.Builder::build);
        Arbitrary<SummaryDataPoint> points = Builders.withBuilder(SummaryDataPoint::newBuilder)
                .use(startTimes())
                .in(SummaryDataPoint.Builder::setStartTimeUnixNano)
                .use(times())
                .in(SummaryDataPoint.Builder::setTimeUnixNano)
                .use(longs())
                .in(SummaryDataPoint.Builder::setCount)
                .use(doubles())
                .in(SummaryDataPoint.Builder::setSum)
                .use(quantiles.list().ofMaxSize(2))
                .in(SummaryDataPoint.Builder::addAllQuantileValues)
                .use(counts())
                .withProbability(0.1)
                .in(SummaryDataPoint.Builder::setFlags)
                .use(attributes(2))
                .in(SummaryDataPoint.Builder::addAllAttributes)
                .use(unknownFields(SummaryDataPoint.getDescriptor()))
                .in(SummaryDataPoint.Builder::setUnknownFields)
                .build(SummaryDataPoint.Builder::build);
        return Builders.withBuilder(Summary::newBuilder)
                .use(points.list().ofMaxSize(2))
                .in(Summary.Builder::addAllDataPoints)
                .use(unknownFields(Summary.getDescriptor()))
                .in(Summary.Builder::setUnknownFields)
                .build(Summary.Builder::build);
    }

    /** Mostly a few seconds apart, so that intervals of one series join, repeat and overlap within a push. */
    static Arbitrary<Long> times() {
        Arbitrary<Long> usual = Arbitraries.longs().between(1, 8).map(second -> EPOCH + second * SECOND);
        return Arbitraries.frequencyOf(
                Tuple.of(30, usual),
                Tuple.of(2, Arbitraries.just(0L)),
                Tuple.of(1, Arbitraries.of(1L, 999_999L, 1_000_001L, Long.MAX_VALUE, Long.MIN_VALUE, -1L)));
    }

    static Arbitrary<Long> startTimes() {
        Arbitrary<Long> usual = Arbitraries.longs().between(0, 7).map(second -> EPOCH + second * SECOND);
        Arbitrary<Long> close =
                Arbitraries.longs().between(1, 8).map(second -> EPOCH + second * SECOND - SECOND / 1000);
        return Arbitraries.frequencyOf(
                Tuple.of(30, usual),
                Tuple.of(2, close),
                Tuple.of(3, Arbitraries.just(0L)),
                Tuple.of(1, Arbitraries.of(1L, Long.MAX_VALUE, Long.MIN_VALUE, -1L, -2_000_000L)));
    }

    static Arbitrary<Double> doubles() {
        return Arbitraries.frequencyOf(
                Tuple.of(10, Arbitraries.integers().between(0, 1000).map(i -> i / 4.0)),
                Tuple.of(1, Arbitraries.doubles()),
                Tuple.of(
                        2,
                        Arbitraries.of(
                                Double.NaN,
                                Double.longBitsToDouble(0xFFF8_0000_0000_0001L),
                                Double.POSITIVE_INFINITY,
                                Double.NEGATIVE_INFINITY,
                                -0.0,
                                -1.0,
                                Double.MIN_VALUE)));
    }

    static Arbitrary<Long> longs() {
        return Arbitraries.frequencyOf(
                Tuple.of(10, Arbitraries.longs().between(0, 1000)),
                Tuple.of(1, Arbitraries.longs()),
                Tuple.of(1, Arbitraries.of(Long.MAX_VALUE, Long.MIN_VALUE, -1L)));
    }

    static Arbitrary<Integer> counts() {
        return Arbitraries.of(1, 300, Integer.MAX_VALUE, -1);
    }

    static Arbitrary<List<KeyValue>> attributes(int max) {
        return keyValues(2).list().ofMaxSize(max);
    }

    static Arbitrary<KeyValue> keyValues(int depth) {
        return Builders.withBuilder(KeyValue::newBuilder)
                .use(keys())
                .in(KeyValue.Builder::setKey)
                .use(anyValues(depth))
                .withProbability(0.95)
                .in(KeyValue.Builder::setValue)
                .use(counts())
                .withProbability(0.1)
                .in(KeyValue.Builder::setKeyStrindex)
                .use(unknownFields(KeyValue.getDescriptor()))
                .in(KeyValue.Builder::setUnknownFields)
                .build(KeyValue.Builder::build);
    }

    /** Clients' own keys, keys of labels in spellings that backends merge, and spellings that they keep apart. */
    static Arbitrary<String> keys() {
        return Arbitraries.frequencyOf(
                Tuple.of(10, Arbitraries.of("topic", "node_id", "group_member_id", "client_rack")),
                Tuple.of(
                        3,
                        Arbitraries.of(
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
                                "instance")),
                Tuple.of(
                        2,
                        Arbitraries.of(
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
                                "")),
                Tuple.of(1, strings()));
    }

    static Arbitrary<AnyValue> anyValues(int depth) {
        Arbitrary<AnyValue> leaf = Arbitraries.oneOf(
                Arbitraries.of("a", "b", "")
                        .map(v -> AnyValue.newBuilder().setStringValue(v).build()),
                strings().map(v -> AnyValue.newBuilder().setStringValue(v).build()),
                Arbitraries.of(true, false)
                        .map(v -> AnyValue.newBuilder().setBoolValue(v).build()),
                longs().map(v -> AnyValue.newBuilder().setIntValue(v).build()),
                doubles().map(v -> AnyValue.newBuilder().setDoubleValue(v).build()),
                bytes().map(v -> AnyValue.newBuilder().setBytesValue(v).build()),
                counts().map(v ->
                        AnyValue.newBuilder().setStringValueStrindex(v).build()),
                Arbitraries.just(AnyValue.getDefaultInstance()),
                unknownFields(AnyValue.getDescriptor())
                        .map(v -> AnyValue.newBuilder().setUnknownFields(v).build()));
        if (depth == 0) {
            return leaf;
        }
        Arbitrary<AnyValue> array = Arbitraries.lazy(() -> anyValues(depth - 1))
                .list()
                .ofMaxSize(2)
                .map(values -> AnyValue.newBuilder()
                        .setArrayValue(ArrayValue.newBuilder().addAllValues(values))
                        .build());
        Arbitrary<AnyValue> map = Arbitraries.lazy(() -> keyValues(depth - 1))
                .list()
                .ofMaxSize(2)
                .map(values -> AnyValue.newBuilder()
                        .setKvlistValue(KeyValueList.newBuilder().addAllValues(values))
                        .build());
        return Arbitraries.frequencyOf(Tuple.of(20, leaf), Tuple.of(1, array), Tuple.of(1, map));
    }

    static Arbitrary<EntityRef> entityRefs() {
        return Builders.withBuilder(EntityRef::newBuilder)
                .use(strings())
                .withProbability(0.5)
                .in(EntityRef.Builder::setSchemaUrl)
                .use(strings())
                .in(EntityRef.Builder::setType)
                .use(strings().list().ofMaxSize(2))
                .in(EntityRef.Builder::addAllIdKeys)
                .use(strings().list().ofMaxSize(2))
                .in(EntityRef.Builder::addAllDescriptionKeys)
                .use(unknownFields(EntityRef.getDescriptor()))
                .in(EntityRef.Builder::setUnknownFields)
                .build(EntityRef.Builder::build);
    }

    static Arbitrary<ByteString> bytes() {
        return Arbitraries.bytes().array(byte[].class).ofMaxSize(8).map(ByteString::copyFrom);
    }

    static Arbitrary<String> strings() {
        return Arbitraries.oneOf(
                Arbitraries.of("", "a", "kafka", "ü", "\uD83D\uDE00", "\u0000"),
                Arbitraries.strings().ascii().ofMaxLength(6),
                Arbitraries.strings().withCharRange('\u0080', '\uD7FF').ofMaxLength(3));
    }

    static Arbitrary<UnknownFieldSet> unknownFields(Descriptor descriptor) {
        Arbitrary<Integer> numbers = Arbitraries.of(1, 4, 6, 8, 13, 14, 15, 16, 99, 1000, 2047, 536_870_911)
                .filter(number -> descriptor.findFieldByNumber(number) == null);
        Arbitrary<UnknownFieldSet.Field> fields = Arbitraries.oneOf(
                Arbitraries.longs()
                        .map(v ->
                                UnknownFieldSet.Field.newBuilder().addVarint(v).build()),
                Arbitraries.longs()
                        .map(v ->
                                UnknownFieldSet.Field.newBuilder().addFixed64(v).build()),
                Arbitraries.integers()
                        .map(v ->
                                UnknownFieldSet.Field.newBuilder().addFixed32(v).build()),
                bytes().map(v ->
                        UnknownFieldSet.Field.newBuilder().addLengthDelimited(v).build()),
                Combinators.combine(bytes(), Arbitraries.longs()).as((a, b) -> UnknownFieldSet.Field.newBuilder()
                        .addLengthDelimited(a)
                        .addVarint(b)
                        .addVarint(b + 1)
                        .build()));
        Arbitrary<UnknownFieldSet> some = Combinators.combine(numbers, fields)
                .as((number, field) ->
                        UnknownFieldSet.newBuilder().addField(number, field).build());
        return Arbitraries.frequencyOf(
                Tuple.of(30, Arbitraries.just(UnknownFieldSet.getDefaultInstance())), Tuple.of(1, some));
    }
}
