/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.clienttelemetry.testing.backend.GrafanaDashboard;
import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.backend.PromqlAnswer;
import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the dashboards' values in situations that take too long to stage with real clients. Prometheus and VictoriaMetrics
 * get the same two hours of generated samples, without staleness markers as over OTLP, and must give the same answers.
 */
@Tag("extended")
class GeneratedHistoryIT {
    private static final int MINUTES = 120;
    private static final Instant END =
            Instant.now().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(1));
    private static final String CLIENT = "kafka_application_org_apache_kafka_";
    private static final String APPLICATIONS = "Applications, worst first";
    private static final String APPLICATION = "client_application";
    private static final StringBuilder SAMPLES = new StringBuilder();

    private static Prometheus prometheus;
    private static VictoriaMetrics victoria;

    @BeforeAll
    static void storeTheHistory(@TempDir Path directory) throws Exception {
        assumeTrue(
                VictoriaMetrics.binary() != null && Prometheus.binaries() != null,
                "needs VictoriaMetrics and Prometheus: run .ci/run, or set VICTORIA_METRICS and PROMETHEUS as it does");
        clusterWithTwoConsoles();
        clustersWithoutFindings();
        largeFleet();
        prometheus = Prometheus.startWithSamples(Prometheus.binaries(), directory, SAMPLES + "# EOF\n");
        victoria = VictoriaMetrics.start(VictoriaMetrics.binary(), directory);
        victoria.store(
                "/api/v1/import/prometheus", "text/plain", SAMPLES.toString().getBytes(StandardCharsets.UTF_8));
        await().untilAsserted(() -> assertThat(PromqlAnswer.of(
                                victoria.query("sum(count_over_time({__name__!=\"\"}[1d]) keep_metric_names)", END))
                        .values())
                .containsValue((double) SAMPLES.toString().lines().count()));
    }

    private static void clusterWithTwoConsoles() {
        for (String console : List.of("cluster_id=main,instance=a", "cluster_id=main,instance=b")) {
            constant("client_metrics_console_ready", console + ",url=http://console/", 1);
            constant("client_metrics_group_lag_records", console + ",client_application=stuck,group_id=one", 14_000);
            constant("client_metrics_group_lag_records", console + ",client_application=stuck,group_id=two", 5);
            constant("client_metrics_group_lag_records", console + ",client_application=sarama,group_id=three", 7);
            constant(
                    "client_metrics_findings",
                    console + ",client_application=stuck,severity=critical,rule=partition-stuck",
                    1);
            String abandoned = console + ",client_application=abandoned,group_id=four";
            constant("client_metrics_group_stall_seconds", abandoned, 450);
            constant("client_metrics_group_stall_limit_seconds", abandoned, 120);
            constant("client_metrics_findings", console + ",severity=warning,rule=slow-broker", 1);
            series(
                    "client_metrics_findings",
                    console + ",client_application=recovered,severity=critical,rule=lag-grows",
                    MINUTES - 1,
                    minute -> 1);
            series(
                    "client_metrics_traffic_bytes_total",
                    console + ",client_application=stuck,client_zone=x,broker_zone=y",
                    MINUTES,
                    minute -> 600 * minute);
        }
        constant(CLIENT + "consumer_fetch_manager_records_lag_max", pushing("main", "stuck") + ",group_id=one", 3);
        series(
                CLIENT + "producer_record_error_total",
                pushing("main", "recovered"),
                MINUTES,
                minute -> minute < 40 ? 0 : 25);
        series(
                CLIENT + "consumer_last_poll_seconds_ago_max",
                pushing("main", "paused"),
                MINUTES,
                minute -> minute == 40 ? 338 : 0);
        series("kafka_application_instances", "cluster_id=main,client_application=killed", 30, minute -> 1);
    }

    private static void clustersWithoutFindings() {
        // A console does not know its cluster while it starts.
        series("client_metrics_console_ready", "url=http://console/", 1, minute -> 0);
        List.of("healthy", "starting", "denied", "unwatched").forEach(cluster -> pushing(cluster, "quiet"));
        constant("client_metrics_console_ready", "cluster_id=healthy,url=http://console/", 1);
        constant(CLIENT + "consumer_last_poll_seconds_ago_max", pushing("healthy", "hung"), 338);
        constant("client_metrics_group_lag_records", "cluster_id=healthy,client_application=hung,group_id=five", 0);
        constant("client_metrics_console_ready", "cluster_id=starting,url=http://console/", 0);
        constant("client_metrics_console_ready", "cluster_id=denied,url=http://console/", 1);
        constant("client_metrics_console_gaps", "cluster_id=denied,kind=denied", 1);
        constant(CLIENT + "consumer_last_poll_seconds_ago_max", pushing("unwatched", "hung"), 338);
        constant(CLIENT + "consumer_fetch_manager_records_lag_max", pushing("unwatched", "slow") + ",group_id=one", 10);
        series(
                CLIENT + "producer_topic_record_send_total",
                "cluster_id=unwatched,client_application=quiet,topic=orders",
                MINUTES,
                minute -> 300 * minute);
        consuming("poisoned", 200, 0);
        consuming("busy", 300, 0);
        consuming("sampling", 200, 1);
        String standalone = pushing("unwatched", "throttled");
        constant(CLIENT + "producer_produce_throttle_time_avg_max", standalone, 0);
        constant(CLIENT + "consumer_fetch_manager_fetch_throttle_time_avg_max", standalone, 300);
    }

    private static void consuming(String application, int recordsPerMinute, int idleRatio) {
        String labels = pushing("unwatched", application) + ",group_id=" + application;
        series(
                CLIENT + "consumer_fetch_manager_records_consumed_total",
                labels + ",topic=orders",
                MINUTES,
                minute -> recordsPerMinute * minute);
        constant(CLIENT + "consumer_poll_idle_ratio_avg_min", labels, idleRatio);
    }

    /** Each application has one peak at a time of its own, and many peaks are equal. */
    private static void largeFleet() {
        IntStream.range(0, 212)
                .forEach(number -> series(
                        CLIENT + "consumer_last_poll_seconds_ago_max",
                        "cluster_id=large,client_application=app" + number,
                        MINUTES,
                        minute -> minute == 1 + number % 100 ? number / 50 : 0));
    }

    @AfterAll
    static void stop() {
        if (prometheus != null) {
            prometheus.close();
        }
        if (victoria != null) {
            victoria.close();
        }
    }

    @Test
    void eachApplicationOfAnySourceHasItsWorstStatus() throws Exception {
        assertThat(shown(overview("main").query(APPLICATIONS, "Status"), APPLICATION))
                .containsOnly(
                        status("stuck", Status.CRITICAL),
                        status("abandoned", Status.STALLED),
                        status("killed", Status.NOT_REPORTING),
                        status("sarama", Status.NO_FINDINGS),
                        status("paused", Status.NO_FINDINGS),
                        status("recovered", Status.EARLIER_ERRORS));
    }

    @Test
    void withoutTheConsoleSymptomsAreShownAndNothingIsHealthy() throws Exception {
        GrafanaDashboard overview = overview("unwatched");

        assertThat(shown(overview.query(APPLICATIONS, "Status"), APPLICATION))
                .containsOnly(
                        status("hung", Status.NOT_POLLING),
                        status("throttled", Status.THROTTLED),
                        status("poisoned", Status.FALLING_BEHIND),
                        status("busy", Status.UNKNOWN),
                        status("sampling", Status.UNKNOWN),
                        status("slow", Status.UNKNOWN),
                        status("quiet", Status.UNKNOWN));
        assertThat(shown(overview.query("Critical findings"), "")).isEmpty();
        assertThat(shown(overview.query("Need attention"), "")).containsValue(3L);
    }

    @Test
    void onlyAConsoleThatReadsTheWholeClusterReportsNoFindings() throws Exception {
        for (String name : List.of("overview", "application")) {
            GrafanaDashboard dashboard =
                    dashboard(name, "healthy|starting|denied|unwatched").set("application", "quiet");

            assertThat(shown(dashboard.query("Open findings"), "cluster_id"))
                    .containsOnly(
                            status("healthy", Status.NO_FINDINGS),
                            status("starting", Status.UNKNOWN),
                            status("denied", Status.UNKNOWN),
                            status("unwatched", Status.UNKNOWN));
        }
    }

    @Test
    void ratesAreRecordsPerSecond() throws Exception {
        assertThat(shown(overview("unwatched").query(APPLICATIONS, "Consumed"), APPLICATION))
                .containsEntry("busy", 5L);
        assertThat(shown(overview("unwatched").query(APPLICATIONS, "Incoming"), APPLICATION))
                .containsEntry("poisoned", 5L);
        assertThat(shown(
                        dashboard("application", "unwatched")
                                .set("application", "poisoned")
                                .query("Records consumed", "incoming"),
                        "topic"))
                .containsOnly(entry("orders", 5L));
    }

    @Test
    void twoConsolesAreNotAddedUp() throws Exception {
        GrafanaDashboard overview = overview("main");

        assertThat(shown(overview.query(APPLICATIONS, "Committed lag"), APPLICATION))
                .containsOnly(entry("stuck", 14_005L), entry("sarama", 7L));
        assertThat(shown(overview.query("Critical findings"), "")).containsValue(1L);
        assertThat(shown(overview.query("Cross-zone traffic"), APPLICATION)).containsOnly(entry("stuck", 10L));
    }

    @Test
    void reportedLagAppearsOnlyWhereTheCommittedLagIsUnknown() throws Exception {
        assertThat(shown(overview(".*").query(APPLICATIONS, "Reported lag"), APPLICATION))
                .containsOnly(entry("slow", 10L));
        assertThat(shown(overview(".*").query("Lag in records", "reported"), APPLICATION))
                .containsOnly(entry("slow", 10L));
    }

    @Test
    void filtersKeepTheSeriesThatLackTheirLabel() throws Exception {
        GrafanaDashboard application = dashboard("application", "main")
                .set("application", "stuck")
                .set("principal", "alice")
                .set("topic", "payments")
                .set("group", "one");

        assertThat(shown(application.query("Committed lag"), "")).containsValue(14_000L);
        assertThat(shown(application.query("Open findings"), "rule"))
                .containsOnly(status("partition-stuck", Status.CRITICAL), status("slow-broker", Status.WARNING));
    }

    @Test
    void anApplicationWhoseSymptomsThePrincipalFilterHidesIsNotHealthy() throws Exception {
        assertThat(shown(overview("healthy").query(APPLICATIONS, "Status"), APPLICATION))
                .contains(status("hung", Status.NOT_POLLING));
        assertThat(shown(overview("healthy").set("principal", "bob").query(APPLICATIONS, "Status"), APPLICATION))
                .containsOnly(status("hung", Status.UNKNOWN));
    }

    @Test
    void theFilterOffersApplicationsThatHaveStoppedOrNeverPushed() throws Exception {
        assertThat(shown(overview("main").values("application"), APPLICATION)).containsKeys("killed", "sarama");
    }

    @Test
    void aGraphOfALargeFleetHasTenCompleteLines() throws Exception {
        for (PromqlAnswer lines : drawn(overview("large").query("Time since the last poll"), Duration.ofHours(2), 1)) {
            assertThat(lines.series().values())
                    .hasSize(10)
                    .allSatisfy(line -> assertThat(line).hasSize(MINUTES + 1).containsValue(4.0));
        }
    }

    @Test
    void sevenDaysShowAnIncidentOfOneMinute() throws Exception {
        GrafanaDashboard overview =
                overview("main").set("__range", "7d").set("__interval", "30m").set("__rate_interval", "31m");

        assertThat(shown(overview.query(APPLICATIONS, "Failed records"), APPLICATION))
                .containsOnly(entry("recovered", 25L));
        for (PromqlAnswer lines : drawn(overview.query("Failed records", APPLICATION), Duration.ofDays(7), 30)) {
            assertThat(allValues(lines).mapToDouble(perMinute -> 30 * perMinute).sum())
                    .isCloseTo(25, within(1.0));
        }
        for (PromqlAnswer lines : drawn(overview.query("Time since the last poll"), Duration.ofDays(7), 30)) {
            assertThat(allValues(lines)).contains(338.0);
        }
    }

    private static Stream<Double> allValues(PromqlAnswer lines) {
        return lines.series().values().stream().flatMap(line -> line.values().stream());
    }

    private static GrafanaDashboard overview(String cluster) throws IOException {
        return dashboard("overview", cluster);
    }

    private static GrafanaDashboard dashboard(String name, String cluster) throws IOException {
        return GrafanaDashboard.example("prometheus", name)
                .set("cluster", cluster)
                .set("__range", "2h")
                .set("__interval", "1m")
                .set("__rate_interval", "4m");
    }

    private static Map.Entry<String, Long> status(String key, Status status) {
        return entry(key, (long) status.rank());
    }

    /** Returns the rounded values at the end of the history by a label, after checking that both backends agree. */
    private static Map<String, Long> shown(String query, String label) throws Exception {
        List<Map<String, Long>> answers = drawn(query, Duration.ZERO, 1).stream()
                .map(answer -> answer.values().entrySet().stream()
                        .collect(Collectors.toMap(
                                series -> series.getKey().getOrDefault(label, ""),
                                series -> Math.round(series.getValue()))))
                .toList();
        assertThat(answers.get(1)).as("VictoriaMetrics").isEqualTo(answers.get(0));
        return answers.get(0);
    }

    private static List<PromqlAnswer> drawn(String query, Duration range, int stepMinutes) throws Exception {
        Duration step = Duration.ofMinutes(stepMinutes);
        return List.of(
                prometheus.query(query, END.minus(range), END, step),
                PromqlAnswer.of(victoria.query(query, END.minus(range), END, step)));
    }

    /** Adds an application that pushes throughout, and returns its labels. */
    private static String pushing(String cluster, String application) {
        String labels = "cluster_id=" + cluster + ",principal=alice,client_application=" + application;
        constant("kafka_application_instances", labels, 1);
        return labels;
    }

    private static void constant(String name, String labels, int value) {
        series(name, labels, MINUTES, minute -> value);
    }

    private static void series(String name, String labels, int lastMinute, IntUnaryOperator value) {
        String quoted = labels.replaceAll("=([^,]+)", "=\"$1\"");
        for (int minute = 0; minute <= lastMinute; minute++) {
            long time = END.minus(Duration.ofMinutes(MINUTES - minute)).getEpochSecond() - 10;
            SAMPLES.append("%s{%s} %s %s\n".formatted(name, quoted, value.applyAsInt(minute), time));
        }
    }
}
