/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.Topic;
import java.util.Optional;

/**
 * Indicates that retention is deleting, or is about to delete, unconsumed records of one partition. Immutable.
 *
 * @param lost whether retention has already deleted records that the group had not committed
 * @param evidence a sentence for the finding
 */
public record RetentionRisk(boolean lost, String evidence) {
    /** A consumer is at risk of losing records if it is behind by this share of the retained time or records. */
    private static final double RETENTION_SHARE = 0.8;

    /** Returns the risk for a partition that has lag or has recently lost records, or empty if there is no risk. */
    public static Optional<RetentionRisk> of(Snapshot snapshot, ConsumedPartition partition) {
        if (!appliesTo(snapshot, partition)) {
            return Optional.empty();
        }
        if (partition.lostRecords() > 0) {
            return Optional.of(new RetentionRisk(
                    true,
                    "Retention deleted at least " + HumanFormat.count(partition.lostRecords(), "record") + " of "
                            + partition.id() + " before the group committed them."));
        }
        Series start = partition.log().start();
        Series committed = partition.committed();
        String retention = config(snapshot, partition, "retention.ms");
        long ageMs = partition.recordAgeMs(partition.offset());
        if (isPeriod(retention) && ageMs >= RETENTION_SHARE * Double.parseDouble(retention)) {
            return Optional.of(new RetentionRisk(
                    false,
                    "The oldest unconsumed record of " + partition.id() + " is about "
                            + HumanFormat.duration(ageMs) + " old, and retention.ms is " + retention
                            + "."));
        }
        double headroom = committed.latest() - start.latest();
        if (start.increase() > 0 && headroom > 0 && partition.lag() >= RETENTION_SHARE * (partition.lag() + headroom)) {
            return Optional.of(new RetentionRisk(
                    false,
                    "The group is only " + HumanFormat.count(headroom, "offset") + " ahead of the log start offset of "
                            + partition.id() + ", and retention is deleting the oldest records."));
        }
        return Optional.empty();
    }

    /** Returns whether the committed offset shows what the group has consumed, and whether retention moves the log start. */
    static boolean appliesTo(Snapshot snapshot, ConsumedPartition partition) {
        // Kafka Streams itself deletes the records of its repartition topics up to the committed offset.
        return !partition.committed().isEmpty()
                && !partition.isConsuming()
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
