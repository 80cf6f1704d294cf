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

/**
 * Recognizes a Kafka Streams application that has shut down because of an exception. Kafka Streams commits in a normal
 * shutdown but not after a failure, and it exits too quickly to push the count of failed threads.
 */
final class UncleanClose implements Cause {
    /**
     * A clean shutdown leaves the records of one poll uncommitted. For a consumer that keeps up, that is at most this
     * many seconds' worth of records.
     */
    private static final int LAST_POLL_SECONDS = 2;

    @Override
    public Optional<Explanation> explain(Symptoms symptoms) {
        if (symptoms.consumer().hasMembers()
                || !symptoms.hasStopped()
                || symptoms.stopped().get(0).timeLagMs() < symptoms.limitMs(Threshold.STALL_SECONDS)) {
            return Optional.empty();
        }
        return symptoms.consumer().instances().stream()
                .max(Comparator.comparingLong(Instance::lastMs))
                .filter(last -> last.is(ClientKind.STREAMS) && last.state() == Instance.State.TERMINATED)
                .filter(last ->
                        symptoms.stopped().stream().anyMatch(partition -> hasUncommittedRecords(last, partition)))
                .map(last -> new Explanation(
                                Rule.GROUP_EMPTY,
                                symptoms.severityOfFailure(last),
                                "The group has no members. Kafka Streams closed without committing the records that"
                                        + " it had consumed.",
                                "Check the end of the application's log to see whether an uncaught exception shut it"
                                        + " down, or whether it was stopped while it was behind. Then start it again.")
                        .by(last));
    }

    private static boolean hasUncommittedRecords(Instance last, ConsumedPartition partition) {
        double onePoll = LAST_POLL_SECONDS
                * Load.max(
                        partition.log().end().rate(),
                        last.series(Signal.RECORDS_CONSUMED).rate());
        double lead =
                partition.pushed().map(position -> position.lead().latest()).orElse(Double.NaN);
        return partition.log().start().first() + lead - partition.offset() > onePoll + Limits.MARKER_LAG;
    }
}
