/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.EntityRef;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogram;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.metrics.v1.Summary;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import io.opentelemetry.proto.resource.v1.Resource;

/** Builds a push that has every field of the schema. */
final class EveryField {
    private EveryField() {}

    static MetricsData everyField() {
        UnknownFieldSet unknown = UnknownFieldSet.newBuilder()
                .mergeField(
                        77,
                        UnknownFieldSet.Field.newBuilder()
                                .addVarint(-1)
                                .addFixed32(5)
                                .addFixed64(6)
                                .addLengthDelimited(ByteString.copyFromUtf8("anything"))
                                .build())
                .build();
        ArrayValue.Builder values = ArrayValue.newBuilder()
                .addValues(AnyValue.newBuilder().setStringValue("näme"))
                .addValues(AnyValue.newBuilder().setBoolValue(false))
                .addValues(AnyValue.newBuilder().setIntValue(-1))
                .addValues(AnyValue.newBuilder().setDoubleValue(Double.NaN))
                .addValues(AnyValue.newBuilder().setBytesValue(ByteString.copyFrom(new byte[] {-1, 0})))
                .addValues(AnyValue.newBuilder().setStringValueStrindex(-7))
                .addValues(AnyValue.newBuilder()
                        .setKvlistValue(KeyValueList.newBuilder()
                                .addValues(KeyValue.newBuilder().setKey("k"))));
        KeyValue attribute = KeyValue.newBuilder()
                .setKey("ключ")
                .setKeyStrindex(3)
                .setValue(AnyValue.newBuilder().setArrayValue(values))
                .setUnknownFields(unknown)
                .build();
        Exemplar exemplar = Exemplar.newBuilder()
                .addFilteredAttributes(attribute)
                .setTimeUnixNano(1)
                .setAsInt(-2)
                .setSpanId(ByteString.copyFromUtf8("12345678"))
                .setTraceId(ByteString.copyFromUtf8("1234567812345678"))
                .build();
        NumberDataPoint point = NumberDataPoint.newBuilder()
                .addAttributes(attribute)
                .setStartTimeUnixNano(1)
                .setTimeUnixNano(2)
                .setAsDouble(3)
                .addExemplars(exemplar)
                .addExemplars(exemplar.toBuilder().setAsDouble(1))
                .setFlags(1)
                .setUnknownFields(unknown)
                .build();
        HistogramDataPoint histogramPoint = HistogramDataPoint.newBuilder()
                .addAttributes(attribute)
                .setStartTimeUnixNano(1)
                .setTimeUnixNano(2)
                .setCount(3)
                .setSum(4)
                .addBucketCounts(1)
                .addBucketCounts(2)
                .addExplicitBounds(5)
                .addExemplars(exemplar)
                .setFlags(1)
                .setMin(0)
                .setMax(9)
                .build();
        ExponentialHistogramDataPoint.Buckets buckets = ExponentialHistogramDataPoint.Buckets.newBuilder()
                .setOffset(-3)
                .addBucketCounts(300)
                .addBucketCounts(-1)
                .build();
        ExponentialHistogramDataPoint exponentialPoint = ExponentialHistogramDataPoint.newBuilder()
                .addAttributes(attribute)
                .setStartTimeUnixNano(1)
                .setTimeUnixNano(2)
                .setCount(3)
                .setSum(4)
                .setScale(-1)
                .setZeroCount(5)
                .setPositive(buckets)
                .setNegative(buckets)
                .setFlags(1)
                .addExemplars(exemplar)
                .setMin(0)
                .setMax(1)
                .setZeroThreshold(0.1)
                .build();
        SummaryDataPoint summaryPoint = SummaryDataPoint.newBuilder()
                .addAttributes(attribute)
                .setStartTimeUnixNano(1)
                .setTimeUnixNano(2)
                .setCount(3)
                .setSum(4)
                .addQuantileValues(SummaryDataPoint.ValueAtQuantile.newBuilder()
                        .setQuantile(0.5)
                        .setValue(1))
                .setFlags(1)
                .build();
        Metric named = Metric.newBuilder()
                .setName("name")
                .setDescription("description")
                .setUnit("unit")
                .addMetadata(attribute)
                .build();
        return MetricsData.newBuilder()
                .addResourceMetrics(ResourceMetrics.newBuilder()
                        .setResource(Resource.newBuilder()
                                .addAttributes(attribute)
                                .setDroppedAttributesCount(-1)
                                .addEntityRefs(EntityRef.newBuilder()
                                        .setSchemaUrl("u")
                                        .setType("t")
                                        .addIdKeys("i")
                                        .addIdKeys("j")
                                        .addDescriptionKeys("d")))
                        .addScopeMetrics(ScopeMetrics.newBuilder()
                                .setScope(InstrumentationScope.newBuilder()
                                        .setName("n")
                                        .setVersion("v")
                                        .addAttributes(attribute)
                                        .setDroppedAttributesCount(4))
                                .addMetrics(named.toBuilder()
                                        .setGauge(Gauge.newBuilder().addDataPoints(point)))
                                .addMetrics(named.toBuilder()
                                        .setSum(Sum.newBuilder()
                                                .addDataPoints(point)
                                                .setAggregationTemporalityValue(-5)
                                                .setIsMonotonic(true)))
                                .addMetrics(named.toBuilder()
                                        .setHistogram(Histogram.newBuilder()
                                                .addDataPoints(histogramPoint)
                                                .setAggregationTemporalityValue(1)))
                                .addMetrics(named.toBuilder()
                                        .setExponentialHistogram(ExponentialHistogram.newBuilder()
                                                .addDataPoints(exponentialPoint)
                                                .setAggregationTemporalityValue(2)))
                                .addMetrics(named.toBuilder()
                                        .setSummary(Summary.newBuilder().addDataPoints(summaryPoint)))
                                .setSchemaUrl("s"))
                        .setSchemaUrl("r")
                        .setUnknownFields(unknown))
                .setUnknownFields(unknown)
                .build();
    }
}
