/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.doctor.impact.ObservedConsumer;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.finding.Words;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;

/** Explains a harm for which no cause is known, and gives advice about waiting records that prove no harm. */
final class UnexplainedImpact {
    private UnexplainedImpact() {}

    static Optional<Explanation> explain(Symptoms symptoms) {
        if (!symptoms.harmed().isEmpty()) {
            ConsumedPartition worst = symptoms.harmed().get(0);
            return Optional.of(
                    switch (worst.verdict().rule()) {
                        case PARTITION_STUCK -> stuck(symptoms);
                        case GROUP_EMPTY -> left(symptoms, worst);
                        case RETENTION_RISK ->
                            advice(
                                    Rule.RETENTION_RISK,
                                    totalLoss(symptoms),
                                    "Raise the topic's retention.ms or retention.bytes now, to gain time. "
                                            + speedRemedy(symptoms, worst));
                        default -> symptoms.is(Impact.RECOVERING) ? recovering() : slow(symptoms, worst);
                    });
        }
        if (symptoms.reader().group().isEmpty()) {
            return Optional.empty();
        }
        for (ConsumedPartition partition : Symptoms.waiting(symptoms.reader())) {
            boolean old = partition.mayBeAsOldAs(symptoms.limitMs(Threshold.LAG_SECONDS));
            boolean resting = symptoms.paused().contains(partition) && !partition.isAdvancingWithoutCommits();
            if (resting && !partition.hasActiveConsumer()) {
                if (old
                        && partition.ageMs() < Limits.LONG_GAP_MS
                        && symptoms.reader().instances().stream().anyMatch(Instance::isPushing)) {
                    symptoms.suspect();
                }
                return Optional.of(left(symptoms, partition).at(partition));
            }
            if (!partition.verdict().evidence().isEmpty() || (resting && old)) {
                symptoms.suspect();
            }
            if (resting
                    && !partition.wasActive()
                    && partition.gapMs() >= Limits.STANDSTILL_MS
                    && symptoms.ofSameConsumer(partition).stream()
                            .noneMatch(each -> each.movedWithin(Limits.STANDSTILL_MS))) {
                return Optional.of(advice(
                                Rule.PARTITION_STUCK,
                                "The group has not committed for " + Words.duration(partition.gapMs())
                                        + ", which may be usual for it.",
                                "Watch it for longer, with 'doctor --for 11m' or the console.")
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

    private static String totalLoss(Symptoms symptoms) {
        DoubleSummaryStatistics losses = symptoms.reader().partitions().stream()
                .mapToDouble(ConsumedPartition::lostRecords)
                .filter(records -> records > 0)
                .summaryStatistics();
        return losses.getCount() < 2
                ? ""
                : "In total, the group has lost at least " + Words.count(losses.getSum(), "record") + " in "
                        + losses.getCount() + " partitions.";
    }

    private static Explanation advice(Rule rule, String evidence, String remedy) {
        return new Explanation(rule, Severity.ADVICE, evidence, remedy);
    }

    private static Explanation stuck(Symptoms symptoms) {
        return advice(
                Rule.PARTITION_STUCK,
                "No push shows the cause.",
                ConnectTasks.remedy(symptoms)
                                .orElse(
                                        "The consumer hangs, fails at this record, or has paused the partition. A thread"
                                                + " dump and its log tell which.")
                        + " If such a pause is normal for it, set its max-lag in the rules file.");
    }

    private static Explanation left(Symptoms symptoms, ConsumedPartition partition) {
        ObservedConsumer reader = symptoms.reader();
        String start = ConnectTasks.remedy(symptoms)
                        .orElse(
                                "If the process has ended, read its last log lines and start it. If it still runs, take a"
                                        + " thread dump.")
                + " ";
        if (reader.group().isEmpty()) {
            return advice(
                    Rule.GROUP_EMPTY,
                    "Its consumers have closed, and none has taken over.",
                    start
                            + "If the application is retired, silence it in the rules file; otherwise the finding expires after a day.");
        }
        if (reader.hasMembers()) {
            return advice(
                    Rule.GROUP_EMPTY,
                    "The group has offsets in " + partition.id().topic() + ", but its members read only other topics.",
                    "Start the consumer of this topic, or correct the subscription. If the group no longer needs the topic, remove"
                            + " its offsets with 'kafka-consumer-groups.sh --delete-offsets', or silence it in the rules file.");
        }
        return advice(
                Rule.GROUP_EMPTY,
                "The group has no members."
                        + (symptoms.is(Impact.STALLED) || partition.isEstablished()
                                ? ""
                                : " It has not been seen to run continuously or on a schedule."),
                start
                        + "If the group is retired, delete it with 'kafka-consumer-groups.sh --delete', or silence it in the rules file.");
    }

    private static Explanation recovering() {
        return advice(
                Rule.LAG_GROWS,
                "",
                "Let the consumer catch up, because a restart would only delay it. The finding resolves when the time lag is"
                        + " back to normal.");
    }

    private static Explanation slow(Symptoms symptoms, ConsumedPartition partition) {
        List<ConsumedPartition> others = symptoms.reader().partitions().stream()
                .filter(each -> !each.consumerId().equals(partition.consumerId()))
                .toList();
        boolean peersKeepUp = !others.isEmpty()
                && others.stream().allMatch(each -> each.verdict().impact() == Impact.OK);
        return advice(
                Rule.LAG_GROWS,
                peersKeepUp ? "The other members keep up." : "",
                (peersKeepUp ? "Compare this member's host, dependencies and partitions with theirs. " : "")
                        + speedRemedy(symptoms, partition));
    }

    private static String speedRemedy(Symptoms symptoms, ConsumedPartition partition) {
        String consumers = symptoms.isStreams() ? "instances or threads (num.stream.threads)" : "members";
        String scale = "Process records faster, or add "
                + (symptoms.ofSameConsumer(partition).size() > 1
                        ? consumers + ", up to one for each partition."
                        : "both partitions and " + consumers + ".");
        if (symptoms.isStreams() || symptoms.recent(partition, Signal.POLL_IDLE).latest() < Limits.BUSY_IDLE_RATIO) {
            return scale;
        }
        return "Either processing or fetching is too slow; thread dumps show which. " + scale
                + " If fetching is slow, check quotas, the network and max.partition.fetch.bytes.";
    }
}
