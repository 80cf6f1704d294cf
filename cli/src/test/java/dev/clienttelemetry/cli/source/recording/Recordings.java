/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.recording;

import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.Observation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assertions;

/** Writes and reads recordings for tests. */
public final class Recordings {
    private Recordings() {}

    /** Creates a recording without learned state. */
    public static Recording create(Path file) throws IOException {
        Recording.Start start = new Recording.Start(FleetSettings.DEFAULT_WINDOW.toMillis(), new byte[0]);
        return new Recording(file, start, Recording.MAX_BYTES, Assertions::fail);
    }

    /** Writes observations, with a snapshot after each sample. */
    public static Path write(Path file, List<Observation> observations) throws IOException {
        try (Recording recording = create(file)) {
            observations.forEach(observation -> add(recording, observation));
        }
        return file;
    }

    /** Adds an observation, and a snapshot if it is a sample. */
    public static void add(Recording recording, Observation observation) {
        recording.add(observation);
        if (observation instanceof ClusterSample) {
            recording.mark(observation.timeMs());
        }
    }

    /** Returns all observations, and closes the stream. */
    public static List<Observation> read(InputStream recording) throws IOException {
        List<Observation> observations = new ArrayList<>();
        try (Playback playback = new Playback(recording)) {
            playback.play(observations::add, timeMs -> {});
        }
        return observations;
    }
}
