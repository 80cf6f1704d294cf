/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the doctor has learned about a consumer's time lag in one partition. Immutable.
 *
 * @param backlog the current period in which the time lag is above its baseline level, or null if the time lag was at
 *     that level at the last commit
 */
public record SavedLag(
        @JsonProperty("baseline") Baseline baseline,
        @JsonProperty("backlog") @Nullable Backlog backlog) {
    public SavedLag {
        Objects.requireNonNull(baseline, "baseline");
    }

    /**
     * The time lag that is normal for the consumer.
     *
     * @param levelMs the steady time lag, or -1 until the consumer has held a steady level
     * @param lowest the commit with the lowest delay so far, from which growth is measured until the level is confirmed
     */
    public record Baseline(
            @JsonProperty("levelMs") long levelMs,
            @JsonProperty("lowest") @Nullable Commit lowest,
            @JsonProperty("peaks") List<Peak> peaks) {
        public Baseline {
            peaks = List.copyOf(peaks);
        }
    }

    /** A peak of the time lag, and the time at which the consumer had recovered from it. */
    public record Peak(
            @JsonProperty("timeLagMs") long timeLagMs,
            @JsonProperty("endMs") long endMs) {}

    /** The first and the last commit of the current backlog, and its highest time lag. */
    public record Backlog(
            @JsonProperty("first") Commit first,
            @JsonProperty("last") Commit last,
            @JsonProperty("peakMs") long peakMs) {
        public Backlog {
            Objects.requireNonNull(first, "first");
            Objects.requireNonNull(last, "last");
        }
    }

    /**
     * The lag at one commit.
     *
     * @param timeLagMs the age of the oldest unconsumed record
     * @param delayMs the age of the last consumed record
     */
    public record Commit(
            @JsonProperty("timeMs") long timeMs,
            @JsonProperty("endOffset") double endOffset,
            @JsonProperty("records") double records,
            @JsonProperty("timeLagMs") long timeLagMs,
            @JsonProperty("delayMs") long delayMs) {}
}
