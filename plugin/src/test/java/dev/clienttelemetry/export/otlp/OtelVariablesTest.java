/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.metrics.ServiceIdentity;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.OtelVariables;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the plugin against the table of variables that also applies to the console. */
class OtelVariablesTest extends OtlpTransportFixture {
    @ParameterizedTest
    @MethodSource("dev.clienttelemetry.testing.receiver.OtelVariables#all")
    void aVariableMeansTheSameAsInTheConsole(OtelVariables variables) throws IOException {
        try (CapturedLog log = new CapturedLog(OtelProperties.class.getName())) {
            OtelProperties properties = OtelProperties.of(Map.of(), Map.of(), variables.environment(receiver));
            try (OtlpExporter exporter = OtlpExporter.open(properties)) {
                send(exporter, ownMetric(properties));
            }

            assertThat(log.lines("Ignoring")).isEmpty();
        }
        assertThat(received).singleElement().satisfies(variables.expectation());
    }

    private static Bytes ownMetric(OtelProperties properties) throws IOException {
        ExportMetricsServiceRequest.Builder request = ExportMetricsServiceRequest.parseFrom(push("own", 0)).toBuilder();
        Resource.Builder resource = request.getResourceMetricsBuilder(0).getResourceBuilder();
        new ServiceIdentity("cluster", "1", "1.0", properties.resourceAttributes(), Map.of())
                .resource()
                .getAttributes()
                .forEach((key, value) -> resource.addAttributesBuilder()
                        .setKey(key.getKey())
                        .setValue(AnyValue.newBuilder().setStringValue(value.toString())));
        return new Bytes(List.of(request.build().toByteArray()));
    }
}
