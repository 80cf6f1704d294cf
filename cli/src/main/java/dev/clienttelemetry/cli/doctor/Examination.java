/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Snapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the findings of one snapshot. For one thread. */
final class Examination {
    private final Snapshot snapshot;
    private final RuleSettings settings;
    private final Quotas quotas;
    private final Map<String, List<Instance>> streams;
    private final List<FindingBuilder> reports = new ArrayList<>();
    private final Set<String> suspects = new TreeSet<>();

    Examination(Snapshot snapshot, RuleSettings settings) {
        this.snapshot = snapshot;
        this.settings = settings;
        this.quotas = new Quotas(snapshot);
        this.streams = instances(ClientKind.STREAMS).stream().collect(Collectors.groupingBy(Instance::clientId));
    }

    Snapshot snapshot() {
        return snapshot;
    }

    Quotas quotas() {
        return quotas;
    }

    List<Instance> instances(ClientKind kind) {
        return snapshot.instances().values().stream()
                .filter(instance -> instance.is(kind))
                .toList();
    }

    /** Returns the Admin clients of the Kafka Streams process to which a consumer belongs. */
    Stream<Instance> streamsAdmins(String consumerClientId) {
        int thread = consumerClientId.lastIndexOf("-StreamThread-");
        return thread < 0
                ? Stream.empty()
                : streams.getOrDefault(consumerClientId.substring(0, thread) + "-admin", List.of()).stream();
    }

    /** Returns whether the instance has missed no push. The model waits longer before it calls an instance silent. */
    boolean isPushing(Instance instance) {
        return instance.isActive() && snapshot.timeMs() - instance.lastMs() <= instance.pushIntervalMs() + 15_000;
    }

    double limit(Threshold threshold) {
        return settings.of(threshold);
    }

    /** Returns a threshold that is given in seconds. */
    long limitMs(Threshold threshold) {
        return (long) (1000 * limit(threshold));
    }

    /** Starts a finding. Reports with the same rule and subject become one finding, with the texts of the worst. */
    FindingBuilder report(Rule rule, Severity severity, String subject) {
        FindingBuilder report = new FindingBuilder(rule, severity, subject);
        reports.add(report);
        return report;
    }

    FindingBuilder report(Rule rule, Severity severity, Group group) {
        return report(rule, severity, "group " + group.id())
                .application(group.application().name())
                .affects(group);
    }

    FindingBuilder report(Rule rule, Severity severity, Instance instance) {
        // Default client ids are equal in unrelated applications.
        String application = instance.application().name();
        String client = "client " + instance.clientId()
                + (instance.clientId().contains(application) ? "" : " of " + application);
        return report(rule, severity, instance.groupId().isEmpty() ? client : "group " + instance.groupId())
                .cause(instance);
    }

    FindingBuilder reportApplication(Rule rule, Severity severity, Instance instance) {
        return report(rule, severity, "application " + instance.application().name())
                .cause(instance);
    }

    void suspect(Group group) {
        suspects.add(group.id());
    }

    Set<String> suspects() {
        return Collections.unmodifiableSet(suspects);
    }

    List<Finding> findings() {
        Map<String, FindingBuilder> merged = new LinkedHashMap<>();
        reports.stream()
                .filter(report -> report.isOn(settings))
                .sorted(FindingBuilder.WORST_FIRST)
                .forEach(report -> merged.merge(report.key(), report, FindingBuilder::absorb));
        return merged.values().stream().map(FindingBuilder::build).toList();
    }
}
