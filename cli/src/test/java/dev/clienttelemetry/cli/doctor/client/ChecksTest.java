/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChecksTest {
    private final Scene scene = new Scene();

    @Test
    void anyPushedValuesGiveCompleteFindings() {
        double[] values = {0, 1, -1, 0.5, 200, 1e18, 1.7e308, -1.7e308, Double.NaN, Double.POSITIVE_INFINITY};
        Random random = new Random(1);
        List<Finding> findings = new ArrayList<>();
        List<Scene.Client> clients = new ArrayList<>();
        for (int minute = 0; minute < 60; minute++) {
            clients.add(scene.client("billing")
                    .from(60 * minute)
                    .member("billing", "m")
                    .transactional(minute % 2 == 0 ? "" : "tx"));
            for (Scene.Client client : clients.subList(Math.max(0, minute - 11), minute + 1)) {
                client.pushes(
                        1,
                        Stream.of(Signal.values())
                                .flatMap(signal -> Stream.of(signal.name(), signal + "@1", signal + "@2"))
                                .map(name -> name + "=" + values[random.nextInt(values.length)])
                                .collect(Collectors.joining("; ")));
            }
            findings.addAll(scene.findings(60L * minute));
        }

        assertThat(findings)
                .isNotEmpty()
                .noneMatch(each -> each.evidence().isEmpty() || each.remedy().isEmpty());
    }

    @Test
    void anInternalErrorAffectsOnlyOneSubject() {
        scene.sample(
                0, List.of(new TopicSample("odd", "id", List.of(), Map.of("max.message.bytes", "many"))), List.of());
        scene.client("a").pushes(2, "RECORD_ERRORS=+1; TOPIC_ERRORS@odd=+1");
        scene.client("b").pushes(2, "RECORD_ERRORS=+1");
        Examination examination = new Examination(scene.snapshot(60), RuleSettings.defaults());

        Checks.examine(examination);

        assertThat(examination.errors()).containsOnlyKeys("client a");
        assertThat(examination.reports())
                .extracting(each -> each.finding().subject())
                .containsExactly("client b");
    }
}
