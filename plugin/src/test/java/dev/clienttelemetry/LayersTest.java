/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.clienttelemetry.testing.ForbiddenCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Enforces the package dependencies that ARCHITECTURE.md describes. */
class LayersTest {
    private static final String ROOT = "dev.clienttelemetry";

    /** Each layer, including its subpackages, may only use the layers listed after it. */
    private static final List<String> LAYERS = List.of(
            "reporter",
            "pipeline",
            "config",
            "subscription",
            "application",
            "convert",
            "export",
            "instance",
            "memory",
            "metrics",
            "connection",
            "core");

    private static final JavaClasses PLUGIN = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("/clienttelemetry/testing/"))
            .importPackages(ROOT);

    static Stream<String> eachLayerUsesOnlyThoseBelow() {
        return LAYERS.stream();
    }

    @ParameterizedTest
    @MethodSource
    void eachLayerUsesOnlyThoseBelow(String layer) {
        List<String> allowed = new ArrayList<>(LAYERS.subList(LAYERS.indexOf(layer), LAYERS.size()));
        if (layer.equals("convert")) {
            allowed.remove("export");
        }
        String[] packages = allowed.stream().map(LayersTest::within).toArray(String[]::new);
        classes()
                .that()
                .resideInAPackage(within(layer))
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(packages).or(not(resideInAPackage(ROOT + ".."))))
                .check(PLUGIN);
    }

    @Test
    void everyClassIsInALayerAndEveryLayerHasClasses() {
        assertThat(PLUGIN).allSatisfy(type -> assertThat(LAYERS).contains(layerOf(type)));
        assertThat(IntStream.range(0, LAYERS.size()).mapToObj(LAYERS::get).filter(layer -> PLUGIN.stream()
                        .noneMatch(type -> layerOf(type).equals(layer))))
                .isEmpty();
    }

    @Test
    void onlyKafkaClientsCreatesClients() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName(ROOT + ".connection.KafkaClients")
                .should()
                .accessTargetWhere(DescribedPredicate.describe("a Kafka client is created", access -> access.getTarget()
                        .getFullName()
                        .matches("org.apache.kafka.*(Admin(Client)?.create|Kafka(Producer|Consumer).<init>)\\(.*")))
                .check(PLUGIN);
    }

    /** This also checks core. */
    @Test
    void nothingUsesTheJdksBasicOrUrlBase64Decoder() {
        ForbiddenCalls.JDK_BASE64_DECODERS.check(PLUGIN);
    }

    @Test
    void thereAreNoCycles() {
        slices().matching(ROOT + ".(*)..").should().beFreeOfCycles().check(PLUGIN);
    }

    @Test
    void openTelemetryAndItsTransportAreUsedOnlyInThePermittedPackages() {
        noClasses()
                .that()
                .resideOutsideOfPackages(within("export"), within("metrics"), within("application"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.opentelemetry..")
                .check(PLUGIN);
        noClasses()
                .that()
                .resideOutsideOfPackage(within("export"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("okhttp3..", "okio..", "kotlin..")
                .check(PLUGIN);
    }

    @Test
    void thePayloadAndInstancePackagesDoNotDependOnKafka() {
        noClasses()
                .that()
                .resideInAnyPackage(within("core.otlp"), within("instance"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.kafka..")
                .check(PLUGIN);
    }

    /** Kafka before 4.2 does not have KIP-1217's types, and some later version will not have KIP-714's. */
    @Test
    void eachKafkaInterfaceIsUsedOnlyByItsReporter() {
        String reporter = ROOT + ".reporter.ClientTelemetryReporter";
        String receiver = ROOT + ".reporter.ClientTelemetryReceiverReporter";
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName(reporter)
                .should()
                .dependOnClassesThat()
                .haveNameMatching("org\\.apache\\.kafka\\.server\\.telemetry\\.ClientTelemetry(Exporter.*|Context)")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName(reporter)
                .check(PLUGIN);
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName(receiver)
                .should()
                .dependOnClassesThat()
                .haveNameMatching("org\\.apache\\.kafka\\.server\\.telemetry\\.ClientTelemetry(Receiver)?")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName(receiver)
                .check(PLUGIN);
    }

    private static String within(String layer) {
        return ROOT + "." + layer + "..";
    }

    private static String layerOf(JavaClass type) {
        return type.getPackageName().substring(ROOT.length() + 1).split("\\.")[0];
    }
}
