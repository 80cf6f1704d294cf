/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import dev.clienttelemetry.cli.fleet.SeenClients;
import dev.clienttelemetry.cli.fleet.SkippedRecords;
import dev.clienttelemetry.cli.fleet.TelemetryTopic;
import dev.clienttelemetry.cli.terminal.ClientRow;
import dev.clienttelemetry.cli.terminal.Screen;
import dev.clienttelemetry.cli.terminal.TopView;
import dev.clienttelemetry.cli.terminal.Where;
import dev.clienttelemetry.core.subscription.ClusterException;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code client-metrics top}. */
@Command(
        name = "top",
        sortOptions = false,
        usageHelpAutoWidth = true,
        mixinStandardHelpOptions = true,
        description = {
            "Show the clients of the cluster, live, from the topic that the plugin writes.",
            "A row is a client instance. FINDINGS names what is wrong; doctor says which setting to change.",
            "Needs READ on the topic, and no consumer group."
        })
final class TopCommand implements Callable<Integer> {
    private static final Clock CLOCK = Clock.systemUTC();
    private static final int INTERVALS = 3;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private TopicOptions topicOptions;

    @Option(names = "--once", description = "Show one table and end.")
    private boolean once;

    @Option(
            names = "--by",
            paramLabel = "WHAT",
            description = "application: a row for all instances with the same client id, principal and software. Rates,"
                    + " lag and errors are added up; of latency, throttling and rebalances the highest, of the idle ratio"
                    + " and the age the lowest is shown.")
    private Grouping by;

    @Option(
            names = "--sort",
            paramLabel = "FIELD",
            defaultValue = "findings",
            description =
                    "A field: a label, kind, group_id, instances, records, bytes, lag, latency, errors, retries, throttle,"
                            + " rebalances, idle or age. By default clients with findings are first.")
    private String sort;

    @Option(
            names = "--where",
            paramLabel = "CONDITION",
            description = "Only rows that match, for example 'client_software_version<3.9 and lag>1000' or"
                    + " 'client_id~billing-.*'. Fields as in --sort; operators =, !=, <, <=, >, >=, ~ and !~.")
    private String where;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "50",
            description = "The most rows, ${DEFAULT-VALUE} by default; a terminal's height limits them too.")
    private int limit;

    @Option(
            names = "--every",
            paramLabel = "SECONDS",
            defaultValue = "1",
            description = "Time between two tables, ${DEFAULT-VALUE} s by default.")
    private int every;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "text",
            description =
                    "${COMPLETION-CANDIDATES}; ${DEFAULT-VALUE} by default. JSON has one object a line for each row.")
    private OutputFormat format;

    /** The ways to group client instances. */
    enum Grouping {
        APPLICATION
    }

    @Override
    public Integer call() throws ClusterException {
        if (limit < 1 || every < 1) {
            throw new ParameterException(spec.commandLine(), "--limit and --every must be >= 1");
        }
        TopView view = view();
        SkippedRecords skipped = new SkippedRecords();
        try (TopicAccess access = cluster.openTopic(topicOptions.topic())) {
            return access.read(skipped, CLOCK, topic -> show(topic, view, skipped));
        }
    }

    private TopView view() {
        try {
            return new TopView(where == null ? Where.everything() : Where.parse(where), sort, limit, by != null);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        }
    }

    private int show(TelemetryTopic topic, TopView view, SkippedRecords skipped) {
        SeenClients clients = new SeenClients(skipped, Duration.ZERO);
        PrintWriter out = spec.commandLine().getOut();
        Screen screen = new Screen(out, Screen.isTerminal(), once);
        topic.seekBackIntervals(INTERVALS);
        topic.readToEnd(clients::add);
        long everyNanos = Duration.ofSeconds(every).toNanos();
        while (true) {
            long next = System.nanoTime() + everyNanos;
            long now = CLOCK.millis();
            clients.removeEnded(now);
            List<ClientRow> rows = view.rows(clients.all(), now, client -> List.of());
            if (format == OutputFormat.JSON) {
                printJson(out, rows, view);
            } else {
                screen.measure();
                screen.show(text(clients.all().size(), rows, view, skipped, screen));
            }
            // The command's writer does not notice that a pipe was closed, for example by head.
            if (once || System.out.checkError()) {
                return ExitCode.OK;
            }
            for (long wait = everyNanos; wait > 0; wait = next - System.nanoTime()) {
                topic.poll(Duration.ofNanos(wait), clients::add);
            }
        }
    }

    private static List<String> text(
            int clients, List<ClientRow> rows, TopView view, SkippedRecords skipped, Screen screen) {
        List<String> problems = new ArrayList<>();
        if (!skipped.text().isEmpty()) {
            problems.add(skipped.text());
        }
        if (clients == 0) {
            problems.addAll(TopicAccess.NO_PUSHES);
        }
        // Beside the rows: this line, the titles, and the names of hidden columns.
        int room = Math.max(0, screen.lines() - problems.size() - 3);
        List<ClientRow> shown = rows.subList(0, Math.min(room, rows.size()));
        List<String> lines = new ArrayList<>();
        lines.add(CLOCK.instant().truncatedTo(ChronoUnit.SECONDS) + "  " + Counted.of(clients, "client instance")
                + (shown.size() == clients ? "" : ", " + Counted.of(shown.size(), "row") + " shown"));
        lines.addAll(problems);
        if (!shown.isEmpty()) {
            lines.addAll(view.lines(shown, screen.columns()));
        }
        return lines;
    }

    private static void printJson(PrintWriter out, List<ClientRow> rows, TopView view) {
        String time = CLOCK.instant().toString();
        for (ClientRow row : rows) {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("time", time);
            json.putAll(view.json(row));
            out.println(Json.line(json));
        }
        out.flush();
    }
}
