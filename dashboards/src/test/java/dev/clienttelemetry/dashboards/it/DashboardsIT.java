/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards.it;

import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.dashboards.it.ExampleQueries.Query;
import dev.clienttelemetry.dashboards.it.ExampleQueries.Rule;
import dev.clienttelemetry.testing.backend.PromqlAnswer;
import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import dev.clienttelemetry.testing.receiver.Answer;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every query of the dashboards and rules in {@code examples}, in VictoriaMetrics and on what real clients and brokers push that
 * have the trouble that the alerts are for. Skipped without {@link VictoriaMetrics}.
 */
class DashboardsIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Pattern SELECTOR = Pattern.compile("[{]\"[^{}]*[}]");

    /** The namings that VictoriaMetrics has, by the name of their files, with its option for them. */
    private static final Map<String, String> NAMINGS = Map.of(
            "victoriametrics", "-opentelemetry.usePrometheusNaming=false",
            "prometheus", "-opentelemetry.usePrometheusNaming=true");

    private static final Map<String, VictoriaMetrics> BACKENDS = new TreeMap<>();

    private static String cluster;
    private static Instant start;
    /** When the plugin's trouble began; until then only clients had any. */
    private static Instant trouble;

    private static Instant end;

    @BeforeAll
    static void fillTheBackends(@TempDir Path directory) throws Exception {
        Path binary = VictoriaMetrics.binary();
        assumeTrue(binary != null, "skipped: no victoria-metrics on the path and VICTORIA_METRICS names none");
        Queue<ExportMetricsServiceRequest> accepted = new ConcurrentLinkedQueue<>();
        Instant began;
        Instant ended;
        try (TroubledBroker troubled = TroubledBroker.start(directory, StretchedTime.MINUTE_MILLIS)) {
            cluster = troubled.broker().clusterId();
            troubled.broker().receiver().answerWith(request -> {
                if (!troubled.accepts(request)) {
                    return new Answer.Http(503, Map.of(), "too busy for this");
                }
                accepted.add(request.message());
                return Answer.ACCEPT;
            });
            began = Instant.now();
            try (TroubledClients clients = new TroubledClients(troubled.broker())) {
                clients.start(directory.resolve("streams"));
                troubled.startSteadyClients();
                awaitMinute(70, began);
                trouble = Instant.now();
                troubled.beginTrouble();
                awaitMinute(85, began);
                troubled.endOutage();
                awaitMinute(92, began);
                troubled.overcrowd();
                awaitMinute(96, began);
            }
            troubled.kill();
            awaitMinute(15, Instant.now());
            ended = Instant.now();
        }
        StretchedTime time = new StretchedTime(ended);
        start = time.of(began);
        trouble = time.of(trouble);
        end = ended;
        for (Map.Entry<String, String> naming : NAMINGS.entrySet()) {
            VictoriaMetrics backend =
                    VictoriaMetrics.start(binary, directory.resolve(naming.getKey()), naming.getValue());
            BACKENDS.put(naming.getKey(), backend);
            for (ExportMetricsServiceRequest request : accepted) {
                backend.store(
                        "/opentelemetry/v1/metrics",
                        "application/x-protobuf",
                        time.of(request).toByteArray());
            }
            for (Rule rule : ExampleQueries.rules(naming.getKey())) {
                if (!rule.isAlert()) {
                    record(rule, backend);
                }
            }
        }
    }

    @AfterAll
    static void stopTheBackends() {
        BACKENDS.values().forEach(VictoriaMetrics::close);
    }

    private static void awaitMinute(int number, Instant start) {
        Instant minute = start.plusMillis((long) number * StretchedTime.MINUTE_MILLIS);
        await().atMost(Duration.ofMinutes(2)).until(() -> Instant.now().isAfter(minute));
    }

    /** Stores the results of a recording rule as its evaluation each minute does. */
    private static void record(Rule rule, VictoriaMetrics backend) throws Exception {
        StringBuilder lines = new StringBuilder();
        for (Map.Entry<Map<String, String>, NavigableMap<Long, Double>> series :
                range(backend, rule.expression()).entrySet()) {
            Map<String, String> labels = new HashMap<>(series.getKey());
            labels.put("__name__", rule.name());
            lines.append(new ObjectMapper()
                            .writeValueAsString(Map.of(
                                    "metric", labels,
                                    "values", series.getValue().values(),
                                    "timestamps",
                                            series.getValue().keySet().stream()
                                                    .map(second -> second * 1000)
                                                    .toList())))
                    .append('\n');
        }
        backend.store("/api/v1/import", "application/json", lines.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static Map<Map<String, String>, NavigableMap<Long, Double>> range(VictoriaMetrics backend, String query)
            throws Exception {
        return PromqlAnswer.of(backend.query(query, start, end, MINUTE)).series();
    }

    @Test
    void eachAlertFiresForWhoeverHasTheTroubleAndForNobodyElse() throws Exception {
        Map<String, Set<String>> expected = new TreeMap<>(Map.of(
                "KafkaConsumerLagGrowing", Set.of("slow-reader"),
                "KafkaProducerRecordErrors", Set.of("failing-writer", "full-writer"),
                "KafkaClientThrottled", Set.of("throttled-writer"),
                "KafkaConsumerRebalanceStorm", Set.of("restless-reader"),
                "KafkaProducerBufferExhausted", Set.of("full-writer"),
                "KafkaClientHarmfulVersion",
                        Set.of("old-writer", "old-rdkafka-writer", "old-rdkafka-reader", "old-streams")));
        SoftAssertions softly = new SoftAssertions();
        for (Map.Entry<String, VictoriaMetrics> backend : BACKENDS.entrySet()) {
            for (Rule rule : ExampleQueries.rules(backend.getKey())) {
                if (rule.isAlert()) {
                    Map<String, Instant> firing = firing(rule, backend.getValue());
                    softly.assertThat(firing.keySet())
                            .as("%s, %s", rule.name(), backend.getKey())
                            .isEqualTo(expected.getOrDefault(rule.name(), Set.of(cluster)));
                    if (firing.containsKey(cluster)) {
                        softly.assertThat(firing.get(cluster)).as(rule.name()).isAfter(trouble);
                    }
                }
            }
        }
        softly.assertAll();
    }

    /** Returns for whom an alert fires, and when that begins. */
    private static Map<String, Instant> firing(Rule alert, VictoriaMetrics backend) throws Exception {
        Map<String, Instant> firing = new TreeMap<>();
        range(backend, alert.expression()).forEach((labels, values) -> {
            long since = Long.MIN_VALUE;
            long before = Long.MIN_VALUE;
            for (long second : values.keySet()) {
                since = second - before == MINUTE.toSeconds() ? since : second;
                before = second;
                if (second - since >= alert.hold().toSeconds()) {
                    firing.merge(
                            whom(labels),
                            Instant.ofEpochSecond(second),
                            (one, other) -> one.isBefore(other) ? one : other);
                }
            }
        });
        return firing;
    }

    private static String whom(Map<String, String> labels) {
        return Stream.of("group_id", "client_id", "kafka.cluster.id", "kafka_cluster_id")
                .filter(labels::containsKey)
                .map(labels::get)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void eachQueryNamesWhatExistsAndFindsTheSameInBothNamings() throws Exception {
        Map<String, List<Query>> queries = new TreeMap<>();
        for (String naming : NAMINGS.keySet()) {
            queries.put(naming, ExampleQueries.dashboards(naming));
        }
        SoftAssertions softly = new SoftAssertions();
        for (int i = 0; i < queries.get("prometheus").size(); i++) {
            Query dotted = queries.get("victoriametrics").get(i);
            Query underscored = queries.get("prometheus").get(i);
            Map<Map<String, String>, NavigableMap<Long, Double>> found =
                    range(BACKENDS.get("victoriametrics"), dotted.expression());
            softly.assertThat(found).as(dotted.toString()).isNotEmpty();
            softly.assertThat(sum(range(BACKENDS.get("prometheus"), underscored.expression())))
                    .as(underscored.toString())
                    .isCloseTo(sum(found), within(Math.abs(sum(found)) * 1e-6));
        }
        softly.assertAll();
    }

    private static double sum(Map<Map<String, String>, NavigableMap<Long, Double>> found) {
        return found.values().stream()
                .flatMap(values -> values.values().stream())
                .mapToDouble(Double::doubleValue)
                .filter(Double::isFinite)
                .sum();
    }

    @Test
    void eachSelectorSelectsSomething() throws Exception {
        List<String> expressions = new ArrayList<>();
        ExampleQueries.dashboards("victoriametrics").forEach(query -> expressions.add(query.expression()));
        ExampleQueries.rules("victoriametrics").forEach(rule -> expressions.add(rule.expression()));
        Set<String> selectors = new TreeSet<>();
        for (String expression : expressions) {
            Matcher selector = SELECTOR.matcher(expression);
            while (selector.find()) {
                selectors.add(selector.group());
            }
        }
        SoftAssertions softly = new SoftAssertions();
        for (String selector : selectors) {
            softly.assertThat(range(BACKENDS.get("victoriametrics"), "count(" + selector + ")"))
                    .as(selector)
                    .isNotEmpty();
        }
        softly.assertAll();
    }
}
