/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.evidence;

import dev.clienttelemetry.cli.finding.FindingBuilder;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Report;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives the doctor's checks access to one snapshot and the rule settings, and collects their reports. Not thread-safe.
 */
public final class Examination {
    private static final Comparator<FindingBuilder> WORST_FIRST =
            Comparator.comparing(FindingBuilder::severity).thenComparing(FindingBuilder::rule);

    private final Snapshot snapshot;
    private final RuleSettings settings;
    private final Map<ClientKind, List<Instance>> instances = new EnumMap<>(ClientKind.class);
    private final List<FindingBuilder> reports = new ArrayList<>();
    private final Set<String> suspects = new TreeSet<>();
    private final Map<String, RuntimeException> errors = new TreeMap<>();
    private @Nullable Map<String, List<Group>> activeGroups;

    public Examination(Snapshot snapshot, RuleSettings settings) {
        this.snapshot = snapshot;
        this.settings = settings;
    }

    public Snapshot snapshot() {
        return snapshot;
    }

    public RuleSettings settings() {
        return settings;
    }

    /** Returns the snapshot's client instances of one kind, including those that have stopped pushing. */
    public List<Instance> instances(ClientKind kind) {
        return instances.computeIfAbsent(kind, key -> snapshot.instances().values().stream()
                .filter(instance -> instance.is(kind))
                .toList());
    }

    /**
     * Returns the groups that consume a topic, excluding inactive groups and those that stopped consuming it long ago.
     */
    public List<Group> activeGroups(String topic) {
        if (activeGroups == null) {
            activeGroups = new HashMap<>();
            for (Group group : snapshot.groups().values()) {
                Set<String> topics = new HashSet<>(group.unknownTopics());
                group.partitions().stream()
                        .filter(each -> !each.retired())
                        .forEach(each -> topics.add(each.id().topic()));
                for (String name : group.inactive() ? Set.<String>of() : topics) {
                    activeGroups.computeIfAbsent(name, key -> new ArrayList<>()).add(group);
                }
            }
        }
        return activeGroups.getOrDefault(topic, List.of());
    }

    /** Returns the value of a threshold in a scope, in the threshold's own unit. */
    public double limit(Threshold threshold, Scope scope) {
        return settings.of(threshold, scope);
    }

    /** Returns the value of a threshold that is configured in seconds, converted to milliseconds. */
    public long limitMs(Threshold threshold, Scope scope) {
        return (long) (Limits.SECOND_MS * limit(threshold, scope));
    }

    /**
     * Runs one step for a subject. An exception is recorded in {@link #errors()}, and does not affect other subjects.
     */
    public void guard(String subject, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            errors.putIfAbsent(subject, e);
        }
    }

    /** Runs a step for each client, and isolates exceptions as {@link #guard} does. */
    public void guardEach(Collection<Instance> clients, Consumer<Instance> step) {
        clients.forEach(client -> guard(subject(client), () -> step.accept(client)));
    }

    /** Returns whether a rule is neither disabled nor silenced in a scope. */
    public boolean shows(Rule rule, Scope scope) {
        return settings.isOn(rule, scope) && !settings.silences(rule, scope);
    }

    /**
     * Starts a report. Reports with the same id are merged into one finding, which has the texts of the most severe
     * one.
     */
    public FindingBuilder report(Rule rule, Severity severity, String subject) {
        return report(new FindingBuilder(rule, severity, subject));
    }

    /** Adds a report that the caller has started, and returns it. */
    public FindingBuilder report(FindingBuilder report) {
        reports.add(report);
        return report;
    }

    /** Starts a report about a client, based on its pushed metrics. */
    public FindingBuilder report(Rule rule, Severity severity, Instance instance) {
        return report(rule, severity, subject(instance)).cause(instance).pushedBy(instance.application());
    }

    private static String subject(Instance instance) {
        // Unrelated applications share the same default client ids.
        String application = instance.application().name();
        return "client " + instance.clientId()
                + (instance.clientId().contains(application) ? "" : " of " + application);
    }

    /**
     * Returns whether an instance's claimed group id is accepted. Any client can push any group id, so for an existing
     * group the model must have attributed the instance to that group.
     */
    private boolean belongsToClaimedGroup(Instance instance) {
        Group group = snapshot.groups().get(instance.groupId());
        return group == null
                ? !snapshot.groupIds().contains(instance.groupId())
                : group.instanceIds().contains(instance.id());
    }

    /** Starts a report about an application, based on the pushed metrics of one of its instances. */
    public FindingBuilder reportApplication(Rule rule, Severity severity, Instance instance) {
        return report(rule, severity, "application " + instance.application().name())
                .cause(instance)
                .pushedBy(instance.application());
    }

    /**
     * Returns the report of the impact on a group, if it has at least the given severity and a rule other than
     * {@code except}.
     */
    public Optional<FindingBuilder> impactReport(String groupId, Severity least, Rule except) {
        return reports.stream()
                .filter(each -> each.isImpact()
                        && each.severity().isAtLeast(least)
                        && each.rule() != except
                        && groupId.equals(each.scope().group()))
                .findFirst();
    }

    /** Requests further samples of a group, because this snapshot is not enough to judge it. */
    public void suspect(Group group) {
        suspects.add(group.id());
    }

    /** Returns the ids of the groups for which further samples were requested. */
    public Set<String> suspects() {
        return Collections.unmodifiableSet(suspects);
    }

    /** Returns the internal errors by subject. */
    public Map<String, RuntimeException> errors() {
        return Collections.unmodifiableMap(errors);
    }

    /** Returns one report for each id, without those that the rules file hides. */
    public List<Report> reports() {
        reports.forEach(report -> report.addPushedGroups(this::belongsToClaimedGroup));
        Map<String, FindingBuilder> merged = new LinkedHashMap<>();
        reports.stream()
                .filter(this::isShown)
                .sorted(WORST_FIRST)
                .forEach(report -> merged.merge(report.id(), report, FindingBuilder::absorb));
        return merged.values().stream().map(FindingBuilder::build).toList();
    }

    private boolean isShown(FindingBuilder report) {
        boolean cannotBeDisabled = report.isImpact() && report.severity() != Severity.ADVICE;
        boolean enabled = cannotBeDisabled || settings.isOn(report.rule(), report.scope());
        return enabled && !settings.silences(report.rule(), report.scope());
    }
}
