/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Words;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Recognizes consumers that start and end again and again. A deployment replaces each member once, and a periodic job
 * makes progress in each run and leaves its group empty between them. */
final class CrashLoop implements Cause {
    private static final String REMEDY = "If this member's process restarts, check its last log lines for an "
            + "exception at one record, lack of memory, or a failing liveness probe. Otherwise it "
            + "recreates its consumer, or exceeds max.poll.interval.ms or session.timeout.ms; its log says which.";

    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        if (symptoms.changedWithin(Limits.MINUTE_MS)) {
            symptoms.suspect();
        }
        return inVain(symptoms).or(() -> symptoms.reader().group().flatMap(group -> despiteProgress(symptoms, group)));
    }

    /** Counts the consumers that ended one after the other during one pause. */
    private static Optional<Explanation> inVain(Symptoms symptoms) {
        if (!symptoms.hasStopped()) {
            return Optional.empty();
        }
        ConsumedPartition partition = symptoms.paused().get(0);
        long sinceMs = partition.sampleMs() - partition.ageMs();
        long members = symptoms.reader().group().stream()
                .flatMap(group -> group.formerMembers().stream())
                .mapToLong(Member::firstSeenMs)
                .filter(ms -> ms > partition.gapStartMs())
                .distinct()
                .count();
        // A framework that assigns partitions itself has no members, but its consumers push when they close.
        long instances = symptoms
                .ownInstances()
                .filter(each -> each.state() == Instance.State.TERMINATED && Trends.startMs(each) > sinceMs)
                .collect(Collectors.groupingBy(Instance::clientId, Collectors.counting()))
                .values()
                .stream()
                .max(Long::compare)
                .orElse(0L);
        if (Math.max(members, instances) < Limits.MIN_RESTARTS_WITHOUT_PROGRESS) {
            return Optional.empty();
        }
        return Optional.of(new Explanation(
                Rule.CRASH_LOOP,
                members >= Limits.MIN_RESTARTS_WITHOUT_PROGRESS ? Severity.CRITICAL : Severity.WARNING,
                Math.max(members, instances) + " consumers started and ended one after the other without any progress.",
                REMEDY));
    }

    private static Optional<Explanation> despiteProgress(Symptoms symptoms, Group group) {
        List<Member> crashed = group.formerMembers().stream()
                .filter(member -> member.firstSeenMs() > group.firstSampleMs()
                        && member.lastSeenMs() - member.firstSeenMs() < Limits.SHORT_LIFE_MS)
                .toList();
        if (crashed.stream().noneMatch(member -> group.lastSampleMs() - member.lastSeenMs() < Limits.SHORT_LIFE_MS)) {
            return symptoms.changedWithin(Limits.MINUTE_MS)
                            && !group.formerMembers().isEmpty()
                    ? seenByPeers(symptoms)
                    : Optional.empty();
        }
        long sinceMs = crashed.stream().mapToLong(Member::firstSeenMs).min().orElseThrow();
        if (occupiedMs(symptoms, sinceMs) <= Limits.JOB_SHARE * (group.lastSampleMs() - sinceMs)) {
            return Optional.empty();
        }
        boolean certain =
                crashed.stream().mapToLong(Member::firstSeenMs).distinct().count() >= Limits.CRASHES;
        Explanation seen = new Explanation(
                Rule.CRASH_LOOP,
                certain ? Severity.WARNING : Severity.ADVICE,
                Words.count(crashed.size(), "member") + " joined and left within "
                        + Words.duration(group.lastSampleMs() - sinceMs) + ", such as "
                        + crashed.get(0).clientId() + ".",
                REMEDY);
        // A few short lives do not explain a harm.
        return certain
                ? Optional.of(seen)
                : seenByPeers(symptoms).or(() -> Optional.of(seen)
                        .filter(each -> symptoms.harmed().isEmpty() && symptoms.changedWithin(Limits.STANDSTILL_MS)));
    }

    /** The pushes of a peer show the time before the first sample. The members of a deployment live long enough to push. */
    private static Optional<Explanation> seenByPeers(Symptoms symptoms) {
        List<Instance> instances = symptoms.reader().instances();
        return instances.stream()
                .filter(peer -> peer.isPushing() && peer.isVerified())
                .map(peer -> peer.series(Signal.REBALANCES))
                .filter(rebalances -> {
                    long changes = instances.stream()
                            .filter(each -> each.isPushing()
                                    ? !rebalances.isEmpty() && Trends.startMs(each) > rebalances.timeMs(0)
                                    : each.lastMs() - Trends.startMs(each) >= Limits.RECENT_MS)
                            .count();
                    return Trends.rises(rebalances).spanMs() >= Limits.SHORT_LIFE_MS
                            && rebalances.increase() >= Limits.REBALANCES_PER_CHANGE * changes + Limits.CRASHES;
                })
                .findFirst()
                .map(rebalances -> new Explanation(
                        Rule.CRASH_LOOP,
                        Severity.WARNING,
                        "Members keep joining and leaving. A remaining member went through "
                                + Words.count(rebalances.increase(), "rebalance") + " in "
                                + Words.duration(rebalances.spanMs()) + ".",
                        REMEDY));
    }

    /** Returns for how long the group has had a member since a time. */
    private static long occupiedMs(Symptoms symptoms, long sinceMs) {
        long occupiedMs = 0;
        long untilMs = sinceMs;
        // A member lives for about one step longer than the samples show.
        long stepMs = symptoms.reader().partitions().stream()
                .findFirst()
                .map(each -> each.log().end().last(2).spanMs())
                .orElse(0L);
        for (Member member : symptoms.allMembers()
                .sorted(Comparator.comparingLong(Member::firstSeenMs))
                .toList()) {
            occupiedMs += Math.max(0, member.lastSeenMs() - Math.max(untilMs, member.firstSeenMs() - stepMs));
            untilMs = Math.max(untilMs, member.lastSeenMs());
        }
        return occupiedMs;
    }
}
