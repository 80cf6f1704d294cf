/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.ExitCode;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.terminal.TerminalTables;
import dev.clienttelemetry.cli.terminal.TerminalText;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.NotPushingReason;
import dev.clienttelemetry.cli.view.SoftwareRow;
import dev.clienttelemetry.core.client.HarmfulVersions;
import dev.clienttelemetry.core.client.HarmfulVersions.Defect;
import dev.clienttelemetry.core.client.HarmfulVersions.Trigger;
import dev.clienttelemetry.core.client.Software;
import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.ClientAttribute;
import dev.clienttelemetry.core.subscription.ClusterException;
import dev.clienttelemetry.core.subscription.MatchSelector;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code client-metrics clients}. */
@Command(
        name = "clients",
        description = {
            "List the client software that uses the cluster: which applications run which version, which"
                    + " versions have known defects, and which software is connected but does not push metrics.",
            FleetOptions.PERMISSIONS
        })
public final class ClientsCommand implements Callable<Integer> {
    private static final int MAX_NAMES = 20;

    @Spec
    private CommandSpec spec;

    @Mixin
    private FleetOptions fleet;

    @Option(
            names = "--last",
            paramLabel = "PERIOD",
            defaultValue = "10m",
            description = "How far to read back, for example 30m or 6h; ${DEFAULT-VALUE} by default.")
    private Duration last;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "text (the default), json or csv.")
    private Format format;

    enum Format {
        TEXT,
        JSON,
        CSV
    }

    @Override
    public Integer call() throws ClusterException, InterruptedException {
        Snapshot snapshot = fleet.read(FleetSettings.of(last));
        FleetView view = new FleetView(snapshot, List.of());
        if (format == Format.JSON) {
            fleet.printJson(snapshot, Map.of("software", view.software()));
        } else {
            (format == Format.CSV
                            ? csv(view.software())
                            : text(view, fleet.tables(snapshot), fleet::visibleSubscriptions))
                    .forEach(spec.commandLine().getOut()::println);
            fleet.printNotes(snapshot);
        }
        return ExitCode.OK;
    }

    static List<String> text(FleetView view, TerminalTables tables, Supplier<SubscriptionSet> subscriptions) {
        List<String> lines = new ArrayList<>(tables.software(view.software()));
        lines.add("");
        for (SoftwareRow row : view.software()) {
            String software = row.softwareName() + " " + row.softwareVersion();
            for (Defect defect : row.defects()) {
                String kind = defect.kind().equals("*") ? "" : " (" + defect.kind() + ")";
                String users = row.applications().isEmpty()
                        ? ""
                        : " This version runs in " + TerminalTables.names(row.applications(), MAX_NAMES) + ".";
                lines.addAll(Paragraph.lines(
                        "! ",
                        software + kind + " " + defect.text() + "." + users + " See " + defect.reference(),
                        tables.width()));
            }
            if (row.notPushingReason() != null && row.hasName()) {
                lines.addAll(Paragraph.lines(
                        "- ",
                        software + " does not push. Likely reason: " + row.notPushingReason() + ".",
                        tables.width()));
            } else {
                lines.addAll(silentInstances(view, new Software(row.softwareName(), row.softwareVersion()), tables));
            }
        }
        for (NotPushingReason reason : NotPushingReason.values()) {
            List<Member> members = view.applications().stream()
                    .flatMap(row -> view.membersNotPushing(row, reason).stream())
                    .toList();
            if (!members.isEmpty() && view.snapshot().coverage().topic().failure() == null) {
                lines.addAll(Paragraph.lines("- ", notPushing(members, reason, subscriptions), tables.width()));
            }
        }
        if (view.snapshot().brokers().values().stream()
                .allMatch(broker -> broker.connections().isEmpty())) {
            lines.addAll(Paragraph.lines(
                    "- ",
                    "Software that does not push cannot be listed, because no broker has reported its connections.",
                    tables.width()));
        }
        return lines;
    }

    /** Names the members' applications and the likely reasons, beginning with a selector that excludes a member that has not pushed. */
    private static String notPushing(
            List<Member> members, NotPushingReason reason, Supplier<SubscriptionSet> subscriptions) {
        String names = TerminalTables.names(
                members.stream().map(Member::application).distinct().toList(), MAX_NAMES);
        if (reason == NotPushingReason.SILENT) {
            return "Applications with group members that have stopped pushing: " + names + ". Likely reason: "
                    + reason.text() + ".";
        }
        return "Applications with group members that do not push: " + names + ". Likely reason: "
                + excludingSelector(members, subscriptions.get())
                        .map(selector -> selector + ". Other reasons: ")
                        .orElse("")
                + reason.text() + ".";
    }

    /** Kafka does not say which software a member uses, so a subscription without this selector may still match it. */
    private static Optional<String> excludingSelector(List<Member> members, SubscriptionSet subscriptions) {
        Map<MatchSelector, List<String>> namesBySelector = new LinkedHashMap<>();
        subscriptions.subscriptions().forEach(subscription -> subscription.match().stream()
                .filter(selector -> selector.attribute() == ClientAttribute.CLIENT_ID)
                .forEach(selector -> namesBySelector
                        .computeIfAbsent(selector, absent -> new ArrayList<>())
                        .add(subscription.name())));
        for (Map.Entry<MatchSelector, List<String>> entry : namesBySelector.entrySet()) {
            MatchSelector selector = entry.getKey();
            for (Member member : members) {
                if (!selector.matches(member.clientId())) {
                    return Optional.of(Quoted.text(member.clientId()) + " does not match the client_id selector "
                            + Quoted.text(selector.regex()) + " of " + describe(entry.getValue(), subscriptions));
                }
            }
        }
        return Optional.empty();
    }

    /** Describes the subscriptions that have an excluding selector. */
    private static String describe(List<String> names, SubscriptionSet all) {
        return names.size() == all.subscriptions().size()
                ? "every subscription"
                : Quoted.text(String.join(", ", names))
                        + ", which matters only if no other subscription covers the client's software and version";
    }

    /**
     * Describes the defect that may explain why some instances of a version have stopped pushing while others still
     * push.
     */
    private static List<String> silentInstances(FleetView view, Software software, TerminalTables tables) {
        List<Defect> defects = HarmfulVersions.causedBy(Trigger.DISCONNECT, software);
        List<ApplicationId> silent = view.snapshot().instances().values().stream()
                .filter(instance -> instance.state() == Instance.State.SILENT
                        && instance.software().equals(software))
                .map(Instance::application)
                .distinct()
                .sorted()
                .toList();
        if (defects.isEmpty() || silent.isEmpty()) {
            return List.of();
        }
        return Paragraph.lines(
                "- ",
                software.name() + " " + software.version() + " has silent instances in "
                        + TerminalTables.names(silent, MAX_NAMES) + ". This version "
                        + defects.get(0).text() + ". See " + defects.get(0).reference(),
                tables.width());
    }

    static List<String> csv(List<SoftwareRow> rows) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "software_name,software_version,instances,active,connections,applications,first_seen,last_seen,not_pushing_reason,defects");
        for (SoftwareRow row : rows) {
            lines.add(Stream.of(
                            row.softwareName(),
                            row.softwareVersion(),
                            Integer.toString(row.instances()),
                            Integer.toString(row.active()),
                            Double.isNaN(row.connections()) ? "" : HumanFormat.exact(row.connections()),
                            row.applications().stream()
                                    .map(id -> id.name() + " (" + id.principal() + ")")
                                    .collect(Collectors.joining("; ")),
                            Objects.toString(row.firstSeen(), ""),
                            Objects.toString(row.lastSeen(), ""),
                            Objects.toString(row.notPushingReason(), ""),
                            row.defects().stream()
                                    .map(defect -> defect.text() + " (" + defect.reference() + ")")
                                    .collect(Collectors.joining("; ")))
                    .map(ClientsCommand::cell)
                    .collect(Collectors.joining(",")));
        }
        return lines;
    }

    /** Quotes a cell according to RFC 4180, and prevents a spreadsheet from evaluating it as a formula. */
    private static String cell(String value) {
        String text = TerminalText.of(value);
        if (text.matches("[=+@-].*")) {
            text = "'" + text;
        }
        return text.matches("[^\",;]*") ? text : '"' + text.replace("\"", "\"\"") + '"';
    }
}
