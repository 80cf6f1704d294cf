/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Comparator;
import java.util.Optional;

/** Recognizes Kafka Streams that has ended with an exception. It commits when it is stopped, but not after a failure, and
 * it ends too soon to push the failed thread. */
final class UncleanClose implements Cause {
    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        if (symptoms.reader().hasMembers()
                || !symptoms.hasStopped()
                || symptoms.paused().get(0).ageMs() < symptoms.limitMs(Threshold.STALL_SECONDS)) {
            return Optional.empty();
        }
        return symptoms.reader().instances().stream()
                .max(Comparator.comparingLong(Instance::lastMs))
                .filter(last -> last.is(ClientKind.STREAMS) && last.state() == Instance.State.TERMINATED)
                .filter(last ->
                        symptoms.paused().stream().anyMatch(partition -> hasUncommittedRecords(last, partition)))
                .map(last -> new Explanation(
                                Rule.GROUP_EMPTY,
                                symptoms.ofFailure(last),
                                "The group has no members. Kafka Streams closed without committing the records that it had read.",
                                "Either an uncaught exception ended the application, or it was stopped while it was behind. The end of"
                                        + " its log says which. Start it again.")
                        .by(last));
    }

    private static boolean hasUncommittedRecords(Instance last, ConsumedPartition partition) {
        double onePoll = Limits.LAST_POLL_SECONDS
                * Load.max(
                        partition.log().end().rate(),
                        last.series(Signal.RECORDS_CONSUMED).rate());
        double lead =
                partition.pushed().map(position -> position.lead().latest()).orElse(Double.NaN);
        return partition.log().start().first() + lead - partition.offset() > onePoll + Limits.MARKER_LAG;
    }
}
