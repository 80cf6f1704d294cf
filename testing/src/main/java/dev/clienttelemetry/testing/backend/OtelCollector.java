/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.backend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An OpenTelemetry Collector process. */
public final class OtelCollector implements AutoCloseable {
    private final BackendProcess process;

    private OtelCollector(BackendProcess process) {
        this.process = process;
    }

    /** Returns the path of the binary from the environment, or null. */
    public static Path binary() {
        return BackendProcess.pathIn("OTELCOL");
    }

    /** Starts a Collector with a YAML configuration. Its own metrics are disabled, because their port is fixed. */
    public static OtelCollector start(Path binary, Path directory, String configuration) throws IOException {
        BackendProcess process = new BackendProcess(
                directory.resolve("otelcol.log"),
                binary.toString(),
                "--config=" + Files.writeString(directory.resolve("otelcol.yaml"), configuration),
                "--set=service.telemetry.metrics.level=none");
        process.awaitReady(() -> process.log().contains("Everything is ready"));
        return new OtelCollector(process);
    }

    /** Returns its log so far. */
    public String log() throws IOException {
        return process.log();
    }

    @Override
    public void close() {
        process.close();
    }
}
