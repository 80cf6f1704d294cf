/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.doctor.impact.ObservedConsumer;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Presents one reader to the causes.
 *
 * @param harmed the partitions with the reader's worst verdict, if that is at least a warning; the highest lag first
 * @param paused the stalled partitions. Without any, those whose pause is overdue or cannot be judged yet; the highest lag first
 */
record Symptoms(
        Examination examination,
        ObservedConsumer reader,
        List<ConsumedPartition> harmed,
        List<ConsumedPartition> paused) {
    private static final Comparator<ConsumedPartition> WORST_FIRST = Comparator.<ConsumedPartition, Severity>comparing(
                    each -> each.verdict().severity())
            .thenComparing(each -> each.verdict().impact())
            .thenComparing(each -> each.verdict().rule());

    static Symptoms of(Examination examination, ObservedConsumer reader) {
        List<ConsumedPartition> waiting = waiting(reader);
        List<ConsumedPartition> harmed = waiting.stream()
                .min(WORST_FIRST)
                .filter(worst -> worst.verdict().severity() != Severity.ADVICE)
                .map(worst -> waiting.stream()
                        .filter(each -> WORST_FIRST.compare(each, worst) == 0)
                        .toList())
                .orElse(List.of());
        boolean stalled = !harmed.isEmpty() && harmed.get(0).verdict().impact() == Impact.STALLED;
        return new Symptoms(
                examination,
                reader,
                harmed,
                stalled
                        ? harmed
                        : waiting.stream()
                                .filter(each -> isUndecided(examination, each))
                                .toList());
    }

    static List<ConsumedPartition> waiting(ObservedConsumer reader) {
        return reader.partitions().stream()
                .filter(each -> each.isCurrent()
                        && (each.hasLag()
                                || each.verdict().impact() == Impact.STALLED
                                || each.verdict().impact() == Impact.LOSING_DATA))
                .sorted(Comparator.comparingDouble(ConsumedPartition::lag).reversed())
                .toList();
    }

    /** Early alerts apply only until the group has a baseline or a {@code max-lag}. */
    private static boolean isUndecided(Examination examination, ConsumedPartition partition) {
        return partition.verdict().overdue()
                || ((!partition.hasBaseline()
                                || partition.committed().isEmpty()
                                        && partition.owner().isEmpty()
                                        && partition.hasActiveConsumer())
                        && !partition.movedWithin(Limits.STANDSTILL_MS)
                        && examination.settings().maxLag(partition.scope()).isEmpty());
    }

    boolean is(Impact harm) {
        return !harmed.isEmpty() && harmed.get(0).verdict().impact() == harm;
    }

    Snapshot snapshot() {
        return examination.snapshot();
    }

    long limitMs(Threshold threshold) {
        return examination.limitMs(
                threshold,
                Stream.concat(harmed.stream(), paused.stream())
                        .findFirst()
                        .map(ConsumedPartition::scope)
                        .orElse(reader.scope()));
    }

    /** Returns whether the consumer has had lag for a while without any progress. A lag of 1 does not prove that. */
    boolean hasStopped() {
        if (is(Impact.STALLED)) {
            return harmed.get(0).hasLag();
        }
        return paused.stream().anyMatch(each -> each.ageMs() >= Limits.STANDSTILL_MS && !each.isAdvancingWithoutCommits())
                && reader.partitions().stream().noneMatch(each -> each.movedWithin(Limits.STANDSTILL_MS));
    }

    /**
     * Returns whether a standstill that began at the given time justifies a warning. If it began before the first sample, as
     * in a single run of the doctor, no better evidence will follow. Otherwise it may still end as back pressure, a long job or
     * a delayed retry does, so the warning waits.
     */
    boolean justifiesWarning(ConsumedPartition partition, long sinceMs) {
        long firstSampleMs = partition.log().end().timeMs(0);
        return partition.verdict().overdue()
                || sinceMs <= firstSampleMs - Limits.OVERDUE_SECONDS * Limits.SECOND_MS
                || partition.sampleMs() - sinceMs >= Limits.EARLY_WARNING_MS;
    }

    /** Does the same for a standstill that only the committed offset shows. */
    boolean justifiesWarning(ConsumedPartition partition) {
        boolean startWasSampled =
                partition.gapStartMs() > partition.log().end().timeMs(0);
        return justifiesWarning(
                partition, partition.sampleMs() - (startWasSampled ? partition.gapMs() : partition.ageMs()));
    }

    /** Returns the severity of a failure that an instance has pushed. Only a trusted push can page. */
    Severity ofFailure(Instance instance) {
        return hasStopped() && reader.trusts(instance) ? Severity.CRITICAL : Severity.WARNING;
    }

    /** Returns the current and former members within the window. */
    Stream<Member> allMembers() {
        return reader.group().stream()
                .flatMap(group -> Stream.concat(group.members().stream(), group.formerMembers().stream()));
    }

    /** Returns whether a member joined or left within a period. */
    boolean changedWithin(long periodMs) {
        return reader.group()
                .filter(group -> {
                    long sinceMs = group.lastSampleMs() - periodMs;
                    return group.members().stream()
                                    .anyMatch(member -> member.firstSeenMs() > Math.max(sinceMs, group.firstSampleMs()))
                            || group.formerMembers().stream().anyMatch(member -> member.lastSeenMs() > sinceMs);
                })
                .isPresent();
    }

    /** Returns the partitions that the consumer of one partition reads. */
    List<ConsumedPartition> ofSameConsumer(ConsumedPartition partition) {
        return reader.partitions().stream()
                .filter(each -> each.consumerId().equals(partition.consumerId()))
                .toList();
    }

    /** Returns the recent values that the consumer of a partition has pushed. */
    Series recent(ConsumedPartition partition, Signal signal) {
        return reader.instance(partition)
                .map(instance -> Trends.recent(instance, signal))
                .orElse(Series.EMPTY);
    }

    /** Returns the instances that can show a failure of the whole reader. Those of a visible group show it for that group. */
    Stream<Instance> ownInstances() {
        return reader.instances().stream()
                .filter(each ->
                        reader.group().isPresent() || !snapshot().groups().containsKey(each.groupId()));
    }

    boolean isStreams() {
        return reader.instances().stream().anyMatch(instance -> instance.is(ClientKind.STREAMS));
    }

    /** Asks a single run of the doctor for further samples. */
    void suspect() {
        reader.group().ifPresent(examination::suspect);
    }
}
