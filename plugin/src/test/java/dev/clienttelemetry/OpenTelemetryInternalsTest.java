/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Lists the classes in OpenTelemetry's {@code internal} packages that the plugin uses. Any release may change or remove
 * them, so add one only if there is no public alternative, and review their changes with each upgrade.
 */
class OpenTelemetryInternalsTest {
    private static final List<String> ACCEPTED = List.of(
            // TlsFiles reads PEM keys and certificates with it, as OpenTelemetry's exporters do.
            "io.opentelemetry.exporter.internal.TlsUtil",
            // MetricsSnapshot encodes the SDK's metrics as OTLP with it.
            "io.opentelemetry.exporter.internal.otlp.metrics.LowAllocationMetricsRequestMarshaler",
            // These complete the endpoint, and parse durations and lists. The public API needs an exporter for that.
            "io.opentelemetry.exporter.otlp.internal.OtlpConfigUtil",
            "io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties");

    @Test
    void usesOnlyTheAcceptedInternalClasses() {
        // LayersTest ensures that no other package uses OpenTelemetry.
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages(
                        "dev.clienttelemetry.export", "dev.clienttelemetry.metrics", "dev.clienttelemetry.application");

        assertThat(classes.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .map(dependency -> dependency
                                .getTargetClass()
                                .getBaseComponentType()
                                .getName())
                        .filter(name -> name.startsWith("io.opentelemetry.") && name.contains(".internal."))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(ACCEPTED);
    }
}
