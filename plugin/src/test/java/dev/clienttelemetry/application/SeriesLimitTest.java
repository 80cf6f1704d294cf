/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.export.prometheus.ScrapedText;
import dev.clienttelemetry.export.queue.MetricsSnapshot;
import dev.clienttelemetry.metrics.ApplicationDropReason;
import dev.clienttelemetry.testing.client.HostilePushes;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the limit on an owner's exported series with default settings, and compares it with the lines of a real scrape.
 */
@Tag("extended")
class SeriesLimitTest {
    private static final int DEFAULT_LIMIT = 100_000;
    private static final int SMALL_LIMIT = 2000;
    private static final int FLOODING_APPLICATIONS = 3;
    private static final String SENT = "org.apache.kafka.producer.record.send.total";

    private final ApplicationFixture fixture = new ApplicationFixture();

    @BeforeEach
    void useTheDefaults() {
        ApplicationSettings defaults = new ClientTelemetryConfig(Map.of()).applications();
        fixture.selected = defaults.metrics();
        fixture.attributes = defaults.attributes();
        fixture.maxSeries = defaults.maxSeries();
    }

    @Test
    void madeUpTopicsAreCappedAtTheLimitCountedAndLogged() {
        try (CapturedLog log = new CapturedLog()) {
            flood();

            assertThat(scrapedLines()).isBetween(DEFAULT_LIMIT - 3L, (long) DEFAULT_LIMIT);
            assertThat(fixture.metrics.applicationPointsDropped().total(ApplicationDropReason.SERIES_LIMIT))
                    .isEqualTo(10 * 13_000 - (DEFAULT_LIMIT - FLOODING_APPLICATIONS) / 3);
            assertThat(log.lines("reached client.telemetry.applications.series.max"))
                    .singleElement()
                    .asString()
                    .contains("User:alice");
        }
    }

    @Test
    void eachBucketOfAHistogramCounts() {
        fixture.selected = List.of("*");
        fixture.histograms = List.of("h");

        fixture.push(fixture.instance("app"), HostilePushes.HISTOGRAMS.payload(0));

        assertThat(scrapedLines()).isBetween(DEFAULT_LIMIT / 2 - 60L, DEFAULT_LIMIT / 2L);
    }

    @Test
    void existingSeriesContinueAndAnotherOwnerGetsNewOnes() {
        Client bob = ApplicationFixture.client("billing").withPrincipal("User:bob");
        fixture.push(fixture.instance("orders"), new TestPush(1).delta(SENT, 1));
        flood();

        fixture.push(fixture.instance("orders"), new TestPush(2).delta(SENT, 2));
        fixture.push(fixture.instance(bob), new TestPush(2).delta(SENT, 5));

        assertThat(totalsOfSentRecords()).containsExactlyInAnyOrder(3.0, 5.0);
    }

    @Test
    void expiredSeriesMakeRoom() {
        flood();
        fixture.skipMinutes(7);

        fixture.push(fixture.instance("orders"), new TestPush(1).delta(SENT, 1));

        assertThat(totalsOfSentRecords()).containsExactly(1.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"User:alice", "User:ANONYMOUS"})
    void consumersWithRandomGroupIdsLeaveHalfOfTheLimitToOtherApplications(String principal) {
        fixture.maxSeries = SMALL_LIMIT;
        String recorded = new String(TestPush.recorded("java-4.4.0-consumer-1"), StandardCharsets.ISO_8859_1);
        try (CapturedLog log = new CapturedLog()) {
            for (int i = 0; i < 100; i++) {
                fixture.push(
                        fixture.instance(ApplicationFixture.client("cache").withPrincipal(principal)),
                        recorded.replace("demo-group", "group-%04d".formatted(i))
                                .getBytes(StandardCharsets.ISO_8859_1));
            }
            long linesOfTheFlood = scrapedLines();

            fixture.push(
                    fixture.instance(ApplicationFixture.client("orders").withPrincipal(principal)),
                    new TestPush(1).delta(SENT, 5));

            assertThat(totalsOfSentRecords()).containsExactly(5.0);
            assertThat(linesOfTheFlood).isBetween(SMALL_LIMIT / 2 - 3L, SMALL_LIMIT / 2L);
            assertThat(log.lines("half of client.telemetry.applications.series.max"))
                    .singleElement()
                    .asString()
                    .contains("cache");
        }
    }

    /** Runs with a fiftieth of the default limit, and expects a fiftieth of the bytes. */
    @ParameterizedTest(name = "name {0}, key {1}, value {2}, labels {3}, {4} series in each application")
    @CsvSource({
        "0, 0, 0, 0, 500",
        "990, 0, 0, 0, 500",
        "0, 1000, 0, 0, 500",
        "0, 0, 330, 0, 500",
        "0, 0, 0, 330, 500",
        "0, 0, 0, 330, 1",
        "660, 1000, 330, 330, 1"
    })
    void anOwnersIntervalStaysBelow64MiB(int name, int key, int value, int labels, int series) {
        String attribute = "k".repeat(1 + key);
        String label = "€".repeat(labels);
        fixture.maxSeries = SMALL_LIMIT;
        fixture.selected = List.of("*");
        fixture.attributes = List.of(attribute);
        fixture.labels = EnumSet.allOf(Label.class);
        for (int application = 0; application * series < SMALL_LIMIT; application++) {
            TestPush push = new TestPush(1);
            for (int i = 0; i < series; i++) {
                push.delta("org.apache.kafka.c" + i + "n".repeat(name), 1, attribute, "v" + "€".repeat(value));
            }
            fixture.push(
                    fixture.instance(new Client(application + label, label, label, "::1", "1", label, "L", "SSL")),
                    push);
        }
        fixture.applications().advance();

        List<Integer> sizes = new ArrayList<>();
        fixture.applications()
                .collect((item, data) -> sizes.add(MetricsSnapshot.ofApplication(item, item.owner(), data, 0, 0)
                        .size()));

        int maxBytes = (64 << 20) / (DEFAULT_LIMIT / SMALL_LIMIT);
        assertThat(sizes.stream().mapToInt(Integer::intValue).sum()).isBetween(1, maxBytes);
        assertThat(ScrapedText.of(fixture.applications().snapshot())
                        .replaceAll("(?m)^#.*\n", "")
                        .getBytes(StandardCharsets.UTF_8)
                        .length)
                .isLessThan(maxBytes);
    }

    /** operations.md documents this capacity. */
    @Test
    void tenThousandInstancesOfAThousandApplicationsFitUnderOnePrincipal() {
        List<byte[]> pushes =
                List.of(TestPush.recorded("java-4.4.0-producer-2"), TestPush.recorded("java-4.4.0-consumer-1"));
        for (int instance = 0; instance < 10_000; instance++) {
            fixture.push(fixture.instance("app" + instance / 10 + "x"), pushes.get(instance % 2));
        }

        assertThat(fixture.applications().size()).isEqualTo(1000);
        assertThat(scrapedLines()).isBetween(40_000L, DEFAULT_LIMIT * 3L / 4);
        assertThat(fixture.metrics.applicationPointsDropped().total(ApplicationDropReason.SERIES_LIMIT))
                .isZero();
        assertThat(fixture.metrics.stateDropped().total()).isZero();
    }

    private void flood() {
        for (int i = 0; i < 10; i++) {
            fixture.push(
                    fixture.instance("flood" + i % FLOODING_APPLICATIONS + "x"), HostilePushes.MANY_TOPICS.payload(i));
        }
    }

    private long scrapedLines() {
        fixture.applications().advance();
        fixture.applications().advance();
        return ScrapedText.of(fixture.applications().snapshot())
                .lines()
                .filter(line -> !line.startsWith("#"))
                .count();
    }

    private List<Double> totalsOfSentRecords() {
        fixture.applications().advance();
        fixture.applications().advance();
        return fixture.scrape().entrySet().stream()
                .filter(series -> series.getKey().name().endsWith(SENT))
                .map(Map.Entry::getValue)
                .toList();
    }
}
