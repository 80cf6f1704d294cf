/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetHistory;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets a doctor examine the snapshots of a history, and feeds the results back into that history. The next snapshot depends
 * on which groups the doctor is watching and which topics it regards as dropped, so a doctor without this feedback reaches
 * other verdicts. Every command, replay and simulation therefore uses this class. Not thread-safe.
 */
public final class ExaminationLoop {
    private final Doctor doctor;
    private @Nullable FleetHistory history;

    /** Creates a loop that must be given a history with {@link #follow} before its first examination. */
    public ExaminationLoop(Doctor doctor) {
        this.doctor = doctor;
    }

    /**
     * Connects the doctor to a history. Call this after the doctor's state has been restored, and before the history builds
     * its first snapshot.
     */
    public ExaminationLoop follow(FleetHistory followed) {
        history = followed;
        feedBack();
        return this;
    }

    /** Examines the latest snapshot of the history. */
    public Diagnosis examine(Snapshot snapshot) {
        Diagnosis diagnosis = doctor.examine(snapshot);
        feedBack();
        return diagnosis;
    }

    /**
     * Builds an examined snapshot again with the doctor's feedback. A command that shows only one snapshot needs this, or it
     * would show a group as retired beside the group's alert.
     */
    Snapshot withFeedback(Snapshot examined) {
        return history().snapshot(examined.timeMs());
    }

    private FleetHistory history() {
        return Objects.requireNonNull(history, "the loop follows no history");
    }

    private void feedBack() {
        FleetHistory followed = history();
        followed.watch(doctor.watchedGroups());
        followed.retire(doctor.droppedTopics());
    }
}
