/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.export.ApplicationSnapshot;
import dev.clienttelemetry.memory.Heap;
import dev.clienttelemetry.metrics.ApplicationDropReason;
import dev.clienttelemetry.metrics.StateDropReason;
import dev.clienttelemetry.testing.client.HostilePushes;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that state stays within its budget, expires, and is not shared between principals. */
@Tag("extended")
class StateMemoryLimitTest {
    private static final String CONSUMED = "org.apache.kafka.consumer.fetch.manager.records.consumed.total";
    private static final double RECORDS_PER_PUSH = 12_900;
    private static final int SMALL_BUDGET = 4 << 20;

    private final ApplicationFixture fixture = new ApplicationFixture();

    @ParameterizedTest
    @EnumSource(names = {"LONG_NAMES", "HISTOGRAMS", "COUNTERS", "LONG_TOPICS", "NEW_GROUPS", "NEW_CLIENT_IDS"})
    void aFloodStaysWithinItsChargedBytesAndDoesNotAffectOtherPrincipals(HostilePushes attack) {
        fixture.maxBytes = SMALL_BUDGET;
        fixture.histograms = List.of("h");
        flood(attack, "User:mallory");

        for (int i = 0; i < 100; i++) {
            fixture.push(fixture.instance("orders"), consumer(i % 10));
        }

        assertThat(consumed("User:alice")).isEqualTo(100 * RECORDS_PER_PUSH);
        assertThat(sum("instances", "User:alice")).isEqualTo(100);
        assertThat(fixture.metrics.stateDropped().total(StateDropReason.EVICTED))
                .isPositive();
        assertRetainsAtMostTheCountedBytes();
    }

    @Test
    void histogramsAtTheirFullRangeAreCounted() {
        fixture.maxBytes = SMALL_BUDGET;
        fixture.histograms = List.of("h");
        for (int minute = 1; minute <= 3; minute++) {
            TestPush push = new TestPush(minute);
            for (int i = 0; i < 1000; i++) {
                push.gauge("h" + i, minute == 1 ? 1e-9 : 1e15);
            }
            fixture.push(fixture.instance("app"), push);
            fixture.applications().advance();
        }

        assertRetainsAtMostTheCountedBytes();
    }

    @Test
    void theLongestLabelsAreCounted() {
        fixture.maxBytes = SMALL_BUDGET;
        fixture.labels = EnumSet.allOf(Label.class);
        for (int i = 0; i < 1000; i++) {
            String text = i + "€/".repeat(1000);
            fixture.push(
                    fixture.instance(new Client(text, text, text, "::1", "1", text, "L", "SSL")),
                    new TestPush(1).delta("c", 1));
        }
        fixture.applications().advance();

        assertRetainsAtMostTheCountedBytes();
    }

    @Test
    void withoutAuthenticationAFloodFromOneHostLeavesRoomForAnother() {
        fixture.maxBytes = SMALL_BUDGET;
        flood(HostilePushes.LONG_NAMES, "User:ANONYMOUS");

        fixture.push(
                fixture.instance(new Client("orders", "java", "4", "192.0.2.99", "1", "User:ANONYMOUS", null, null)),
                consumer(0));

        assertThat(consumed("orders")).isEqualTo(RECORDS_PER_PUSH);
    }

    @Test
    void aFloodOfTheSamePrincipalKeepsEstablishedSeriesAndExpiresCompletely() {
        fixture.maxBytes = SMALL_BUDGET;
        fixture.push(fixture.instance("orders"), consumer(0));
        flood(HostilePushes.LONG_NAMES, "User:alice");
        fixture.push(fixture.instance("orders"), consumer(0));
        assertThat(consumed("orders")).isEqualTo(2 * RECORDS_PER_PUSH);
        ApplicationSnapshot ofSlowScraper = fixture.applications().snapshot();

        fixture.skipMinutes(2);
        assertThat(fixture.instances().budget().bytes()).isLessThan(SMALL_BUDGET * 13L / 16);
        fixture.skipMinutes(59);

        assertThat(fixture.instances().budget().bytes()).isZero();
        assertThat(ofSlowScraper.families()).isEmpty();
    }

    @Test
    void aHundredGroupsOfOneApplicationAreAllCounted() {
        fixture.labels = Set.of(Label.PRINCIPAL);
        for (int i = 0; i < 100; i++) {
            fixture.push(fixture.instance("consumer-" + i), consumer(i));
        }

        assertThat(consumed("User:alice")).isEqualTo(100 * RECORDS_PER_PUSH);
    }

    @Test
    void theSeriesOfInactiveGroupsExpireWhileTheirApplicationIsRunning() {
        fixture.maxBytes = 1 << 20;
        for (int restart = 0; restart < 60; restart++) {
            fixture.skipMinutes(1);
            fixture.push(fixture.instance("orders"), consumer(restart));
        }

        assertThat(consumed("group-0059")).isEqualTo(RECORDS_PER_PUSH);
        assertThat(consumed("orders")).isEqualTo(6 * RECORDS_PER_PUSH);
        assertThat(fixture.metrics.stateDropped().total()).isZero();
    }

    @Test
    void principalsShareNoSeriesEvenWithoutThePrincipalLabel() {
        fixture.labels = Set.of(Label.CLIENT_ID);
        fixture.push(
                fixture.instance(ApplicationFixture.client("orders").withPrincipal("User:mallory")),
                new TestPush(1).delta(CONSUMED, 1e18));
        fixture.push(fixture.instance("orders"), new TestPush(1).delta(CONSUMED, 1));

        assertThat(consumed("User:alice")).isEqualTo(1);
    }

    @Test
    void hugeValuesAreDroppedAndCounted() {
        fixture.push(fixture.instance("orders"), HostilePushes.HUGE_VALUES.payload(0));
        fixture.push(fixture.instance("orders"), new TestPush(1).delta(CONSUMED, 1));

        assertThat(consumed("orders")).isEqualTo(1);
        assertThat(fixture.metrics.applicationPointsDropped().total(ApplicationDropReason.OUT_OF_RANGE))
                .isEqualTo(4);
    }

    @Test
    void aCounterRestartsWhenItIsTooLargeToIncrement() {
        fixture.push(fixture.instance("orders"), new TestPush(1).delta(CONSUMED, 1e18));
        assertThat(consumed("orders")).isEqualTo(1e18);

        fixture.push(fixture.instance("orders"), new TestPush(1).delta(CONSUMED, 1));

        assertThat(consumed("orders")).isEqualTo(1);
    }

    private void flood(HostilePushes attack, String principal) {
        for (int i = 0; fixture.metrics.stateDropped().total() < 10; i++) {
            assertThat(i).as("pushes until the budget is full").isLessThan(20_000);
            fixture.push(
                    fixture.instance(
                            ApplicationFixture.client(attack.clientId(i)).withPrincipal(principal)),
                    attack.payload(i));
        }
        fixture.applications().advance();
    }

    private void assertRetainsAtMostTheCountedBytes() {
        long counted = fixture.instances().budget().bytes();
        fixture.replaceWorker();
        ApplicationFixture empty = new ApplicationFixture();
        empty.applications();
        long retained = Heap.reachableBytes(fixture) - Heap.reachableBytes(empty);

        assertThat(counted).isLessThanOrEqualTo(SMALL_BUDGET);
        assertThat(retained).isBetween(counted / 10, counted);
    }

    /** Publishes all points and returns the records of the series whose labels contain a text. */
    private double consumed(String text) {
        fixture.applications().advance();
        fixture.applications().advance();
        return sum(CONSUMED, text);
    }

    private double sum(String name, String text) {
        return fixture.scrape().entrySet().stream()
                .filter(series -> series.getKey().name().equals(ApplicationFixture.PREFIX + name))
                .filter(series -> series.getKey().toString().contains(text))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    /** Returns a recorded push with another group id of the same length. */
    private static byte[] consumer(int group) {
        return new String(TestPush.recorded("java-4.4.0-consumer-1"), StandardCharsets.ISO_8859_1)
                .replace("demo-group", "group-%04d".formatted(group))
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}
