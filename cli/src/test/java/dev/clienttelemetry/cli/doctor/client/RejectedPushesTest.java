/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RejectedPushesTest {
    private final Scene scene = new Scene();

    @ParameterizedTest
    @CsvSource({
        "broker.push.errors, malformed: 1., telemetry.max.bytes",
        "push.dropped, dropped: 1., names the exporter"
    })
    void reportsOnlyABrokerWhoseCountRises(String metric, String evidence, String remedy) {
        scene.broker(1, metric, "5 5", "error.type", "INVALID_RECORD");
        scene.broker(2, metric, "5 6", "error.type", "INVALID_RECORD");

        assertThat(scene.verdicts(60)).isEqualTo("advice telemetry-rejected");
        assertThat(scene.only(60).subject()).isEqualTo("broker 2");
        assertThat(scene.only(60).evidence()).endsWith(evidence);
        assertThat(scene.only(60).remedy()).contains(remedy);
    }
}
