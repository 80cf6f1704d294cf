/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.SettingsException;
import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.doctor.state.StateFormat;
import dev.clienttelemetry.cli.source.recording.PrivateFile;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Consumer;

/**
 * Persists the doctor's state in a file. A failure to read or write the file never stops the console. Not thread-safe.
 */
final class StateFile implements AutoCloseable {
    private static final long SAVE_PERIOD_MS = 60_000;

    private final Path file;
    private final Doctor doctor;
    private final Consumer<String> log;
    private final String name;
    private long savedMs;
    private boolean failing;
    private boolean incomplete;

    /** The cluster that the content of the file belongs to; empty if it is unknown. */
    private String clusterId = "";

    /** Restores the doctor from the file, if it exists. A file that cannot be read is renamed. */
    StateFile(Path file, Doctor doctor, Consumer<String> log) {
        this.file = file;
        this.doctor = doctor;
        this.log = log;
        name = "--state " + Quoted.text(file.toString());
        if (Files.isRegularFile(file)) {
            restore();
        } else if (Files.exists(file)) {
            throw new SettingsException(name + " must be a regular file");
        }
    }

    private void restore() {
        try {
            doctor.restore(Files.readAllBytes(file)).forEach(note -> log.accept(name + ": " + note));
            clusterId = doctor.clusterId();
        } catch (IOException | RuntimeException e) {
            log.accept(name + " cannot be read: " + ExceptionText.text(e) + ". The console starts without saved state. "
                    + setAside(".damaged"));
        }
    }

    private String setAside(String suffix) {
        try {
            return "The file was renamed to " + Files.move(file, sibling(suffix), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            return "The file cannot be renamed: " + ExceptionText.text(e);
        }
    }

    /** Saves the state if a finding has changed, and otherwise once a minute. */
    void update(Diagnosis diagnosis, long nowMs) {
        if (!diagnosis.changes().isEmpty() || Math.abs(nowMs - savedMs) >= SAVE_PERIOD_MS) {
            savedMs = nowMs;
            save();
        }
    }

    /** Returns whether the last attempt to save the state has failed. */
    boolean isFailing() {
        return failing;
    }

    private void save() {
        if (!clusterId.isEmpty() && !clusterId.equals(doctor.clusterId())) {
            log.accept(name + " belongs to the cluster " + Quoted.text(clusterId) + ", but this is the cluster "
                    + Quoted.text(doctor.clusterId()) + ". The console continues without saved state. "
                    + setAside(".other-cluster"));
        }
        clusterId = doctor.clusterId();
        Path temporary = sibling(".tmp");
        try {
            try (FileOutputStream out = PrivateFile.create(temporary)) {
                out.write(doctor.save(this::logOmitted));
                out.getFD().sync();
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            if (failing) {
                log.accept(name + " can be written again.");
            }
            failing = false;
        } catch (IOException | RuntimeException e) {
            if (!failing) {
                log.accept(name + " cannot be written: " + ExceptionText.text(e)
                        + ". A restart would lose the open findings and the baselines.");
            }
            failing = true;
        }
    }

    private void logOmitted(int entries) {
        if (entries > 0 && !incomplete) {
            log.accept(name + " has reached its limit of " + (StateFormat.MAX_BYTES >> 20) + " MiB of JSON, so "
                    + entries + " consumers and findings are not saved. Open findings of groups are saved first."
                    + " To save everything, divide the groups among several consoles with --include-groups.");
        }
        incomplete = entries > 0;
    }

    private Path sibling(String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    @Override
    public void close() {
        save();
    }
}
