/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.ClusterOptions;
import dev.clienttelemetry.cli.fleet.SetupStep;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.Wildcard;
import dev.clienttelemetry.cli.source.live.ClusterSource;
import dev.clienttelemetry.cli.terminal.Screen;
import dev.clienttelemetry.cli.terminal.TerminalTables;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.ClusterException;
import dev.clienttelemetry.core.subscription.ClusterSubscriptions;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** The options and the shared steps of the commands that read the fleet. */
final class FleetOptions {
    static final String PERMISSIONS =
            "Needs READ on the telemetry topic, DESCRIBE on groups, topics and transactional ids, and DESCRIBE_CONFIGS on topics.";

    private static final String COMMA = "\\s*,\\s*";
    private static final long PROGRESS_PERIOD_NANOS = 250_000_000;
    /**
     * A period so long that a command which needs only one sample takes no further samples while it replays the topic.
     */
    static final Duration ONE_SAMPLE = Duration.ofMinutes(1);

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private ClusterOptions cluster;

    @Option(
            names = "--topic",
            paramLabel = "NAME",
            defaultValue = FleetSettings.DEFAULT_TOPIC,
            description =
                    "The topic that the plugin writes to (client.telemetry.topic.name); ${DEFAULT-VALUE} by default.")
    private String topic;

    @Option(
            names = "--include-groups",
            paramLabel = "PATTERN",
            split = COMMA,
            splitSynopsisLabel = ",",
            description = "Monitor only these groups; * matches any text.")
    private List<String> includedGroups = new ArrayList<>();

    @Option(
            names = "--exclude-groups",
            paramLabel = "PATTERN",
            split = COMMA,
            splitSynopsisLabel = ",",
            description = "Ignore these groups and their clients.")
    private List<String> excludedGroups = new ArrayList<>();

    @Option(
            names = "--include-topics",
            paramLabel = "PATTERN",
            split = COMMA,
            splitSynopsisLabel = ",",
            description = "Monitor only these topics.")
    private List<String> includedTopics = new ArrayList<>();

    @Option(
            names = "--exclude-topics",
            paramLabel = "PATTERN",
            split = COMMA,
            splitSynopsisLabel = ",",
            description = "Ignore these topics, and groups that consume only these topics.")
    private List<String> excludedTopics = new ArrayList<>();

    private long progressNanos;

    FleetReader open(FleetSettings settings, Duration samplePeriod) throws ClusterException {
        Selection selection = selection();
        Clock clock = Clock.systemUTC();
        return new FleetReader(
                ClusterSource.open(cluster.connection(), topic, settings.window(), samplePeriod, selection, clock),
                settings.withTopic(topic),
                clock);
    }

    /** Returns the selected groups and topics, and prints a warning for each pattern that is probably a mistake. */
    Selection selection() {
        reviewPatterns("--include-groups", includedGroups);
        reviewPatterns("--exclude-groups", excludedGroups);
        reviewPatterns("--include-topics", includedTopics);
        reviewPatterns("--exclude-topics", excludedTopics);
        return new Selection(
                new Selection.Patterns(includedGroups, excludedGroups),
                new Selection.Patterns(includedTopics, excludedTopics));
    }

    private void reviewPatterns(String option, List<String> patterns) {
        PrintWriter err = spec.commandLine().getErr();
        for (String pattern : patterns) {
            if (Wildcard.hasUnsupportedSyntax(pattern)) {
                err.println("WARNING " + option + ": every character of '" + Quoted.text(pattern)
                        + "' except * is matched literally. Instead of a regular expression or quotes, use * for any"
                        + " text and commas between patterns, as in orders,tmp-*");
            }
        }
    }

    /** Returns the cluster's subscriptions, or none if they cannot be read, which needs an optional permission. */
    SubscriptionSet visibleSubscriptions() {
        try (ClusterSubscriptions subscriptions = cluster.open()) {
            return SubscriptionSet.EMPTY.with(subscriptions.read());
        } catch (ClusterException e) {
            return SubscriptionSet.EMPTY;
        }
    }

    String clusterName() {
        return cluster.name();
    }

    /** Reads the fleet once; see {@link #load}. */
    Snapshot read(FleetSettings settings) throws ClusterException, InterruptedException {
        try (FleetReader reader = open(settings, ONE_SAMPLE)) {
            return load(reader);
        }
    }

    /**
     * Replays the topic, and shows the progress if the output is a terminal.
     *
     * @throws ClusterException if the topic cannot be read and the Admin API shows no group either. The message gives
     *     the reason for each source
     */
    Snapshot load(FleetReader reader) throws ClusterException, InterruptedException {
        Snapshot snapshot;
        try (Screen screen = Screen.open(spec.commandLine().getOut())) {
            progressNanos = System.nanoTime();
            snapshot = reader.load((read, remaining) -> showProgress(screen, read, remaining));
            screen.progress("");
        }
        CoverageGap failure = snapshot.coverage().topic().failure();
        if (failure != null && snapshot.applications().isEmpty()) {
            List<String> lines = new ArrayList<>();
            snapshot.coverage().gaps().forEach(gap -> lines.add(gap.message()));
            if (failure.kind() != CoverageGap.Kind.UNAVAILABLE) {
                lines.addAll(missingStep(snapshot, Paragraph.WIDTH));
            }
            throw new ClusterException(String.join(System.lineSeparator(), lines), null);
        }
        return snapshot;
    }

    private void showProgress(Screen screen, long read, long remaining) {
        if (System.nanoTime() - progressNanos >= PROGRESS_PERIOD_NANOS) {
            progressNanos = System.nanoTime();
            screen.progress(
                    remaining == 0
                            ? "Waiting for the cluster"
                            : "Reading pushes: " + 100 * read / (read + remaining) + " % of " + (read + remaining));
        }
    }

    /** Returns the layout of tables for standard output. */
    TerminalTables tables(Snapshot snapshot) {
        try (Screen screen = Screen.open(spec.commandLine().getOut())) {
            return new TerminalTables(screen.columns(), snapshot.timeMs());
        }
    }

    /** Prints to standard error what could not be read. */
    void printNotes(Snapshot snapshot) {
        notes(snapshot, Paragraph.WIDTH).forEach(spec.commandLine().getErr()::println);
    }

    /** Returns lines that say what could not be read, and which step of the setup is missing. */
    static List<String> notes(Snapshot snapshot, int width) {
        List<String> lines = new ArrayList<>();
        snapshot.coverage().gaps().forEach(gap -> lines.addAll(Paragraph.lines("", gap.message(), width)));
        lines.addAll(missingStep(snapshot, width));
        return lines;
    }

    private static List<String> missingStep(Snapshot snapshot, int width) {
        SetupStep step = snapshot.coverage().missingStep();
        return step == null
                ? List.of()
                : Stream.concat(
                                Paragraph.lines("", step.message(), width).stream(),
                                step.command(snapshot.coverage().topicName())
                                        .indent(2)
                                        .lines())
                        .toList();
    }

    /** Prints one JSON object with the time, some lists, and what could not be read. */
    void printJson(Snapshot snapshot, Map<String, ? extends List<?>> lists) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("time", Instant.ofEpochMilli(snapshot.timeMs()));
        json.putAll(new TreeMap<>(lists));
        json.put(
                "not_checked",
                snapshot.coverage().gaps().stream().map(CoverageGap::message).toList());
        spec.commandLine().getOut().println(Json.line(json));
    }
}
