/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.clienttelemetry.testing.ForbiddenCalls;
import org.junit.jupiter.api.Test;

/**
 * Checks that Kroxylicious' types stay in the package named after it, and that the protocol depends on no higher layer.
 */
class PackageLayersTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("dev.clienttelemetry.gateway");

    @Test
    void onlyTheKroxyliciousPackageDependsOnKroxylicious() {
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.clienttelemetry.gateway.kroxylicious")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.kroxylicious..", "io.micrometer..", "com.fasterxml..", "io.netty..")
                .check(CLASSES);
    }

    @Test
    void theProtocolPackageDependsOnNoHigherLayer() {
        noClasses()
                .that()
                .resideInAPackage("dev.clienttelemetry.gateway.protocol")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.clienttelemetry.gateway",
                        "dev.clienttelemetry.gateway.kroxylicious",
                        "dev.clienttelemetry.export..")
                .check(CLASSES);
    }

    @Test
    void nothingUsesTheJdksBasicOrUrlBase64Decoder() {
        ForbiddenCalls.JDK_BASE64_DECODERS.check(CLASSES);
    }

    @Test
    void nothingDependsOnBrokerClasses() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.clienttelemetry.reporter", "com.yammer..", "kafka..", "org.apache.kafka.server.metrics..")
                .check(CLASSES);
    }
}
