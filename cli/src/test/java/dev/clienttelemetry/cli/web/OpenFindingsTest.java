/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Finding;
import dev.clienttelemetry.cli.doctor.Severity;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenFindingsTest {
    private static final List<Finding> CRITICAL = finding("partition-stuck", Severity.CRITICAL);
    private static final List<Finding> ADVICE = finding("partition-stuck", Severity.ADVICE);

    private final OpenFindings open = new OpenFindings();
    private Instant now = Instant.EPOCH;

    @Test
    void anIntermittentFindingStaysOpenAndKeepsItsStart() {
        for (int round = 0; round < 10; round++) {
            assertThat(evaluate(1, CRITICAL, false)).isEqualTo(CRITICAL);
            assertThat(evaluate(2, List.of(), false)).isEqualTo(CRITICAL);
            assertThat(evaluate(2, ADVICE, false)).isEqualTo(CRITICAL);
        }

        assertThat(open.starts().values()).containsExactly(Instant.EPOCH);
    }

    @Test
    void getsWorseAtOnceAndBetterAfterSixEvaluations() {
        evaluate(1, ADVICE, false);

        assertThat(evaluate(1, CRITICAL, false)).isEqualTo(CRITICAL);
        assertThat(evaluate(5, ADVICE, false)).isEqualTo(CRITICAL);
        assertThat(evaluate(1, ADVICE, false)).isEqualTo(ADVICE);
        assertThat(evaluate(6, List.of(), false)).isEmpty();
    }

    @Test
    void evaluationsDuringAnOutageDoNotCloseAFinding() {
        evaluate(1, CRITICAL, false);
        evaluate(100, List.of(), true);

        open.outageEnded();

        assertThat(evaluate(5, List.of(), false)).isEqualTo(CRITICAL);
        assertThat(evaluate(1, List.of(), false)).isEmpty();
    }

    @Test
    void aDiagnosisReplacesTheAdviceOnItsSubject() {
        evaluate(1, finding("lag-grows", Severity.ADVICE), false);

        assertThat(evaluate(1, CRITICAL, false)).isEqualTo(CRITICAL);
    }

    private List<Finding> evaluate(int times, List<Finding> found, boolean outage) {
        List<Finding> result = List.of();
        for (int i = 0; i < times; i++) {
            result = open.update(found, now, outage);
            now = now.plusSeconds(15);
        }
        return result;
    }

    private static List<Finding> finding(String rule, Severity severity) {
        List<String> none = List.of();
        return List.of(new Finding(
                rule,
                severity,
                "group billing",
                "",
                null,
                null,
                none,
                none,
                none,
                none,
                null,
                null,
                null,
                null,
                null,
                "",
                none,
                ""));
    }
}
