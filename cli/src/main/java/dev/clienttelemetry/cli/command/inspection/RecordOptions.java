/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.SettingsException;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.CompressionLibraries;
import dev.clienttelemetry.cli.source.recording.Recording;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that records a run. */
final class RecordOptions {
    @Option(
            names = "--record",
            paramLabel = "FILE",
            description = "Write what the cluster reports to a file for doctor --replay, up to 1 GiB."
                    + " It contains principals and addresses.")
    private @Nullable Path file;

    boolean isGiven() {
        return file != null;
    }

    /** Starts the recording with the doctor's current state, if the option is given. */
    FleetReader attach(FleetReader reader, FleetSettings settings, Doctor doctor, Consumer<String> log) {
        if (file != null) {
            Recording.Start start = new Recording.Start(settings.window().toMillis(), doctor.save());
            try {
                reader.record(new Recording(file, start, Recording.MAX_BYTES, log));
            } catch (IOException | LinkageError e) {
                reader.close();
                String reason = e instanceof LinkageError ? CompressionLibraries.explain(e) : ExceptionText.text(e);
                throw new SettingsException("cannot write --record " + Quoted.text(file.toString()) + ": " + reason);
            }
        }
        return reader;
    }
}
