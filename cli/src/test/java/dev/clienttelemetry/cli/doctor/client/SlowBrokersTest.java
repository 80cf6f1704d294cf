/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.clienttelemetry.cli.finding.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowBrokersTest {
    private static final String SLOW = "NODE_LATENCY@1=10; NODE_LATENCY@2=20; NODE_LATENCY@3=600";
    private static final String EVEN = "NODE_LATENCY@1=10; NODE_LATENCY@2=20; NODE_LATENCY@3=20";

    private final Scene scene = new Scene();

    @ParameterizedTest
    @CsvSource({
        "50, 100, NODE_LATENCY@1=10; NODE_LATENCY@2=210, warning slow-broker",
        "50, 100, NODE_LATENCY@1=10; NODE_LATENCY@2=209, ''",
        "49, 100, NODE_LATENCY@1=10; NODE_LATENCY@2=900, ''",
        "50, 100, NODE_LATENCY@1=300; NODE_LATENCY@2=600, warning slow-broker",
        "50, 100, NODE_LATENCY@1=300; NODE_LATENCY@2=599, ''",
        "50, 100, NODE_LATENCY@1=10; NODE_LATENCY@2=10 900, ''",
        "50, 100, NODE_LATENCY@1=1099; NODE_LATENCY@2=10 10 8929, ''",
        "50, 100, NODE_LATENCY@1=1099; NODE_LATENCY@2=NaN 8929 8929, ''",
        "50, 100, NODE_LATENCY@1=1099 500 3000; NODE_LATENCY@2=10 200 1400, warning slow-broker",
        "50, 100, NODE_LATENCY@1=10 NaN 10; NODE_LATENCY@2=10; NODE_LATENCY@3=900, warning slow-broker",
        "50, 100, NODE_LATENCY@1=0; NODE_LATENCY@2=900, ''",
        "50, 100, NODE_LATENCY@1=10; NODE_LATENCY@2=900; PRODUCE_THROTTLE=0, warning slow-broker",
        "50, 100, NODE_LATENCY@1=10; NODE_LATENCY@2=900; PRODUCE_THROTTLE=1, advice throttled-by-quota",
        "50, 500, NODE_LATENCY@1=10; NODE_LATENCY@2=900, ''"
    })
    void aBrokerIsSlowIfItsLatencyStaysMuchHigher(int interval, int now, String signals, String expected) {
        scene.client("billing").every(interval).pushes(3, signals);

        assertThat(scene.verdicts(now)).isEqualTo(expected);
    }

    @Test
    void anEarlierFastTimeDoesNotCount() {
        scene.client("billing").pushes(4, "NODE_LATENCY@1=10; NODE_LATENCY@2=10 900");

        assertThat(scene.verdicts(180)).isEqualTo("warning slow-broker");
    }

    @Test
    void mostProducersOfAPrincipalMustAgree() {
        scene.client("a").as("alice").pushes(3, SLOW);
        scene.client("b").as("alice").pushes(3, EVEN);
        scene.client("one-broker").as("alice").pushes(3, "NODE_LATENCY@3=600");
        assertThat(scene.verdicts(120)).isEmpty();

        scene.client("c").as("alice").pushes(3, SLOW);
        for (int i = 0; i < 5; i++) {
            scene.client("stranger").as("mallory").pushes(3, EVEN);
        }

        Finding finding = scene.only(120);
        assertThat(finding)
                .extracting(Finding::subject, Finding::principal, Finding::clientIds, Finding::since)
                .containsExactly("broker 3", "User:alice", List.of("a", "c"), Scene.instant(0));
        assertThat(finding.evidence())
                .contains("2 of 3 producers", "a waits 600 ms for this broker, and 20 ms for the others");
        assertThat(finding.remedy()).contains("TotalTimeMs");
    }

    @Test
    void anApplicationCanHaveItsOwnThreshold() {
        scene.rules("overrides: [{application: remote, rules: {slow-broker: {extra-latency-ms: 1000}}}]");
        scene.client("remote").pushes(3, SLOW);

        assertThat(scene.verdicts(120)).isEmpty();
    }

    @Test
    void aBrokerGetsOneFindingHoweverManyPrincipalsFindItSlow() {
        scene.client("b").as("bob").pushes(3, SLOW);
        scene.client("a").as("alice").pushes(3, SLOW);
        scene.client("c").as("carol").pushes(3, "NODE_LATENCY@1=10; NODE_LATENCY@2=600");

        assertThat(scene.findings(120))
                .extracting(Finding::subject, Finding::principal, Finding::clientIds)
                .containsExactly(
                        tuple("broker 2", "User:carol", List.of("c")),
                        tuple("broker 3", "User:alice", List.of("a", "b")));
        assertThat(scene.findings(120).get(1).evidence()).startsWith("Broker 3 is slow");
    }
}
