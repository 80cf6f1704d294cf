/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.sun.management.ThreadMXBean;
import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.junit.Property;
import dev.clienttelemetry.testing.otlp.DecodedPoints;
import dev.clienttelemetry.testing.otlp.Payloads;
import dev.clienttelemetry.testing.otlp.RandomPushes;
import dev.clienttelemetry.testing.otlp.WireMessage;
import dev.clienttelemetry.testing.otlp.WireRules;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares the reader with the official protobuf classes. */
class PushReaderTest {
    private static final List<String> REAL = List.of(
            "java-4.4.0-consumer-1",
            "java-4.4.0-consumer-2",
            "java-4.4.0-producer-1",
            "java-4.4.0-producer-2",
            "librdkafka-2.15-producer-1",
            "franz-go-user-1",
            "franz-go-user-2",
            "franz-go-user-3",
            "franz-go-no-metric");

    private final PushReader reader = new PushReader();

    @Test
    void realPushesAreReadLikeTheOfficialClassesDo() throws Exception {
        for (String name : REAL) {
            byte[] payload = Payloads.read(name);

            assertThat(read(payload)).as(name).isEqualTo(expected(MetricsData.parseFrom(payload)));
        }
    }

    @Property(runs = 400)
    void everyLegalEncodingIsReadLikeTheOfficialClassesDo(Generator random) throws Exception {
        MetricsData data = new RandomPushes(random).any();
        assertThat(read(data.toByteArray())).isEqualTo(expected(data));
        assertThat(read(WireMessage.of(data).rewritten(random).toBytes())).isEqualTo(expected(data));
    }

    @Property
    void corruptBytesThrowOnlyMalformedPushException(Generator random) {
        MetricsData data = new RandomPushes(random).any();
        byte[] bytes = data.toByteArray();
        for (int i = 0; i < 3 && bytes.length > 0; i++) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        List<String> points = null;
        try {
            points = read(bytes);
        } catch (MalformedPushException malformed) {
            assertThat(malformed).hasMessageStartingWith("Malformed OTLP");
        }
        assertThat(points != null).isEqualTo(WireRules.fault(bytes).isEmpty());
    }

    @Test
    void realPushesAreReadOnceAndWithoutAllocation() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (String name : REAL) {
            byte[] payload = Payloads.read(name);
            long least = Long.MAX_VALUE;
            for (int round = 0; round < 20; round++) {
                long before = threads.getCurrentThreadAllocatedBytes();
                reader.readChecked(payload).close();
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            }
            assertThat(least).as(name).isZero();
        }
    }

    private List<String> read(byte[] payload) throws MalformedPushException {
        List<String> all = new ArrayList<>();
        for (PushedMetric metric : reader.read(payload).metrics()) {
            List<Object> head = List.of(
                    attributes(metric.resource().attributes()),
                    metric.name(),
                    metric.kind(),
                    metric.isDelta(),
                    metric.isMonotonic());
            for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
                all.add(head
                        + point(
                                attributes(point.attributes()),
                                point.startTime(),
                                point.time(),
                                point.hasValue(),
                                point.isDouble(),
                                point.longValue(),
                                point.doubleValue(),
                                false,
                                point.count()));
            }
        }
        return all.stream().sorted().toList();
    }

    private static List<String> attributes(AttributeReader attributes) {
        List<String> all = new ArrayList<>();
        while (attributes.next()) {
            all.add(attributes.key() + "=" + attributes.valueText());
        }
        return all;
    }

    private static List<String> expected(MetricsData data) {
        List<String> all = new ArrayList<>();
        for (ResourceMetrics resource : data.getResourceMetricsList()) {
            for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                for (Metric metric : scope.getMetricsList()) {
                    int temporality =
                            switch (metric.getDataCase()) {
                                case SUM -> metric.getSum().getAggregationTemporalityValue();
                                case HISTOGRAM -> metric.getHistogram().getAggregationTemporalityValue();
                                case EXPONENTIAL_HISTOGRAM ->
                                    metric.getExponentialHistogram().getAggregationTemporalityValue();
                                default -> 0;
                            };
                    if (!DecodedPoints.isRead(metric)) {
                        continue;
                    }
                    List<Object> head = List.of(
                            expected(resource.getResource().getAttributesList()),
                            metric.getName(),
                            metric.getDataCase(),
                            temporality == 1,
                            metric.getSum().getIsMonotonic());
                    DecodedPoints.points(metric).stream()
                            .filter(point -> DecodedPoints.time(point) != 0)
                            .forEach(point -> all.add(head + expected(point)));
                }
            }
        }
        return all.stream().sorted().toList();
    }

    private static String expected(Message message) {
        List<String> attributes = expected(DecodedPoints.attributes(message));
        if (message instanceof NumberDataPoint point) {
            boolean isDouble = !point.hasAsInt();
            return point(
                    attributes,
                    point.getStartTimeUnixNano(),
                    point.getTimeUnixNano(),
                    point.hasAsInt() || point.hasAsDouble(),
                    isDouble,
                    isDouble ? (long) point.getAsDouble() : point.getAsInt(),
                    isDouble ? point.getAsDouble() : point.getAsInt(),
                    (point.getFlags() & 1) != 0,
                    0);
        }
        if (message instanceof HistogramDataPoint point) {
            return point(
                    attributes,
                    point.getStartTimeUnixNano(),
                    point.getTimeUnixNano(),
                    point.hasSum(),
                    true,
                    (long) point.getSum(),
                    point.getSum(),
                    (point.getFlags() & 1) != 0,
                    point.getCount());
        }
        if (message instanceof ExponentialHistogramDataPoint point) {
            return point(
                    attributes,
                    point.getStartTimeUnixNano(),
                    point.getTimeUnixNano(),
                    point.hasSum(),
                    true,
                    (long) point.getSum(),
                    point.getSum(),
                    (point.getFlags() & 1) != 0,
                    point.getCount());
        }
        SummaryDataPoint point = (SummaryDataPoint) message;
        return point(
                attributes,
                point.getStartTimeUnixNano(),
                point.getTimeUnixNano(),
                Double.doubleToRawLongBits(point.getSum()) != 0,
                true,
                (long) point.getSum(),
                point.getSum(),
                (point.getFlags() & 1) != 0,
                point.getCount());
    }

    private static String point(
            List<String> attributes,
            long startTime,
            long time,
            boolean hasValue,
            boolean isDouble,
            long longValue,
            double doubleValue,
            boolean noRecordedValue,
            long count) {
        return "point %s %d %d %s %s %d %s %d"
                .formatted(
                        attributes,
                        startTime,
                        time,
                        hasValue && !noRecordedValue,
                        isDouble,
                        longValue,
                        doubleValue,
                        count);
    }

    private static List<String> expected(List<KeyValue> attributes) {
        return attributes.stream().map(PushReaderTest::expected).toList();
    }

    private static String expected(KeyValue attribute) {
        AnyValue value = attribute.getValue();
        return attribute.getKey() + "="
                + switch (value.getValueCase()) {
                    case STRING_VALUE -> value.getStringValue();
                    case BYTES_VALUE -> value.getBytesValue().toString(StandardCharsets.UTF_8);
                    case BOOL_VALUE -> value.getBoolValue();
                    case INT_VALUE -> value.getIntValue();
                    case DOUBLE_VALUE -> value.getDoubleValue();
                    default -> "";
                };
    }
}
