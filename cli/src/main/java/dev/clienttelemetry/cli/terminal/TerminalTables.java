/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.MetricValue;
import dev.clienttelemetry.cli.view.ApplicationRow;
import dev.clienttelemetry.cli.view.ClientRow;
import dev.clienttelemetry.cli.view.GroupRow.PartitionRow;
import dev.clienttelemetry.cli.view.InstanceRow;
import dev.clienttelemetry.cli.view.SoftwareRow;
import dev.clienttelemetry.cli.view.TopicRow;
import dev.clienttelemetry.cli.view.TopicRow.Flow;
import dev.clienttelemetry.cli.view.TrafficRow;
import dev.clienttelemetry.core.label.ApplicationId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Formats the tables of the commands. All lines are safe on a terminal.
 *
 * @param width the available columns
 * @param nowMs the time from which ages are counted, in milliseconds since the epoch
 */
public record TerminalTables(int width, long nowMs) {
    /** The length to which tables shorten a client instance id. */
    public static final int SHORT_ID_LENGTH = 6;

    private static final Pattern UUID_TEXT =
            Pattern.compile("(\\p{XDigit}{4})\\p{XDigit}{4}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    public List<String> applications(List<ApplicationRow> rows) {
        Map<String, Long> uses =
                rows.stream().collect(Collectors.groupingBy(ApplicationRow::application, Collectors.counting()));
        TextTable<ApplicationRow> table = new TextTable<ApplicationRow>()
                .name(
                        "APPLICATION",
                        row -> uses.getOrDefault(row.application(), 0L) > 1
                                ? row.application() + " " + row.principal()
                                : row.application())
                .name("PRINCIPAL", ApplicationRow::principal)
                .right(
                        "INST",
                        row -> row.instances() + (row.membersNotPushing() == 0 ? "" : "+" + row.membersNotPushing()))
                .number("WRITE/S", row -> row.load().produced())
                .number("READ/S", row -> row.load().consumed());
        return withLoad(table).lines(rows, width);
    }

    public List<String> instances(List<InstanceRow> rows) {
        TextTable<InstanceRow> table = new TextTable<InstanceRow>()
                .name("CLIENT", TerminalTables::clientName)
                .whole(
                        "ID",
                        row -> row.clientInstanceId() == null
                                ? "no push"
                                : row.clientInstanceId().substring(0, SHORT_ID_LENGTH))
                .whole(
                        "STATE",
                        row -> row.clientInstanceId() == null || row.state().equals("active") ? "" : row.state())
                .name("HOST", InstanceRow::clientSourceAddress)
                .whole("KIND", InstanceRow::kind)
                .name("VERSION", InstanceRow::clientSoftwareVersion)
                .number(
                        "REC/S",
                        row -> Load.sum(row.load().produced(), row.load().consumed()));
        return withLoad(table).lines(rows, width);
    }

    /** Shortens UUIDs, and adds the application to an id such as {@code producer-1}. */
    private static String clientName(InstanceRow row) {
        String id = UUID_TEXT.matcher(row.clientId()).replaceAll("$1");
        return id.contains(row.application()) ? id : row.application() + "/" + id;
    }

    private <T extends ClientRow> TextTable<T> withLoad(TextTable<T> table) {
        return table.number("BYTES/S", row -> row.load().bytes())
                .number("LAG", row -> row.load().lag())
                .seconds("BEHIND", row -> row.load().lagSeconds())
                .number("ERR/S", row -> row.load().errors())
                .number("RETRY/S", row -> row.load().retries())
                .number("LAT MS", row -> row.load().latencyMs())
                .number("THR MS", row -> row.load().throttleMs())
                .seconds("AGE", row -> age(row.lastPush()))
                .whole("FINDING", TerminalTables::worstFinding)
                .hideFirst(
                        "PRINCIPAL",
                        "THR MS",
                        "RETRY/S",
                        "VERSION",
                        "BYTES/S",
                        "KIND",
                        "AGE",
                        "LAT MS",
                        "HOST",
                        "ERR/S",
                        "BEHIND",
                        "STATE");
    }

    private static String worstFinding(ClientRow row) {
        Severity severity = row.severity();
        if (severity == null) {
            return "";
        }
        int more = row.findings().size() - 1;
        String mark =
                switch (severity) {
                    case CRITICAL -> "!! ";
                    case WARNING -> "!  ";
                    case ADVICE -> "   ";
                };
        return mark + row.findings().get(0) + (more == 0 ? "" : " +" + more);
    }

    public List<String> partitions(List<PartitionRow> rows) {
        return new TextTable<PartitionRow>()
                .name("PARTITION", row -> row.topic() + "-" + row.partition())
                .right("COMMITTED", row -> HumanFormat.exact(row.committedOffset()))
                .right("END", row -> HumanFormat.exact(row.endOffset()))
                .right("LAG", row -> HumanFormat.exact(row.lag()))
                .seconds("BEHIND", PartitionRow::lagSeconds)
                .name("CLIENT", row -> row.retired() ? "(retired)" : row.clientId())
                .name("HOST", PartitionRow::host)
                .hideFirst("END", "HOST")
                .lines(rows, width);
    }

    /** Returns a line for each topic, followed by one for each of its producers and consumers. */
    public List<String> topics(List<TopicRow> topics) {
        record Line(String name, Flow flow) {}
        List<Line> lines = new ArrayList<>();
        NavigableMap<Integer, String> notes = new TreeMap<>();
        for (TopicRow topic : topics) {
            lines.add(new Line(topic.topic(), withoutApplication(topic.recordsPerSecond())));
            topic.producers().forEach(flow -> lines.add(new Line("  written by " + flow.application(), flow)));
            topic.unreportedNote().ifPresent(note -> notes.put(lines.size(), "  " + note));
            topic.activeConsumers().forEach(flow -> lines.add(new Line("  read by    " + flow.application(), flow)));
            int inactive = topic.consumers().size() - topic.activeConsumers().size();
            if (inactive > 0) {
                lines.add(new Line("  inactive groups: " + inactive, withoutApplication(Double.NaN)));
            }
        }
        List<String> table = new ArrayList<>(new TextTable<Line>()
                .name("TOPIC", Line::name)
                .name("PRINCIPAL", line -> line.flow().principal())
                .name("GROUP", line -> line.flow().groupId())
                .number("REC/S", line -> line.flow().recordsPerSecond())
                .number("BYTES/S", line -> line.flow().bytesPerSecond())
                .number("LAG", line -> line.flow().lag())
                .seconds("BEHIND", line -> line.flow().lagSeconds())
                .hideFirst("PRINCIPAL", "BYTES/S")
                .lines(lines, width));
        // A note spans the columns, so that it does not widen the first one. The heading takes one line.
        notes.descendingMap()
                .forEach((row, note) -> table.add(row + 1, note.substring(0, Math.min(note.length(), width))));
        return table;
    }

    private static Flow withoutApplication(double recordsPerSecond) {
        return new Flow("", "", "", recordsPerSecond, Double.NaN, Double.NaN, Double.NaN, false);
    }

    public List<String> traffic(List<TrafficRow> rows) {
        return new TextTable<TrafficRow>()
                .name("APPLICATION", trafficNames(rows))
                .number("PRODUCED B/S", TrafficRow::producedBytesPerSecond)
                .number("CONSUMED B/S", TrafficRow::consumedBytesPerSecond)
                .right(
                        "NO ZONE B/S",
                        row -> row.unknownZoneBytesPerSecond() > 0
                                ? HumanFormat.compact(row.unknownZoneBytesPerSecond())
                                : "-")
                .right(
                        "CROSS-ZONE",
                        row -> Double.isNaN(row.crossZoneShare()) ? "-" : HumanFormat.percent(row.crossZoneShare()))
                .number("GB/DAY", TrafficRow::crossZoneGbPerDay)
                .number("COST/MONTH", TrafficRow::costPerMonth)
                .whole("REASON", row -> Objects.toString(row.reason(), ""))
                .hideFirst("REASON", "NO ZONE B/S")
                .lines(rows, width);
    }

    /** Returns the name of each row, with the principal if several rows have that name. The text is not escaped. */
    public static Function<TrafficRow, String> trafficNames(List<TrafficRow> rows) {
        Map<String, Long> uses =
                rows.stream().collect(Collectors.groupingBy(TrafficRow::application, Collectors.counting()));
        return row -> row.application() + (uses.getOrDefault(row.application(), 0L) > 1 ? " " + row.principal() : "");
    }

    public List<String> software(List<SoftwareRow> rows) {
        return new TextTable<SoftwareRow>()
                .name("SOFTWARE", SoftwareRow::softwareName)
                .name("VERSION", SoftwareRow::softwareVersion)
                .number("ACTIVE", SoftwareRow::active)
                .number("SEEN", SoftwareRow::instances)
                .number("CONNECTIONS", SoftwareRow::connections)
                .seconds("AGE", row -> age(row.lastSeen()))
                .name("APPLICATIONS", row -> names(row.applications(), 2))
                .whole("NOTE", row -> ((row.defects().isEmpty() ? "" : "harmful, ")
                                + (row.notPushingReason() == null ? "" : "not pushing"))
                        .replaceFirst(", $", ""))
                .hideFirst("AGE", "SEEN", "APPLICATIONS", "CONNECTIONS")
                .lines(rows, width);
    }

    /** Returns the first names, and the number of the others. The text is not escaped. */
    public static String names(List<ApplicationId> applications, int limit) {
        List<String> names =
                applications.stream().map(ApplicationId::name).distinct().toList();
        return String.join(", ", names.subList(0, Math.min(limit, names.size())))
                + (names.size() > limit ? " +" + (names.size() - limit) : "");
    }

    public List<String> metrics(List<MetricValue> rows) {
        return new TextTable<MetricValue>()
                .right("VALUE", row -> HumanFormat.exact(row.value()))
                .number("PER SECOND", MetricValue::rate)
                .whole("METRIC", row -> row.name() + (row.attributes().isEmpty() ? "" : " " + row.attributes()))
                .lines(rows, width);
    }

    private double age(@Nullable Instant time) {
        return time == null ? Double.NaN : Math.max(0, nowMs - time.toEpochMilli()) / 1000.0;
    }
}
