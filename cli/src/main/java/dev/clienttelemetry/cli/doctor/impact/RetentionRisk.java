/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Words;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.Topic;
import java.util.Optional;

/**
 * Says that retention is close behind a reader in one partition.
 *
 * @param lost whether retention has already passed the reader
 */
public record RetentionRisk(boolean lost, String evidence) {
    /** Returns the risk of a partition in which records wait. */
    public static Optional<RetentionRisk> of(Snapshot snapshot, ConsumedPartition partition) {
        if (!appliesTo(snapshot, partition)) {
            return Optional.empty();
        }
        if (partition.lostRecords() > 0) {
            return Optional.of(new RetentionRisk(
                    true,
                    "Retention deleted at least " + Words.count(partition.lostRecords(), "record") + " of "
                            + partition.id() + " before the group committed them."));
        }
        Series start = partition.log().start();
        Series committed = partition.committed();
        String retention = config(snapshot, partition, "retention.ms");
        if (isPeriod(retention) && partition.ageMs() >= Limits.RETENTION_SHARE * Double.parseDouble(retention)) {
            return Optional.of(new RetentionRisk(
                    false,
                    "The oldest unread record of " + partition.id() + " is about " + Words.duration(partition.ageMs())
                            + " old, and retention.ms is " + retention + "."));
        }
        double headroom = committed.latest() - start.latest();
        if (start.increase() > 0
                && headroom > 0
                && partition.lag() >= Limits.RETENTION_SHARE * (partition.lag() + headroom)) {
            return Optional.of(new RetentionRisk(
                    false,
                    "The group is only " + Words.count(headroom, "offset") + " ahead of the records that retention"
                            + " deletes in " + partition.id() + "."));
        }
        return Optional.empty();
    }

    /** Returns whether the committed offset shows what the group has consumed, and whether retention moves the log start. */
    static boolean appliesTo(Snapshot snapshot, ConsumedPartition partition) {
        // Kafka Streams itself deletes the records of its repartition topics up to the committed offset.
        return !partition.committed().isEmpty()
                && !partition.isAdvancingWithoutCommits()
                && !partition.id().topic().endsWith("-repartition")
                && !config(snapshot, partition, "cleanup.policy").equals("compact");
    }

    private static String config(Snapshot snapshot, ConsumedPartition partition, String key) {
        Topic topic = snapshot.topics().get(partition.id().topic());
        return topic == null ? "" : topic.configs().getOrDefault(key, "");
    }

    private static boolean isPeriod(String milliseconds) {
        return !milliseconds.isEmpty() && milliseconds.chars().allMatch(digit -> digit >= '0' && digit <= '9');
    }
}
