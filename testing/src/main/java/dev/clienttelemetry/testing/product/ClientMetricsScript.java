/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.product;

import dev.clienttelemetry.testing.broker.ClassData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the script {@code client-metrics} with the packaged jar in a working directory. */
public record ClientMetricsScript(Path script, Path directory) {
    /** The script of the source tree, which finds the jar in {@code target}. */
    public static final Path SCRIPT =
            Path.of("../cli/src/main/dist/bin/client-metrics").toAbsolutePath();

    private static final Path JAR = Path.of("../cli/target/client-metrics.jar").toAbsolutePath();

    /** The result of a run. */
    public record Run(int exitCode, String out, String err) {}

    public static ClientMetricsScript in(Path directory) {
        return new ClientMetricsScript(SCRIPT, directory);
    }

    /** Runs the script and waits until it exits. */
    public Run run(String... arguments) throws Exception {
        return run(Map.of(), arguments);
    }

    /** Runs the script with more environment variables. */
    public Run run(Map<String, String> environment, String... arguments) throws Exception {
        Path out = Files.createTempFile("cli", ".out");
        Path err = Files.createTempFile("cli", ".err");
        // A run that connects to a cluster loads most classes.
        ClassData classData = new ClassData(JAR, List.of(arguments).contains("--bootstrap-server"));
        Process process = builder(classData, environment, arguments)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            if (!process.waitFor(5, TimeUnit.MINUTES)) {
                throw new IOException(List.of(arguments) + " did not exit");
            }
            classData.publish();
            return new Run(process.exitValue(), Files.readString(out), Files.readString(err));
        } finally {
            process.destroyForcibly();
            Files.delete(out);
            Files.delete(err);
        }
    }

    /** Starts the script, which writes its standard output to a file. */
    public Process start(Path out, String... arguments) throws IOException {
        return builder(new ClassData(JAR, false), Map.of(), arguments)
                .redirectOutput(out.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private ProcessBuilder builder(ClassData classData, Map<String, String> environment, String... arguments) {
        List<String> command = new ArrayList<>(List.of(script.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("CLIENT_METRICS_OPTS", String.join(" ", classData.options()));
        builder.environment().putAll(environment);
        return builder;
    }
}
