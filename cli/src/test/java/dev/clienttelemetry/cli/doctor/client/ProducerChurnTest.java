/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProducerChurnTest {
    private final Scene scene = new Scene();

    private void ids(int node, String totals) {
        scene.broker(node, "broker.requests", totals, "client_telemetry.request", "InitProducerId");
    }

    private void brief(Scene.Client client, int second, int lifeSeconds) {
        client.from(second).closing().pushes(1, "RECORD_ERRORS=1; START_TIME=" + Scene.ms(second - lifeSeconds));
    }

    private void singleUseIds(int count) {
        PartitionSample partition =
                new PartitionSample(0, 1, 0, 0, 0, Map.of(), new ClusterSample.Producers(count, count));
        scene.sample(120, List.of(Scene.topic("orders", partition), Scene.topic("other", 0)), List.of());
    }

    private String subjects(int second) {
        return scene.findings(second).stream()
                .filter(each -> each.rule().equals("producer-churn") && each.severity() == Severity.WARNING)
                .map(Finding::subject)
                .collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @CsvSource({
        "0 10 20, 120, cluster",
        "0 9 100, 120, ''",
        "0 100 109, 120, ''",
        "0 500 500 510, 180, ''",
        "0 50 59 99, 180, ''",
        "0 100, 60, ''",
        "0 10 20, 255, cluster",
        "0 10 20, 256, ''"
    })
    void brokersMustKeepIssuingIds(String totals, int now, String expected) {
        ids(1, totals);
        ids(2, "0");

        assertThat(subjects(now)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"179, ''", "180, cluster"})
    void producersThatKeepRunningAreADeployment(int age, String expected) {
        ids(1, "0 5 10");
        ids(2, "0 5 10");
        scene.client("billing").from(120).pushes(1, "RECORDS_SENT=1; START_TIME=" + Scene.ms(120 - age));

        assertThat(subjects(120)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"3, 9, application billing", "3, 10, cluster", "2, 9, cluster"})
    void shortLivedProducersIdentifyTheApplication(int minutes, int lifeSeconds, String expected) {
        ids(1, "0 60 120");
        IntStream.range(0, minutes).forEach(minute -> brief(scene.client("billing"), 60 * minute, lifeSeconds));

        assertThat(subjects(120)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"12, false, application billing", "11, false, ''", "12, true, ''"})
    void pushesAloneSufficeUnlessTheProducersFenceEachOther(int count, boolean transactional, String expected) {
        scene.rules("overrides: [{application: billing, rules: {producer-churn: {producers-per-minute: 4}}}]");
        IntStream.range(0, count)
                .forEach(i -> brief(scene.client("billing").transactional(transactional ? "tx" : ""), 15 * i, 1));

        assertThat(subjects(180)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"30, orders, 30 producer ids wrote only one record each", "29, , has not found their topic"})
    void idsWithOneRecordNameTheTopic(int count, String topic, String evidence) {
        ids(1, "0 60 120");
        singleUseIds(count);

        assertThat(scene.only(120).topic()).isEqualTo(topic);
        assertThat(scene.only(120).evidence())
                .contains("The brokers are issuing 60 producer ids per minute.", evidence);
        assertThat(scene.only(120).remedy()).contains("share it");
    }

    @ParameterizedTest
    @CsvSource({"30, warning producer-churn", "0, advice producer-churn"})
    void pushesCannotHideTheIdsThatBrokersCount(int singleUseIds, String expected) {
        ids(1, "0 10 20");
        singleUseIds(singleUseIds);
        scene.client("billing").as("mallory").from(120).pushes(1, "RECORDS_SENT=1");

        assertThat(scene.verdicts(120)).isEqualTo(expected);
    }

    @Test
    void theChurnOfOneApplicationDoesNotHideThatOfATopic() {
        ids(1, "0 10 20");
        singleUseIds(30);
        IntStream.of(0, 60, 120).forEach(second -> brief(scene.client("billing").as("mallory"), second, 1));

        assertThat(subjects(120)).isEqualTo("application billing, cluster");
    }

    @Test
    void aTopicCanHaveItsOwnThreshold() {
        scene.rules("overrides: [{topic: orders, rules: {producer-churn: {producers-per-minute: 61}}}]");
        ids(1, "0 60 120");
        singleUseIds(100);

        assertThat(scene.verdicts(120)).isEmpty();
    }

    @Test
    void listsTheShortLivedProducers() {
        ids(1, "0 10 20");
        IntStream.of(0, 60, 120).forEach(second -> brief(scene.client("billing"), second, 1));

        Finding finding = scene.findings(120).get(0);

        assertThat(finding.evidence()).isEqualTo("3 producers of this application pushed only once before they ended.");
        assertThat(finding.instanceIds()).hasSize(3);
        assertThat(finding.remedy()).contains("share it");
    }
}
