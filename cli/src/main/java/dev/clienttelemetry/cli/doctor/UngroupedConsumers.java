/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Judges consumers by their pushes alone, if they have no group or its offsets cannot be read. */
final class UngroupedConsumers {
    private UngroupedConsumers() {}

    static void examine(Examination examination) {
        for (Instance instance : examination.instances(ClientKind.CONSUMER)) {
            Group group = examination.snapshot().groups().get(instance.groupId());
            if ((group == null || group.partitions().isEmpty()) && instance.state() != Instance.State.TERMINATED) {
                examine(examination, instance);
            }
        }
    }

    private static void examine(Examination examination, Instance instance) {
        Map<TopicPartition, Series> lags = instance.byPartition(Signal.LAG);
        Series lag = Trends.tail(Trends.sum(lags.values()), 2 * Trends.RECENT_MS);
        boolean member = !instance.memberIds().isEmpty();
        if (PollLoop.isOverdue(instance)
                && PollLoop.secondsSincePoll(instance) >= examination.limit(Threshold.NO_POLL_SECONDS)) {
            // Frameworks poll their internal consumers only when they need them.
            if (member || lag.latest() > PartitionProgress.MARKER) {
                PollLoop.reportHung(
                                examination, member && lag.latest() > 0 ? Severity.CRITICAL : Severity.ADVICE, instance)
                        .evidence("Its committed offsets are unknown.");
            }
            return;
        }
        if (PollLoop.losesMembership(instance, false)) {
            PollLoop.reportLatePolls(examination, Severity.WARNING, instance);
            return;
        }
        if (lag.spanMs() < 2 * Trends.RECENT_MS || !(lag.latest() > PartitionProgress.MARKER)) {
            return;
        }
        TopicPartition worst = Collections.max(lags.entrySet(), Comparator.comparingDouble(entry -> entry.getValue()
                        .latest()))
                .getKey();
        Series lead = Trends.tail(Trends.sum(instance.byPartition(Signal.LEAD).values()), 2 * Trends.RECENT_MS);
        double read = Trends.recent(instance, Signal.RECORDS_CONSUMED).rate();
        if (lead.min() == lead.max() && !PollLoop.isOverdue(instance)) {
            examination
                    .report(Rule.PARTITION_STUCK, member ? Severity.CRITICAL : Severity.ADVICE, instance)
                    .at(worst, Double.NaN)
                    .since(lead.timeMs(0))
                    .evidence("The consumer polls, but its position does not move. Its last known lag is "
                            + Words.number(lag.latest()) + ".")
                    .remedy(ConsumerRules.STUCK_REMEDY);
        } else if (Trends.rises(lag).size() == lag.size() - 1
                && lag.size() > 2
                && lag.increase() > read * examination.limit(Threshold.LAG_SECONDS)) {
            examination
                    .report(Rule.LAG_GROWS, Severity.WARNING, instance)
                    .at(worst, Double.NaN)
                    .since(lag.timeMs(0))
                    .evidence("The pushed lag rose from " + Words.number(lag.first()) + " to "
                            + Words.number(lag.latest()) + " in " + Words.duration(lag.spanMs())
                            + ". The true lag may be higher.")
                    .remedy("Process records faster, or spread the partitions over more consumers.");
        }
    }
}
