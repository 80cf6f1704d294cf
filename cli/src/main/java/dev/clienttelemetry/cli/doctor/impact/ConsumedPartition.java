/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Words;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.fleet.Partition;
import dev.clienttelemetry.cli.fleet.Series;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** Joins the offsets of a reader in one partition with its pushes and its pause, for one snapshot. */
public final class ConsumedPartition {
    private final ConsumerOffsets offsets;
    private final TopicMemory memory;
    private final ProgressGap pause;
    private final Scope scope;
    private Verdict verdict = Verdict.OK;

    ConsumedPartition(ConsumerOffsets offsets, TopicMemory memory, Scope scope) {
        this.offsets = offsets;
        this.memory = memory;
        this.pause = memory.pauses().computeIfAbsent(offsets.log().id().partition(), number -> new ProgressGap());
        this.scope = scope;
    }

    public TopicPartition id() {
        return log().id();
    }

    public Partition log() {
        return offsets.log();
    }

    public Scope scope() {
        return scope;
    }

    public boolean isCurrent() {
        return offsets.current();
    }

    public long sampleMs() {
        return offsets.sampleMs();
    }

    public Optional<Member> owner() {
        return offsets.owner();
    }

    /** Returns the id of the owner; empty for all partitions without one. */
    public String consumerId() {
        return offsets.consumerId();
    }

    /** Returns the pushed position, if there is one. */
    public Optional<Position> pushed() {
        return offsets.pushed();
    }

    /** Returns the committed offsets; empty if there are none. */
    public Series committed() {
        return offsets.committed();
    }

    /** Returns the consumer's position at its last push, or NaN. Too high if retention has deleted records since then. */
    public double position() {
        return offsets.position();
    }

    /** Returns the offset of the first record that the reader is not known to have processed. */
    public double offset() {
        return pause.offset();
    }

    public double lag() {
        return offsets.lag(offset());
    }

    /** Returns the estimated age of the record at an offset. One before the known history is at least as old as that. */
    public long ageMs(double offset) {
        return offsets.ageMs(offset);
    }

    /** Returns whether the oldest waiting record is at least this old, or of an unknown age. */
    public boolean mayBeAsOldAs(long ms) {
        return ageMs() >= ms || Double.isNaN(log().ageSeconds(offset()));
    }

    /** Returns the estimated age of the oldest waiting record. */
    public long ageMs() {
        return Math.max(ageMs(offset()), pause.lengthMs());
    }

    /** Returns the estimated age of the oldest waiting record when the reader was last seen to move, or was first seen. */
    public long delayMs() {
        if (isAdvancingWithoutCommits()) {
            return ageMs(position())
                    - (sampleMs() - pushed().orElseThrow().instance().lastMs());
        }
        return ageMs() - (pause.startMs() == 0 ? 0 : sampleMs() - pause.startMs());
    }

    /** Returns whether records wait. After a consumer has come to rest at the end, none waits until the end moves. */
    public boolean hasLag() {
        return pause.hasLag(offsets);
    }

    /** Returns whether verified pushes show progress that the commits do not. */
    public boolean isAdvancingWithoutCommits() {
        return offsets.verified().isPresent()
                && pause.standstillMs() < Math.min(pause.lengthMs(), Limits.STANDSTILL_MS)
                && pause.msSincePushedProgress(offsets) != Long.MAX_VALUE;
    }

    /** Returns for how long samples have shown waiting records and no move. */
    public long gapMs() {
        return pause.lengthMs();
    }

    public String describeGap() {
        return describeGap(gapMs());
    }

    String describeGap(long durationMs) {
        return id() + " has stayed at offset " + (long) offset() + " for at least "
                + Words.duration(durationMs / Limits.SECOND_MS * Limits.SECOND_MS) + ".";
    }

    /** Returns the first sample of the pause; 0 if there is none. */
    public long gapStartMs() {
        return pause.startMs();
    }

    public boolean movedWithin(long periodMs) {
        return sampleMs() - pause.movedMs() < periodMs;
    }

    /** Returns whether a consumer is there for the partition's topic. */
    public boolean hasActiveConsumer() {
        return memory.hasActiveConsumer();
    }

    /** Returns whether the consumer is expected to continue in this topic, even after its members have left. */
    public boolean isEstablished() {
        return memory.usual().isEstablished();
    }

    /** Returns whether the consumer is expected to continue in this topic, and has committed often enough to have a baseline. */
    public boolean hasBaseline() {
        return memory.usual().hasBaseline();
    }

    /** Returns whether the reader was seen to move in this topic. */
    public boolean wasActive() {
        return memory.usual().firstMoveMs() != 0;
    }

    /** Returns the longest usual pause. */
    public long baselineGapMs() {
        return memory.usual().longestMs();
    }

    /** Returns the number of records that were deleted before the group had committed them; 0 without a recent loss. */
    public double lostRecords() {
        return memory.lostRecords().count(offsets);
    }

    public Verdict verdict() {
        return verdict;
    }

    void judge(Verdict value) {
        verdict = value;
    }

    ConsumerOffsets offsets() {
        return offsets;
    }

    ProgressGap pause() {
        return pause;
    }

    LagMemory lagMemory() {
        return memory.lag(id().partition());
    }

    TopicMemory memory() {
        return memory;
    }
}
