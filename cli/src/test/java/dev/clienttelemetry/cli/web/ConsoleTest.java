/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.clienttelemetry.cli.command.inspection.ExaminationLoop;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.history.Samples;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.core.label.Label;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleTest {
    private static final String STUCK =
            "client_metrics_findings{client_application=\"billing\",rule=\"partition-stuck\",severity=\"critical\","
                    + "subject=\"group billing\"} 1";

    private final ChainFleet fleet = new ChainFleet(30);
    private final List<String> log = new ArrayList<>();
    private final ExaminationLoop loop = fleet.loop();
    private Function<Snapshot, Diagnosis> examination = loop::examine;
    private Console console;
    private Viewer viewer;

    @BeforeEach
    void start() throws IOException {
        console = fleet.console(snapshot -> examination.apply(snapshot), log::add);
        viewer = new Viewer(console.address());
    }

    @AfterEach
    void stop() {
        console.close();
    }

    @Test
    void isHealthyButNotReadyDuringTheReplay() throws Exception {
        assertThat(viewer.get("healthz").statusCode()).isEqualTo(200);
        assertThat(viewer.get("readyz").statusCode()).isEqualTo(503);
        assertThat(viewer.get("api/v1/findings").statusCode()).isEqualTo(503);
        assertThat(viewer.page("").select("h1").text()).isEqualTo("Loading");
    }

    @Test
    void theTopicPageShowsRecordsThatNoProducerHasCounted() throws Exception {
        console.update(fleet.run(5));

        assertThat(viewer.page("topic?name=ledger.events").text())
                .contains("about 40 records/s from producers that report no counts");
        assertThat(viewer.page("topic?name=checkout.events").text()).doesNotContain("report no counts");
    }

    @Test
    void isUnhealthyIfUpdatesStop() throws Exception {
        console.update(fleet.run(1));

        fleet.run(6);

        assertThat(viewer.get("healthz").statusCode()).isEqualTo(503);
    }

    @ParameterizedTest
    @CsvSource({"NO_PLUGIN, metric.reporters", "NO_TOPIC, client.telemetry.exporters", "DENIED, kafka-acls.sh"})
    void namesTheMissingStep(CoverageGap.Kind failure, String command) throws Exception {
        console.update(fleet.fail(failure));

        assertThat(viewer.page("").select("#setup pre").text()).contains(command);
    }

    @Test
    void theApiHasTheJsonOfTheCommandLine() throws Exception {
        Snapshot snapshot = fleet.run(15);
        List<Finding> findings =
                new Doctor(RuleSettings.defaults()).examine(snapshot).findings();
        FleetView view = new FleetView(snapshot, findings);

        console.update(snapshot);

        for (var each : Map.of(
                        "findings",
                        findings,
                        "applications",
                        view.applications(),
                        "instances",
                        view.instances(),
                        "topics",
                        view.topics())
                .entrySet()) {
            assertThat(viewer.api(each.getKey()))
                    .isNotEmpty()
                    .isEqualTo(Json.mapper().readTree(Json.line(each.getValue())));
        }
    }

    @Test
    void exportsExactlyTheDocumentedMetrics() throws Exception {
        fleet.run(15, console);

        String metrics = viewer.get("metrics").body();

        assertThat(metrics)
                .contains(
                        STUCK,
                        "client_metrics_group_lag_records{client_application=\"billing\",group_id=\"billing\"} 8402");
        console.update(fleet.fail(CoverageGap.Kind.UNAVAILABLE));
        assertThat(metricNames(metrics + viewer.get("metrics").body()))
                .isEqualTo(metricNames(Files.readString(Path.of("../src/site/markdown/console.md"))));
    }

    private static Set<String> metricNames(String text) {
        return Pattern.compile("client_metrics_\\w+")
                .matcher(text)
                .results()
                .map(match -> match.group())
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"gzip | true", "zstd, GZIP;q=0.5 | true", "gzip;q=0, br | false", "identity | false"})
    void compressesTheMetricsIfTheScraperAcceptsGzip(String acceptEncoding, boolean compressed) throws Exception {
        fleet.run(2, console);

        HttpResponse<byte[]> response = viewer.get("metrics", acceptEncoding);

        assertThat(response.headers().allValues("Content-Encoding"))
                .isEqualTo(compressed ? List.of("gzip") : List.of());
        assertThat(response.headers().allValues("Vary")).containsExactly("Accept-Encoding");
        InputStream body = new ByteArrayInputStream(response.body());
        assertThat(compressed ? new GZIPInputStream(body) : body)
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(viewer.get("metrics").body());
    }

    @Test
    void keepsDataAndFindingsDuringALongOutage() throws Exception {
        fleet.run(15, console);

        for (int minute = 0; minute < 30; minute++) {
            console.update(fleet.fail(CoverageGap.Kind.UNAVAILABLE));
        }

        assertThat(viewer.page("").text()).contains("Pushes are 30 min old, offsets are 30 min old", "billing");
        assertThat(viewer.get("metrics").body()).contains(STUCK, ready(0)).doesNotContain("group_lag");
        assertThat(log).filteredOn(line -> line.contains("A read has failed")).hasSize(1);

        console.update(fleet.run(1));

        assertThat(viewer.page("").select("#state").text()).isEqualTo("Live");
        assertThat(viewer.get("metrics").body()).contains(STUCK);
    }

    @Test
    void logsAFailureThatFollowsAnother() {
        fleet.run(1, console);
        console.update(fleet.fail(new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "Cannot read a group.")));

        console.update(fleet.fail(new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "Cannot reach the cluster.")));

        assertThat(log).last().asString().contains("Cannot reach the cluster.");
    }

    @Test
    void theRecoveryNamesThePermissionsThatAreStillMissing() {
        console.update(fleet.fail(CoverageGap.Kind.DENIED));

        console.update(restricted("Needs DESCRIBE_CONFIGS."));

        assertThat(log).last().asString().endsWith("Needs DESCRIBE_CONFIGS.").doesNotContain("All reads");
    }

    @Test
    void logsOnceThatAPermissionIsMissingAndOnceThatItHasBeenGranted() {
        console.update(restricted("Needs DESCRIBE_CONFIGS on 2 topics."));
        console.update(restricted("Needs DESCRIBE_CONFIGS on 3 topics."));
        console.update(restricted());
        console.update(restricted());

        assertThat(log)
                .containsExactly(
                        "A permission is missing. Needs DESCRIBE_CONFIGS on 2 topics.", "All reads succeed again.");
    }

    private Snapshot restricted(String... messages) {
        long timeMs = fleet.run(1).timeMs();
        FleetHistory history = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
        List<CoverageGap> gaps = Stream.of(messages)
                .map(message -> new CoverageGap(CoverageGap.Kind.RESTRICTED, message))
                .toList();
        history.add(new TopicStatus(timeMs, 0, 0, null));
        history.add(new ClusterSample(timeMs, Set.of(), List.of(), Set.of(), List.of(), List.of(), gaps, null));
        return history.snapshot(timeMs);
    }

    @Test
    void aMissingTopicAlsoPointsToTheBrokersLog() throws Exception {
        console.update(fleet.fail(CoverageGap.Kind.NO_TOPIC));

        assertThat(viewer.page("").select("#setup").text()).contains("broker's log");
    }

    @Test
    void theHintAboutPermissionsGrantsAccessOnlyToTheTopicThatWasDenied() throws Exception {
        long timeMs = fleet.run(1).timeMs();
        FleetHistory history =
                new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW).withTopic("_pushes"));
        history.add(new TopicStatus(timeMs, 0, 0, new CoverageGap(CoverageGap.Kind.DENIED, "Denied.")));
        history.add(new ClusterSample(timeMs, Set.of(), List.of(), Set.of(), List.of(), List.of(), List.of(), null));

        console.update(history.snapshot(timeMs));

        assertThat(viewer.page("").select("#setup").text()).contains("installation.md");
        assertThat(viewer.page("").select("#setup pre").text())
                .hasLineCount(1)
                .contains("--command-config")
                .endsWith("User:NAME --operation Read --operation DescribeConfigs --topic _pushes");
    }

    private String ready(int value) {
        return "client_metrics_console_ready{url=\"" + console.address() + "\"} " + value;
    }

    @Test
    void isNotReadyWithWrongCredentials() throws Exception {
        console.update(fleet.fail(CoverageGap.Kind.DENIED));

        assertThat(viewer.get("metrics").body()).contains(ready(0), "console_gaps{kind=\"denied\"}");
    }

    @Test
    void theLoggedLinkShowsAFindingAfterItHasResolved() throws Exception {
        fleet.run(15, console);
        String firing = log.stream()
                .filter(line -> line.matches("(FIRING|CHANGED) critical partition-stuck: group billing\\..*"))
                .findAny()
                .orElseThrow();
        String link = firing.substring(firing.lastIndexOf(' ') + 1);
        assertThat(viewer.page(link).select("#findings .finding")).hasSize(1);

        fleet.repair();
        for (int minute = 0; minute < 15; minute++) {
            console.update(fleet.run(1));
        }

        JsonNode resolved = viewer.api("resolved").path(0);
        assertThat(log).anyMatch(line -> line.startsWith("RESOLVED critical partition-stuck: group billing."));
        assertThat(viewer.page(link).select("#findings .finding")).isEmpty();
        for (String page : List.of(link, "findings", "application?name=billing")) {
            assertThat(viewer.page(page).select("#resolved .finding").text())
                    .contains(
                            "partition-stuck", "fired " + resolved.path("start").asText())
                    .contains("resolved " + resolved.path("end").asText());
        }
    }

    @Test
    void aFailingEvaluationIsCountedAndLoggedOnceAMinuteAndItsLagExpires() throws Exception {
        fleet.run(15, console);
        examination = snapshot -> {
            throw new IllegalStateException("broken");
        };

        Snapshot snapshot = fleet.run(4);
        console.update(snapshot);
        console.update(snapshot);

        assertThat(log).filteredOn(line -> line.contains("broken")).hasSize(1);
        assertThat(viewer.get("metrics").body())
                .contains("console_errors_total 2", STUCK, ready(0))
                .doesNotContain("group_lag");

        examination = loop::examine;
        console.update(fleet.run(1));

        assertThat(viewer.get("metrics").body()).contains(ready(1), "group_lag");
    }

    @Test
    void anErrorOfOneSubjectIsCountedAndLogged() throws Exception {
        Map<String, RuntimeException> errors = Map.of("group billing", new IllegalStateException("broken"));
        examination = snapshot ->
                new Diagnosis(List.of(), List.of(), List.of(), List.of(), Set.of(), Set.of(), Map.of(), errors);

        console.update(fleet.run(1));

        assertThat(log).singleElement().asString().contains("group billing", "broken");
        assertThat(viewer.get("metrics").body()).contains("console_errors_total 1", ready(1));
    }

    @Test
    void theUrlHoldsFilterOrderAndPagination() throws Exception {
        fleet.run(15, console);

        assertThat(applications("")).hasSize(25).startsWith("billing");
        assertThat(applications("?applications.page=999")).hasSize(5);
        assertThat(applications("?applications.page=-1&applications.sort=nothing"))
                .isEqualTo(applications(""));
        assertThat(applications("?applications.sort=-lag")).startsWith(ChainFleet.name(3));
        assertThat(applications("?applications.q=LEDGER-eu1&applications.sort=-application"))
                .containsExactly("ledger-eu18", "ledger-eu14", "ledger-eu10");
        assertThat(applications("search?q=EU29")).containsExactly("billing-eu29");
    }

    private List<String> applications(String path) throws Exception {
        return viewer.page(path).select("#applications tbody th").eachText();
    }

    @Test
    void principalsWithTheSameApplicationNameHaveSeparatePages() throws Exception {
        fleet.add(Records.of(999, "billing")
                .with(Label.PRINCIPAL, "User:other")
                .at(fleet.run(2).timeMs(), PushBytes.delta(1, 2).gauge("any", 1).bytes()));
        console.update(fleet.run(1));

        List<String> subtitles = new ArrayList<>();
        for (String href : viewer.page("application?name=billing")
                .select("#applications tbody a")
                .eachAttr("href")) {
            subtitles.add(viewer.page(href).select(".heading p").text().split(" · ")[0]);
        }

        assertThat(subtitles).containsExactlyInAnyOrder("Application of User:other", "Application of User:team-1");
    }

    @Test
    void everyLinkWorksUnderThePrefixAndNoClientTextBecomesMarkup() throws Exception {
        String hostile = "\"'></title><marquee>&amp;/../?#%";
        Records client =
                Records.of(999, hostile).with(Label.PRINCIPAL, hostile).with(Label.CLIENT_SOFTWARE_NAME, hostile);
        for (int minutes : List.of(14, 1)) {
            long timeMs = fleet.run(minutes).timeMs();
            fleet.add(client.at(
                    timeMs,
                    PushBytes.delta(timeMs - 60_000, timeMs)
                            .gauge(hostile, 1e308, hostile, hostile)
                            .with(Signal.TOPIC_RECORDS_SENT, 5, "topic", hostile)
                            .bytes()));
        }
        console.update(fleet.run(1));

        List<String> links = new ArrayList<>(
                List.of("./", Location.of("search").with("q", hostile).href()));
        for (int next = 0; next < links.size(); next++) {
            HttpResponse<String> response = viewer.get(links.get(next));
            Document page = Jsoup.parse(response.body());
            assertThat(response.statusCode()).as(links.get(next)).isEqualTo(200);
            assertThat(page.select("marquee")).isEmpty();
            page.select("a:not(thead a, footer a, .notes a, .skip)").eachAttr("href").stream()
                    .distinct()
                    .filter(href -> !links.contains(href))
                    .forEach(links::add);
        }

        assertThat(links).contains(Location.named("topic", hostile).href(), "./instance?id=" + Records.id(999));
    }

    @Test
    void logsASlowReplayOnceAMinuteAndExportsLagMeanwhile() throws Exception {
        FleetHistory loading = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
        for (int minute = 0; minute < 4; minute++) {
            long nowMs = fleet.run(1).timeMs();
            loading.add(new Samples()
                    .topic("orders", "id", 7)
                    .group("billing", "orders", List.of("m"), 0)
                    .at(nowMs));
            loading.add(new TopicStatus(nowMs, 3 - minute, 0, null, minute == 2, 0));
            console.update(loading.snapshot(nowMs));
            console.update(loading.snapshot(nowMs));

            assertThat(viewer.get("metrics").body()).contains("group_id=\"billing\"} 7", ready(minute / 3));
        }

        assertThat(log)
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains("still loading", ": 2.")
                                .doesNotContain("quota"),
                        line -> assertThat(line).contains("still loading", ": 1.", "quota"),
                        line -> assertThat(line).isEqualTo("Loading has finished."));
    }
}
