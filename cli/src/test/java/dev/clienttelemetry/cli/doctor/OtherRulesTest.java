/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.clienttelemetry.cli.fleet.PushBytes;
import dev.clienttelemetry.cli.fleet.Records;
import dev.clienttelemetry.cli.fleet.SeenClients;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.SkippedRecords;
import dev.clienttelemetry.otlp.Label;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules about labels, times, brokers and several instances. */
class OtherRulesTest {
    private static final long NOW = Clients.NOW;

    private final Clients clients = new Clients();

    private void member(String clientId, String group, double partitions, double secondsSinceRebalance) {
        clients.add(clientId, (push, i) -> push.resource("group_id", group)
                .with(Signal.ASSIGNED_PARTITIONS, partitions)
                .with(Signal.LAST_REBALANCE, secondsSinceRebalance));
    }

    @Test
    void aMemberIsIdleOnlyIfAnotherOneOfItsGroupHasPartitions() {
        member("idle", "g", 0, 61);
        member("busy", "g", 3, 61);
        member("waits", "g", 0, 59);
        member("alone", "h", 0, 61);
        assertThat(clients.examine().findings()).hasSize(1).allSatisfy(finding -> {
            assertThat(finding.rule().name()).isEqualTo("idle-members");
            assertThat(finding.who()).isEqualTo("idle");
            assertThat(finding.evidence())
                    .isEqualTo("no partition since 61 s in group 'g', of which another member has 3");
        });
    }

    private void producer(int number, String clientId, long startMs, long endMs) {
        Records client = Records.of(number, clientId).with("terminating", "true");
        clients.add(
                client,
                endMs,
                PushBytes.cumulative(startMs, endMs)
                        .with(Signal.START_TIME, startMs)
                        .with(Signal.RECORDS_SENT, 1)
                        .bytes());
    }

    @Test
    void producersThatFollowEachOtherAreFound() {
        for (int i = 0; i < 6; i++) {
            producer(i, "producer-" + i, NOW + 1_000 * i, NOW + 1_000 * i + 900);
        }
        assertThat(clients.examine().findings())
                .filteredOn(finding -> !finding.rule().name().equals("default-client-id"))
                .hasSize(1)
                .allSatisfy(finding -> {
                    assertThat(finding.rule().name()).isEqualTo("producer-for-each-message");
                    assertThat(finding.who()).isEqualTo("producer-* of User:ANONYMOUS");
                    assertThat(finding.evidence()).startsWith("6 producers, one after another, ");
                });
    }

    @Test
    void producersOfOneJobAreHealthy() {
        for (int i = 0; i < 50; i++) {
            producer(i, "job", NOW + i, NOW + 20_000 + i);
        }
        for (int i = 50; i < 60; i++) {
            producer(i, "job", NOW + 21_000, NOW + 100_000 + i);
        }
        assertThat(clients.found()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "10005, 10005, true",
        "-10005, -10005, true",
        "9995, 10005, false",
        "10005, 0, false",
    })
    void aClockIsWrongIfTwoPushesInARowSaySo(long behindMs, long lastBehindMs, boolean isFound) {
        Records client = Records.of(1, "c");
        long[] behind = {0, behindMs, lastBehindMs};
        for (int i = 0; i < behind.length; i++) {
            long atMs = NOW + 10_000 * i;
            clients.add(
                    client,
                    atMs,
                    PushBytes.cumulative(NOW, atMs - behind[i]).gauge("a.b", 1).bytes());
        }
        assertThat(clients.found()).hasSize(isFound ? 1 : 0).allMatch("clock-off"::equals);
    }

    @Test
    void aClientThatFellSilentIsFoundUnlessItSaidGoodbye() {
        clients.add(Records.of(1, "silent"), 1, (push, i) -> push.gauge("a.b", 1));
        clients.add(Records.of(2, "closed").with("terminating", "true"), 1, (push, i) -> push.gauge("a.b", 1));
        clients.add(Records.of(3, "expired"), 1, (push, i) -> push.gauge("a.b", 1));
        clients.add(Records.of(3, "expired"), NOW + 15_000, new byte[0]);
        assertThat(clients.found()).as("up to 1.5 intervals").containsExactly("telemetry-refused");

        clients.add(
                Records.of(4, "alive"),
                NOW + 15_006,
                PushBytes.cumulative(NOW, NOW).bytes());
        assertThat(clients.examine().findings())
                .extracting(finding -> finding.client().get(Label.CLIENT_ID), finding -> finding.rule()
                        .name())
                .containsExactly(tuple("silent", "telemetry-refused"), tuple("expired", "telemetry-refused"));
    }

    @Test
    void whatABrokerRefusesIsFound() {
        Records broker = Records.ofBroker(2);
        for (int i = 0; i < 3; i++) {
            clients.add(
                    broker,
                    NOW + i,
                    PushBytes.cumulative(NOW - 1, NOW)
                            .sum("client_telemetry.push.dropped", 5 + i, "error.type", "too_old")
                            .sum("client_telemetry.push.dropped", 7 + i, "error.type", "shutdown")
                            .sum("client_telemetry.plugin.errors", 3)
                            .bytes());
        }
        clients.add(
                broker,
                NOW + 3,
                PushBytes.delta(NOW - 1, NOW)
                        .sum("client_telemetry.throttled.requests", 2)
                        .bytes());
        clients.add(
                broker,
                NOW + 4,
                PushBytes.delta(NOW - 1, NOW)
                        .sum("client_telemetry.throttled.requests", 2)
                        .bytes());
        assertThat(clients.examine().findings()).hasSize(1).allSatisfy(finding -> {
            assertThat(finding.who()).isEqualTo("broker-2");
            assertThat(finding.evidence())
                    .isEqualTo(
                            "client_telemetry.throttled.requests rose by 2, client_telemetry.push.dropped rose by 4");
        });
    }

    @Test
    void aHarmfulVersionIsFoundWithItsReport() {
        clients.add(
                Records.of(1, "c")
                        .with(Label.CLIENT_SOFTWARE_NAME, "librdkafka")
                        .with(Label.CLIENT_SOFTWARE_VERSION, "2.5.1"),
                1,
                (push, i) -> push.gauge("a.b", 1));
        assertThat(clients.examine().findings()).hasSize(1).allSatisfy(finding -> {
            assertThat(finding.rule().name()).isEqualTo("harmful-version");
            assertThat(finding.evidence())
                    .startsWith("librdkafka 2.5.1 aborts its process ")
                    .contains("https://");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "producer-1, '', true",
        "consumer-orders-2, orders, true",
        "consumer-null-2, '', true",
        "adminclient-12, '', true",
        "rdkafka, '', true",
        "kgo, '', true",
        "'', '', true",
        "consumer-orders-2, payments, false",
        "orders-producer-1, '', false",
        "producer-eu, '', false",
    })
    void aDefaultClientIdIsFound(String clientId, String group, boolean isFound) {
        clients.add(clientId, (push, i) -> push.gauge("a.b", 1).resource("group_id", group));
        assertThat(clients.found()).hasSize(isFound ? 1 : 0).allMatch("default-client-id"::equals);
    }

    @Test
    void topShowsWhatMetricsSayNowAndNothingOfLabels() {
        SeenClients seen = new SeenClients(new SkippedRecords(), Duration.ZERO);
        LatestFindings latest = new LatestFindings();
        double[] lags = {0, 2_000, 5_000, 5_000};
        List<List<String>> findings = new ArrayList<>();
        for (int i = 0; i < lags.length; i++) {
            long atMs = NOW + 10_000 * i;
            byte[] push = PushBytes.cumulative(NOW, atMs)
                    .with(Signal.LAG, lags[i], "topic", "t", "partition", "0")
                    .bytes();
            seen.add(Records.of(1, "consumer-1").at(atMs, push));
            findings.add(latest.of(seen.all().iterator().next()));
        }
        assertThat(findings).containsExactly(List.of(), List.of(), List.of("lag-grows"), List.of());
    }

    @Test
    void aTruncatedOrRepeatedRecordChangesNothing() {
        Records client = Records.of(1, "c");
        byte[] push =
                PushBytes.cumulative(NOW, NOW).with(Signal.RECORD_ERRORS, 1).bytes();
        clients.add(client, NOW, push);
        clients.add(client, NOW, push);
        clients.add(client, NOW + 1, new byte[] {0x0a, 0x7f});
        clients.add(Records.ofBroker(1), NOW + 1, new byte[] {0x0a, 0x7f});
        assertThat(clients.found()).isEmpty();
        assertThat(clients.skipped().text()).isEqualTo("Skipped 2 records: 2 with malformed OTLP");
    }
}
