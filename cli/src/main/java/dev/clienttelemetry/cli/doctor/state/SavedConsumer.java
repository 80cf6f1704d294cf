/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.clienttelemetry.cli.finding.Limits;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the doctor has learned about a consumer group, or about the standalone consumers of one application.
 * Classes in {@code doctor.impact} save their fields in these records, and document what each field means. Immutable.
 *
 * @param application the application of standalone consumers, or null for a consumer group
 */
public record SavedConsumer(
        @JsonProperty("topics") Map<String, Topic> topics,
        @JsonProperty("interactive") boolean interactive,
        @JsonProperty("application") @Nullable Application application,
        @JsonProperty("lastPushMs") long lastPushMs) {

    public SavedConsumer {
        topics = sortedCopy(topics);
    }

    private static <K extends Comparable<K>, V> Map<K, V> sortedCopy(Map<K, V> map) {
        map.values().forEach(Objects::requireNonNull);
        return Collections.unmodifiableMap(new TreeMap<>(map));
    }

    /** The application of standalone consumers. */
    public record Application(
            @JsonProperty("name") String name,
            @JsonProperty("principal") String principal) {
        public Application {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(principal, "principal");
        }
    }

    /** The consumer's state in one topic. */
    public record Topic(
            @JsonProperty("usual") Baseline baseline,
            @JsonProperty("pauses") Map<Integer, Progress> partitions,
            @JsonProperty("lags") Map<Integer, SavedLag> lags,
            @JsonProperty("losses") Map<Integer, Loss> losses,
            @JsonProperty("attended") boolean hasActiveConsumer,
            @JsonProperty("handedOver") boolean handedOver) {
        public Topic {
            Objects.requireNonNull(baseline, "usual");
            partitions = sortedCopy(partitions);
            // Older state files do not have these properties.
            lags = sortedCopy(Objects.requireNonNullElse(lags, Map.of()));
            losses = sortedCopy(Objects.requireNonNullElse(losses, Map.of()));
        }
    }

    /**
     * The records of one partition that were deleted before the consumer had committed them.
     *
     * @param records their number since the losses began
     * @param upTo the offset up to which they have been counted
     * @param seenMs the last sample that showed a loss
     */
    public record Loss(
            @JsonProperty("records") double records,
            @JsonProperty("upTo") double upTo,
            @JsonProperty("seenMs") long seenMs) {}

    /** The times without progress that are normal for the consumer in one topic. */
    public record Baseline(
            @JsonProperty("shortMs") List<Long> shortMs,
            @JsonProperty("longMs") List<Long> longMs,
            @JsonProperty("activeDays") int activeDays,
            @JsonProperty("moves") int moves,
            @JsonProperty("firstMoveMs") long firstMoveMs,
            @JsonProperty("lastMoveMs") long lastMoveMs,
            @JsonProperty("steadyMs") long steadyMs,
            @JsonProperty("runningMs") long runningMs,
            @JsonProperty("continuousUntilMs") long continuousUntilMs,
            @JsonProperty("overdueMs") long overdueMs,
            @JsonProperty("established") boolean established,
            @JsonProperty("lastCycle") Interval lastCycle,
            @JsonProperty("lastOutage") Interval lastOutage,
            @JsonProperty("keptUpMs") long keptUpMs,
            @JsonProperty("scaledToZero") boolean scaledToZero,
            @JsonProperty("restarts") int restarts) {
        public Baseline {
            shortMs = List.copyOf(shortMs);
            longMs = List.copyOf(longMs);
            Objects.requireNonNull(lastCycle, "lastCycle");
            Objects.requireNonNull(lastOutage, "lastOutage");
            if (shortMs.size() != Limits.MEMORY_WEEKS + 1 || longMs.size() != shortMs.size() || activeDays < 0) {
                throw new IllegalArgumentException("a baseline has the wrong number of weeks, or negative activeDays");
            }
        }
    }

    /** A time without progress that has ended. */
    public record Interval(
            @JsonProperty("lengthMs") long lengthMs,
            @JsonProperty("endMs") long endMs) {}

    /** The consumer's offset in one partition, and its current time without progress there. */
    public record Progress(
            @JsonProperty("mark") double mark,
            @JsonProperty("offset") double offset,
            @JsonProperty("sampledMs") long sampledMs,
            @JsonProperty("interrupted") boolean interrupted,
            @JsonProperty("hadLongStep") boolean hadLongStep,
            @JsonProperty("movedMs") long movedMs,
            @JsonProperty("startMs") long startMs,
            @JsonProperty("waitedMs") long waitedMs,
            @JsonProperty("queuedMs") long queuedMs,
            @JsonProperty("readMs") long readMs,
            @JsonProperty("expectedMs") long expectedMs,
            @JsonProperty("restingEnd") double idleEndOffset,
            @JsonProperty("inherited") boolean startUnobserved,
            @JsonProperty("inheritedWithMembers") boolean startUnobservedWithMembers,
            @JsonProperty("stalled") boolean stalled,
            @JsonProperty("lagOfOne") @Nullable LagOfOne lagOfOne) {}

    /** The evidence on whether a lag of 1 in one partition is a record or a transaction marker. */
    public record LagOfOne(
            @JsonProperty("timesAtEnd") int timesAtEnd,
            @JsonProperty("hasRested") boolean wasIdleAtOne,
            @JsonProperty("present") boolean present,
            @JsonProperty("durationMs") long durationMs,
            @JsonProperty("normalMs") long normalMs) {}
}
