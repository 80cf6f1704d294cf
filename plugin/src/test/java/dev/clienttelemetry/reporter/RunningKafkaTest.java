/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunningKafkaTest {
    @ParameterizedTest
    @ValueSource(strings = {"3.8.0", "3.9.2", "3.9.0.vendor-1", "4.1.2", "4.2.1", "4.3.0"})
    void knowsTheVersionsThatDecompressWithoutALimit(String version) {
        assertThat(new RunningKafka(version).decompressesWithoutLimit()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.7.2", "4.2.2", "4.2.10", "4.3.1", "4.4.0", "4.10.0-SNAPSHOT", "5.0.0", "unknown", ""})
    void otherVersionsCauseNoWarning(String version) {
        assertThat(new RunningKafka(version).decompressesWithoutLimit()).isFalse();
    }
}
