/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.ExitCode;
import dev.clienttelemetry.cli.command.option.OutputOptions;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.terminal.TerminalTables;
import dev.clienttelemetry.cli.terminal.TerminalText;
import dev.clienttelemetry.cli.view.Field;
import dev.clienttelemetry.cli.view.Fields;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.TrafficRow;
import dev.clienttelemetry.cli.view.TrafficView;
import dev.clienttelemetry.cli.view.Where;
import dev.clienttelemetry.core.subscription.ClusterException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code client-metrics traffic}. */
@Command(
        name = "traffic",
        description = {
            "Show which applications cause traffic between availability zones, and what to change.",
            FleetOptions.PERMISSIONS
        })
public final class TrafficCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private FleetOptions fleet;

    @Mixin
    private TrafficOptions traffic;

    @Option(
            names = "--sort",
            paramLabel = "FIELD",
            description = "Sort by a field such as application or cross_zone_share. An unknown name prints all fields.")
    private @Nullable String sort;

    @Option(
            names = "--where",
            paramLabel = "CONDITION",
            description = "Show only the rows that match, for example 'cross_zone_share>0.5 and"
                    + " application~billing-.*'. The fields are those of --sort, and the operators are those of top.")
    private @Nullable String where;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "The maximum number of rows. By default, all rows are shown.")
    private int limit = Integer.MAX_VALUE;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() throws ClusterException, InterruptedException {
        UnaryOperator<List<TrafficRow>> selection = selection();
        Snapshot snapshot = fleet.read(traffic.apply(FleetSettings.of(FleetSettings.DEFAULT_WINDOW)));
        TrafficView view = new TrafficView(new FleetView(snapshot, List.of()));
        List<TrafficRow> rows = selection.apply(view.rows());
        if (output.inJson()) {
            fleet.printJson(snapshot, Map.of("traffic", rows, "unmeasured", view.unmeasured(), "notes", view.notes()));
        } else {
            text(view, rows, fleet.tables(snapshot)).forEach(spec.commandLine().getOut()::println);
            fleet.printNotes(snapshot);
        }
        return ExitCode.OK;
    }

    private UnaryOperator<List<TrafficRow>> selection() {
        if (limit < 1) {
            throw new ParameterException(spec.commandLine(), "--limit must be at least 1");
        }
        try {
            Where<TrafficRow> condition = where == null ? Where.everything() : Where.parse(where, Fields.TRAFFIC);
            Comparator<TrafficRow> order = sort == null
                    ? Comparator.comparingInt(unused -> 0)
                    : Field.named(sort, Fields.TRAFFIC).order();
            return all ->
                    all.stream().filter(condition).sorted(order).limit(limit).toList();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    /** Returns the table, the advice for its rows, and the notes, which are about all applications. */
    static List<String> text(TrafficView view, List<TrafficRow> rows, TerminalTables tables) {
        List<String> lines = new ArrayList<>(tables.traffic(rows));
        if (rows.size() < view.rows().size()) {
            lines.add("Showing " + rows.size() + " of "
                    + HumanFormat.count(view.rows().size(), "application") + ".");
        }
        Function<TrafficRow, String> names = TerminalTables.trafficNames(view.rows());
        for (TrafficRow row : rows) {
            if (row.advice() != null) {
                lines.add("");
                lines.add(TerminalText.of(names.apply(row)) + ":");
                lines.addAll(Paragraph.lines("  ", row.advice(), tables.width()));
            }
        }
        if (!lines.isEmpty()) {
            lines.add("");
        }
        view.notes().forEach(note -> lines.addAll(Paragraph.lines("", note, tables.width())));
        return lines;
    }
}
