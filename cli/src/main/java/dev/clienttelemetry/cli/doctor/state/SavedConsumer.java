/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.clienttelemetry.cli.finding.HourlyPeaks;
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
            @JsonProperty("activity") Activity activity,
            @JsonProperty("alert") Alert alert,
            @JsonProperty("partitions") Map<Integer, Progress> partitions,
            @JsonProperty("losses") Map<Integer, Loss> losses,
            @JsonProperty("hasActiveConsumer") boolean hasActiveConsumer,
            @JsonProperty("handedOver") boolean handedOver) {
        public Topic {
            Objects.requireNonNull(activity, "activity");
            Objects.requireNonNull(alert, "alert");
            partitions = sortedCopy(partitions);
            losses = sortedCopy(losses);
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

    /** Whether the consumer is expected to continue in one topic. */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public record Activity(
            @JsonProperty("moves") int moves,
            @JsonProperty("firstMoveMs") long firstMoveMs,
            @JsonProperty("lastMoveMs") long lastMoveMs,
            @JsonProperty("steadyMs") long steadyMs,
            @JsonProperty("established") boolean established,
            @JsonProperty("lastCycle") Interval lastCycle,
            @JsonProperty("keptUpMs") long keptUpMs,
            @JsonProperty("firstKeptUpMs") long firstKeptUpMs,
            @JsonProperty("scaledToZero") boolean scaledToZero,
            @JsonProperty("restarts") int restarts,
            @JsonProperty("commitsSteadily") boolean commitsSteadily) {
        public Activity {
            Objects.requireNonNull(lastCycle, "lastCycle");
        }
    }

    /** The limits that were learned in one topic, and the state of the current alert. */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public record Alert(
            @JsonProperty("stalls") Baseline stalls,
            @JsonProperty("timeLags") Baseline timeLags,
            @JsonProperty("shortStalls") List<Interval> shortStalls,
            @JsonProperty("incident") Interval incident,
            @JsonProperty("firstMs") long firstMs,
            @JsonProperty("sampledMs") long sampledMs,
            @JsonProperty("timeLagMs") long timeLagMs,
            @JsonProperty("stallMs") long stallMs,
            @JsonProperty("startDelayMs") long startDelayMs,
            @JsonProperty("highestLag") double highestLag,
            @JsonProperty("critical") boolean critical,
            @JsonProperty("worstMs") long worstMs,
            @JsonProperty("worstAtMs") long worstAtMs,
            @JsonProperty("adoptedMs") long adoptedMs,
            @JsonProperty("heldUp") @Nullable Interval heldUp) {
        public Alert {
            Objects.requireNonNull(stalls, "stalls");
            Objects.requireNonNull(timeLags, "timeLags");
            shortStalls = List.copyOf(Objects.requireNonNullElse(shortStalls, List.of()));
            Objects.requireNonNull(incident, "incident");
        }
    }

    /**
     * What is normal for one signal.
     *
     * @param hourMs the start of the last observed hour. It and the next two values are those of {@link HourlyPeaks}
     */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public record Baseline(
            @JsonProperty("hourMs") long hourMs,
            @JsonProperty("latest") int latest,
            @JsonProperty("earlier") String earlier,
            @JsonProperty("levelMs") long levelMs,
            @JsonProperty("dailyMs") long dailyMs,
            @JsonProperty("weeklyMs") long weeklyMs) {
        public Baseline {
            earlier = Objects.requireNonNullElse(earlier, "");
            // Throws if the text is malformed.
            new HourlyPeaks(0, latest, earlier).byAge(0);
        }

        public HourlyPeaks toPeaks() {
            return new HourlyPeaks(hourMs / Limits.HOUR_MS, latest, earlier);
        }
    }

    /** A period, such as a time without progress that has ended. */
    public record Interval(
            @JsonProperty("lengthMs") long lengthMs,
            @JsonProperty("endMs") long endMs) {
        public static final Interval NONE = new Interval(0, 0);
    }

    /** The consumer's offset in one partition, and its current time without progress there. */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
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
            @JsonProperty("idleEndOffset") double idleEndOffset,
            @JsonProperty("stalled") boolean stalled,
            @JsonProperty("lastLongGap") @Nullable Interval lastLongGap,
            @JsonProperty("lagOfOne") LagOfOne lagOfOne) {
        public Progress {
            Objects.requireNonNull(lagOfOne, "lagOfOne");
        }
    }

    /** The evidence on whether a lag of 1 in one partition is a record or a transaction marker. */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public record LagOfOne(
            @JsonProperty("timesAtEnd") int timesAtEnd,
            @JsonProperty("wasIdleAtOne") boolean wasIdleAtOne,
            @JsonProperty("present") boolean present,
            @JsonProperty("durationMs") long durationMs,
            @JsonProperty("normalMs") long normalMs) {}
}
