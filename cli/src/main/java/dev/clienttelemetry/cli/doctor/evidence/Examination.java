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

/** Collects the reports about one snapshot. For one thread. */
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

    public List<Instance> instances(ClientKind kind) {
        return instances.computeIfAbsent(kind, key -> snapshot.instances().values().stream()
                .filter(instance -> instance.is(kind))
                .toList());
    }

    /** Returns the groups that read a topic, without dead groups and those that stopped reading it long ago. */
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

    public double limit(Threshold threshold, Scope scope) {
        return settings.of(threshold, scope);
    }

    /** Returns a threshold that is given in seconds. */
    public long limitMs(Threshold threshold, Scope scope) {
        return (long) (Limits.SECOND_MS * limit(threshold, scope));
    }

    /** Examines one subject. An internal error costs only this subject. */
    public void guard(String subject, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            errors.putIfAbsent(subject, e);
        }
    }

    /** Examines clients one by one, as {@link #guard} does. */
    public void guardEach(Collection<Instance> clients, Consumer<Instance> step) {
        clients.forEach(client -> guard(subject(client), () -> step.accept(client)));
    }

    /** Returns whether a rule is neither off nor silenced. */
    public boolean shows(Rule rule, Scope scope) {
        return settings.isOn(rule, scope) && !settings.silences(rule, scope);
    }

    /** Starts a finding. Reports with the same id become one finding, with the texts of the worst. */
    public FindingBuilder report(Rule rule, Severity severity, String subject) {
        return report(new FindingBuilder(rule, severity, subject));
    }

    public FindingBuilder report(FindingBuilder report) {
        reports.add(report);
        return report;
    }

    /** Starts a finding about a client that rests on its pushes. */
    public FindingBuilder report(Rule rule, Severity severity, Instance instance) {
        return report(rule, severity, subject(instance)).cause(instance).pushedBy(instance.application());
    }

    private static String subject(Instance instance) {
        // Default client ids are equal in unrelated applications.
        String application = instance.application().name();
        return "client " + instance.clientId()
                + (instance.clientId().contains(application) ? "" : " of " + application);
    }

    /** Anyone can push any group id, so the model decides whose pushes speak for a group that exists. */
    private boolean speaksForItsGroup(Instance instance) {
        Group group = snapshot.groups().get(instance.groupId());
        return group == null
                ? !snapshot.groupIds().contains(instance.groupId())
                : group.instanceIds().contains(instance.id());
    }

    /** Starts a finding about an application that rests on the pushes of one of its instances. */
    public FindingBuilder reportApplication(Rule rule, Severity severity, Instance instance) {
        return report(rule, severity, "application " + instance.application().name())
                .cause(instance)
                .pushedBy(instance.application());
    }

    /** Returns the harm of a group, if it has been reported with at least this severity, under another rule than this one. */
    public Optional<FindingBuilder> impactReport(String groupId, Severity least, Rule except) {
        return reports.stream()
                .filter(each -> each.isImpact()
                        && each.severity().isAtLeast(least)
                        && each.rule() != except
                        && groupId.equals(each.scope().group()))
                .findFirst();
    }

    /** Asks for further samples of a group. */
    public void suspect(Group group) {
        suspects.add(group.id());
    }

    public Set<String> suspects() {
        return Collections.unmodifiableSet(suspects);
    }

    /** Returns the internal errors by subject. */
    public Map<String, RuntimeException> errors() {
        return Collections.unmodifiableMap(errors);
    }

    /** Returns one report for each id, without those that the rules file hides. */
    public List<Report> reports() {
        reports.forEach(report -> report.addPushedGroups(this::speaksForItsGroup));
        Map<String, FindingBuilder> merged = new LinkedHashMap<>();
        reports.stream()
                .filter(report -> (settings.isOn(report.rule(), report.scope())
                                || (report.isImpact() && report.severity() != Severity.ADVICE))
                        && !settings.silences(report.rule(), report.scope()))
                .sorted(WORST_FIRST)
                .forEach(report -> merged.merge(report.id(), report, FindingBuilder::absorb));
        return merged.values().stream().map(FindingBuilder::build).toList();
    }
}
