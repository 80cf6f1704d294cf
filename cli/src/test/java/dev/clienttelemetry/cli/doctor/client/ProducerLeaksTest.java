/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.core.label.Label;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProducerLeaksTest {
    private static final int NOW = 900;

    private final Scene scene = new Scene();

    /** Adds an idle producer that has pushed twice until now. */
    private void producer(Scene.Client client, int interval, int startSecond) {
        client.every(interval).from(NOW - interval).pushes(2, "RECORDS_SENT=1; START_TIME=" + Scene.ms(startSecond));
    }

    @ParameterizedTest
    @CsvSource({
        "9, 60, 400, 460, 520, ''",
        "10, 60, 400, 460, 520, warning producer-leak",
        "10, 60, 400, 460, 519, advice producer-leak",
        "10, 60, 400, 400, 400, advice producer-leak",
        "10, 10, 400, 430, 460, advice producer-leak",
        "10, 120, 400, 460, 520, advice producer-leak",
        "10, 60, 300, 460, 520, advice producer-leak",
        "10, 60, 301, 460, 520, warning producer-leak"
    })
    void aLeakAddsProducersMinuteAfterMinuteButAPoolDoesNot(
            int count, int interval, int first, int second, int third, String expected) {
        for (int i = 0; i < count; i++) {
            producer(scene.client("billing"), interval, i == 0 ? third : i == 1 ? second : first);
        }

        assertThat(scene.verdicts(NOW)).isEqualTo(expected);
    }

    @Test
    void countsTheIdleProducersOfOneApplicationAndHost() {
        scene.rules("overrides: [{application: billing, rules: {producer-leak: {idle-producers: 3}}}]");
        IntStream.of(400, 500, 600).forEach(start -> producer(scene.client("billing"), 60, start));
        IntStream.of(400, 500, 600).forEach(start -> producer(scene.client("other"), 60, start));
        producer(scene.client("billing").as("mallory"), 60, 400);
        producer(scene.client("billing").label(Label.CLIENT_SOURCE_ADDRESS, "10.0.0.9"), 60, 400);
        producer(scene.client("billing").closing(), 60, 400);
        scene.client("billing").from(NOW - 60).pushes(2, "RECORDS_SENT=+1");

        Finding finding = scene.only(NOW);

        assertThat(finding)
                .extracting(Finding::subject, Finding::since, Finding::evidence)
                .containsExactly(
                        "application billing",
                        Scene.instant(400),
                        "3 producers on one host are idle, and their number is growing.");
        assertThat(finding.instanceIds()).hasSize(3);
        assertThat(finding.remedy()).contains("share it", "Close any additional");
    }
}
