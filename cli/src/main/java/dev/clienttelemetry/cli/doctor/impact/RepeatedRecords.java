/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Says whether a client instance has recently consumed its uncommitted records again, as it does if it seeks back after a failure. Its
 * position then shows how far the last poll reached, and not what it has processed.
 */
public enum RepeatedRecords {
    NONE,
    /** The surplus may also come from a large fetch, which is counted all at once, or from retention, which lowers the lead. */
    LIKELY,
    CERTAIN;

    /**
     * Compares the count of consumed records with the advance of the positions. A healthy partition adds the same to both, whereas each
     * retry adds the uncommitted records only to the count.
     */
    static RepeatedRecords of(
            Instance instance,
            Map<TopicPartition, Series> leads,
            Map<TopicPartition, Series> lags,
            Map<TopicPartition, GroupPartition> ofGroup) {
        Series consumed = Trends.recent(instance, Signal.RECORDS_CONSUMED);
        if (consumed.size() < 2) {
            return NONE;
        }
        long fromMs = consumed.timeMs(0);
        double advance = 0;
        double uncommitted = 0;
        boolean inexact = false;
        for (Map.Entry<TopicPartition, Series> each : leads.entrySet()) {
            Series lead = each.getValue();
            double earlierLead = Trends.valueAt(lead, fromMs);
            if (lead.latest() > earlierLead) {
                advance += lead.latest() - earlierLead;
                inexact |= Trends.valueAt(lags.getOrDefault(each.getKey(), Series.EMPTY), fromMs) > 0;
            }
            GroupPartition offsets = ofGroup.get(each.getKey());
            if (offsets != null) {
                double earlierStart = Trends.valueAt(offsets.log().start(), fromMs);
                double committed = offsets.committed().isEmpty()
                        ? earlierStart
                        : offsets.committed().latest();
                uncommitted += Math.max(0, earlierStart + earlierLead - committed);
                inexact |= offsets.log().start().latest() > earlierStart;
            }
        }
        // Half of one retry suffices, because polls vary in size.
        boolean repeated = consumed.increase() - advance > uncommitted / Limits.LIMIT_FACTOR;
        return !repeated ? NONE : inexact ? LIKELY : CERTAIN;
    }
}
