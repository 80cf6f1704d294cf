/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.Traffic;
import dev.clienttelemetry.cli.history.ZonedFleet.Client;
import dev.clienttelemetry.core.label.Label;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrafficCountersTest {
    private ZonedFleet fleet = new ZonedFleet();

    private static Map<String, Double> totals(Snapshot snapshot) {
        return snapshot.traffic().totals().stream()
                .collect(Collectors.toMap(
                        total -> total.application() + " " + total.route().direction() + " "
                                + total.route().clientZone() + " "
                                + total.route().brokerZone(),
                        Traffic.Total::bytes));
    }

    @Test
    void startsAtZeroAndCountsOnlyLaterPushes() {
        fleet.producer("shop", 1, 2).rack("az1");

        assertThat(totals(fleet.run(1))).isEmpty();
        assertThat(totals(fleet.run(3)))
                .isEqualTo(Map.of("shop produced az1 az1", 30.0, "shop produced az1 az2", 60.0));
    }

    @Test
    void ignoresOldPushesThatAreReadLate() {
        fleet.idle(0);
        long startMs = fleet.nowMs();

        for (int minute = -2; minute <= 1; minute++) {
            long timeMs = startMs + minute * 60_000L - 1;
            byte[] push = PushBytes.delta(timeMs - 60_000, timeMs)
                    .with(Signal.NODE_BYTES_SENT, 100, "node_id", "node-1")
                    .bytes();
            fleet.fleet().add(Records.of(1, "shop").at(timeMs, push));
            fleet.fleet().add(Records.of(1, "shop").at(timeMs, push));
        }

        assertThat(totals(fleet.idle(60_000))).containsExactly(entry("shop produced unknown az1", 100.0));
    }

    @Test
    void keepsCountingAfterTheClockHasSteppedBack() {
        fleet.idle(0);
        fleet.idle(-86_400_000);
        long steppedMs = fleet.nowMs();

        for (long timeMs : new long[] {steppedMs - 1, steppedMs + 59_999}) {
            byte[] push = PushBytes.delta(timeMs - 60_000, timeMs)
                    .with(Signal.NODE_BYTES_SENT, 100, "node_id", "node-1")
                    .bytes();
            fleet.fleet().add(Records.of(1, "shop").at(timeMs, push));
        }

        assertThat(totals(fleet.idle(60_000))).containsExactly(entry("shop produced unknown az1", 100.0));
    }

    @Test
    void countsTheFirstValueOfANewInstanceAndOfANewConnection() {
        fleet.idle(0);
        Client consumer = fleet.consumer("billing", 1);
        fleet.run(1);

        consumer.node("node-2", 5);

        assertThat(totals(fleet.run(1)))
                .isEqualTo(Map.of("billing consumed unknown az1", 20.0, "billing consumed unknown az2", 50.0));
    }

    @Test
    void doesNotCountTheTotalOfAnExpiredInstanceAgain() {
        fleet.idle(0);
        fleet.consumer("billing", 1);
        fleet.run(3);
        assertThat(fleet.idle(20 * 60_000).instances()).isEmpty();

        assertThat(totals(fleet.run(2)).values()).containsExactly(40.0);
    }

    @Test
    void continuesAfterTheInstanceHasMovedToAnotherBroker() {
        fleet.idle(0);
        Client producer = fleet.producer("shop", 1);
        fleet.run(3);

        producer.moveToAnotherBroker();

        assertThat(totals(fleet.run(2)).values()).containsExactly(50.0);
    }

    @Test
    void outlastsItsInstancesAndExpiresAfterAnIdleHour() {
        fleet.idle(0);
        Client first = fleet.producer("shop", 1);
        Client second = fleet.producer("shop", 1).label(Label.PRINCIPAL, "User:other");
        fleet.run(2);
        first.close();
        second.close();
        fleet.producer("shop", 0);

        assertThat(totals(fleet.run(355)).values()).containsExactly(60.0);
        assertThat(totals(fleet.run(10))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node--1", "node-+1", "node-2147483646"})
    void omitsBootstrapAndCoordinatorConnections(String node) {
        fleet.idle(0);
        fleet.consumer("billing", 1).node(node, 1000);

        assertThat(totals(fleet.run(3))).containsExactly(entry("billing consumed unknown az1", 30.0));
    }

    @Test
    void aBrokerKeepsItsZoneWhileItIsOffline() {
        fleet.idle(0);
        fleet.racks("az1", "az2");
        fleet.consumer("billing").node("node-3", 1).node("node-9", 1).rack("az3");

        assertThat(totals(fleet.run(2))).containsOnlyKeys("billing consumed az3 az3", "billing consumed az3 unknown");
    }

    @Test
    void aForgedValueDoesNotCorruptTheCounterOfAnotherPrincipal() {
        fleet.idle(0);
        fleet.producer("shop", 1);
        fleet.producer("shop", 1e307).label(Label.PRINCIPAL, "User:mallory");

        assertThat(totals(fleet.run(4)).values()).containsExactly(40.0);
    }

    @Test
    void aFloodOfNamesStaysWithinTheBudgetAndEvictsOnlyItsOwnCounters() {
        fleet = new ZonedFleet(new FleetSettings(Duration.ofMinutes(10), 1 << 20, record -> false));
        fleet.idle(0);
        for (int i = 0; i < 200; i++) {
            fleet.producer("flood" + i, 1).label(Label.PRINCIPAL, "User:mallory");
        }
        fleet.producer("shop", 1);

        Snapshot snapshot = fleet.run(3);

        assertThat(totals(snapshot)).hasSizeLessThan(100).containsEntry("shop produced unknown az1", 30.0);
        assertThat(snapshot.coverage().evicted()).isPositive();
    }

    @Test
    void doesNotCountTheTotalOfAnEvictedInstanceAgain() {
        fleet = new ZonedFleet(new FleetSettings(Duration.ofMinutes(10), 100_000, record -> false));
        fleet.idle(0);
        for (int i = 0; i < 100; i++) {
            fleet.producer("shop", 1);
        }

        assertThat(totals(fleet.run(10)).get("shop produced unknown az1")).isBetween(1000.0, 10_000.0);
    }

    @Test
    void readsTheRackAndTheBrokersOfARealConsumer() {
        fleet.fleet().add(Records.of(1, "demo").at(fleet.nowMs(), PushBytes.recorded("java-4.4.0-consumer-1")));

        Instance consumer = fleet.idle(0).instances().get(Records.id(1));

        assertThat(consumer.rack()).isNotEmpty();
        assertThat(consumer.byNode(Signal.NODE_BYTES_RECEIVED)).containsOnlyKeys(1);
    }
}
