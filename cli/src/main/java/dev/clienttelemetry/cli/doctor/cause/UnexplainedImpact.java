/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Remedies;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.doctor.impact.ObservedConsumer;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;

/** Describes an impact whose cause is unknown, and gives advice about lag that has no proven impact. */
final class UnexplainedImpact {
    /** A group without members is worth further samples if it pushes, and its time lag is shorter than this. */
    private static final long MAY_STILL_RUN_MS = 10 * Limits.MINUTE_MS;

    /**
     * Below this {@code poll.idle.ratio.avg}, processing is the bottleneck of a consumer. Idle consumers report 0.3 to
     * 0.5, not 1.
     */
    private static final double BUSY_IDLE_RATIO = 0.2;

    private UnexplainedImpact() {}

    static Optional<Explanation> explain(Symptoms symptoms) {
        if (!symptoms.impacted().isEmpty()) {
            ConsumedPartition worst = symptoms.impacted().get(0);
            return Optional.of(
                    switch (worst.verdict().rule()) {
                        case PARTITION_STUCK -> stuck(symptoms, worst);
                        case GROUP_EMPTY -> groupEmpty(symptoms, worst);
                        case RETENTION_RISK ->
                            advice(
                                    Rule.RETENTION_RISK,
                                    totalLoss(symptoms),
                                    "Raise the topic's retention.ms or retention.bytes now, to gain time. "
                                            + speedRemedy(symptoms, worst));
                        default -> symptoms.is(Impact.RECOVERING) ? recovering() : slow(symptoms, worst);
                    });
        }
        if (symptoms.consumer().group().isEmpty() || isStarting(symptoms)) {
            return Optional.empty();
        }
        for (ConsumedPartition partition : Symptoms.lagging(symptoms.consumer())) {
            boolean old = partition.mayBeAsOldAs(symptoms.limitMs(Threshold.LAG_SECONDS));
            boolean stopped = symptoms.stopped().contains(partition) && !partition.isAdvancingWithoutCommits();
            if (stopped && !partition.hasActiveConsumer()) {
                if (old
                        && partition.timeLagMs() < MAY_STILL_RUN_MS
                        && symptoms.consumer().instances().stream().anyMatch(Instance::isPushing)) {
                    symptoms.suspect();
                }
                return Optional.of(groupEmpty(symptoms, partition).at(partition));
            }
            if (!partition.verdict().evidence().isEmpty() || (stopped && old)) {
                symptoms.suspect();
            }
            if (stopped
                    && !partition.wasActive()
                    && partition.timeWithoutProgressMs() >= Limits.STANDSTILL_MS
                    && symptoms.ofSameConsumer(partition).stream()
                            .noneMatch(each -> each.movedWithin(Limits.STANDSTILL_MS))) {
                return Optional.of(advice(
                                Rule.PARTITION_STUCK,
                                "The group has not committed for "
                                        + HumanFormat.duration(partition.timeWithoutProgressMs())
                                        + ", which may be normal for this group.",
                                "Watch the group for longer, with 'doctor --for 11m' or the console.")
                        .at(partition));
            }
            if (!partition.verdict().evidence().isEmpty()) {
                return Optional.of(
                        advice(Rule.LAG_GROWS, "", "Watch the lag for longer, with 'doctor --for 5m' or the console.")
                                .at(partition));
            }
        }
        return Optional.empty();
    }

    /** Returns whether members are joining a group that had no active consumer. */
    private static boolean isStarting(Symptoms symptoms) {
        return symptoms.isRebalancing()
                && symptoms.consumer().partitions().stream().noneMatch(ConsumedPartition::hasActiveConsumer);
    }

    private static String totalLoss(Symptoms symptoms) {
        DoubleSummaryStatistics losses = symptoms.consumer().partitions().stream()
                .mapToDouble(ConsumedPartition::lostRecords)
                .filter(records -> records > 0)
                .summaryStatistics();
        return losses.getCount() < 2
                ? ""
                : "In total, the group has lost at least " + HumanFormat.count(losses.getSum(), "record") + " in "
                        + losses.getCount() + " partitions.";
    }

    private static Explanation advice(Rule rule, String evidence, String remedy) {
        return new Explanation(rule, Severity.ADVICE, evidence, remedy);
    }

    private static Explanation stuck(Symptoms symptoms, ConsumedPartition partition) {
        return advice(
                Rule.PARTITION_STUCK,
                "No client metrics show the cause.",
                ConnectTasks.remedy(symptoms)
                                .orElse("Take a thread dump and check the consumer's log to see whether it is"
                                        + " hanging, is failing on a record "
                                        + StoppedPartitions.AT_OR_AFTER_OFFSET + ", or has paused the"
                                        + " partition.")
                        + (partition.pushed().isEmpty()
                                ? " A healthy read_committed consumer also looks stuck if only aborted records follow this offset."
                                : "")
                        + " If this much time without progress is normal for the consumer, set its max-lag in the"
                        + " rules file.");
    }

    private static Explanation groupEmpty(Symptoms symptoms, ConsumedPartition partition) {
        ObservedConsumer consumer = symptoms.consumer();
        String start = ConnectTasks.remedy(symptoms)
                        .orElse("If the process has exited, check its last log lines and start it again. If it is"
                                + " still running, take a thread dump.")
                + " ";
        if (consumer.group().isEmpty()) {
            return advice(
                    Rule.GROUP_EMPTY,
                    "The application's consumers have closed, and no other consumer has taken over.",
                    start
                            + "If the application is retired, silence it in the rules file; otherwise the finding expires after a day.");
        }
        if (isStarting(symptoms)) {
            return advice(
                    Rule.GROUP_EMPTY,
                    "A member is joining the group, but has no partitions yet.",
                    "If no commit follows, look for an exception in the application's log.");
        }
        String tool = Remedies.tool(consumer.groupType());
        if (consumer.hasMembers()) {
            return advice(
                    Rule.GROUP_EMPTY,
                    "The group has offsets in " + partition.id().topic() + ", but its members consume only other"
                            + " topics.",
                    "Start the consumer of this topic, or correct the subscription. If the group no longer needs the topic, remove"
                            + " its offsets with '" + tool + " --delete-offsets', or silence it in the rules file.");
        }
        if (partition.isHandedOver() && !symptoms.is(Impact.STALLED)) {
            return advice(
                    Rule.GROUP_EMPTY,
                    "The group has no members. It stopped consuming this topic in a deployment.",
                    "If you will not roll back to this group, delete it with '" + tool
                            + " --delete', or silence it in the rules file.");
        }
        return advice(
                Rule.GROUP_EMPTY,
                "The group has no members."
                        + (symptoms.is(Impact.STALLED) || partition.isEstablished()
                                ? ""
                                : " It has not been seen running on a schedule, or for "
                                        + HumanFormat.duration(Limits.STEADY_MS) + " without a break."),
                start + "If the group is retired, delete it with '" + tool
                        + " --delete', or silence it in the rules file.");
    }

    private static Explanation recovering() {
        return advice(
                Rule.LAG_GROWS,
                "",
                "Let the consumer catch up, because a restart would only delay it. The finding resolves when the time lag is"
                        + " back to normal.");
    }

    private static Explanation slow(Symptoms symptoms, ConsumedPartition partition) {
        List<ConsumedPartition> others = symptoms.consumer().partitions().stream()
                .filter(each -> !each.consumerId().equals(partition.consumerId()))
                .toList();
        boolean peersKeepUp = !others.isEmpty()
                && others.stream().allMatch(each -> each.verdict().impact() == Impact.OK);
        return advice(
                Rule.LAG_GROWS,
                peersKeepUp ? "The other members are keeping up." : "",
                (peersKeepUp
                                ? "Compare this member's host, dependencies and partitions with those of the other"
                                        + " members. "
                                : "")
                        + speedRemedy(symptoms, partition));
    }

    private static String speedRemedy(Symptoms symptoms, ConsumedPartition partition) {
        String consumers = symptoms.isStreams() ? "instances or threads (num.stream.threads)" : "members";
        String scale = "Process records faster, or add "
                + (symptoms.ofSameConsumer(partition).size() > 1
                        ? consumers + ", up to one per partition."
                        : "both partitions and " + consumers + ".");
        if (symptoms.isStreams() || symptoms.recent(partition, Signal.POLL_IDLE).latest() < BUSY_IDLE_RATIO) {
            return scale;
        }
        return "Take thread dumps to see whether processing or fetching is too slow. " + scale
                + " If fetching is slow, check quotas, the network and max.partition.fetch.bytes.";
    }
}
