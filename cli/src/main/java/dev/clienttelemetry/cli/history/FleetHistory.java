/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Application;
import dev.clienttelemetry.cli.fleet.Broker;
import dev.clienttelemetry.cli.fleet.Coverage;
import dev.clienttelemetry.cli.fleet.Coverage.SourceState;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Identity;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.SetupStep;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.Topic;
import dev.clienttelemetry.cli.fleet.TopicNames;
import dev.clienttelemetry.cli.fleet.Traffic;
import dev.clienttelemetry.cli.fleet.Zones;
import dev.clienttelemetry.cli.history.Instances.Entry;
import dev.clienttelemetry.cli.history.SignalReader.PushContent;
import dev.clienttelemetry.cli.source.ClockSteps;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.source.Transaction;
import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the model from observations. It has no clock and does no I/O, so a recording gives the same snapshots as the
 * live cluster did. Not thread-safe, but any thread may use its snapshots.
 */
public final class FleetHistory {
    private static final int RECENT_SAMPLES = 14;
    private static final int SAMPLE_STEPS = 20;
    /** How far this machine's clock may be ahead of the brokers' before instances seem silent. */
    private static final long CLOCK_TOLERANCE_MS = 60_000;
    /** The age at which the data of a source is no longer current. */
    private static final long MAX_AGE_MS = 120_000;

    private final Duration window;
    private final String topicName;
    private final Instances instances;
    private final Brokers brokers;
    private final ClusterHistory cluster;
    private final Applications applications;
    private final TrafficCounters traffic;
    private final double pricePerGb;
    private final Exclusions exclusions = new Exclusions();
    private Zones zones;
    // No rate or age may span a clock step. Each source detects a step independently, and then reads its history again.
    private final ClockSteps topicClock = new ClockSteps();
    private final ClockSteps adminClock = new ClockSteps();

    private SourceState topic = new SourceState(0, null, false);
    private SourceState admin = new SourceState(0, null, false);
    private Set<String> watched = Set.of();
    private Map<String, Set<String>> droppedTopics = Map.of();
    private Set<String> clusterTopics = Set.of();
    private TopicNames topicNames = new TopicNames(Set.of(), Selection.ALL.topics());
    private List<CoverageGap> sampleGaps = List.of();
    private boolean replayed;
    private boolean throttled;
    private long statusMs;
    private long newestRecordMs;
    private long remaining;
    private long skipped;
    private long evicted;
    private long mirrored;
    private long lastMirroredMs;
    private long lastSkippedMs;
    private long lastEvictedMs;

    public FleetHistory(FleetSettings settings) {
        window = settings.window();
        topicName = settings.topicName();
        long historyMs = Math.max(window.toMillis(), FleetSettings.DEFAULT_WINDOW.toMillis());
        Downsampling samples = new Downsampling(historyMs, historyMs / SAMPLE_STEPS, RECENT_SAMPLES);
        // Each part has its own share of the budget, so that a flood of one kind cannot evict the others.
        long percent = settings.maxBytes() / 100;
        instances = new Instances(settings, 56 * percent);
        cluster = new ClusterHistory(samples, 36 * percent);
        applications = new Applications(4 * percent);
        brokers = new Brokers(samples, 2 * percent);
        traffic = new TrafficCounters(2 * percent);
        zones = new Zones(settings.clientZones(), Map.of());
        pricePerGb = settings.pricePerGb();
    }

    /** Sets the watched groups, which never count as inactive. Replaces the previous set. */
    public void watch(Set<String> groupIds) {
        watched = Set.copyOf(groupIds);
    }

    /**
     * Removes topics from the totals of the groups that have dropped them, without the normal delay of a day. Replaces
     * the topics of the previous call. A topic still counts if the latest sample shows an assignment or a new commit in
     * it.
     *
     * @param topicsByGroup the names of the topics, by group id
     */
    public void retire(Map<String, Set<String>> topicsByGroup) {
        droppedTopics = Map.copyOf(topicsByGroup);
    }

    /** Adds an observation. A malformed record is counted and skipped. */
    public void add(Observation observation) {
        add(observation, read(observation));
    }

    /** Adds observations in order. Parsing the pushes is most of the work, so it runs in parallel. */
    void addAll(List<Observation> observations) {
        List<Optional<PushContent>> readings =
                observations.parallelStream().map(this::read).toList();
        for (int i = 0; i < observations.size(); i++) {
            add(observations.get(i), readings.get(i));
        }
    }

    private Optional<PushContent> read(Observation observation) {
        return observation instanceof TopicRecord each && !each.record().isOfBroker()
                ? instances.read(each.record())
                : Optional.empty();
    }

    private void add(Observation observation, Optional<PushContent> content) {
        if (observation instanceof TopicRecord record) {
            addRecord(record.record(), content);
        } else if (observation instanceof TopicStatus status) {
            addStatus(status);
        } else if (observation instanceof ClusterSample sample) {
            addSample(sample);
        }
        // Replayed pushes were counted by the previous process, and the racks are unknown before the first sample.
        if (isLoaded()) {
            traffic.start(statusMs);
        }
    }

    private void addRecord(TelemetryRecord record, Optional<PushContent> content) {
        newestRecordMs = Math.max(newestRecordMs, record.receivedMs());
        long nowMs = statusMs > 0 ? statusMs : newestRecordMs;
        try {
            if (record.isOfBroker()) {
                brokers.add(record, nowMs);
            } else {
                content.ifPresentOrElse(signals -> addPush(record, signals, nowMs), () -> skip(nowMs));
            }
        } catch (MalformedPushException e) {
            skip(nowMs);
        }
    }

    private void addPush(TelemetryRecord record, PushContent content, long nowMs) {
        instances.add(record, content, nowMs, (history, newSinceMs) -> {
            if (exclusions.selectsGroup(history.identity().groupId())) {
                traffic.add(history, newSinceMs, zones, nowMs);
            }
        });
    }

    private void skip(long nowMs) {
        skipped++;
        lastSkippedMs = nowMs;
    }

    private void addStatus(TopicStatus status) {
        if (topicClock.stepTo(status.timeMs()) != 0) {
            instances.clear();
            brokers.clear();
            traffic.restart(status.timeMs());
            newestRecordMs = 0;
            lastSkippedMs = Math.min(lastSkippedMs, status.timeMs());
        }
        statusMs = status.timeMs();
        remaining = status.remaining();
        throttled = status.throttled();
        replayed |= remaining == 0;
        topic = new SourceState(
                remaining == 0 && status.failure() == null ? statusMs : topic.lastSuccessMs(),
                status.failure(),
                replayed && status.failure() == null);
        mirrored += status.mirrored();
        lastMirroredMs = status.mirrored() > 0 ? statusMs : Math.min(lastMirroredMs, statusMs);
        if (status.invalid() > 0) {
            skipped += status.invalid();
            lastSkippedMs = statusMs;
        }
    }

    private void addSample(ClusterSample sample) {
        if (adminClock.stepTo(sample.timeMs()) != 0) {
            cluster.clearHistory();
            applications.clearHistory();
            lastEvictedMs = Math.min(lastEvictedMs, sample.timeMs());
        }
        expireSources(sample.timeMs());
        sampleGaps = sample.gaps();
        if (sample.failure() == null) {
            admin = new SourceState(sample.timeMs(), null, true);
            cluster.add(exclusions.apply(sample));
            zones = zones.with(sample.brokers());
            if (!clusterTopics.equals(sample.topicNames()) || clusterTopics.isEmpty()) {
                clusterTopics = sample.topicNames();
                topicNames = new TopicNames(clusterTopics, sample.selection().topics());
            }
        } else {
            admin = new SourceState(admin.lastSuccessMs(), sample.failure(), false);
            cluster.stale();
        }
    }

    private void expireSources(long nowMs) {
        if (admin.current() && nowMs - admin.lastSuccessMs() > MAX_AGE_MS) {
            admin = new SourceState(admin.lastSuccessMs(), null, false);
            cluster.stale();
        }
        if (topic.current() && nowMs - topic.lastSuccessMs() > MAX_AGE_MS) {
            topic = new SourceState(topic.lastSuccessMs(), null, false);
        }
    }

    boolean isLoaded() {
        return replayed && (admin.lastSuccessMs() > 0 || admin.failure() != null);
    }

    void report(FleetReader.Progress progress) {
        progress.update(instances.pushes(), remaining);
    }

    /** Expires old state, extends the history of applications, and returns the fleet as it is now. */
    public Snapshot snapshot(long nowMs) {
        return snapshot(nowMs, true);
    }

    Snapshot snapshot(long nowMs, boolean extendsHistory) {
        expireSources(nowMs);
        long pushClockMs = pushClockMs(nowMs);
        instances.expire(pushClockMs);
        Map<String, Topic> topics = cluster.topics();
        List<Entry> selected = instances.all().stream()
                .filter(entry ->
                        exclusions.selectsGroup(entry.history().identity().groupId()))
                .toList();
        Map<String, Group> groups = joinGroups(selected, pushClockMs);
        Map<String, Instance> joined = joinInstances(selected, groups.values(), nowMs);
        Map<String, Transaction> transactions = cluster.transactions();
        Map<Integer, Broker> currentBrokers = brokers.current(pushClockMs);
        Map<ApplicationId, Application> byId = applications.update(
                nowMs,
                joined.values(),
                groups.values(),
                extendsHistory && isLoaded() && !isStale(topic) && !isStale(admin));

        List<CoverageGap> gaps = gaps(nowMs);
        if (cluster.isComplete()) {
            gaps.addAll(HiddenResources.find(joined.values(), groups, transactions, admin.lastSuccessMs(), sampleGaps));
        }
        Coverage coverage = new Coverage(
                isLoaded(),
                topic,
                admin,
                instances.pushes(),
                remaining,
                skipped,
                evicted,
                instances.bytes() + cluster.bytes() + applications.bytes() + brokers.bytes() + traffic.bytes(),
                List.copyOf(gaps),
                topicName,
                replayed && instances.all().isEmpty() ? missingStep(!currentBrokers.isEmpty()) : null);
        return new Snapshot(
                nowMs,
                window,
                byId,
                joined,
                groups,
                topics,
                transactions,
                currentBrokers,
                coverage,
                cluster.groupIds(),
                cluster.topicNames(),
                cluster.clusterId(),
                cluster.nodes(),
                new Traffic(zones, traffic.totals(readUntilMs(nowMs)), pricePerGb));
    }

    private static boolean isStale(SourceState source) {
        return !source.current() && source.lastSuccessMs() > 0;
    }

    /**
     * Returns the time that decides whether an instance is silent. It does not advance while the topic cannot be read.
     */
    private long pushClockMs(long nowMs) {
        long readUntilMs = readUntilMs(nowMs);
        return Math.max(readUntilMs - CLOCK_TOLERANCE_MS, Math.min(readUntilMs, newestRecordMs));
    }

    private long readUntilMs(long nowMs) {
        return topic.lastSuccessMs() > 0 ? topic.lastSuccessMs() : nowMs;
    }

    private Map<String, Group> joinGroups(List<Entry> selected, long nowMs) {
        Map<String, List<Entry>> byGroup = new HashMap<>();
        Map<String, ApplicationId> byName = new HashMap<>();
        for (Entry entry : selected) {
            Identity identity = entry.history().identity();
            byGroup.computeIfAbsent(identity.groupId(), id -> new ArrayList<>()).add(entry);
            byName.merge(
                    identity.application().name(),
                    identity.application(),
                    (one, other) -> one.equals(other) ? one : new ApplicationId(one.name(), ""));
        }
        // The Admin API reports no principal. A member is assigned to the application with its name, if there is
        // exactly one.
        Function<String, ApplicationId> named = name -> byName.getOrDefault(name, new ApplicationId(name, ""));
        Map<String, Group> groups = new TreeMap<>();
        for (GroupHistory group : cluster.groups()) {
            groups.put(
                    group.id(),
                    group.join(
                            byGroup.getOrDefault(group.id(), List.of()),
                            named,
                            watched.contains(group.id()),
                            droppedTopics.getOrDefault(group.id(), Set.of()),
                            nowMs));
        }
        return Collections.unmodifiableMap(groups);
    }

    private Map<String, Instance> joinInstances(List<Entry> selected, Collection<Group> groups, long nowMs) {
        Map<String, List<GroupPartition>> assigned = new HashMap<>();
        for (Group group : groups) {
            for (GroupPartition partition : group.partitions()) {
                Member owner = partition.owner();
                if (owner != null && owner.instanceId() != null) {
                    assigned.computeIfAbsent(owner.instanceId(), id -> new ArrayList<>())
                            .add(partition);
                }
            }
        }
        Map<String, Instance> joined = new TreeMap<>();
        for (Entry entry : selected) {
            joined.put(
                    entry.id(),
                    new Instance(
                            entry.id(),
                            entry.history(),
                            entry.state(pushClockMs(nowMs)),
                            entry.isPushing(readUntilMs(nowMs)),
                            cluster.isVerified(entry.history().identity().groupId(), entry.id()),
                            isStale(topic) && entry.state(nowMs) != Instance.State.ACTIVE,
                            topicNames,
                            assigned.getOrDefault(entry.id(), List.of())));
        }
        return Collections.unmodifiableMap(joined);
    }

    private List<CoverageGap> gaps(long nowMs) {
        List<CoverageGap> gaps = new ArrayList<>();
        Stream.of(topic.failure(), admin.failure()).filter(Objects::nonNull).forEach(gaps::add);
        if (remaining > 0 && (!replayed || nowMs - topic.lastSuccessMs() > MAX_AGE_MS)) {
            gaps.add(new CoverageGap(
                    CoverageGap.Kind.LOADING,
                    "Pushes are still loading. Unread records of the telemetry topic: " + remaining + "."
                            + (throttled ? " " + TopicStatus.THROTTLING : "")));
        }
        gaps.addAll(sampleGaps);
        if (isStale(admin) && admin.failure() == null) {
            gaps.add(
                    new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "The last sample of groups and offsets is too old."));
        }
        if (instances.evicted() + cluster.evicted() + traffic.evicted() > evicted) {
            evicted = instances.evicted() + cluster.evicted() + traffic.evicted();
            lastEvictedMs = nowMs;
        }
        if (evicted > 0 && nowMs - lastEvictedMs <= window.toMillis()) {
            gaps.add(new CoverageGap(
                    CoverageGap.Kind.SKIPPED,
                    "The memory budget is full. Evicted instances (stopped ones first): " + instances.evicted()
                            + ". Evicted groups, topics and transactions: " + cluster.evicted()
                            + ". Evicted traffic counters: " + traffic.evicted()
                            + ". Increase the heap size (-Xmx)."));
        }
        if (skipped > 0 && nowMs - lastSkippedMs <= window.toMillis()) {
            gaps.add(new CoverageGap(
                    CoverageGap.Kind.SKIPPED,
                    "Skipped records of the telemetry topic that are malformed or dated in the future: " + skipped
                            + "."));
        }
        if (mirrored > 0 && nowMs - lastMirroredMs <= window.toMillis()) {
            gaps.add(new CoverageGap(
                    CoverageGap.Kind.SKIPPED,
                    "Skipped records of the telemetry topic that were mirrored from another cluster: " + mirrored
                            + ". Exclude this topic from mirroring."));
        }
        return gaps;
    }

    private @Nullable SetupStep missingStep(boolean brokersReport) {
        CoverageGap failure = topic.failure();
        if (failure == null) {
            return brokersReport ? SetupStep.SUBSCRIPTION : SetupStep.SUBSCRIPTION_OR_EXPORTER;
        }
        return switch (failure.kind()) {
            case DENIED -> SetupStep.PERMISSION;
            case UNSUPPORTED -> SetupStep.UPGRADE;
            case NO_PLUGIN -> SetupStep.PLUGIN;
            case NO_TOPIC -> SetupStep.EXPORTER;
            // If the Admin API has worked, the setup of the connection is complete, and the gap has the cause.
            default -> admin.lastSuccessMs() > 0 ? null : SetupStep.CONNECTION;
        };
    }
}
