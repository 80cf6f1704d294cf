/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import dev.clienttelemetry.cli.fleet.HarmfulVersions;
import dev.clienttelemetry.cli.fleet.HarmfulVersions.Harm;
import dev.clienttelemetry.cli.fleet.SeenClients;
import dev.clienttelemetry.cli.fleet.SkippedRecords;
import dev.clienttelemetry.cli.terminal.Inventory;
import dev.clienttelemetry.cli.terminal.NumberText;
import dev.clienttelemetry.cli.terminal.TerminalText;
import dev.clienttelemetry.cli.terminal.TextTable;
import dev.clienttelemetry.core.subscription.ClusterException;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code client-metrics clients}. */
@Command(
        name = "clients",
        sortOptions = false,
        usageHelpAutoWidth = true,
        mixinStandardHelpOptions = true,
        description = {
            "List the client software of the cluster, from the topic that the plugin writes: how many instances of which"
                    + " software, version and principal, when they were seen, and which versions are known to be harmful.",
            "Needs READ on the topic, and no consumer group."
        })
final class ClientsCommand implements Callable<Integer> {
    private static final Clock CLOCK = Clock.systemUTC();
    /** No line is cut. */
    private static final int ANY_WIDTH = 10_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private TopicOptions topicOptions;

    @Option(
            names = "--last",
            paramLabel = "PERIOD",
            defaultValue = "1h",
            description =
                    "How far to read back, for example 90s, 30m or 6h; ${DEFAULT-VALUE} by default. The topic keeps"
                            + " records for 6 h by default.")
    private Duration last;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "${COMPLETION-CANDIDATES}; ${DEFAULT-VALUE} by default. JSON has one object a line.")
    private Format format;

    /** How the list is printed. */
    enum Format {
        TEXT,
        JSON,
        CSV;

        /** Returns the name as the option takes it. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public Integer call() throws ClusterException {
        SkippedRecords skipped = new SkippedRecords();
        SeenClients clients = new SeenClients(skipped, Duration.ZERO);
        try (TopicAccess access = cluster.openTopic(topicOptions.topic())) {
            access.read(skipped, CLOCK, topic -> {
                topic.seekBack(last);
                topic.readToEnd(clients::add);
                return ExitCode.OK;
            });
        }
        List<Inventory.Entry> entries = Inventory.of(clients.all(), CLOCK.millis(), HarmfulVersions.bundled())
                .entries();
        PrintWriter out = spec.commandLine().getOut();
        switch (format) {
            case TEXT -> {
                out.println(Counted.of(clients.all().size(), "client instance"));
                if (!entries.isEmpty()) {
                    text(entries, CLOCK.millis()).forEach(out::println);
                }
            }
            case JSON -> entries.forEach(entry -> out.println(Json.line(fields(entry))));
            case CSV -> {
                out.println("software_name,software_version,principal,instances,active,first_seen,last_seen,harms");
                entries.forEach(entry -> out.println(csv(entry)));
            }
            default -> throw new IllegalStateException();
        }
        if (!skipped.text().isEmpty()) {
            spec.commandLine().getErr().println(skipped.text());
        }
        return ExitCode.OK;
    }

    static List<String> text(List<Inventory.Entry> entries, long nowMs) {
        TextTable table = new TextTable()
                .text("SOFTWARE", 32)
                .text("VERSION", 32)
                .text("PRINCIPAL", 40)
                .number("INSTANCES")
                .number("ACTIVE")
                .number("FIRST SEEN")
                .number("LAST SEEN")
                .text("", 9);
        List<String> harms = new ArrayList<>();
        for (Inventory.Entry entry : entries) {
            table.row(List.of(
                    entry.software(),
                    entry.version(),
                    entry.principal(),
                    Integer.toString(entry.instances()),
                    Integer.toString(entry.active()),
                    ago(entry.firstMs(), nowMs),
                    ago(entry.lastMs(), nowMs),
                    entry.harms().isEmpty() ? "" : "! harmful"));
            entry.harms()
                    .forEach((harm, instances) -> harms.addAll(Paragraph.lines(
                            "! ",
                            entry.software() + " " + entry.version() + " of " + entry.principal() + ", "
                                    + Counted.of(instances, "instance") + ": " + harm.text() + ", see "
                                    + harm.reference())));
        }
        List<String> lines = new ArrayList<>(table.lines(ANY_WIDTH));
        lines.addAll(harms);
        return lines;
    }

    private static Map<String, Object> fields(Inventory.Entry entry) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("software_name", entry.software());
        fields.put("software_version", entry.version());
        fields.put("principal", entry.principal());
        fields.put("instances", entry.instances());
        fields.put("active", entry.active());
        fields.put("first_seen", time(entry.firstMs()));
        fields.put("last_seen", time(entry.lastMs()));
        List<Map<String, Object>> harms = new ArrayList<>();
        entry.harms().forEach((harm, instances) -> {
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("instances", instances);
            one.put("harm", harm.text());
            one.put("reference", harm.reference());
            harms.add(one);
        });
        fields.put("harms", harms);
        return fields;
    }

    static String csv(Inventory.Entry entry) {
        Map<String, Object> fields = fields(entry);
        fields.put(
                "harms",
                entry.harms().keySet().stream().map(ClientsCommand::harmText).collect(Collectors.joining("; ")));
        return fields.values().stream().map(ClientsCommand::cell).collect(Collectors.joining(","));
    }

    private static String harmText(Harm harm) {
        return harm.text() + " (" + harm.reference() + ")";
    }

    /** Returns a cell as RFC 4180 has it. A spreadsheet would run a text that begins like a formula. */
    private static String cell(Object value) {
        String text = TerminalText.of(value.toString());
        if (text.matches("[=+@-].*")) {
            text = "'" + text;
        }
        return text.matches("[^\",]*") ? text : '"' + text.replace("\"", "\"\"") + '"';
    }

    private static String ago(long epochMs, long nowMs) {
        return NumberText.age(Math.max(0, nowMs - epochMs) / 1000.0) + " ago";
    }

    private static String time(long epochMs) {
        return Instant.ofEpochMilli(epochMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
