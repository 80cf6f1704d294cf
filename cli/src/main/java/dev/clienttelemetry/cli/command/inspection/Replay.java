/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.FileOrPipe;
import dev.clienttelemetry.cli.command.option.SettingsException;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.doctor.lifecycle.Change;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.CompressionLibraries;
import dev.clienttelemetry.cli.source.recording.Playback;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Replays a recording through a doctor, and collects every finding that was open at any time. */
final class Replay {
    /** The placeholder in printed commands, because a recording does not contain the name of the telemetry topic. */
    private static final String UNKNOWN_TOPIC = "TOPIC";

    private final Doctor doctor;
    private final List<Finding> resolved = new ArrayList<>();
    private final Map<String, RuntimeException> errors = new LinkedHashMap<>();
    private @Nullable Result last;
    private long startMs;

    /**
     * The result of a replay.
     *
     * @param diagnosis the last diagnosis, with the findings and errors of the whole recording
     */
    record Result(Snapshot snapshot, Diagnosis diagnosis, long lengthMs) {}

    private Replay(Doctor doctor) {
        this.doctor = doctor;
    }

    /**
     * Replays a file.
     *
     * @param log receives a line if the file is truncated
     * @throws SettingsException if the file is not a valid recording
     */
    static Result of(Path file, Doctor doctor, Consumer<String> log) {
        String name = "--replay " + Quoted.text(file.toString());
        Replay replay = new Replay(doctor);
        try (InputStream in = FileOrPipe.open(file);
                Playback playback = new Playback(in)) {
            if (!replay.play(playback)) {
                log.accept(name + " is truncated, or still being written. It was replayed up to its end.");
            }
            return replay.result();
        } catch (IOException | RuntimeException e) {
            // The model trusts its sources, so it throws if a forged entry lacks a value.
            throw new SettingsException("cannot read " + name + ": " + ExceptionText.text(e));
        } catch (LinkageError e) {
            throw new SettingsException("cannot read " + name + ": " + CompressionLibraries.explain(e));
        }
    }

    private boolean play(Playback playback) throws IOException {
        if (playback.start().state().length > 0) {
            doctor.restore(playback.start().state());
        }
        FleetHistory fleet = new FleetHistory(
                FleetSettings.of(Duration.ofMillis(playback.start().windowMs())).withTopic(UNKNOWN_TOPIC));
        ExaminationLoop loop = new ExaminationLoop(doctor).follow(fleet);
        return playback.play(fleet::add, timeMs -> examine(loop, fleet.snapshot(timeMs)));
    }

    private void examine(ExaminationLoop loop, Snapshot snapshot) {
        if (!snapshot.coverage().loaded()) {
            return;
        }
        startMs = last == null ? snapshot.timeMs() : startMs;
        Diagnosis diagnosis = loop.examine(snapshot);
        diagnosis.changes().stream()
                .filter(change -> change.kind() == Change.Kind.RESOLVED)
                .forEach(change -> resolved.add(change.finding()));
        errors.putAll(diagnosis.errors());
        last = new Result(snapshot, diagnosis, snapshot.timeMs() - startMs);
    }

    private Result result() throws IOException {
        if (last == null) {
            throw new IOException("it ends before the first examination");
        }
        Diagnosis end = last.diagnosis();
        List<Finding> all = Stream.concat(resolved.stream(), end.findings().stream())
                .sorted(Finding.WORST_FIRST)
                .toList();
        return new Result(
                last.snapshot(),
                new Diagnosis(all, List.of(), List.of(), end.notChecked(), Set.of(), Set.of(), end.signals(), errors),
                last.lengthMs());
    }
}
