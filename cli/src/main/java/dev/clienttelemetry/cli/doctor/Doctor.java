/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.doctor.cause.Causes;
import dev.clienttelemetry.cli.doctor.cause.LostOffsets;
import dev.clienttelemetry.cli.doctor.cause.SkippedRecords;
import dev.clienttelemetry.cli.doctor.client.Checks;
import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.impact.Impacts;
import dev.clienttelemetry.cli.doctor.impact.ObservedConsumer;
import dev.clienttelemetry.cli.doctor.lifecycle.Change;
import dev.clienttelemetry.cli.doctor.lifecycle.Lifecycle;
import dev.clienttelemetry.cli.doctor.lifecycle.Visibility;
import dev.clienttelemetry.cli.doctor.state.FutureTimes;
import dev.clienttelemetry.cli.doctor.state.SavedState;
import dev.clienttelemetry.cli.doctor.state.StateFormat;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Application;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Coverage;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.source.ClockSteps;
import dev.clienttelemetry.core.label.ApplicationId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupType;

/**
 * Examines the successive snapshots of one fleet. The doctor learns the baselines of consumers, and keeps findings open
 * until they resolve. It has no clock and does no I/O, so a recording gives the same findings as the live cluster did.
 * Not thread-safe.
 */
public final class Doctor {
    private final Consumer<String> log;
    private final ClockSteps clock = new ClockSteps();
    private RuleSettings settings;
    private Impacts impacts = new Impacts(Map.of());
    private Lifecycle lifecycle = new Lifecycle(List.of(), List.of());
    private LostOffsets lostOffsets = new LostOffsets();
    private SkippedRecords skippedRecords = new SkippedRecords();
    private String clusterId = "";

    /**
     * The latest timestamp that the doctor's state may contain. After a restore it is unknown, and set to the maximum.
     */
    private long latestMs;

    public Doctor(RuleSettings settings) {
        this(settings, line -> {});
    }

    /** Creates a doctor that passes a line to {@code log} when the clock has stepped. */
    public Doctor(RuleSettings settings, Consumer<String> log) {
        this.settings = settings;
        this.log = log;
    }

    /** Replaces the rules, starting with the next examination. */
    public void use(RuleSettings changed) {
        settings = changed;
    }

    /** Returns the baselines and the findings, for {@link #restore}. */
    public byte[] save() {
        return save(omitted -> {});
    }

    /**
     * Returns the baselines and the findings, for {@link #restore}.
     *
     * @param omitted receives the number of consumers and findings that were omitted because of the size limit, even if
     *     it is 0
     */
    public byte[] save(IntConsumer omitted) {
        return StateFormat.write(state(), omitted);
    }

    private SavedState state() {
        return new SavedState(clusterId, impacts.save(), lifecycle.saveOpen(), lifecycle.saveResolved());
    }

    /**
     * Continues from a saved state, without the parts that this release cannot understand. The doctor discards the state
     * as soon as a snapshot shows that it belongs to another cluster.
     *
     * @return sentences for the operator about what was dropped
     * @throws IOException if the state is damaged or has another version; the doctor is then unchanged
     */
    public List<String> restore(byte[] saved) throws IOException {
        List<String> notes = new ArrayList<>();
        continueFrom(StateFormat.read(saved, notes::add));
        latestMs = Long.MAX_VALUE;
        return notes;
    }

    private void continueFrom(SavedState state) {
        lifecycle = new Lifecycle(state.open(), state.resolved());
        impacts = new Impacts(state.consumers());
        lostOffsets = new LostOffsets();
        skippedRecords = new SkippedRecords();
        clusterId = state.clusterId();
    }

    /** Returns the id of the cluster that the baselines and findings belong to; empty if it is unknown. */
    public String clusterId() {
        return clusterId;
    }

    /** Returns whether a snapshot has a group, or an instance with the two pushes that a rate needs. */
    public static boolean canExamine(Snapshot snapshot) {
        return snapshot.groups().values().stream()
                        .anyMatch(group -> !group.members().isEmpty()
                                || !group.partitions().isEmpty())
                || snapshot.instances().values().stream()
                        .anyMatch(instance -> instance.pushes().size() > 1);
    }

    /** Returns the findings for a snapshot, together with what could not be checked. */
    public Diagnosis examine(Snapshot snapshot) {
        followCluster(snapshot.clusterId());
        followClock(Math.max(snapshot.timeMs(), snapshot.coverage().admin().lastSuccessMs()));
        lostOffsets.update(snapshot);
        skippedRecords.expire(snapshot);
        Examination examination = new Examination(snapshot, settings);
        for (ObservedConsumer consumer : impacts.assess(examination, lifecycle::open)) {
            examination.guard(
                    consumer.subject(), () -> Causes.explain(examination, consumer, lifecycle.open(consumer.id())));
            examination.guard(consumer.subject(), () -> lostOffsets.report(examination, consumer));
            examination.guard(consumer.subject(), () -> skippedRecords.examine(examination, consumer));
        }
        Checks.examine(examination);
        List<Change> changes = lifecycle.update(
                examination.reports(),
                snapshot.timeMs(),
                finding -> visibility(examination, finding),
                lostOffsets::remedy);
        return new Diagnosis(
                lifecycle.findings(),
                lifecycle.resolved(),
                changes,
                notChecked(snapshot),
                examination.suspects(),
                watchedGroups(),
                impacts.signals(),
                examination.errors());
    }

    private void followCluster(String id) {
        if (clusterId.isEmpty()) {
            clusterId = id;
        } else if (!id.isEmpty() && !id.equals(clusterId)) {
            continueFrom(new SavedState(id, Map.of(), List.of(), List.of()));
        }
    }

    private void followClock(long nowMs) {
        long stepMs = clock.stepTo(nowMs);
        if (nowMs < latestMs - ClockSteps.MAX_BACKWARD_MS) {
            FutureTimes future = new FutureTimes(nowMs);
            SavedState corrected = future.correct(state());
            if (future.aheadMs() > ClockSteps.MAX_BACKWARD_MS) {
                continueFrom(corrected);
                stepMs = stepMs == 0 ? -future.aheadMs() : stepMs;
            }
        }
        latestMs = nowMs;
        if (stepMs != 0) {
            log.accept("The clock of this machine has stepped " + (stepMs < 0 ? "back" : "forward") + " by about "
                    + HumanFormat.duration(Math.abs(stepMs)) + (stepMs < 0 ? "" : ", or the process was suspended")
                    + ". Open findings and baselines are kept, and recent history is read again."
                    + " Check the machine's time synchronization.");
        }
    }

    /**
     * Returns the groups that must not be treated as inactive even if they are idle, because they have an open finding
     * or a known cycle.
     */
    public Set<String> watchedGroups() {
        // An abandoned group whose offsets are beyond the end would otherwise keep its own warning open forever.
        Stream<String> withFindings = lifecycle
                .open()
                .filter(finding -> !finding.rule().equals(Rule.OFFSETS_RESET.toString()))
                .flatMap(finding -> finding.groupIds().stream());
        return Stream.concat(withFindings, impacts.establishedGroups()).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the topics that a deployment has removed from a group which still has other topics, by group id. */
    public Map<String, Set<String>> droppedTopics() {
        return impacts.droppedTopics();
    }

    private Visibility visibility(Examination examination, Finding finding) {
        Rule rule = Rule.named(finding.rule());
        boolean aboutConsumer = Impacts.isAboutConsumer(finding);
        boolean disabled =
                !settings.isOn(rule, finding.scope()) && !(aboutConsumer && finding.severity() == Severity.CRITICAL);
        if (disabled || settings.silences(rule, finding.scope())) {
            return Visibility.GONE;
        }
        boolean offsetsLost = aboutConsumer && lostOffsets.hasLost(finding);
        if (aboutConsumer && !impacts.remembers(finding)) {
            return offsetsLost ? Visibility.OFFSETS_LOST : Visibility.GONE;
        }
        boolean observed = aboutConsumer ? impacts.showsRecovery(finding) : isWatched(examination.snapshot(), finding);
        if (!observed || examination.errors().containsKey(finding.subject())) {
            return Visibility.UNKNOWN;
        }
        return offsetsLost ? Visibility.OFFSETS_LOST : Visibility.OBSERVED;
    }

    /** Returns whether a snapshot would show a problem of a client or a broker if it still existed. */
    private static boolean isWatched(Snapshot snapshot, Finding finding) {
        if (finding.principal() == null) {
            List<Coverage.SourceState> sources =
                    List.of(snapshot.coverage().admin(), snapshot.coverage().topic());
            boolean hasLostSource =
                    sources.stream().anyMatch(source -> !source.current() && source.lastSuccessMs() != 0);
            return !hasLostSource && sources.stream().anyMatch(Coverage.SourceState::current);
        }
        Application application = snapshot.applications()
                .get(new ApplicationId(Objects.requireNonNull(finding.application()), finding.principal()));
        return snapshot.coverage().topic().current()
                && application != null
                && application.instances().stream()
                        .anyMatch(instance ->
                                instance.isPushing() && instance.pushes().size() > 1);
    }

    private static List<String> notChecked(Snapshot snapshot) {
        List<String> notes = new ArrayList<>();
        snapshot.coverage().gaps().forEach(gap -> notes.add(gap.message()));
        List<Instance> active = snapshot.instances().values().stream()
                .filter(Instance::isActive)
                .toList();
        note(
                notes,
                "Only offsets and membership were checked for groups whose members do not push metrics",
                snapshot.groups().values().stream()
                        .filter(group -> group.members().stream().anyMatch(member -> member.instanceId() == null))
                        .map(Group::id));
        note(
                notes,
                "Rates and errors are unknown for clients that have pushed only once",
                active.stream().filter(instance -> instance.pushes().size() < 2).map(Instance::clientId));
        note(
                notes,
                "Send errors are unknown for producers that do not push an error count, such as librdkafka",
                active.stream()
                        .filter(instance -> instance.is(ClientKind.PRODUCER)
                                && instance.series(Signal.RECORD_ERRORS).isEmpty())
                        .map(Instance::clientId));
        note(
                notes,
                "Lag is unknown for share groups",
                snapshot.groups().values().stream()
                        .filter(group -> group.type() == GroupType.SHARE
                                && !group.members().isEmpty()
                                && group.partitions().isEmpty())
                        .map(Group::id));
        return List.copyOf(notes);
    }

    private static void note(List<String> notes, String text, Stream<String> names) {
        List<String> distinct = names.distinct().sorted().toList();
        if (!distinct.isEmpty()) {
            notes.add(text + ": " + HumanFormat.list(distinct) + ".");
        }
    }
}
