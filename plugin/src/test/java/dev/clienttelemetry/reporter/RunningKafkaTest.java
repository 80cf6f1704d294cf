/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunningKafkaTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "3.8.0",
                "3.9.2",
                "3.9.0.vendor-1",
                "4.1.2",
                "4.2.1",
                "4.3.0",
                "7.8.0-ccs",
                "7.9.0-ccs",
                "7.9.4-ce",
                "8.0.0-ccs",
                "8.2.2-ccs"
            })
    void knowsTheVersionsThatDecompressWithoutALimit(String version) {
        assertThat(new RunningKafka(version, "").decompressesWithoutLimit()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3.7.2",
                "4.2.2",
                "4.2.10",
                "4.3.1",
                "4.4.0",
                "4.10.0-SNAPSHOT",
                "5.0.0",
                "7.7.1-ccs",
                "8.4.0-ce",
                "unknown",
                ""
            })
    void otherVersionsCauseNoWarning(String version) {
        assertThat(new RunningKafka(version, "").decompressesWithoutLimit()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"3.9.2, false", "7.9.0-ccs, false", "7.9.0-ce, false", "4.0.0, true", "8.0.0-ccs, true", "'', false"})
    void knowsFromWhichVersionJmxReporterMustBeNamed(String version, boolean named) {
        assertThat(new RunningKafka(version, "").isAtLeast(4, 0, 0)).isEqualTo(named);
    }

    @ParameterizedTest
    @CsvSource({
        "1.1.8.4, true",
        "1.1.10.5-vendor-1, true",
        "1.1.10.9, true",
        "1.1.10.10, false",
        "1.2.0, false",
        "'', false"
    })
    void knowsTheVersionsOfSnappyThatAllocateAnySize(String version, boolean affected) {
        assertThat(new RunningKafka("4.4.0", version).snappyTrustsDeclaredSizes())
                .isEqualTo(affected);
    }
}
