/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.core.label.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationAdviceTest {
    private final Scene scene = new Scene();

    @ParameterizedTest
    @CsvSource({
        "RECORDS_SENT=+6060; PRODUCER_REQUESTS=+3031, records-not-batched, 101 records/s, linger.ms",
        "COMPRESSION_RATE=1; PRODUCER_BYTES=+66e6, no-compression, 1.1 MB/s, compression.type",
        "COMPRESSION_RATE=1; PRODUCER_BYTES=+66e6, no-compression, 1.1 MB/s, First check that every consumer",
        "FETCH_THROTTLE=1, throttled-by-quota, each fetch by 1 ms, consumer_byte_rate",
        "FETCH_THROTTLE=1, throttled-by-quota, each fetch by 1 ms, quota plugin",
        "SHARE_THROTTLE=7, throttled-by-quota, each fetch by 7 ms, consumer_byte_rate"
    })
    void givesAdviceWhileAClientRuns(String signals, String rule, String evidence, String remedy) {
        scene.client("billing").pushes(2, signals);

        assertThat(scene.verdicts(60)).isEqualTo("advice " + rule);
        assertThat(scene.only(60).evidence()).contains(evidence);
        assertThat(scene.only(60).remedy()).contains(remedy);
        assertThat(scene.verdicts(500)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RECORDS_SENT=+6000; PRODUCER_REQUESTS=+6000",
                "RECORDS_SENT=+6060; PRODUCER_REQUESTS=+3030",
                "COMPRESSION_RATE=1; PRODUCER_BYTES=+60e6",
                "COMPRESSION_RATE=0.99; PRODUCER_BYTES=+600e6",
                "FETCH_THROTTLE=0"
            })
    void staysQuietAtTheLimits(String signals) {
        scene.client("billing").pushes(2, signals);

        assertThat(scene.verdicts(60)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "producer-1, '', advice default-client-id",
        "rdkafka, '', advice default-client-id",
        "rdkafka, billing, ''",
        "producer-eu, '', ''"
    })
    void aDefaultClientIdMattersWithoutAGroup(String clientId, String group, String expected) {
        scene.client(clientId).resource("group_id", group).pushes(1, "LAST_POLL=0");

        assertThat(scene.verdicts(0)).isEqualTo(expected);
        assertThat(scene.findings(0))
                .allMatch(each -> each.evidence().contains("'" + clientId + "'")
                        && each.remedy().contains("client.id"));
    }

    @Test
    void aHarmfulVersionDependsOnTheKindOfClient() {
        scene.client("consumer").label(Label.CLIENT_SOFTWARE_VERSION, "4.1.1").pushes(1, "LAST_POLL=0");
        scene.client("writer").label(Label.CLIENT_SOFTWARE_VERSION, "4.1.1").pushes(1, "RECORDS_SENT=0");

        Finding finding = scene.only(0);

        assertThat(finding.id()).startsWith("harmful-version application writer");
        assertThat(finding.evidence()).contains("apache-kafka-java 4.1.1 may write", "KAFKA-19012");
        assertThat(finding.remedy()).contains("Upgrade");
    }
}
