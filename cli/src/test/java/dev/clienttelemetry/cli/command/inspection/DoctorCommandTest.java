/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.clienttelemetry.cli.command.CommandRun;
import dev.clienttelemetry.cli.command.RootCommand;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.drill.Replay;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.history.Samples;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.Source;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.view.Json;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class DoctorCommandTest {
    @TempDir
    private Path directory;

    /** Replays observations, and provides a clock that follows them. */
    private static final class Playback implements Source, InstantSource {
        private final Iterator<Observation> observations;
        private long nowMs;

        Playback(List<Observation> observations) {
            this.observations = observations.iterator();
        }

        @Override
        public List<Observation> poll(Duration timeout) {
            Observation next = observations.next();
            nowMs = Math.max(nowMs, next.timeMs());
            return List.of(next);
        }

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(nowMs);
        }

        @Override
        public void close() {}
    }

    private static CommandRun run(List<Observation> observations, String... arguments) throws Exception {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine root =
                RootCommand.commandLine().setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        root.parseArgs(Stream.concat(Stream.of("doctor", "--bootstrap-server", "localhost:1"), Stream.of(arguments))
                .toArray(String[]::new));
        DoctorCommand command = root.getSubcommands().get("doctor").getCommand();
        Playback playback = new Playback(observations);
        int exitCode = command.run(() -> new FleetReader(
                playback, FleetSettings.of(FleetSettings.DEFAULT_WINDOW), playback.withZone(ZoneOffset.UTC)));
        return new CommandRun(exitCode, out.toString(), err.toString());
    }

    private static CommandRun onDrill(String... arguments) throws Exception {
        return run(Replay.bundled(60).from(230), arguments);
    }

    /** Returns the pushes of one producer, and a single sample: a command that asks for more fails. */
    private static List<Observation> producer(String clientId, int... errors) {
        List<Observation> observations = new ArrayList<>();
        long timeMs = 1_000_000;
        for (int total : errors) {
            timeMs += 60_000;
            observations.add(Records.of(1, clientId)
                    .at(
                            timeMs,
                            PushBytes.cumulative(1, timeMs)
                                    .with(Signal.RECORD_ERRORS, total)
                                    .bytes()));
        }
        observations.add(new TopicStatus(timeMs, 0, 0, null));
        observations.add(
                new ClusterSample(timeMs, Set.of(), List.of(), Set.of(), List.of(), List.of(), List.of(), null));
        return observations;
    }

    @Test
    void doesNotWaitWithoutSuspects() throws Exception {
        assertThat(run(producer("checkout", 0, 0)))
                .isEqualTo(new CommandRun(0, "No findings. Examined 1 client instance and 0 groups.\n", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "UNAVAILABLE, 3",
        "DENIED, 3",
        "NO_PLUGIN, 0",
        "UNSUPPORTED, 0",
        "NO_GROUP_LISTING, 0",
        "NO_TRANSACTION_LISTING, 0",
        "SKIPPED, 0",
        "HIDDEN, 0",
        "CLOCK, 0"
    })
    void exitsWith3IfAReadFailed(CoverageGap.Kind kind, int exitCode) throws Exception {
        List<Observation> observations = producer("checkout", 0, 0);
        long timeMs = observations.remove(observations.size() - 1).timeMs();
        observations.add(new ClusterSample(
                timeMs,
                Set.of(),
                List.of(),
                Set.of(),
                List.of(),
                List.of(),
                List.of(new CoverageGap(kind, "A gap.")),
                null));

        assertThat(run(observations).exitCode()).isEqualTo(exitCode);
    }

    @Test
    void namesBothReasonsIfTheTopicAndTheAdminApiFail() {
        List<Observation> observations = List.of(
                new TopicStatus(1_000_000, 0, 0, new CoverageGap(CoverageGap.Kind.NO_PLUGIN, "The topic is missing.")),
                ClusterSample.failed(1_000_000, new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "The Admin API fails.")));

        assertThatThrownBy(() -> run(observations))
                .hasMessageContainingAll("The topic is missing.", "The Admin API fails.");
    }

    @Test
    void anInternalErrorHasItsOwnExitCode() {
        StringWriter err = new StringWriter();
        CommandLine root = RootCommand.commandLine();
        Runnable bug = () -> {
            throw new IllegalStateException("a bug");
        };
        root.addSubcommand("bug", CommandLine.Model.CommandSpec.wrapWithoutInspection(bug));

        assertThat(root.setErr(new PrintWriter(err)).execute("bug")).isEqualTo(4);
        assertThat(err.toString()).contains("Internal error", "a bug");
    }

    @Test
    void exitsWith3AfterASinglePush() throws Exception {
        CommandRun run = run(producer("checkout", 0));

        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("Nothing could be examined");
    }

    @Test
    void samplesUndecidedGroupsAndSaysSo() throws Exception {
        CommandRun run = onDrill("--where", "group_id ~ 'slow-no-push|paused|abandoned'");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("for up to 60 s");
        assertThat(run.out())
                .containsSubsequence(
                        "WARNING partition-stuck: group paused",
                        "WARNING lag-grows: group slow-no-push",
                        "  group-empty (1): group abandoned\n",
                        "0 critical, 2 warnings, 1 advice");
    }

    @ParameterizedTest
    @CsvSource({
        "abandoned, warning, 0",
        "abandoned, advice, 1",
        "wrong-subscription, warning, 1",
        "wrong-subscription, critical, 0",
        "slow-no-push, warning, 0"
    })
    void failsByTheSeverityOfTheSelectedFindings(String group, String severity, int exitCode) throws Exception {
        assertThat(onDrill("--for", "0", "--where", "group_id = " + group, "--fail-on", severity)
                        .exitCode())
                .isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"severity >= warning, 1", "severity < warning, 0", "severity ~ crit.*, 1"})
    void comparesSeveritiesByRank(String condition, int exitCode) throws Exception {
        assertThat(run(producer("checkout", 0, 5, 10, 15), "--where", condition).exitCode())
                .isEqualTo(exitCode);
    }

    @Test
    void saysIfTheSelectionHidesAllFindings() throws Exception {
        assertThat(run(producer("checkout", 0, 5), "--where", "application = chekout")
                        .err())
                .contains("selects none of 1 finding");
    }

    @Test
    void alsoSamplesAGroupWhoseLagIsStillBelowTheThreshold() {
        FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
        for (int second = 0; second <= 40; second += 20) {
            fleet.add(new Samples()
                    .topic("orders", "id", 10L * second)
                    .group("slow", "orders", List.of(), 5L * second)
                    .group("fast", "orders", List.of(), 9L * second)
                    .at(1_000_000 + 1000L * second));
        }

        assertThat(DoctorCommand.groupsToSample(
                        fleet.snapshot(1_040_000),
                        new Diagnosis(
                                List.of(), List.of(), List.of(), List.of(), Set.of(), Set.of(), Map.of(), Map.of())))
                .containsExactly("slow");
    }

    @Test
    void showsAdviceInFullOnRequest() throws Exception {
        assertThat(run(producer("producer-1", 0, 0)).out())
                .contains("default-client-id (1)")
                .doesNotContain("To do:");
        assertThat(run(producer("producer-1", 0, 0), "--advice").out()).contains("ADVICE default-client-id", "To do:");
    }

    @Test
    void theDocsDescribeAllFieldsOfTheJson() throws Exception {
        String page = Files.readString(Path.of("../src/site/markdown/findings.md"));
        JsonNode json = Json.mapper()
                .readTree(run(producer("producer-1", 0, 5, 10, 15), "--format", "json")
                        .out());
        JsonNode finding = json.path("findings").path(0);

        assertThat(json.findValuesAsText("severity")).containsExactly("critical", "advice");
        assertThat(finding.fieldNames())
                .toIterable()
                .contains("rule", "severity", "application", "group_id", "client_ids", "evidence", "remedy");
        Stream.of(json, finding).forEach(node -> node.fieldNames()
                .forEachRemaining(name -> assertThat(page).contains("`" + name + "`")));
    }

    @Test
    void theRulesFileSilencesOneApplication() throws Exception {
        String rules = Files.writeString(directory.resolve("rules.yaml"), "silence: [{application: checkout}]")
                .toString();

        assertThat(run(producer("checkout", 0, 5), "--rules", rules).exitCode()).isZero();
        assertThat(run(producer("billing", 0, 5), "--rules", rules).exitCode()).isEqualTo(1);
    }

    @Test
    void aClientIdCannotControlTheTerminal() throws Exception {
        assertThat(run(producer("evil\033[2J\r", 0, 5)).out()).contains("evil").doesNotContain("\033", "\r");
    }

    @ParameterizedTest
    @CsvSource({
        "--where, rul = x, rule",
        "--where, severity = CRITICAL, must be one of critical",
        "--where, rule = send-error, send-errors",
        "--rules, missing.yaml, cannot read",
        "--fail-on, fatal, WARNING",
        "--for, soon, --for"
    })
    void invalidOptionsExitWith2(String option, String value, String message) {
        CommandRun run = CommandRun.of("doctor", "--bootstrap-server", "localhost:1", option, value);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }

    @Test
    void aReplayGivesTheReportOfTheRecordedRun() throws Exception {
        Path file = directory.resolve("recording");
        CommandRun live = onDrill("--record", file.toString(), "--format", "json");

        CommandRun replayed = CommandRun.of("doctor", "--replay", file.toString(), "--format", "json");

        assertThat(replayed.err()).isEmpty();
        assertThat(replayed.exitCode()).isEqualTo(live.exitCode());
        assertThat(Json.mapper().readTree(replayed.out()).path("findings"))
                .filteredOn(finding -> !finding.hasNonNull("end"))
                .isNotEmpty()
                .containsExactlyElementsOf(Json.mapper().readTree(live.out()).path("findings"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void listsRulesWithoutACluster() {
        assertThat(CommandRun.of("doctor", "--list").out())
                .containsSubsequence("partition-stuck", "stall-seconds: 120");
    }
}
