/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import dev.clienttelemetry.cli.doctor.Examination;
import dev.clienttelemetry.cli.doctor.Observations;
import dev.clienttelemetry.cli.doctor.Rule;
import dev.clienttelemetry.cli.doctor.RuleSettings;
import dev.clienttelemetry.cli.doctor.Rules;
import dev.clienttelemetry.cli.doctor.Threshold;
import dev.clienttelemetry.cli.fleet.SkippedRecords;
import dev.clienttelemetry.cli.fleet.TelemetryTopic;
import dev.clienttelemetry.core.message.Causes;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.ClusterException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code client-metrics doctor}. */
@Command(
        name = "doctor",
        sortOptions = false,
        usageHelpAutoWidth = true,
        mixinStandardHelpOptions = true,
        description = {
            "Say what is wrong with the clients of the cluster, by which evidence, and which setting to change.",
            "Reads three push intervals back in the topic that the plugin writes, so that each client has three pushes."
                    + " Needs READ on the topic, and no consumer group."
        },
        footer = {
            "",
            "Exit code: 0 nothing was found; 1 findings; 2 wrong arguments; 3 the topic cannot be read, or has no push."
        })
final class DoctorCommand implements Callable<Integer> {
    private static final Clock CLOCK = Clock.systemUTC();
    private static final int INTERVALS = 3;
    private static final Duration POLL = Duration.ofMillis(250);

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private TopicOptions topicOptions;

    @Option(
            names = "--last",
            paramLabel = "PERIOD",
            description =
                    "How far to read back, for example 10m or 1h; three push intervals by default. A longer period"
                            + " shows what is rare, such as rebalances.")
    private Duration last;

    @Option(
            names = "--for",
            paramLabel = "PERIOD",
            defaultValue = "30s",
            description = "How long to wait at most if a client has fewer than three pushes in the topic;"
                    + " ${DEFAULT-VALUE} by default.")
    private Duration patience;

    @Option(
            names = "--rules",
            paramLabel = "FILE",
            description = "A YAML file with thresholds, and with the rules that are off: a map 'rules' from a rule to"
                    + " 'off' or to a map from its thresholds to numbers.")
    private Path rulesFile;

    @Option(names = "--list", description = "List the rules, and end.")
    private boolean list;

    @Option(
            names = "--explain",
            paramLabel = "RULE",
            description = "Say what a rule reads, its thresholds and why they are so, and what to set, and end.")
    private String explained;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() throws ClusterException {
        PrintWriter out = spec.commandLine().getOut();
        if (list) {
            Rules.all().forEach(rule -> out.printf("%-26s %s%n", rule.name(), rule.title()));
            return ExitCode.OK;
        }
        if (explained != null) {
            explain(out);
            return ExitCode.OK;
        }
        RuleSettings settings = settings();
        SkippedRecords skipped = new SkippedRecords();
        try (TopicAccess access = cluster.openTopic(topicOptions.topic())) {
            return access.read(skipped, CLOCK, topic -> examine(topic, settings, skipped));
        }
    }

    private void explain(PrintWriter out) {
        Rule rule;
        try {
            rule = Rules.named(explained);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--explain: " + e.getMessage(), e);
        }
        out.println(rule.name() + ": " + rule.title() + ".");
        out.println();
        out.println("Reads:");
        if (rule.metrics().isEmpty()) {
            out.println("  the labels of the client");
        }
        rule.metrics().forEach(metric -> out.println("  " + metric));
        if (!rule.thresholds().isEmpty()) {
            out.println();
            out.println("Thresholds:");
        }
        for (Threshold threshold : rule.thresholds()) {
            out.printf("  %s: %s (%s)%n", threshold.key(), number(threshold.value()), threshold.unit());
            Paragraph.lines("    ", threshold.reason()).forEach(out::println);
        }
        out.println();
        Paragraph.lines("To do: ", rule.remedy()).forEach(out::println);
    }

    private static String number(double value) {
        return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
    }

    private RuleSettings settings() {
        if (rulesFile == null) {
            return RuleSettings.defaults();
        }
        try {
            return RuleSettings.parse(Files.readString(rulesFile));
        } catch (IOException e) {
            throw new SettingsException(
                    "cannot read --rules " + Quoted.text(rulesFile.toString()) + ": " + Causes.text(e));
        } catch (IllegalArgumentException e) {
            throw new SettingsException("--rules " + Quoted.text(rulesFile.toString()) + ": " + e.getMessage());
        }
    }

    private int examine(TelemetryTopic topic, RuleSettings settings, SkippedRecords skipped) {
        Observations observations = new Observations(skipped, last == null ? Duration.ZERO : last);
        if (last == null) {
            topic.seekBackIntervals(INTERVALS);
        } else {
            topic.seekBack(last);
        }
        topic.readToEnd(observations::add);
        awaitMissing(topic, observations);
        PrintWriter err = spec.commandLine().getErr();
        if (observations.clients().isEmpty()) {
            if (!skipped.text().isEmpty()) {
                err.println(skipped.text());
            }
            TopicAccess.NO_PUSHES.forEach(err::println);
            return ExitCode.UNREACHABLE;
        }
        observations.readUntil(CLOCK.millis());
        Examination examination = Examination.of(observations, settings);
        DoctorReport report = new DoctorReport(observations, examination, skipped);
        PrintWriter out = spec.commandLine().getOut();
        if (output.inJson()) {
            out.println(Json.indented(report.json()));
        } else {
            report.lines().forEach(out::println);
        }
        out.flush();
        return examination.findings().isEmpty() ? ExitCode.OK : ExitCode.DIFFERENT_OR_INVALID;
    }

    private void awaitMissing(TelemetryTopic topic, Observations observations) {
        long until = CLOCK.millis() + patience.toMillis();
        boolean announced = false;
        while (CLOCK.millis() < until && observations.isWaitingOfUse(CLOCK.millis(), until)) {
            if (!announced) {
                spec.commandLine()
                        .getErr()
                        .println("Waiting up to " + patience.toSeconds() + " s for more pushes, because "
                                + (observations.clients().isEmpty()
                                        ? "there are none."
                                        : "some clients have fewer than three."));
                announced = true;
            }
            topic.poll(POLL, observations::add);
        }
    }
}
