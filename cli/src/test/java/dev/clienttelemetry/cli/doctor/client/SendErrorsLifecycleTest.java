/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Severity;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the finding of a failing producer through the whole doctor. */
class SendErrorsLifecycleTest {
    private static final String FAILING = "RECORDS_SENT=+600; RECORD_ERRORS=+600";

    private final Scene scene = new Scene();
    private final Doctor doctor = new Doctor(RuleSettings.defaults());

    private List<String> open(long second) {
        return doctor.examine(scene.snapshot(second)).findings().stream()
                .filter(each -> each.severity() != Severity.ADVICE)
                .map(each -> each.severity() + " " + each.rule())
                .toList();
    }

    private void failAndClose() {
        Scene.Client producer = scene.client("billing").as("alice");
        producer.pushes(4, FAILING);
        assertThat(open(180)).containsExactly("critical send-errors");
        producer.closing().pushes(1, FAILING);
    }

    @Test
    void aProducerThatEndsWhileItFailsStaysCriticalForADay() {
        failAndClose();

        assertThat(open(240)).containsExactly("critical send-errors");
        assertThat(open(86_000)).containsExactly("critical send-errors");
        assertThat(open(87_000)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"alice, 0", "mallory, 1"})
    void onlyAHealthySuccessorOfItsPrincipalResolvesIt(String user, int remaining) {
        failAndClose();
        Scene.Client successor = scene.client("billing").as(user).from(300);

        for (int second = 300; second <= 720; second += 60) {
            successor.pushes(1, "RECORDS_SENT=+600; RECORD_ERRORS=0");
            open(second);
        }

        assertThat(open(720)).hasSize(remaining);
    }

    @Test
    void oneFailedRecordNeverAlertsAndResolves() {
        Scene.Client producer = scene.client("billing");
        List<String> seen = new ArrayList<>();

        for (int second = 0; second <= 480; second += 60) {
            producer.pushes(1, "RECORDS_SENT=+60000; RECORD_ERRORS=0 1");
            seen.addAll(open(second));
        }

        assertThat(seen).containsOnly("warning send-errors");
        assertThat(open(480)).isEmpty();
    }
}
