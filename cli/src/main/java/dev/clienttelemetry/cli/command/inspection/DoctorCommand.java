/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.ExitCode;
import dev.clienttelemetry.cli.command.option.OutputOptions;
import dev.clienttelemetry.cli.command.option.PeriodArgument;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.view.Field;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.cli.view.Where;
import dev.clienttelemetry.core.subscription.ClusterException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code client-metrics doctor}. */
@Command(
        name = "doctor",
        description = {
            "Find clients that are losing data, have stopped or are falling behind, and explain the cause"
                    + " and the remedy.",
            FleetOptions.PERMISSIONS
        },
        footer = {
            "",
            "Exit code: 0 no finding reaches --fail-on; 1 a finding does; 2 invalid arguments; "
                    + "3 a read failed, or nothing could be examined; 4 an internal error."
        })
public final class DoctorCommand implements Callable<Integer> {
    private static final Duration SAMPLE_PERIOD = Duration.ofSeconds(5);

    /**
     * Twice the default interval of automatic commits. A group with more lag may start to look unhealthy during the
     * sampling.
     */
    private static final int NOTABLE_LAG_SECONDS = 10;

    private static final List<Field<Finding>> FIELDS = List.of(
            Field.text("rule", Finding::rule).oneOf(Rule.values()),
            Field.text("severity", Finding::severity).oneOf(Severity.values()),
            Field.texts("application", Finding::applications),
            Field.texts("group_id", Finding::groupIds),
            Field.texts("client_id", Finding::clientIds),
            Field.text("topic", Finding::topic),
            Field.text("host", Finding::host));

    @Spec
    private CommandSpec spec;

    @Mixin
    private FleetOptions fleet;

    @Option(
            names = "--last",
            paramLabel = "PERIOD",
            defaultValue = "10m",
            description = "How far to read back, for example 1h; ${DEFAULT-VALUE} by default.")
    private Duration last;

    @Option(
            names = "--for",
            paramLabel = "PERIOD",
            defaultValue = "60s",
            converter = PeriodOrZero.class,
            description = "How long to sample the groups whose lag trend is unclear; ${DEFAULT-VALUE} by default,"
                    + " 0 to skip it.")
    private Duration sampling;

    @Option(
            names = "--fail-on",
            paramLabel = "SEVERITY",
            defaultValue = "warning",
            description =
                    "The lowest severity that gives exit code 1: ${COMPLETION-CANDIDATES}; ${DEFAULT-VALUE} by default.")
    private Severity failOn;

    @Option(
            names = "--where",
            paramLabel = "CONDITION",
            description = "Select findings by rule, severity, application, group_id, client_id, "
                    + "topic or host, for example 'application = billing'.")
    private @Nullable String where;

    @Option(names = "--advice", description = "Show advice in full instead of one line per rule.")
    private boolean advice;

    @Mixin
    private RulesOptions rules;

    @Mixin
    private RecordOptions recording;

    @Option(
            names = "--replay",
            paramLabel = "FILE",
            description = "Examine a recording instead of a cluster, and show each finding with its start and end.")
    private @Nullable Path replay;

    @Option(names = "--list", description = "List the rules with their default thresholds, and exit.")
    private boolean list;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() throws ClusterException, InterruptedException {
        if (list) {
            DoctorReport.rules().forEach(spec.commandLine().getOut()::println);
            return ExitCode.OK;
        }
        return replay != null ? replay(replay) : run(() -> fleet.open(FleetSettings.of(last), SAMPLE_PERIOD));
    }

    private int replay(Path file) {
        if (recording.isGiven()) {
            throw new ParameterException(spec.commandLine(), "--record and --replay cannot be combined");
        }
        Predicate<Finding> selected = selection();
        Replay.Result result =
                Replay.of(file, new Doctor(rules.settings()), spec.commandLine().getErr()::println);
        return report(result.snapshot(), result.diagnosis(), selected, result.lengthMs());
    }

    /** Opens the {@link FleetReader}. It is called after all options have been validated. */
    interface Opener {
        FleetReader open() throws ClusterException;
    }

    int run(Opener opener) throws ClusterException, InterruptedException {
        Predicate<Finding> selected = selection();
        Doctor doctor = new Doctor(rules.settings());
        try (FleetReader reader = recording.attach(
                opener.open(),
                FleetSettings.of(last),
                doctor,
                spec.commandLine().getErr()::println)) {
            ExaminationLoop loop = new ExaminationLoop(doctor).follow(reader.history());
            Snapshot snapshot = fleet.load(reader);
            Diagnosis diagnosis = loop.examine(snapshot);
            long startMs = snapshot.timeMs();
            if (!sampling.isZero()
                    && diagnosis.findings().stream()
                            .anyMatch(finding ->
                                    finding.rule().equals(Rule.PRODUCER_CHURN.toString()) && finding.topic() == null)) {
                // The source describes producers only after it has seen a high rate of new producer ids. The finding
                // needs that description to name the topic.
                snapshot = reader.nextSample();
                diagnosis = loop.examine(snapshot);
            }
            Set<String> sampled = groupsToSample(snapshot, diagnosis);
            if (!diagnosis.suspectGroups().isEmpty() && !sampling.isZero()) {
                spec.commandLine()
                        .getErr()
                        .println("Sampling " + HumanFormat.count(sampled.size(), "group") + " for up to "
                                + sampling.toSeconds() + " s to see the trend; --for 0 skips this.");
            }
            while (!Collections.disjoint(diagnosis.suspectGroups(), sampled)
                    && Duration.ofMillis(snapshot.timeMs() - startMs).compareTo(sampling) < 0) {
                snapshot = reader.sampleAgain(sampled);
                diagnosis = loop.examine(snapshot);
            }
            long sampledMs = Math.max(0, snapshot.coverage().admin().lastSuccessMs() - startMs);
            return report(snapshot, diagnosis, selected, sampledMs);
        }
    }

    /**
     * Returns the groups that the doctor suspects, the groups that have lag, and the groups that do not push and can
     * therefore be observed only by sampling.
     */
    static Set<String> groupsToSample(Snapshot snapshot, Diagnosis diagnosis) {
        Set<String> groups = new HashSet<>(diagnosis.suspectGroups());
        snapshot.groups().values().stream()
                .filter(group -> !group.inactive())
                .filter(group -> group.lagSeconds() >= NOTABLE_LAG_SECONDS
                        || group.members().stream().anyMatch(member -> member.instanceId() == null))
                .forEach(group -> groups.add(group.id()));
        // Findings must describe the end of the sampling, not its start.
        diagnosis.findings().forEach(finding -> groups.addAll(finding.groupIds()));
        groups.retainAll(snapshot.groups().keySet());
        return groups;
    }

    private Predicate<Finding> selection() {
        try {
            return where == null ? Where.everything() : Where.parse(where, FIELDS);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--where: " + e.getMessage(), e);
        }
    }

    private int report(Snapshot snapshot, Diagnosis diagnosis, Predicate<Finding> selected, long sampledMs) {
        if (!diagnosis.findings().isEmpty() && diagnosis.findings().stream().noneMatch(selected)) {
            spec.commandLine()
                    .getErr()
                    .println("--where selects none of "
                            + HumanFormat.count(diagnosis.findings().size(), "finding") + ".");
        }
        DoctorReport report = DoctorReport.of(snapshot, diagnosis, selected, sampledMs);
        PrintWriter out = spec.commandLine().getOut();
        boolean examined = Doctor.canExamine(snapshot) || !diagnosis.findings().isEmpty();
        if (output.inJson()) {
            out.println(Json.indented(report));
        } else if (examined) {
            report.lines(
                            advice,
                            replay != null,
                            Math.min(Paragraph.WIDTH, fleet.tables(snapshot).width()))
                    .forEach(out::println);
        }
        if (!examined) {
            spec.commandLine()
                    .getErr()
                    .println(
                            "Nothing could be examined: no client has pushed twice, and no group has members or offsets.");
            fleet.printNotes(snapshot);
            return ExitCode.UNREACHABLE;
        }
        if (!diagnosis.errors().isEmpty()) {
            return ExitCode.internalError(
                    diagnosis.errors().values().iterator().next(),
                    spec.commandLine().getErr());
        }
        if (report.findings().stream().anyMatch(finding -> finding.severity().isAtLeast(failOn))) {
            return ExitCode.DIFFERENT_OR_INVALID;
        }
        return snapshot.coverage().readFailed() ? ExitCode.UNREACHABLE : ExitCode.OK;
    }

    static final class PeriodOrZero implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return text.matches("0(ms|s|m|h)?") ? Duration.ZERO : new PeriodArgument().convert(text);
        }
    }
}
