/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.clienttelemetry.testing.otlp.Payloads;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class MetricFilterTest {
    private static final List<String> PAYLOADS = List.of("java-4.4.0-consumer-1", "librdkafka-2.15-producer-1");

    private final MetricFilter filter = new MetricFilter(name -> name.toString().endsWith(".avg"));

    private static MetricsData averages(byte[] payload) throws Exception {
        MetricsData.Builder data = MetricsData.parseFrom(payload).toBuilder();
        data.getResourceMetricsBuilderList()
                .forEach(resource -> resource.getScopeMetricsBuilderList().forEach(scope -> {
                    List<Metric> kept = scope.getMetricsList().stream()
                            .filter(metric -> metric.getName().endsWith(".avg"))
                            .toList();
                    scope.clearMetrics().addAllMetrics(kept);
                }));
        return data.build();
    }

    private static boolean isValid(byte[] payload) {
        try {
            PushCheck.check(payload, payload.length);
            return true;
        } catch (MalformedPushException e) {
            return false;
        }
    }

    @ParameterizedTest
    @FieldSource("PAYLOADS")
    void removesTheSameMetricsAsTheOfficialClasses(String name) throws Exception {
        byte[] payload = Payloads.read(name);
        byte[] large = ByteString.copyFrom(Collections.nCopies(200, ByteString.copyFrom(payload)))
                .toByteArray();

        byte[] filtered = filter.apply(payload);

        assertThat(filtered).hasSizeLessThan(payload.length);
        assertThat(MetricsData.parseFrom(filtered)).isEqualTo(averages(payload));
        assertThat(MetricsData.parseFrom(filter.apply(large))).isEqualTo(averages(large));
    }

    @ParameterizedTest
    @FieldSource("PAYLOADS")
    void acceptsAnyBytesAndLosesNoWantedMetricOfAValidPayload(String name) throws Exception {
        byte[] original = Payloads.read(name);
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] payload =
                    Arrays.copyOf(original, i % 4 == 0 ? 1 + random.nextInt(original.length) : original.length);
            payload[random.nextInt(payload.length)] = (byte) random.nextInt();

            byte[] filtered = filter.apply(payload);

            if (isValid(payload)) {
                assertThat(isValid(filtered)).isTrue();
                assertThat(averages(filtered)).isEqualTo(averages(payload));
            }
        }
    }
}
