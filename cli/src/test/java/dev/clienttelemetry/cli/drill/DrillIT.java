/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.clienttelemetry.cli.command.inspection.ExaminationLoop;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.Source;
import dev.clienttelemetry.cli.source.live.ClusterSource;
import dev.clienttelemetry.cli.source.recording.Recording;
import dev.clienttelemetry.cli.source.recording.Recordings;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.fleet.Framework;
import dev.clienttelemetry.testing.fleet.RealFleet;
import dev.clienttelemetry.testing.fleet.RealFleet.Program;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Runs incidents and healthy cases with real clients on real brokers, and scores the doctor on them. */
@Tag("extended")
class DrillIT {
    /** A consumer that hangs before its third commit pages only after ten minutes. */
    private static final Duration HISTORY = Duration.ofMinutes(12);

    private static final Duration FLEET_HISTORY = Duration.ofSeconds(120);
    /** The build redirects System.out to a file, but passes the process's standard error through. */
    private static final PrintStream TERMINAL =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

    private static final Set<String> SHORT_FORM = Set.of(
            "poison-pill",
            "paused",
            "wrong-subscription",
            "slow-no-push",
            "too-large",
            "denied",
            "standby",
            "sink",
            "exactly-once",
            "transaction-marker",
            "connect-configs",
            "commit-each-record");

    @Test
    void shortDrill() throws Exception {
        List<Scenario> scenarios = Scenario.all().stream()
                .filter(scenario -> SHORT_FORM.contains(scenario.name()))
                .toList();
        try (Drill drill = new Drill(1)) {
            drill.start(Duration.ofSeconds(5));
            drill.play(scenarios);
            Doctor doctor = new Doctor(RuleSettings.parse("rules: {partition-stuck: {stall-seconds: 20}}"));
            ScoreHistory score = new ScoreHistory(scenarios, 0);
            try (FleetReader reader =
                    new FleetReader(open(drill), FleetSettings.of(FleetSettings.DEFAULT_WINDOW), Clock.systemUTC())) {
                ExaminationLoop loop = new ExaminationLoop(doctor).follow(reader.history());
                await().atMost(Duration.ofMinutes(8))
                        .pollInSameThread()
                        .failFast(() -> assertThat(drill.failures()).isEmpty())
                        .untilAsserted(() -> {
                            Snapshot snapshot = reader.nextSample();
                            Diagnosis diagnosis = loop.examine(snapshot);
                            assertThat(diagnosis.errors()).isEmpty();
                            score.add(snapshot.timeMs(), diagnosis.findings());
                            System.out.println(score);
                            assertThat(score.mistakes()).isEmpty();
                        });
            }
            assertThat(score.falseAlarms()).isEmpty();

            List<Finding> findings = runDoctor(drill, "0");

            assertThat(findings)
                    .extracting(each -> each.rule() + " " + each.subject())
                    .contains("send-errors client denied.writer", "no-assignment group wrong-subscription");
            assertThat(new Score(scenarios, findings).falseAlarms()).isEmpty();
        }
    }

    /** Also writes {@code target/drill-60s.recording} and so on, which can replace the recordings of {@link DrillReplayTest}. */
    @Test
    @EnabledIfSystemProperty(named = "drill", matches = ".+", disabledReason = "the full drill runs with -Ddrill=60,10")
    void fullDrill() throws Exception {
        Clients.pythonInterpreter();
        List<Scenario> scenarios = Scenario.all();
        SoftAssertions softly = new SoftAssertions();
        for (String seconds : System.getProperty("drill").split(",")) {
            try (Drill drill = new Drill(3)) {
                drill.start(Duration.ofSeconds(Long.parseLong(seconds)));
                drill.play(scenarios);
                String file = "drill-" + seconds + "s.recording";

                Score single = new Score(scenarios, record(drill, file, HISTORY, () -> runDoctor(drill, "60s")));
                Path recording = Path.of("target", file);
                RecordedStalls stalls = new RecordedStalls(Recordings.read(Files.newInputStream(recording)));
                ScoreHistory followed = new ScoreHistory(scenarios, 0)
                        .tolerating(KnownMiss.ofDrill(stalls))
                        .add(Verdicts.replay(Files.newInputStream(recording)));

                TERMINAL.println("Push interval " + seconds + " s, a single doctor\n" + single);
                TERMINAL.println("Push interval " + seconds + " s, a doctor that follows all samples\n" + followed);
                assertThat(drill.failures()).isEmpty();
                softly.assertThat(single.falseAlarms()).isEmpty();
                softly.assertThat(followed.falseAlarms()).isEmpty();
                softly.assertThat(followed.mistakes()).isEmpty();
            }
        }
        softly.assertAll();
    }

    /** Also writes {@code target/frameworks.recording}, which can replace the recording of {@link FrameworksReplayTest}. */
    @Test
    @EnabledIfSystemProperty(named = "frameworks", matches = "true", disabledReason = "runs with -Dframeworks")
    void frameworks() throws Exception {
        Path directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "frameworks-");
        ScoreHistory score =
                new ScoreHistory(FrameworkCases.all(), FrameworkCases.FAULT_SECOND).tolerating(KnownMiss.OF_FRAMEWORKS);

        Path recording = runConsole(directory, Framework.installAll(directory), score, FrameworkCases.END_SECOND);

        Replay.trim(recording, Path.of("target", "frameworks.recording"));
        assertThat(score.mistakes()).isEmpty();
    }

    /** Also writes {@code target/retries.recording}, which can replace the recording of {@link RetriesReplayTest}. */
    @Test
    @EnabledIfSystemProperty(named = "frameworks", matches = "true", disabledReason = "runs with -Dframeworks")
    void retries() throws Exception {
        Path directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "retries-");
        ScoreHistory score = new ScoreHistory(RetryCases.all(), RetryCases.FAULT_SECOND);

        Path recording =
                runConsole(directory, List.of(Framework.installErrorHandlers(directory)), score, RetryCases.END_SECOND);

        Replay.trim(recording, Path.of("target", "retries.recording"));
        RetriesReplayTest.assertVerdicts(score);
    }

    /** Plays the scenarios of the score, adds the findings of a live console to it, and returns the console's recording. */
    private static Path runConsole(Path directory, List<Framework> frameworks, ScoreHistory score, int seconds)
            throws Exception {
        Path recording = directory.resolve("console.recording");
        List<Scenario> scenarios = score.scenarios();
        try (Drill drill = new Drill(1)) {
            drill.start(Duration.ofSeconds(60));
            LiveConsole console = new LiveConsole(drill, recording);
            console.follow(score, 0);
            drill.play(scenarios);
            drill.fork("frameworks", () -> {
                List<String> topics = scenarios.stream().map(Scenario::name).toList();
                await().dontCatchUncaughtExceptions()
                        .until(() -> drill.admin().listTopics().names().get().containsAll(topics));
                for (Framework framework : frameworks) {
                    drill.closeAtEnd(framework.start(drill.clientAddress())::kill);
                }
            });

            console.follow(score, seconds);

            TERMINAL.println(score);
            assertThat(drill.failures()).isEmpty();
        }
        return recording;
    }

    /** Runs the doctor repeatedly while first a broker and then every application of the healthy fleet restarts. */
    @Test
    @EnabledIfSystemProperty(named = "drill", matches = ".+", disabledReason = "the full drill runs with -Ddrill=60,10")
    void healthyFleet() throws Exception {
        for (String seconds : System.getProperty("drill").split(",")) {
            try (Drill drill = new Drill(2)) {
                drill.start(Duration.ofSeconds(Long.parseLong(seconds)));
                RealFleet fleet = new RealFleet(
                        drill.cluster().directory().resolve("fleet"), Clients.pythonInterpreter(), drill.admin());
                drill.closeAtEnd(fleet);
                startInTurn(drill, fleet);

                List<Finding> findings = record(
                        drill, "fleet-" + seconds + "s.recording", FLEET_HISTORY, () -> examineRestarts(drill, fleet));

                assertThat(findings)
                        .isNotEmpty()
                        .filteredOn(finding -> finding.severity() != Severity.ADVICE
                                || finding.rule().equals("writes-rejected"))
                        .allMatch(DrillIT::isFailedStatusUpdate);
            }
        }
    }

    /**
     * Connect and MirrorMaker write their status with {@code retries=0}, and send a failed record again themselves. The
     * resulting warning after a change of leader is one of the limits in how-the-doctor-decides.md.
     */
    private static boolean isFailedStatusUpdate(Finding finding) {
        return finding.severity() == Severity.WARNING
                && finding.rule().equals("send-errors")
                && finding.clientIds().get(0).endsWith("-statuses");
    }

    private static List<Finding> examineRestarts(Drill drill, RealFleet fleet) throws Exception {
        AtomicBoolean brokerIsBack = new AtomicBoolean();
        FutureTask<Void> restarts = new FutureTask<>(() -> {
            drill.cluster().node(Drill.RESTARTED_BROKER).restart();
            brokerIsBack.set(true);
            startInTurn(drill, fleet);
            return null;
        });
        drill.fork("restarts", restarts::run);
        List<Finding> all = new ArrayList<>();
        boolean last;
        do {
            last = restarts.isDone();
            List<Finding> findings = runDoctor(drill, "60s", /* duringRestart= */ !brokerIsBack.get());
            TERMINAL.println("Healthy fleet: "
                    + findings.stream()
                            .map(finding -> finding.severity() + " " + finding.rule())
                            .distinct()
                            .toList());
            all.addAll(findings);
        } while (!last);
        restarts.get();
        return all;
    }

    /** Starts or restarts each program, and waits until all have processed a record. */
    private static void startInTurn(Drill drill, RealFleet fleet) throws Exception {
        for (Program program : Program.values()) {
            fleet.start(program, drill.clientAddress());
        }
        for (Program program : Program.values()) {
            await(program.name())
                    .atMost(Duration.ofMinutes(10))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> fleet.consumed(program) > 0);
        }
    }

    /** Records the cluster to a file in {@code target}. The examination starts after {@code history}, and ends the recording. */
    private static List<Finding> record(Drill drill, String file, Duration history, Callable<List<Finding>> examination)
            throws Exception {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (Recording recording = Recordings.create(Path.of("target", file));
                Source source = open(drill)) {
            Future<List<Finding>> findings = timer.schedule(examination, history.toSeconds(), TimeUnit.SECONDS);
            source.describeProducers(true);
            while (!findings.isDone()) {
                for (Observation observation : source.poll(Duration.ofSeconds(1))) {
                    Recordings.add(recording, Replay.trimmed(observation));
                }
            }
            return findings.get();
        } finally {
            timer.shutdownNow();
        }
    }

    /** Opens a source that also tells the drill which commits were sampled, because some faults wait for them. */
    private static Source open(Drill drill) {
        Source cluster = ClusterSource.open(
                Map.of("bootstrap.servers", drill.operatorAddress()),
                "client-telemetry",
                FleetSettings.DEFAULT_WINDOW,
                Duration.ofSeconds(5));
        return new TappedSource(cluster, sample -> noteCommits(drill, sample));
    }

    private static void noteCommits(Drill drill, ClusterSample sample) {
        for (GroupSample group : sample.groups()) {
            group.committed().forEach((partition, offset) -> drill.sampled(group.id(), partition, offset));
        }
    }

    private static List<Finding> runDoctor(Drill drill, String sampling) throws IOException {
        return runDoctor(drill, sampling, /* duringRestart= */ false);
    }

    /** While a broker restarts, a read can fail. The doctor must then say so, and exit with 3 unless it has an alarm. */
    private static List<Finding> runDoctor(Drill drill, String sampling, boolean duringRestart) throws IOException {
        JavaProcess doctor = drill.command("doctor", "--format", "json", "--for", sampling);
        System.out.println(doctor.out());
        assertThat(doctor.exitCode()).as(doctor.err()).isIn(0, 1, 3);
        JsonNode report = Json.mapper().readTree(doctor.out());
        List<Finding> parsed = LiveConsole.findings(report);
        boolean alarm = parsed.stream().anyMatch(Score::isAlarm);
        if (duringRestart && !alarm && doctor.exitCode() == 3) {
            TERMINAL.println("Not checked during the broker's restart: " + report.path("not_checked"));
            assertThat(report.path("not_checked")).isNotEmpty();
        } else {
            assertThat(doctor.exitCode()).as("%s", report.path("not_checked")).isEqualTo(alarm ? 1 : 0);
        }
        return parsed;
    }
}
