/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.ExitCode;
import dev.clienttelemetry.cli.command.option.OutputOptions;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.terminal.TerminalText;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.TopicRow;
import dev.clienttelemetry.cli.view.UnreportedRates;
import dev.clienttelemetry.core.subscription.ClusterException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code client-metrics topics}. */
@Command(
        name = "topics",
        description = {
            "Show which applications produce to and consume from each topic, with rates and lag.",
            FleetOptions.PERMISSIONS
        })
public final class TopicsCommand implements Callable<Integer> {
    /**
     * Consumers commit every five seconds by default, so measuring a rate from committed offsets takes at least that
     * long.
     */
    private static final Duration SAMPLE_PERIOD = Duration.ofSeconds(5);

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "TOPIC", arity = "0..1", description = "Show only this topic.")
    private @Nullable String name;

    @Mixin
    private FleetOptions fleet;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() throws ClusterException, InterruptedException {
        Snapshot snapshot;
        try (FleetReader reader = fleet.open(FleetSettings.of(FleetSettings.DEFAULT_WINDOW), SAMPLE_PERIOD)) {
            snapshot = fleet.load(reader);
            for (int samples = 1; needsAnotherSample(snapshot, samples); samples++) {
                snapshot = reader.nextSample();
            }
        }
        List<TopicRow> rows = rows(snapshot);
        if (name != null && rows.isEmpty()) {
            spec.commandLine()
                    .getErr()
                    .println(
                            "There is no topic '" + TerminalText.of(name) + "', or the principal may not describe it.");
            fleet.printNotes(snapshot);
            return ExitCode.DIFFERENT_OR_INVALID;
        }
        if (output.inJson()) {
            fleet.printJson(snapshot, Map.of("topics", rows));
        } else {
            fleet.tables(snapshot).topics(rows).forEach(spec.commandLine().getOut()::println);
            fleet.printNotes(snapshot);
        }
        return ExitCode.OK;
    }

    /** Returns whether a consumer or a producer may not push its rate, so that the rate must come from offsets. */
    private boolean needsAnotherSample(Snapshot snapshot, int samples) {
        List<TopicRow> rows = rows(snapshot);
        if (snapshot.coverage().topic().current()
                && rows.stream()
                        .anyMatch(row -> row.partitions() > 0 && Double.isNaN(row.unreportedRecordsPerSecond()))) {
            return samples <= UnreportedRates.PERIODS;
        }
        return samples == 1
                && rows.stream()
                        .flatMap(row -> row.activeConsumers().stream())
                        .anyMatch(each -> Double.isNaN(each.recordsPerSecond()) && !Double.isNaN(each.lag()));
    }

    private List<TopicRow> rows(Snapshot snapshot) {
        return new FleetView(snapshot, List.of())
                .topics().stream()
                        .filter(row -> name == null || row.topic().equals(name))
                        .toList();
    }
}
