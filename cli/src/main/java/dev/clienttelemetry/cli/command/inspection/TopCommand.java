/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.ExitCode;
import dev.clienttelemetry.cli.command.option.OutputOptions;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.terminal.Screen;
import dev.clienttelemetry.cli.terminal.TerminalTables;
import dev.clienttelemetry.cli.view.ApplicationRow;
import dev.clienttelemetry.cli.view.Field;
import dev.clienttelemetry.cli.view.Fields;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.Where;
import dev.clienttelemetry.core.subscription.ClusterException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code client-metrics top}. */
@Command(
        name = "top",
        description = {
            "Show a live table of the cluster's applications, worst first, with rates, lag and findings.",
            FleetOptions.PERMISSIONS
        })
public final class TopCommand implements Callable<Integer> {
    private static final int MIN_SAMPLE_SECONDS = 5;

    @Spec
    private CommandSpec spec;

    @Mixin
    private FleetOptions fleet;

    @Option(names = "--once", description = "Show one table and exit.")
    private boolean once;

    @Option(
            names = "--by",
            paramLabel = "ROW",
            defaultValue = "application",
            description = "Show one row per application (the default) or per instance.")
    private Grouping by;

    @Option(
            names = "--sort",
            paramLabel = "FIELD",
            description = "Sort by a field such as application, lag, lag_seconds or produced_per_second. An"
                    + " unknown name prints all fields.")
    private @Nullable String sort;

    @Option(
            names = "--where",
            paramLabel = "CONDITION",
            description = "Show only the rows that match, for example 'client_software_version<3.9 and lag>1000' or"
                    + " 'application~billing-.*'. The fields are those of --sort, and the operators are =,"
                    + " !=, <, <=, >, >=, ~ and !~.")
    private @Nullable String where;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "The maximum number of rows. By default, all rows that fit are shown.")
    private int limit = Integer.MAX_VALUE;

    @Option(
            names = "--every",
            paramLabel = "SECONDS",
            defaultValue = "2",
            description = "The refresh interval; ${DEFAULT-VALUE} s by default.")
    private int every;

    @Mixin
    private RulesOptions rules;

    @Mixin
    private OutputOptions output;

    enum Grouping {
        APPLICATION,
        INSTANCE
    }

    /** Describes one kind of row: its name, its fields, where the rows come from and how they are formatted. */
    private record Rows<T>(
            String noun,
            List<Field<T>> fields,
            Function<FleetView, List<T>> source,
            BiFunction<TerminalTables, List<T>, List<String>> table) {}

    @Override
    public Integer call() throws ClusterException, InterruptedException {
        if (limit < 1 || every < 1) {
            throw new ParameterException(spec.commandLine(), "--limit and --every must be at least 1");
        }
        if (by == Grouping.APPLICATION) {
            run(new Rows<>("application", Fields.APPLICATION, this::applications, TerminalTables::applications));
        } else {
            run(new Rows<>("instance", Fields.INSTANCE, FleetView::instances, TerminalTables::instances));
        }
        return ExitCode.OK;
    }

    private List<ApplicationRow> applications(FleetView view) {
        return view.applications().stream()
                .filter(row -> output.inJson() || !row.inactive())
                .toList();
    }

    private <T> void run(Rows<T> rows) throws ClusterException, InterruptedException {
        UnaryOperator<List<T>> selection = selection(rows.fields());
        Doctor doctor = new Doctor(rules.settings());
        Duration samplePeriod = Duration.ofSeconds(Math.max(every, MIN_SAMPLE_SECONDS));
        try (FleetReader reader = fleet.open(FleetSettings.of(FleetSettings.DEFAULT_WINDOW), samplePeriod)) {
            ExaminationLoop loop = new ExaminationLoop(doctor).follow(reader.history());
            Snapshot snapshot = fleet.load(reader);
            try (Screen screen = Screen.open(spec.commandLine().getOut())) {
                show(screen, snapshot, loop, rows, selection);
                // The command's writer does not notice that a pipe was closed, for example by head.
                while (!once && !System.out.checkError()) {
                    show(screen, reader.follow(Duration.ofSeconds(every)), loop, rows, selection);
                }
            }
        }
    }

    private <T> UnaryOperator<List<T>> selection(List<Field<T>> fields) {
        try {
            Where<T> condition = where == null ? Where.everything() : Where.parse(where, fields);
            // The rows are already sorted by severity.
            Comparator<T> order = sort == null || sort.equals("severity")
                    ? Comparator.comparingInt(unused -> 0)
                    : Field.named(sort, fields).order();
            return all ->
                    all.stream().filter(condition).sorted(order).limit(limit).toList();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(),
                    e.getMessage() + (by == Grouping.APPLICATION ? " (--by instance has more fields)" : ""),
                    e);
        }
    }

    private <T> void show(
            Screen screen, Snapshot snapshot, ExaminationLoop loop, Rows<T> rows, UnaryOperator<List<T>> selection) {
        Diagnosis diagnosis = loop.examine(snapshot);
        List<Finding> findings = diagnosis.findings();
        FleetView view = new FleetView(once ? loop.withFeedback(snapshot) : snapshot, findings);
        List<T> all = rows.source().apply(view);
        List<T> selected = selection.apply(all);
        if (output.inJson()) {
            fleet.printJson(snapshot, Map.of(rows.noun() + "s", selected));
            return;
        }
        screen.measure();
        List<String> lines = new ArrayList<>(FleetOptions.notes(snapshot, screen.columns()));
        // The summary and the titles take two lines.
        int shown = once ? selected.size() : Math.min(selected.size(), Math.max(0, screen.lines() - lines.size() - 2));
        lines.add(
                0,
                Instant.ofEpochSecond(snapshot.timeMs() / 1000) + "  " + (shown < all.size() ? shown + " of " : "")
                        + HumanFormat.count(all.size(), rows.noun()) + ", " + count(findings, Severity.CRITICAL)
                        + " critical (!!), "
                        + HumanFormat.count((double) count(findings, Severity.WARNING), "warning") + " (!)"
                        + (view.inactiveGroups() == 0
                                ? ""
                                : ", " + HumanFormat.count((double) view.inactiveGroups(), "inactive group")));
        lines.addAll(rows.table()
                .apply(new TerminalTables(screen.columns(), snapshot.timeMs()), selected.subList(0, shown)));
        if (once) {
            if (!diagnosis.suspectGroups().isEmpty()) {
                lines.add("One sample does not show the trend of "
                        + HumanFormat.count(diagnosis.suspectGroups().size(), "group")
                        + ". Run doctor, or top without --once.");
            }
            lines.forEach(spec.commandLine().getOut()::println);
        } else {
            screen.redraw(lines);
        }
    }

    private static long count(List<Finding> findings, Severity severity) {
        return findings.stream()
                .filter(finding -> finding.severity() == severity)
                .count();
    }
}
