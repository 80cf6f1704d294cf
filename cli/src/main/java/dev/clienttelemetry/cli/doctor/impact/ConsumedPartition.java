/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Series;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * Combines a consumer's offsets in one partition with its pushed metrics and its learned state. An instance is valid
 * only until the next snapshot is assessed, and is not thread-safe. Times are in milliseconds since the epoch.
 */
public final class ConsumedPartition {
    private final ConsumerOffsets offsets;
    private final TopicMemory memory;
    private final PartitionProgress progress;
    private final Scope scope;
    private Verdict verdict = Verdict.OK;

    ConsumedPartition(ConsumerOffsets offsets, TopicMemory memory, Scope scope) {
        this.offsets = offsets;
        this.memory = memory;
        this.progress = memory.progressByPartition()
                .computeIfAbsent(offsets.log().id().partition(), number -> new PartitionProgress());
        this.scope = scope;
    }

    public TopicPartition id() {
        return log().id();
    }

    /** Returns the partition's log start offsets, end offsets and leader. */
    public Partition log() {
        return offsets.log();
    }

    /** Returns the scope in which thresholds and silences are looked up for this partition. */
    public Scope scope() {
        return scope;
    }

    /** Returns whether the offsets come from the latest sample of the cluster. */
    public boolean isCurrent() {
        return offsets.current();
    }

    /** Returns the time at which the end offset was last sampled. */
    public long sampleMs() {
        return offsets.sampleMs();
    }

    /** Returns the group member to which the partition is assigned, if there is one. */
    public Optional<Member> owner() {
        return offsets.owner();
    }

    /** Returns the member id of the owner, or an empty string if the partition is not assigned. */
    public String consumerId() {
        return offsets.consumerId();
    }

    /** Returns the pushed position, if there is one. */
    public Optional<Position> pushed() {
        return offsets.pushed();
    }

    /** Returns the history of the committed offset, which is empty if the consumer has never committed. */
    public Series committed() {
        return offsets.committed();
    }

    /**
     * Returns the consumer's position at its last push, or NaN if it is unknown. The value is too high if retention has
     * deleted records since that push.
     */
    public double position() {
        return offsets.position();
    }

    /** Returns the offset of the first record that the consumer is not known to have processed. */
    public double offset() {
        return progress.offset();
    }

    /** Returns the lag in records. */
    public double lag() {
        return offsets.lag(offset());
    }

    /**
     * Returns the estimated age of the record at an offset. For a record that is older than the known history of end
     * offsets, the result is the length of that history, which is a lower bound. The first unconsumed record is at least
     * as old as the time for which the offset has not changed.
     */
    public long recordAgeMs(double offset) {
        return Math.max(offsets.recordAgeMs(offset), offset == offset() ? progress.lengthMs() : 0);
    }

    /** Returns whether the oldest unconsumed record is at least this old, or its age is unknown. */
    public boolean mayBeAsOldAs(long ms) {
        return recordAgeMs(offset()) >= ms || isUndated();
    }

    /** Returns whether the oldest unconsumed record is older than the known history, so that its age is only a lower bound. */
    boolean isUndated() {
        return Double.isNaN(log().ageSeconds(offset()));
    }

    /**
     * Returns whether the time lag is only a lower bound, and the lag in records has just grown. A longer period would not do, because
     * each commit of a consumer that commits rarely lowers its lag for minutes, even if it is falling behind.
     */
    boolean isUndatedAndGrowing() {
        GroupPartition ofGroup = offsets.ofGroup();
        return ofGroup != null
                && !isJudgedByPushes()
                && isUndated()
                && ofGroup.lag().last(2).increase() > 0;
    }

    /**
     * Returns how long the partition has had lag while the consumer's offset did not change. Like the time lag, it follows the pushed
     * position instead if the commits are overdue and that position is advancing.
     */
    public long timeWithoutProgressMs() {
        return !hasLag() ? 0 : isJudgedByPushes() ? Math.max(0, progress.standstillMs()) : progress.lengthMs();
    }

    /** Returns the estimated age of the oldest unconsumed record. The first offset is skipped, because it may be an old transaction marker. */
    public long timeLagMs() {
        if (!hasLag()) {
            return 0;
        }
        return isJudgedByPushes()
                ? Math.max(0, delayMs())
                : Math.max(recordAgeMs(offset() + Limits.MARKER_LAG), progress.lengthMs());
    }

    /** Returns the time lag at the consumer's last observed progress, or at the first sample if no progress has been observed. */
    public long delayMs() {
        if (isAdvancingWithoutCommits()) {
            return recordAgeMs(position())
                    - (sampleMs() - pushed().orElseThrow().instance().lastMs());
        }
        return hasLag() ? timeLagMs() - (sampleMs() - progress.startMs()) : 0;
    }

    /**
     * Returns whether there are unconsumed records. Once a push has shown the consumer idle at the end of the
     * partition, there are none until the end offset advances.
     */
    public boolean hasLag() {
        return progress.hasLag(offsets);
    }

    /** Returns whether the last two verified pushes show that the position is advancing, even if that does not count as progress. */
    public boolean isConsuming() {
        return progress.msSincePushedProgress(offsets) < Limits.FROZEN_POSITION_MS;
    }

    /**
     * Returns whether verified pushes show progress that the commits do not. That is never so for a consumer that has committed
     * steadily, because its position also advances while it retries a record or processes the later ones.
     */
    public boolean isAdvancingWithoutCommits() {
        return offsets.verified().isPresent()
                && !memory.activity().commitsSteadily()
                && progress.standstillMs() < Math.min(progress.lengthMs(), Limits.FROZEN_POSITION_MS)
                && progress.msSincePushedProgress(offsets) != Long.MAX_VALUE;
    }

    /** Returns whether the consumer has had lag without a commit for at least the given time, and for longer than its limit. */
    public boolean areCommitsOverdue(long minimumMs) {
        return verdict.overdue() && progress.lengthMs() >= minimumMs;
    }

    /** Returns a sentence for a finding that says how long the offset has not changed. */
    public String describeGap() {
        return describeGap(progress.lengthMs());
    }

    String describeGap(long durationMs) {
        return id() + " has stayed at offset " + (long) offset() + " for at least "
                + HumanFormat.exactDuration(durationMs) + ".";
    }

    String describeTimeLag() {
        return "The time lag in " + id() + " is about " + HumanFormat.exactDuration(timeLagMs() + Limits.SECOND_MS / 2)
                + ".";
    }

    private boolean isJudgedByPushes() {
        return verdict.overdue() && isAdvancingWithoutCommits();
    }

    /** Returns the time of the first sample that showed lag without progress, or 0 if there is no such lag. */
    public long gapStartMs() {
        return progress.startMs();
    }

    /** Returns whether the consumer's offset changed less than {@code periodMs} before the last sample. */
    public boolean movedWithin(long periodMs) {
        return sampleMs() - progress.movedMs() < periodMs;
    }

    /** Returns whether the partition's topic had an active consumer in the last sample outside a rebalance. */
    public boolean hasActiveConsumer() {
        return memory.hasActiveConsumer();
    }

    /** Returns whether the consumer is expected to continue in this topic, even after its members have left. */
    public boolean isEstablished() {
        return memory.activity().isEstablished();
    }

    /** Returns whether a deployment has moved this topic to another group, or has dropped it. */
    public boolean isHandedOver() {
        return memory.isHandedOver();
    }

    /** Returns whether the consumer is expected to continue in this topic, and has committed often enough to have a baseline. */
    public boolean hasBaseline() {
        return memory.activity().hasBaseline();
    }

    /** Returns whether the consumer has ever been seen to make progress in this topic. */
    public boolean wasActive() {
        return memory.activity().firstMoveMs() != 0;
    }

    /**
     * Returns the longest time without progress that is normal for the consumer in this topic, or 0 if none is known.
     */
    public long baselineGapMs() {
        return memory.alert().limits().normalStallMs();
    }

    /**
     * Returns the number of records that were deleted before the group had committed them, or 0 if there was no recent
     * loss.
     */
    public double lostRecords() {
        return memory.lostRecords().count(offsets);
    }

    /** Returns the verdict that {@link Impacts#assess} has reached for this partition. */
    public Verdict verdict() {
        return verdict;
    }

    void judge(Verdict value) {
        verdict = value;
    }

    ConsumerOffsets offsets() {
        return offsets;
    }

    PartitionProgress progress() {
        return progress;
    }

    TopicMemory memory() {
        return memory;
    }
}
