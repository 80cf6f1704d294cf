/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.state;

import dev.clienttelemetry.cli.fleet.Coverage;
import dev.clienttelemetry.cli.fleet.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds everything that a request may read. Immutable.
 *
 * @param evaluation absent until the replay has ended
 * @param loading the latest snapshot until the replay has ended, which provides only metrics
 * @param coverage the current state of the sources; absent before the first snapshot
 * @param updated when a snapshot was last processed without failure
 * @param errors the number of internal errors since the start, and of evaluations while the state file could not be written
 */
public record ConsoleState(
        @Nullable Evaluation evaluation,
        @Nullable Snapshot loading,
        @Nullable Coverage coverage,
        Instant updated,
        long errors) {
    /** Three times the longest interval. */
    private static final Duration MAX_AGE = Duration.ofMinutes(3);

    /** Returns the snapshot from which metrics are exported, or null before the first one. */
    @Nullable
    public Snapshot snapshot() {
        return evaluation == null ? loading : evaluation.snapshot();
    }

    /** Returns whether the snapshot is recent, and at least one source can be read. */
    public boolean isCurrent(Instant now) {
        return snapshot() != null
                && now.isBefore(updated.plus(MAX_AGE))
                && sources().anyMatch(Coverage.SourceState::current);
    }

    /** Returns whether a source that could be read before cannot be read now. */
    public boolean outage() {
        return sources()
                .filter(source -> source.lastSuccessMs() > 0 && !source.current())
                .map(Coverage.SourceState::failure)
                .anyMatch(failure -> failure == null || failure.isFailure());
    }

    private Stream<Coverage.SourceState> sources() {
        return coverage == null ? Stream.empty() : Stream.of(coverage.topic(), coverage.admin());
    }
}
