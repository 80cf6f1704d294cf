/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Application;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.VersionOrder;
import dev.clienttelemetry.core.label.ApplicationId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Provides the rows of one snapshot. The fleet-wide lists are computed only once. Immutable. */
public final class FleetView {
    private final Snapshot snapshot;
    private final Map<String, List<Finding>> byApplication = new HashMap<>();
    private final Map<String, List<Finding>> byInstance = new HashMap<>();
    private final Map<String, List<Finding>> byGroup = new HashMap<>();
    private final Map<String, Integer> applicationsByName = new HashMap<>();
    /** The ids of the silent instances that are still members of a group. */
    private final Set<String> silentMembers;

    private final List<ApplicationRow> applications;
    private final List<InstanceRow> instances;
    private final List<GroupRow> groups;
    private final List<TopicRow> topics;
    private final List<SoftwareRow> software;

    /** Creates the view of a snapshot and its findings, which must be sorted worst first. */
    public FleetView(Snapshot snapshot, List<Finding> findings) {
        this.snapshot = snapshot;
        for (Finding finding : findings) {
            index(byApplication, finding.applications(), finding);
            index(byInstance, finding.instanceIds(), finding);
            index(byGroup, finding.groupIds(), finding);
        }
        silentMembers = snapshot.groups().values().stream()
                .flatMap(group -> group.members().stream())
                .map(Member::instanceId)
                .filter(Objects::nonNull)
                .map(snapshot.instances()::get)
                .filter(instance -> instance != null && instance.state() == Instance.State.SILENT)
                .map(Instance::id)
                .collect(Collectors.toUnmodifiableSet());
        Collection<Application> all = snapshot.applications().values();
        all.forEach(application -> applicationsByName.merge(application.id().name(), 1, Integer::sum));
        applications = all.stream()
                .map(this::application)
                .sorted(ClientRow.WORST_FIRST)
                .toList();
        instances = all.stream()
                .flatMap(application -> rows(application, this::isCurrent))
                .sorted(ClientRow.WORST_FIRST)
                .toList();
        groups = snapshot.groups().values().stream()
                .map(this::group)
                .sorted(Comparator.comparingDouble(row -> -row.lag()))
                .toList();
        topics = TopicFlows.of(snapshot);
        software = SoftwareInventory.of(snapshot);
    }

    private static void index(Map<String, List<Finding>> index, List<String> keys, Finding finding) {
        keys.forEach(
                key -> index.computeIfAbsent(key, absent -> new ArrayList<>()).add(finding));
    }

    public Snapshot snapshot() {
        return snapshot;
    }

    /** Returns the applications, worst first. */
    public List<ApplicationRow> applications() {
        return applications;
    }

    /**
     * Returns the number of inactive groups. Tables omit these groups, and applications that consist only of such
     * groups.
     */
    public long inactiveGroups() {
        return groups.stream().filter(GroupRow::inactive).count();
    }

    /** Returns the instances that push, own a partition or have a warning, and the members that do not push; worst first. */
    public List<InstanceRow> instances() {
        return instances;
    }

    /**
     * Returns all instances of an application, including terminated ones, and its members that do not push; worst
     * first.
     */
    public List<InstanceRow> instances(Application application) {
        return rows(application, instance -> true).sorted(ClientRow.WORST_FIRST).toList();
    }

    /** Returns the instances whose pushes are trusted for a group, and its members that do not push; worst first. */
    public List<InstanceRow> instances(Group group) {
        return Stream.concat(
                        group.instanceIds().stream()
                                .map(id -> Objects.requireNonNull(
                                        snapshot.instances().get(id)))
                                .map(this::instance),
                        group.members().stream()
                                .filter(member -> member.instanceId() == null)
                                .map(member -> member(group, member)))
                .sorted(ClientRow.WORST_FIRST)
                .toList();
    }

    /** Returns the groups, highest lag first. */
    public List<GroupRow> groups() {
        return groups;
    }

    /** Returns the topics by name. */
    public List<TopicRow> topics() {
        return topics;
    }

    /** Returns the software by name and version. */
    public List<SoftwareRow> software() {
        return software;
    }

    /** Returns the findings that an application causes or is affected by, worst first. */
    public List<Finding> findings(Application application) {
        List<Finding> named = byApplication.getOrDefault(application.id().name(), List.of());
        if (applicationsByName.getOrDefault(application.id().name(), 0) <= 1) {
            return List.copyOf(named);
        }
        // Several principals use the name, and a finding has no principal.
        Set<Finding> own = Collections.newSetFromMap(new IdentityHashMap<>());
        application.instances().forEach(instance -> own.addAll(findings(instance)));
        application.groups().forEach(group -> own.addAll(findings(group)));
        return named.stream().filter(own::contains).toList();
    }

    public List<Finding> findings(Instance instance) {
        return List.copyOf(byInstance.getOrDefault(instance.id(), List.of()));
    }

    public List<Finding> findings(Group group) {
        return List.copyOf(byGroup.getOrDefault(group.id(), List.of()));
    }

    public ApplicationRow application(Application application) {
        List<Instance> active =
                application.instances().stream().filter(Instance::isActive).toList();
        List<Instance> described = active.isEmpty() ? application.instances() : active;
        List<Finding> findings = findings(application);
        Load load = application.load();
        return new ApplicationRow(
                application.id().name(),
                application.id().principal(),
                load.instances(),
                membersNotPushing(application).size(),
                described.stream()
                        .map(Instance::kind)
                        .distinct()
                        .sorted()
                        .map(ClientKind::toString)
                        .toList(),
                Stream.concat(
                                application.groups().stream().map(Group::id),
                                active.stream().map(Instance::groupId))
                        .filter(id -> !id.isEmpty())
                        .distinct()
                        .sorted()
                        .toList(),
                described.stream()
                        .map(Instance::software)
                        .distinct()
                        .sorted(VersionOrder.SOFTWARE)
                        .toList(),
                load,
                application.groups().stream().allMatch(Group::isLagKnown),
                application.instances().isEmpty()
                        && application.groups().stream().allMatch(Group::inactive)
                        && findings.stream().allMatch(finding -> finding.severity() == Severity.ADVICE),
                described.stream()
                        .map(instance -> Instant.ofEpochMilli(instance.lastMs()))
                        .max(Instant::compareTo)
                        .orElse(null),
                worst(findings),
                rules(findings));
    }

    /** Returns the group members of an application that do not push for one reason. */
    public List<Member> membersNotPushing(ApplicationRow row, NotPushingReason reason) {
        ApplicationId id = new ApplicationId(row.application(), row.principal());
        return membersNotPushing(Objects.requireNonNull(snapshot.applications().get(id))).stream()
                .filter(member -> NotPushingReason.of(member) == reason)
                .toList();
    }

    /**
     * Returns an application's group members that have not pushed, or whose instance is silent. A member whose instance
     * has terminated is not included, because a group can still list a consumer that has closed.
     */
    private List<Member> membersNotPushing(Application application) {
        return application.groups().stream()
                .flatMap(group -> group.members().stream())
                .filter(member -> member.application().equals(application.id()))
                .filter(member -> member.instanceId() == null || silentMembers.contains(member.instanceId()))
                .toList();
    }

    private boolean isCurrent(Instance instance) {
        return instance.isActive()
                || silentMembers.contains(instance.id())
                || !instance.partitions().isEmpty()
                || findings(instance).stream().anyMatch(finding -> finding.severity() != Severity.ADVICE);
    }

    private Stream<InstanceRow> rows(Application application, Predicate<Instance> included) {
        return Stream.concat(
                application.instances().stream().filter(included).map(this::instance),
                application.groups().stream()
                        .flatMap(group -> withoutInstance(group, application).map(member -> member(group, member))));
    }

    private static Stream<Member> withoutInstance(Group group, Application application) {
        return group.members().stream()
                .filter(member ->
                        member.instanceId() == null && member.application().equals(application.id()));
    }

    public InstanceRow instance(Instance instance) {
        List<Finding> findings = findings(instance);
        Load load = instance.load();
        return new InstanceRow(
                instance.id(),
                instance.application().name(),
                instance.application().principal(),
                instance.clientId(),
                instance.host(),
                instance.software().name(),
                instance.software().version(),
                instance.kind().toString(),
                lowerCase(instance.state()),
                instance.groupId(),
                instance.pushes().get(instance.pushes().size() - 1).memberId(),
                instance.transactionalId(),
                load,
                (double) instance.pushIntervalMs(),
                Instant.ofEpochMilli(instance.firstMs()),
                Instant.ofEpochMilli(instance.lastMs()),
                worst(findings),
                rules(findings));
    }

    private InstanceRow member(Group group, Member member) {
        List<Finding> findings = findings(group).stream()
                .filter(finding -> finding.clientIds().contains(member.clientId()))
                .toList();
        Load load = Load.of(
                snapshot.timeMs(),
                group.partitions().stream()
                        .filter(partition -> partition.owner() != null
                                && partition.owner().id().equals(member.id()))
                        .toList());
        ClientKind kind =
                switch (group.type()) {
                    case SHARE -> ClientKind.SHARE;
                    case STREAMS -> ClientKind.STREAMS;
                    default -> ClientKind.CONSUMER;
                };
        return new InstanceRow(
                null,
                member.application().name(),
                member.application().principal(),
                member.clientId(),
                member.host(),
                "",
                "",
                kind.toString(),
                "not-pushing",
                group.id(),
                member.id(),
                "",
                load,
                Double.NaN,
                null,
                null,
                worst(findings),
                rules(findings));
    }

    public GroupRow group(Group group) {
        return new GroupRow(
                group.id(),
                lowerCase(group.type()),
                lowerCase(group.state()),
                group.application().name(),
                group.current(),
                group.inactive(),
                group.retired(),
                group.members().size(),
                group.lag(),
                group.lagSeconds(),
                group.partitions().stream().map(FleetView::partition).toList());
    }

    private static GroupRow.PartitionRow partition(GroupPartition partition) {
        Member owner = partition.owner();
        return new GroupRow.PartitionRow(
                partition.id().topic(),
                partition.id().partition(),
                partition.current() ? partition.committed().latest() : Double.NaN,
                partition.log().current() ? partition.log().end().latest() : Double.NaN,
                partition.currentLag(),
                partition.lagSeconds(),
                partition.retired(),
                owner == null ? "" : owner.clientId(),
                owner == null ? "" : owner.host(),
                owner == null ? null : owner.instanceId());
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static @Nullable Severity worst(List<Finding> findings) {
        return findings.isEmpty() ? null : findings.get(0).severity();
    }

    private static List<String> rules(List<Finding> findings) {
        return findings.stream().map(Finding::rule).distinct().toList();
    }
}
