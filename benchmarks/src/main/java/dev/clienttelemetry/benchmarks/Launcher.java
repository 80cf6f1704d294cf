/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.testing.broker.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a measurement with the JVM options that the script {@code client-metrics} chooses, including those in
 * {@code CLIENT_METRICS_OPTS}. The working directory must be the root of a checkout that has been built.
 */
final class Launcher {
    static final Path SCRIPT = Path.of("cli/src/main/dist/bin/client-metrics").toAbsolutePath();

    private Launcher() {}

    /** Returns the command line that runs a benchmark class with the options of a command such as {@code console}. */
    static List<String> java(String command, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(JavaProcess.javaCommand()));
        line.addAll(options(command));
        line.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        line.addAll(List.of(arguments));
        return line;
    }

    /** Returns the JVM options of a command, by running the script with a {@code java} that prints its arguments. */
    static List<String> options(String command) throws IOException, InterruptedException {
        Path home = Files.createTempDirectory("launcher");
        Path java = Files.createDirectory(home.resolve("bin")).resolve("java");
        try {
            Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
            Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
            ProcessBuilder script =
                    new ProcessBuilder(SCRIPT.toString(), command).redirectError(ProcessBuilder.Redirect.INHERIT);
            script.environment().put("JAVA_HOME", home.toString());
            Process process = script.start();
            List<String> arguments = process.inputReader().lines().toList();
            if (process.waitFor() != 0) {
                throw new IOException(SCRIPT + " failed");
            }
            return arguments.subList(0, arguments.indexOf("-cp"));
        } finally {
            for (Path path : List.of(java, java.getParent(), home)) {
                Files.deleteIfExists(path);
            }
        }
    }
}
