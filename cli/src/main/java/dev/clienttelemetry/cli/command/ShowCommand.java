/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import dev.clienttelemetry.cli.doctor.Finding;
import dev.clienttelemetry.cli.doctor.Observations;
import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.ClientLabels;
import dev.clienttelemetry.cli.fleet.SkippedRecords;
import dev.clienttelemetry.cli.fleet.TelemetryTopic;
import dev.clienttelemetry.cli.terminal.MetricValues;
import dev.clienttelemetry.cli.terminal.MetricValues.Metric;
import dev.clienttelemetry.cli.terminal.NumberText;
import dev.clienttelemetry.cli.terminal.TerminalText;
import dev.clienttelemetry.cli.terminal.TextTable;
import dev.clienttelemetry.core.subscription.ClusterException;
import dev.clienttelemetry.otlp.Label;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.common.Uuid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code client-metrics show}. */
@Command(
        name = "show",
        sortOptions = false,
        usageHelpAutoWidth = true,
        mixinStandardHelpOptions = true,
        description = {
            "Show everything about one client, from the topic that the plugin writes: its labels, what is wrong with it, and"
                    + " each metric's latest value and rate.",
            "Needs READ on the topic, and no consumer group."
        })
final class ShowCommand implements Callable<Integer> {
    private static final Clock CLOCK = Clock.systemUTC();
    private static final int INTERVALS = 3;
    private static final int MAX_LISTED = 20;
    /** No line is cut. */
    private static final int ANY_WIDTH = 10_000;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "ID",
            description = "A client instance id: 22 characters as Kafka writes it, standard Base64 (librdkafka), 32"
                    + " hexadecimal digits (franz-go) or a UUID. Or a client id that only one instance has.")
    private String id;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private TopicOptions topicOptions;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() throws ClusterException {
        SkippedRecords skipped = new SkippedRecords();
        try (TopicAccess access = cluster.openTopic(topicOptions.topic())) {
            return access.read(skipped, CLOCK, topic -> show(topic, skipped));
        }
    }

    private int show(TelemetryTopic topic, SkippedRecords skipped) {
        // All clients, because some rules compare them.
        Observations observations = new Observations(skipped, Duration.ZERO);
        topic.seekBackIntervals(INTERVALS);
        topic.readToEnd(observations::add);
        observations.readUntil(CLOCK.millis());
        List<ClientHistory> found = named(observations.clients());
        if (found.size() != 1) {
            printCandidates(found);
            return ExitCode.DIFFERENT_OR_INVALID;
        }
        ClientHistory client = found.get(0);
        String instanceId = client.labels().get(Label.CLIENT_INSTANCE_ID);
        MetricValues metrics = new MetricValues();
        topic.seekBackIntervals(INTERVALS);
        topic.readToEnd(record -> {
            if (record.key().equals(instanceId)) {
                metrics.add(record);
            }
        });
        List<Finding> findings = List.of();
        PrintWriter out = spec.commandLine().getOut();
        if (output.inJson()) {
            out.println(Json.line(json(client, findings, metrics.all())));
        } else {
            print(out, client, findings, metrics.all());
        }
        return ExitCode.OK;
    }

    /**
     * Returns the instance with the id; else the instances with the client id, only the active ones if there are any.
     */
    private List<ClientHistory> named(Collection<ClientHistory> clients) {
        String instanceId = InstanceIdText.parse(id).map(Uuid::toString).orElse("");
        List<ClientHistory> byInstance = with(clients, Label.CLIENT_INSTANCE_ID, instanceId);
        if (!byInstance.isEmpty()) {
            return byInstance;
        }
        List<ClientHistory> byClientId = with(clients, Label.CLIENT_ID, ClientLabels.cut(id));
        List<ClientHistory> active = byClientId.stream()
                .filter(client -> client.isActive(CLOCK.millis()))
                .toList();
        return active.isEmpty() ? byClientId : active;
    }

    private static List<ClientHistory> with(Collection<ClientHistory> clients, Label label, String value) {
        return clients.stream()
                .filter(client -> client.labels().get(label).equals(value))
                .toList();
    }

    private void printCandidates(List<ClientHistory> found) {
        PrintWriter err = spec.commandLine().getErr();
        String quoted = "'" + TerminalText.of(id) + "'";
        if (found.isEmpty()) {
            err.println("No client with the client instance id or client id " + quoted + " pushed within the last "
                    + INTERVALS + " push intervals. client-metrics top lists the clients.");
            return;
        }
        err.println(found.size() + " client instances have the client id " + quoted + ". Name one of them:");
        for (ClientHistory one : found.subList(0, Math.min(MAX_LISTED, found.size()))) {
            err.println("    " + one.labels().get(Label.CLIENT_INSTANCE_ID) + "  " + one.kind() + "  "
                    + TerminalText.of(one.labels().get(Label.CLIENT_SOURCE_ADDRESS)));
        }
        if (found.size() > MAX_LISTED) {
            err.println("    and " + (found.size() - MAX_LISTED) + " more");
        }
    }

    private static void print(PrintWriter out, ClientHistory client, List<Finding> findings, List<Metric> metrics) {
        facts(client)
                .forEach((name, value) ->
                        out.println(name + " ".repeat(Math.max(1, 26 - name.length())) + TerminalText.of(value)));
        for (Finding finding : findings) {
            Paragraph.lines("! ", finding.rule() + ": " + finding.title() + ": " + finding.evidence())
                    .forEach(out::println);
            Paragraph.lines("  To do: ", finding.remedy()).forEach(out::println);
        }
        out.println();
        TextTable table = new TextTable().number("VALUE").number("PER SECOND").text("METRIC", ANY_WIDTH);
        for (Metric metric : metrics) {
            table.row(List.of(
                    NumberText.exact(metric.value()),
                    NumberText.of(metric.rate()),
                    metric.name() + (metric.attributes().isEmpty() ? "" : " " + metric.attributes())));
        }
        table.lines(ANY_WIDTH).forEach(out::println);
    }

    private static Map<String, String> facts(ClientHistory client) {
        Map<String, String> facts = new LinkedHashMap<>();
        for (Label label : Label.values()) {
            if (!client.labels().get(label).isEmpty()) {
                facts.put(label.key(), client.labels().get(label));
            }
        }
        facts.put("kind", client.kind().toString());
        if (!client.groupId().isEmpty()) {
            facts.put("group_id", client.groupId());
        }
        if (client.pushIntervalMs() > 0) {
            facts.put("push_interval_ms", Integer.toString(client.pushIntervalMs()));
        }
        facts.put("first_seen", Instant.ofEpochMilli(client.firstMs()).toString());
        facts.put("last_seen", Instant.ofEpochMilli(client.lastMs()).toString());
        facts.put("ended", Boolean.toString(client.ended()));
        return facts;
    }

    private static Map<String, Object> json(ClientHistory client, List<Finding> findings, List<Metric> metrics) {
        Map<String, Object> json = new LinkedHashMap<>(facts(client));
        json.put("ended", client.ended());
        json.computeIfPresent("push_interval_ms", (key, value) -> client.pushIntervalMs());
        json.put("findings", findings);
        List<Map<String, Object>> values = new ArrayList<>();
        for (Metric metric : metrics) {
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("name", metric.name());
            one.put("attributes", metric.attributes());
            one.put("value", Double.isFinite(metric.value()) ? metric.value() : null);
            one.put("rate", Double.isFinite(metric.rate()) ? metric.rate() : null);
            values.add(one);
        }
        json.put("metrics", values);
        return json;
    }
}
