/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import java.util.DoubleSummaryStatistics;
import java.util.Optional;

/** Recognizes a partition that receives far more records than the others, and more than its consumer can process. */
final class HotPartition implements Cause {
    /** A hot partition receives this many times the average of the topic's other partitions. */
    private static final int HOT_FACTOR = 3;

    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        if (!symptoms.is(Impact.BEHIND) || symptoms.impacted().get(0).verdict().rule() != Rule.LAG_GROWS) {
            return Optional.empty();
        }
        ConsumedPartition worst = symptoms.impacted().get(0);
        DoubleSummaryStatistics topic = symptoms.consumer().partitions().stream()
                .filter(each -> each.id().topic().equals(worst.id().topic()))
                .mapToDouble(each -> each.log().end().currentRate())
                .summaryStatistics();
        double own = worst.log().end().currentRate();
        if (!(own >= HOT_FACTOR * (topic.getSum() - own) / (topic.getCount() - 1)
                && own > symptoms.consumer().pace(worst).read())) {
            return Optional.empty();
        }
        return Optional.of(new Explanation(
                Rule.HOT_PARTITION,
                Severity.ADVICE,
                worst.id() + " receives " + HumanFormat.percent(own / topic.getSum()) + " of its topic's records.",
                "Adding members will not help. Make the producers use a key or partitioner that spreads the records"
                        + " evenly, or process this partition faster. 'client-metrics topics' lists the producers."));
    }
}
