/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.PushSample;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupType;

/** Recognizes a consumer that polls too slowly, and is therefore repeatedly evicted from its group. */
final class LatePolls implements Cause {
    /** An interval between polls that is shorter than this cannot explain an eviction from the group. */
    private static final long LONG_POLL_GAP_MS = 5 * Limits.SECOND_MS;

    /** A consumer that joins its group this many times without a restart is being evicted repeatedly. */
    private static final int REJOINS = 3;

    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        return symptoms.ownInstances()
                .filter(instance -> instance.state() != Instance.State.TERMINATED
                        && (instance.isActive() || symptoms.changedWithin(Limits.MINUTE_MS)))
                .filter(instance -> rejoins(symptoms, instance))
                .findFirst()
                .map(instance -> explain(symptoms, instance));
    }

    private static boolean rejoins(Symptoms symptoms, Instance instance) {
        double pollIntervalMs = Load.max(
                Trends.recent(instance, Signal.POLL_INTERVAL_MAX).max(),
                Limits.SECOND_MS * instance.latest(Signal.LAST_POLL));
        if (Double.isNaN(pollIntervalMs)) {
            // librdkafka does not push poll intervals, and has no member id while it is outside its group.
            return instance.memberIds().size() >= REJOINS
                    && memberIds(instance, Limits.REJOIN_MS).count() > 1;
        }
        if (pollIntervalMs < LONG_POLL_GAP_MS) {
            return false;
        }
        long periodMs = (long) Math.max(Limits.REJOIN_MS, REJOINS * pollIntervalMs);
        Series rebalances = instance.series(Signal.REBALANCES).since(instance.lastMs() - periodMs);
        // With the consumer protocol, the member id survives an eviction. The rebalances are attributed to this
        // consumer only if no other member has joined or left.
        boolean keepsMemberId = symptoms.consumer()
                .group()
                .filter(group -> group.type() != GroupType.CLASSIC)
                .isPresent();
        boolean sameMembers = symptoms.allMembers().allMatch(member -> member.instanceId() != null)
                && symptoms.consumer().instances().stream()
                        .allMatch(each -> each.isPushing() && Trends.startMs(each) <= instance.firstMs());
        boolean keepsChangingId =
                memberIds(instance, periodMs).filter(id -> !id.isEmpty()).count() >= REJOINS;
        boolean keepsRebalancing =
                rebalances.increase() >= REJOINS && Trends.rises(rebalances).spanMs() >= Limits.RECENT_MS;
        boolean rejoinsWithSameId = keepsMemberId && sameMembers && keepsRebalancing;
        return keepsChangingId || rejoinsWithSameId;
    }

    private static Stream<String> memberIds(Instance instance, long periodMs) {
        return instance.pushes().stream()
                .filter(push -> instance.lastMs() - push.timeMs() <= periodMs)
                .map(PushSample::memberId)
                .distinct();
    }

    private static Explanation explain(Symptoms symptoms, Instance instance) {
        double pollIntervalMs = instance.series(Signal.POLL_INTERVAL_MAX).max();
        double rejoins = Load.max(
                instance.memberIds().size() - 1,
                instance.series(Signal.REBALANCES).increase());
        boolean neverCommits = instance.isVerified()
                && !symptoms.consumer().hasOffsets()
                && symptoms.consumer()
                        .group()
                        .filter(group -> group.unknownPartitions().isEmpty())
                        .isPresent();
        return new Explanation(
                        Rule.POLL_INTERVAL_EXCEEDED,
                        neverCommits ? Severity.CRITICAL : symptoms.severityOfFailure(instance),
                        instance.clientId() + " has rejoined its group at least " + HumanFormat.count(rejoins, "time")
                                + " without a restart. "
                                + (Double.isNaN(pollIntervalMs)
                                        ? "Either it is polling too slowly (MAXPOLL in its log), or its heartbeats"
                                                + " are failing (SESSTMOUT)."
                                        : "The longest time between two polls was "
                                                + HumanFormat.duration((long) pollIntervalMs) + "."),
                        "Raise max.poll.interval.ms above the longest processing time, or "
                                + (Double.isNaN(pollIntervalMs)
                                        ? "process fewer records between two polls."
                                        : "lower max.poll.records."))
                .by(instance);
    }
}
