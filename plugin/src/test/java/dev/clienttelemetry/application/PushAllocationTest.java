/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.testing.client.HostilePushes;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reading, application metrics, exclusion and conversion together allocate in proportion to the push. */
@Tag("extended")
class PushAllocationTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    static Stream<Named<byte[]>> pushes() {
        return Stream.of(
                Named.of("40,000 resource attributes", HostilePushes.MANY_RESOURCE_ATTRIBUTES.payload(0)),
                Named.of("a resource of 200 KB", HostilePushes.LARGE_RESOURCE.payload(0)),
                Named.of("empty points", repeated((resource, i) -> first(resource)
                        .getGaugeBuilder()
                        .addDataPointsBuilder())),
                Named.of(
                        "tiny points of a long name",
                        repeated((resource, i) ->
                                tinyPoint(i == 0 ? first(resource).setName("x".repeat(100_000)) : first(resource)))),
                Named.of("tiny scopes of a large resource", repeated((resource, i) -> {
                    resource.getResourceBuilder().addAttributesBuilder().setKey("a");
                    tinyPoint(resource.addScopeMetricsBuilder()
                            .setSchemaUrl("u".repeat(i % 2))
                            .addMetricsBuilder()
                            .setName("g"));
                })));
    }

    @ParameterizedTest
    @MethodSource("pushes")
    void aPushAllocatesAtMost200TimesItsSize(byte[] payload) {
        for (List<String> attributes : List.of(List.<String>of(), List.of("a", "topic"))) {
            ApplicationFixture fixture = new ApplicationFixture();
            fixture.excluded = List.of("excluded");
            fixture.excludedAttributes = attributes;
            ClientInstance instance = fixture.instance("orders");
            long before = THREADS.getCurrentThreadAllocatedBytes();

            fixture.push(instance, payload);

            assertThat(THREADS.getCurrentThreadAllocatedBytes() - before).isLessThanOrEqualTo(200L * payload.length);
        }
    }

    private static byte[] repeated(ObjIntConsumer<ResourceMetrics.Builder> addition) {
        ResourceMetrics.Builder resource = ResourceMetrics.newBuilder();
        resource.addScopeMetricsBuilder().addMetricsBuilder().setName("g");
        for (int i = 0; i < 30_000; i++) {
            addition.accept(resource, i);
        }
        return MetricsData.newBuilder().addResourceMetrics(resource).build().toByteArray();
    }

    private static Metric.Builder first(ResourceMetrics.Builder resource) {
        return resource.getScopeMetricsBuilder(0).getMetricsBuilder(0);
    }

    private static void tinyPoint(Metric.Builder metric) {
        metric.getGaugeBuilder().addDataPointsBuilder().setTimeUnixNano(1);
    }
}
