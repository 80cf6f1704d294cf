/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.ExitCode;
import dev.clienttelemetry.cli.command.option.InstanceIdText;
import dev.clienttelemetry.cli.command.option.OutputOptions;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.fleet.Application;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.MetricValue;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.terminal.TerminalTables;
import dev.clienttelemetry.cli.terminal.TerminalText;
import dev.clienttelemetry.cli.view.ApplicationRow;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.GroupRow;
import dev.clienttelemetry.cli.view.InstanceRow;
import dev.clienttelemetry.cli.view.Json;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.subscription.ClusterException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code client-metrics show}. */
@Command(
        name = "show",
        description = {
            "Show an application or group with its findings, instances and lag by partition, or one instance with all its metrics.",
            FleetOptions.PERMISSIONS
        })
public final class ShowCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "NAME",
            description =
                    "An application, a group id, a client id, or a client instance id: its first six characters as top"
                            + " shows them, or in full as Base64, hexadecimal digits or a UUID.")
    private String name;

    @Mixin
    private FleetOptions fleet;

    @Mixin
    private RulesOptions rules;

    @Mixin
    private OutputOptions output;

    /** Everything that the command shows for a name. */
    private record Details(
            List<ApplicationRow> applications,
            List<Finding> findings,
            List<InstanceRow> instances,
            List<GroupRow> groups,
            List<MetricValue> metrics) {}

    @Override
    public Integer call() throws ClusterException, InterruptedException {
        Doctor doctor = new Doctor(rules.settings());
        String idPrefix = InstanceIdText.parse(name).map(Uuid::toString).orElse(name);
        BiPredicate<String, String> isNamed = (instanceId, clientId) -> clientId.equals(name)
                || (idPrefix.length() >= TerminalTables.SHORT_ID_LENGTH && instanceId.startsWith(idPrefix));
        FleetSettings settings = FleetSettings.of(FleetSettings.DEFAULT_WINDOW)
                .keepingMetrics(record -> isNamed.test(record.key(), record.label(Label.CLIENT_ID)));
        Snapshot snapshot;
        Diagnosis diagnosis;
        try (FleetReader reader = fleet.open(settings, FleetOptions.ONE_SAMPLE)) {
            ExaminationLoop loop = new ExaminationLoop(doctor).follow(reader.history());
            snapshot = fleet.load(reader);
            diagnosis = loop.examine(snapshot);
            snapshot = loop.withFeedback(snapshot);
        }
        FleetView view = new FleetView(snapshot, diagnosis.findings());
        Details details = applicationOrGroup(view).orElseGet(() -> instances(view, isNamed));
        if (details.instances().isEmpty() && details.groups().isEmpty()) {
            spec.commandLine()
                    .getErr()
                    .println("There is no application, group or client '" + TerminalText.of(name)
                            + "'. client-metrics top lists them.");
            fleet.printNotes(snapshot);
            return ExitCode.DIFFERENT_OR_INVALID;
        }
        if (output.inJson()) {
            fleet.printJson(
                    snapshot,
                    Map.of(
                            "applications",
                            details.applications(),
                            "findings",
                            details.findings(),
                            "instances",
                            details.instances(),
                            "groups",
                            details.groups(),
                            "metrics",
                            details.metrics()));
        } else {
            spec.commandLine().getOut().println(text(details, fleet.tables(snapshot)));
            if (details.groups().stream()
                    .anyMatch(group -> diagnosis.suspectGroups().contains(group.groupId()))) {
                spec.commandLine().getOut().println("One sample does not show the trend. Run doctor to see it.");
            }
            fleet.printNotes(snapshot);
        }
        return ExitCode.OK;
    }

    /** Returns both the applications and the group that have the name, because they are usually the same thing. */
    private Optional<Details> applicationOrGroup(FleetView view) {
        List<ApplicationRow> applications = new ArrayList<>();
        Set<Finding> findings = new LinkedHashSet<>();
        Set<InstanceRow> instances = new LinkedHashSet<>();
        Set<GroupRow> groups = new LinkedHashSet<>();
        for (Application application : view.snapshot().applications().values()) {
            if (application.id().name().equals(name)) {
                applications.add(view.application(application));
                findings.addAll(view.findings(application));
                instances.addAll(view.instances(application));
                application.groups().forEach(group -> groups.add(view.group(group)));
            }
        }
        Group group = view.snapshot().groups().get(name);
        if (group != null) {
            findings.addAll(view.findings(group));
            instances.addAll(view.instances(group));
            groups.add(view.group(group));
        }
        return applications.isEmpty() && group == null
                ? Optional.empty()
                : Optional.of(new Details(
                        applications, List.copyOf(findings), List.copyOf(instances), List.copyOf(groups), List.of()));
    }

    /** Returns the instances that have the name. If some of them are active, it returns only those. */
    private Details instances(FleetView view, BiPredicate<String, String> isNamed) {
        List<Instance> named = view.snapshot().instances().values().stream()
                .filter(each -> isNamed.test(each.id(), each.clientId()))
                .toList();
        List<Instance> active = named.stream().filter(Instance::isActive).toList();
        List<Instance> shown = active.isEmpty() ? named : active;
        List<InstanceRow> rows = Stream.concat(
                        shown.stream().map(view::instance),
                        view.instances().stream()
                                .filter(row -> row.clientInstanceId() == null
                                        && row.clientId().equals(name)))
                .toList();
        return new Details(
                List.of(),
                shown.stream()
                        .flatMap(instance -> view.findings(instance).stream())
                        .distinct()
                        .toList(),
                rows,
                List.of(),
                shown.size() == 1 ? shown.get(0).metrics() : List.of());
    }

    private static String text(Details details, TerminalTables tables) {
        List<List<String>> sections = new ArrayList<>();
        sections.add(tables.applications(details.applications()));
        if (!details.metrics().isEmpty()) {
            sections.add(labels(details.instances().get(0)));
        }
        details.findings().forEach(finding -> sections.add(DoctorReport.describe(finding, tables.width())));
        sections.add(tables.instances(details.instances()));
        for (GroupRow group : details.groups()) {
            String title = "Group " + TerminalText.of(group.groupId()) + ": " + group.type() + ", " + group.state()
                    + ", " + HumanFormat.count(group.members(), "member") + (group.retired() ? ", retired" : "");
            sections.add(Stream.concat(Stream.of(title), tables.partitions(group.partitions()).stream())
                    .toList());
        }
        sections.add(tables.metrics(details.metrics()));
        return sections.stream()
                .filter(lines -> !lines.isEmpty())
                .map(lines -> String.join(System.lineSeparator(), lines))
                .collect(Collectors.joining(System.lineSeparator().repeat(2)));
    }

    /** Lists the text fields of a row under their JSON names. */
    private static List<String> labels(InstanceRow row) {
        return Json.mapper().valueToTree(row).properties().stream()
                .filter(field -> field.getValue().isTextual()
                        && !field.getValue().asText().isEmpty())
                .map(field -> String.format(
                        "%-24s %s",
                        field.getKey(), TerminalText.of(field.getValue().asText())))
                .toList();
    }
}
