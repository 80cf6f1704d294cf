/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes consumers that keep restarting. A deployment is different because it replaces each member only once. A
 * periodic job is different because it makes progress in each run and leaves its group empty between runs.
 */
final class CrashLoop implements Cause {
    /**
     * A member that leaves within this time is short-lived. The time includes the session timeout of a crashed member.
     */
    private static final long SHORT_LIFE_MS = 100 * Limits.SECOND_MS;

    /** This many short-lived members in a row are a crash loop, even if the group is making progress. */
    private static final int MIN_SHORT_LIVED_MEMBERS = 4;

    /** With a cooperative assignor, a member that joins or leaves causes up to this many rebalances. */
    private static final int REBALANCES_PER_CHANGE = 3;

    /** A group that has members for at most this share of the time is a periodic job. */
    private static final double JOB_SHARE = 2.0 / 3;

    private static final String REMEDY = "If the process is restarting, check its last log lines for an exception on"
            + " one record, a lack of memory or a failing liveness probe. Otherwise, check its log for signs that it"
            + " recreates its consumer, or exceeds max.poll.interval.ms or session.timeout.ms.";

    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        if (symptoms.changedWithin(Limits.MINUTE_MS)) {
            symptoms.suspect();
        }
        return withoutProgress(symptoms).or(() -> despiteProgress(symptoms, SHORT_LIFE_MS)
                .filter(each -> each.minSeverity() != Severity.ADVICE
                        || !symptoms.impacted().isEmpty()
                        || !pausesBetweenRuns(symptoms)));
    }

    /** Gives the advice that {@link #explain} leaves out, because it would permanently hide the warnings of later causes. */
    static Optional<Explanation> adviseOnShortRuns(Symptoms symptoms) {
        if (!symptoms.impacted().isEmpty() || !pausesBetweenRuns(symptoms)) {
            return Optional.empty();
        }
        // The advice lasts through a pause and the next run, so that it does not end in each cycle.
        return despiteProgress(symptoms, 2 * SHORT_LIFE_MS).filter(each -> each.minSeverity() == Severity.ADVICE);
    }

    /**
     * Returns whether the group has committed, and has been empty since its first short-lived member, as between the
     * runs of a worker.
     */
    private static boolean pausesBetweenRuns(Symptoms symptoms) {
        return symptoms.consumer().hasOffsets()
                && symptoms.consumer().group().stream().anyMatch(group -> shortLived(group)
                        .anyMatch(member -> member.lastSeenMs() < group.lastEmptyMs()));
    }

    private static Stream<Member> shortLived(Group group) {
        return group.formerMembers().stream()
                .filter(member -> member.firstSeenMs() > group.firstSampleMs()
                        && member.lastSeenMs() - member.firstSeenMs() < SHORT_LIFE_MS);
    }

    /** Counts the consumers that have started and stopped since the last progress. */
    private static Optional<Explanation> withoutProgress(Symptoms symptoms) {
        if (!symptoms.hasStopped()) {
            return Optional.empty();
        }
        ConsumedPartition partition = symptoms.stopped().get(0);
        long sinceMs = partition.sampleMs() - partition.timeLagMs();
        List<Member> left = symptoms.consumer().group().stream()
                .flatMap(group -> group.formerMembers().stream())
                .filter(member -> member.firstSeenMs() > partition.gapStartMs())
                .toList();
        long members = left.stream().mapToLong(Member::firstSeenMs).distinct().count();
        if (members >= Limits.MIN_RESTARTS_WITHOUT_PROGRESS && ranTogether(left) && pagesForAnotherCause(symptoms)) {
            // One restart of a stuck group also replaces the members that were added to it during the stall.
            return Optional.empty();
        }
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
                Math.max(members, instances) + " consumers in a row have started and stopped without making any"
                        + " progress.",
                REMEDY));
    }

    /** Returns whether all these members had joined before the first of them left. */
    private static boolean ranTogether(List<Member> members) {
        long lastJoinMs = members.stream().mapToLong(Member::firstSeenMs).max().orElseThrow();
        return members.stream().allMatch(member -> member.lastSeenMs() >= lastJoinMs);
    }

    private static boolean pagesForAnotherCause(Symptoms symptoms) {
        return symptoms.is(Impact.STALLED)
                && symptoms.impacted().get(0).verdict().severity() == Severity.CRITICAL
                && symptoms.open()
                        .filter(open -> Rule.named(open.rule()) != Rule.CRASH_LOOP)
                        .isPresent();
    }

    /** Counts the short-lived members, provided that the last of them has left within {@code recentMs}. */
    private static Optional<Explanation> despiteProgress(Symptoms symptoms, long recentMs) {
        return symptoms.consumer().group().flatMap(group -> despiteProgress(symptoms, group, recentMs));
    }

    private static Optional<Explanation> despiteProgress(Symptoms symptoms, Group group, long recentMs) {
        List<Member> crashed = shortLived(group).toList();
        if (crashed.stream().noneMatch(member -> group.lastSampleMs() - member.lastSeenMs() < recentMs)) {
            return symptoms.changedWithin(Limits.MINUTE_MS)
                            && !group.formerMembers().isEmpty()
                    ? seenByPeers(symptoms)
                    : Optional.empty();
        }
        long sinceMs = crashed.stream().mapToLong(Member::firstSeenMs).min().orElseThrow();
        if (occupiedMs(symptoms, sinceMs) <= JOB_SHARE * (group.lastSampleMs() - sinceMs)) {
            return Optional.empty();
        }
        boolean certain =
                crashed.stream().mapToLong(Member::firstSeenMs).distinct().count() >= MIN_SHORT_LIVED_MEMBERS;
        boolean warns = certain && !pausesBetweenRuns(symptoms);
        Explanation seen = new Explanation(
                Rule.CRASH_LOOP,
                warns ? Severity.WARNING : Severity.ADVICE,
                HumanFormat.count(crashed.size(), "member") + " joined and left within "
                        + HumanFormat.duration(group.lastSampleMs() - sinceMs) + ", including "
                        + crashed.get(0).clientId() + ".",
                warns || !symptoms.impacted().isEmpty()
                        ? REMEDY
                        : "No action is needed if the members leave on purpose, as those of a periodic job or an autoscaler do. "
                                + REMEDY);
        // A few short-lived members are not enough to explain a stall or growing lag. They are worth advice only until
        // the
        // group has been sampled for long enough to show a crash loop, because an autoscaler also removes members
        // early.
        boolean tooEarlyToTell = group.lastSampleMs() - group.firstSampleMs() < MIN_SHORT_LIVED_MEMBERS * SHORT_LIFE_MS;
        return certain
                ? Optional.of(seen)
                : seenByPeers(symptoms).or(() -> Optional.of(seen)
                        .filter(each -> tooEarlyToTell
                                && symptoms.impacted().isEmpty()
                                && symptoms.changedWithin(Limits.REBALANCE_MS)));
    }

    /**
     * Uses the rebalance count of a surviving member, which also covers the time before the first sample. Members that
     * a deployment starts live long enough to push, so their rebalances can be discounted.
     */
    private static Optional<Explanation> seenByPeers(Symptoms symptoms) {
        List<Instance> instances = symptoms.consumer().instances();
        return instances.stream()
                .filter(peer -> peer.isPushing() && peer.isVerified())
                .map(peer -> peer.series(Signal.REBALANCES))
                .filter(rebalances -> {
                    long changes = instances.stream()
                            .filter(each -> each.isPushing()
                                    ? !rebalances.isEmpty() && Trends.startMs(each) > rebalances.timeMs(0)
                                    : each.lastMs() - Trends.startMs(each) >= Limits.RECENT_MS)
                            .count();
                    return Trends.rises(rebalances).spanMs() >= SHORT_LIFE_MS
                            && rebalances.increase() >= REBALANCES_PER_CHANGE * changes + MIN_SHORT_LIVED_MEMBERS;
                })
                .findFirst()
                .map(rebalances -> new Explanation(
                        Rule.CRASH_LOOP,
                        Severity.WARNING,
                        "Members keep joining and leaving. A surviving member has gone through "
                                + HumanFormat.count(rebalances.increase(), "rebalance") + " in "
                                + HumanFormat.duration(rebalances.spanMs()) + ".",
                        REMEDY));
    }

    /** Returns how long the group has had at least one member since the given time. */
    private static long occupiedMs(Symptoms symptoms, long sinceMs) {
        long occupiedMs = 0;
        long untilMs = sinceMs;
        // A member exists for about one sampling interval longer than the samples show.
        long stepMs = symptoms.consumer().partitions().stream()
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
