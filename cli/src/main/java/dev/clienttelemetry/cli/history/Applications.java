/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Application;
import dev.clienttelemetry.cli.fleet.ClientStrings;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.core.label.ApplicationId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Aggregates instances and groups into applications, and keeps an hour of their load within a memory budget. Not
 * thread-safe.
 */
final class Applications {
    private static final long MINUTE_MS = 60_000;
    private static final long SAMPLE_PERIOD_MS = 3_000;
    private static final Downsampling RETENTION = new Downsampling(60 * MINUTE_MS, MINUTE_MS, 40);
    private static final int LOAD_BYTES = 104;

    private final long maxBytes;
    private Map<ApplicationId, List<Load>> histories = Map.of();
    private long sampledMs;
    private long bytes;

    /** The parts of one application in one snapshot. */
    private static final class Parts {
        private final List<Instance> instances = new ArrayList<>();
        private final Map<String, Group> groups = new TreeMap<>();
        private final Set<String> uncountedGroupIds = new HashSet<>();
        private Load load;
        private boolean lagKnown = true;

        Parts(long timeMs) {
            load = Load.unknown(timeMs);
        }

        void add(Group group) {
            if (groups.put(group.id(), group) == null) {
                lagKnown &= group.isLagKnown();
            }
        }

        void addUncounted(Group group) {
            groups.put(group.id(), group);
            uncountedGroupIds.add(group.id());
        }
    }

    Applications(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * Builds the applications of a snapshot, and extends their load histories if a sample is due.
     *
     * @param isCurrent whether the data is recent enough to enter the history
     */
    Map<ApplicationId, Application> update(
            long nowMs, Collection<Instance> instances, Collection<Group> groups, boolean isCurrent) {
        Map<ApplicationId, Parts> all = new TreeMap<>();
        Function<ApplicationId, Parts> partsOf = id -> all.computeIfAbsent(id, key -> new Parts(nowMs));
        Set<String> counted = new HashSet<>();
        for (Instance instance : instances) {
            Parts parts = partsOf.apply(instance.application());
            parts.instances.add(instance);
            Load load = instance.load();
            parts.load = parts.load.plus(load);
            if (instance.partitions().isEmpty() && load.consumed() > 0) {
                counted.add(instance.id());
            }
        }
        for (Group group : groups) {
            if (!group.retired()) {
                add(group, partsOf, group.instanceIds().stream().anyMatch(counted::contains));
            }
        }
        addUnless(
                parts -> !parts.groups.isEmpty(),
                groups.stream().filter(group -> group.retired() && !group.inactive()),
                partsOf);
        addUnless(
                parts -> !parts.groups.isEmpty() || !parts.instances.isEmpty(),
                groups.stream().filter(group -> group.retired() && group.inactive()),
                partsOf);
        all.values().stream().filter(parts -> !parts.lagKnown).forEach(parts -> parts.load = parts.load.withoutLag());
        if (isCurrent && nowMs - sampledMs >= SAMPLE_PERIOD_MS) {
            sample(nowMs, all);
        }
        Map<ApplicationId, Application> applications = new TreeMap<>();
        all.forEach((id, parts) -> applications.put(
                id,
                new Application(
                        id,
                        List.copyOf(parts.instances),
                        List.copyOf(parts.groups.values()),
                        Set.copyOf(parts.uncountedGroupIds),
                        parts.load,
                        histories.getOrDefault(id, List.of()))));
        return Collections.unmodifiableMap(applications);
    }

    /** Adds retired groups. They are listed but not counted in an application that already has something more current. */
    private static void addUnless(
            Predicate<Parts> hasMoreCurrent, Stream<Group> retired, Function<ApplicationId, Parts> partsOf) {
        retired.collect(Collectors.groupingBy(Group::application)).forEach((id, groups) -> {
            Parts parts = partsOf.apply(id);
            if (hasMoreCurrent.test(parts)) {
                groups.forEach(parts::addUncounted);
            } else {
                groups.forEach(group -> add(group, partsOf, false));
            }
        });
    }

    /**
     * Adds the partitions that belong to no instance.
     *
     * @param isCounted whether instances without an assignment already report the consumed records in their pushes
     */
    private static void add(Group group, Function<ApplicationId, Parts> partsOf, boolean isCounted) {
        partsOf.apply(group.application()).add(group);
        group.members().forEach(member -> partsOf.apply(member.application()).add(group));
        for (GroupPartition partition : group.partitions()) {
            Member owner = partition.owner();
            if (!partition.retired() && (owner == null || owner.instanceId() == null)) {
                Parts parts = partsOf.apply(owner == null ? group.application() : owner.application());
                parts.load = parts.load.plus(Load.ofOffsets(
                        0,
                        isCounted ? Double.NaN : partition.commitRate(),
                        partition.currentLag(),
                        partition.lagSeconds()));
            }
        }
    }

    /** Discards the load histories of all applications. */
    void clearHistory() {
        histories = Map.of();
        sampledMs = 0;
        bytes = 0;
    }

    /**
     * Extends the histories. The history of an application that has gone is kept for an hour if the budget allows it.
     */
    private void sample(long nowMs, Map<ApplicationId, Parts> all) {
        Map<ApplicationId, List<Load>> previous = histories;
        histories = new HashMap<>();
        bytes = 0;
        List<Map.Entry<ApplicationId, Parts>> order = new ArrayList<>(all.entrySet());
        order.sort(Comparator.comparing((Map.Entry<ApplicationId, Parts> each) ->
                        each.getValue().load.instances() == 0)
                .thenComparing(each -> !previous.containsKey(each.getKey())));
        for (Map.Entry<ApplicationId, Parts> each : order) {
            List<Load> before = sampledMs == 0
                    ? replayed(each.getValue().instances, nowMs)
                    : previous.getOrDefault(each.getKey(), List.of());
            keep(each.getKey(), RETENTION.append(before, each.getValue().load, Load::timeMs));
        }
        previous.forEach((id, history) -> {
            if (!all.containsKey(id) && nowMs - history.get(history.size() - 1).timeMs() < RETENTION.windowMs()) {
                keep(id, history);
            }
        });
        sampledMs = nowMs;
    }

    private void keep(ApplicationId id, List<Load> history) {
        long size = 160 + ClientStrings.bytes(id.name(), id.principal()) + (long) LOAD_BYTES * history.size();
        if (bytes + size <= maxBytes) {
            bytes += size;
            histories.put(id, history);
        }
    }

    /** Reconstructs the load before this process started from the replayed pushes. */
    private static List<Load> replayed(List<Instance> instances, long nowMs) {
        List<Load> history = new ArrayList<>();
        // In the first minute of the replay, only some instances have pushed.
        for (long timeMs = nowMs - FleetSettings.DEFAULT_WINDOW.toMillis() + MINUTE_MS;
                timeMs < nowMs;
                timeMs += MINUTE_MS) {
            Load load = Load.unknown(timeMs);
            for (Instance instance : instances) {
                load = load.plus(instance.pushedLoadAt(timeMs));
            }
            if (load.instances() > 0) {
                history.add(load);
            }
        }
        return history;
    }

    long bytes() {
        return bytes;
    }
}
