/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.subscription.Subscription;
import dev.clienttelemetry.export.ApplicationSnapshot;
import dev.clienttelemetry.testing.client.HostilePushes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MetricSelectionTest {
    private static final String KAFKA = "org.apache.kafka.";

    private final ApplicationFixture fixture = new ApplicationFixture();

    @Test
    void aProducerAndAConsumerHaveAtMost80DefaultSeries() {
        fixture.selected = List.of("default");
        fixture.push(fixture.instance("app"), TestPush.recorded("java-4.4.0-producer-1"));
        fixture.push(fixture.instance("app"), TestPush.recorded("java-4.4.0-consumer-1"));

        assertThat(names()).hasSizeBetween(50, 80).contains(KAFKA + "consumer.fetch.manager.records.lag.max");
    }

    @Test
    void librdkafkaHasDefaultSeries() {
        fixture.selected = List.of("default");
        fixture.push(fixture.instance("app"), TestPush.recorded("librdkafka-2.15-producer-1"));

        assertThat(names())
                .contains(KAFKA + "producer.connection.creation.total", KAFKA + "producer.request.latency.avg.max");
    }

    @Test
    void everyDefaultIsOfferedByAClientDocumentedAndIncludedInAllMetrics() throws IOException {
        String offered = resource(Subscription.class, "client-metric-names.txt");
        String page = Files.readString(Path.of("../src/site/markdown/applications.md"));
        TestPush push = new TestPush(1);
        List<String> expected = new ArrayList<>();
        for (String line : resource(MetricSelection.class, "default-metrics.txt")
                .lines()
                .filter(entry -> !entry.startsWith("#"))
                .toList()) {
            String[] words = line.split(" ", 2);
            String name = KAFKA + words[0];
            assertThat(offered).contains(name + "\n");
            assertThat(page.lines().filter(row -> row.startsWith("| " + words[1].replace(" ", ", ") + " |")))
                    .as(line)
                    .anyMatch(row -> row.contains("`" + words[0] + "`"));
            if (words[1].equals("total")) {
                push.delta(name, 1);
                expected.add(name.endsWith(".total") ? name : name + ".total");
            } else {
                push.gauge(name, 1);
                Stream.of(words[1].split(" ")).forEach(aggregate -> expected.add(name + "." + aggregate));
            }
        }
        fixture.push(fixture.instance("app"), push);

        expected.removeAll(names());
        assertThat(expected).as("missing").isEmpty();
    }

    @Test
    void aPrefixSelectsMetricsWithTheirMeaningfulAggregates() {
        fixture.selected = List.of("my_app.");
        fixture.push(
                fixture.instance("app"),
                new TestPush(1)
                        .gauge("my_app.a.max", 1)
                        .gauge("my_app.a.min", 1)
                        .gauge("my_app.a.rate", 1)
                        .delta("my_app.b", 1)
                        .delta("my_apple", 1)
                        .delta(KAFKA + "producer.record.send.total", 1));

        assertThat(names())
                .containsExactlyInAnyOrder(
                        "instances",
                        "my.app.a.max.max",
                        "my.app.a.min.min",
                        "my.app.a.rate.avg",
                        "my.app.a.rate.samples",
                        "my.app.b.total");
    }

    @Test
    void noNamesOrAttributesCollideInAnyFormatOfPrometheus() {
        fixture.histograms = List.of("h");
        fixture.push(fixture.instance("hostile"), HostilePushes.COLLISIONS.payload(0));
        fixture.push(fixture.instance("app"), TestPush.recorded("java-4.4.0-consumer-1"));
        fixture.endInterval();

        List<String> claimed = new ArrayList<>();
        for (ApplicationSnapshot.Family family :
                fixture.applications().snapshot().families()) {
            assertThat(family.name()).matches("kafka\\.application(\\.[A-Za-z0-9]+)+");
            List<String> suffixes =
                    switch (family.kind()) {
                        case COUNTER -> List.of("", ".total", ".created");
                        case GAUGE -> List.of("");
                        case HISTOGRAM -> List.of("", ".count", ".sum", ".bucket", ".created");
                    };
            suffixes.forEach(suffix -> claimed.add(family.name().replaceFirst("\\.total$", "") + suffix));
        }
        assertThat(claimed).hasSizeGreaterThan(300).doesNotHaveDuplicates();
        assertThat(fixture.scrape().keySet())
                .noneMatch(series -> series.attributes().asMap().containsValue(""));
    }

    private List<String> names() {
        fixture.applications().advance();
        return fixture.scrape().keySet().stream()
                .map(series -> series.name().substring(ApplicationFixture.PREFIX.length()))
                .toList();
    }

    private static String resource(Class<?> neighbour, String name) throws IOException {
        try (InputStream in = neighbour.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
