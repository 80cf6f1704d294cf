/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.broker;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A separate JVM. Its standard output and standard error go to files, which are overwritten at each start. */
public final class JavaProcess {
    /** These save CPU time in a short-lived JVM. CONTRIBUTING.md has the measurements. */
    static final List<String> QUICK_START = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private static final long POLL_MILLIS = 50;
    private static final Duration RUN_TIMEOUT = Duration.ofMinutes(5);

    private final Process process;
    private final Path out;
    private final Path err;

    private JavaProcess(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /** Returns the command that runs Java as this JVM does. */
    public static String javaCommand() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** Returns a command for a JVM that lives for minutes, so that a fast start matters more than speed. */
    public static List<String> shortLived(String... arguments) {
        List<String> command = new ArrayList<>(List.of(javaCommand()));
        command.addAll(QUICK_START);
        command.addAll(List.of(arguments));
        return command;
    }

    /** Returns this JVM's class path without the jars of some artifacts. */
    public static List<Path> classPathWithout(String... artifacts) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> Stream.of(artifacts)
                        .noneMatch(artifact -> entry.getFileName().toString().startsWith(artifact + "-")))
                .toList();
    }

    /**
     * Runs a main class to its end, and returns its standard output. Use this instead of a class loader for code that
     * needs another class path: its threads and log handlers would outlive the class loader and fail later tests.
     *
     * @param directory its working directory, which also receives its output files
     * @param classPath absolute paths
     * @param main the class to run
     * @param options the options for the JVM
     * @throws IOException if it fails or does not end within five minutes; the message has its standard error
     */
    public static String run(Path directory, List<Path> classPath, Class<?> main, String... options)
            throws IOException, InterruptedException {
        List<String> command = shortLived(options);
        List<String> entries = classPath.stream().map(Path::toString).toList();
        command.addAll(List.of("-cp", String.join(File.pathSeparator, entries), main.getName()));
        JavaProcess java = start(directory, main.getSimpleName(), command, Map.of());
        try {
            boolean ended = java.process.waitFor(RUN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            if (!ended || java.exitCode() != 0) {
                throw new IOException(main.getName() + (ended ? " failed:\n" : " did not end:\n") + java.err());
            }
            return java.out();
        } finally {
            java.kill();
        }
    }

    /**
     * Starts a process.
     *
     * @param directory its working directory, which also receives its output files
     * @param name the base name of its output files
     * @param command the command
     * @param environment added to this process' environment, without the variables for OpenTelemetry
     * @throws IOException if it cannot be started
     */
    public static JavaProcess start(Path directory, String name, List<String> command, Map<String, String> environment)
            throws IOException {
        Path out = directory.resolve(name + ".log");
        Path err = directory.resolve(name + ".stderr");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        // The user's OpenTelemetry settings must not affect the broker.
        builder.environment().keySet().removeIf(variable -> variable.startsWith("OTEL_"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        return new JavaProcess(process, out, err);
    }

    /** Returns what the process has written to standard output. */
    public String out() {
        return Directories.text(out);
    }

    /** Returns what the process has written to standard error. */
    public String err() {
        return Directories.text(err);
    }

    /** Returns its process id. */
    public long pid() {
        return process.pid();
    }

    /** Returns whether the process is running. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the exit code after the process has exited. */
    public int exitCode() {
        return process.exitValue();
    }

    /** Waits until the process writes a text, exits or times out, and returns whether it wrote the text. */
    public boolean awaitOutput(String text, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!out().contains(text)) {
            boolean ended = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
            if (ended || System.nanoTime() - deadline > 0) {
                return out().contains(text);
            }
        }
        return true;
    }

    /** Asks the process to terminate, and returns whether it exited in time. */
    public boolean stop(Duration timeout) throws InterruptedException {
        process.destroy();
        return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Kills the process and waits until it has exited. */
    public void kill() {
        boolean interrupted = false;
        process.destroyForcibly();
        while (process.isAlive()) {
            try {
                process.waitFor();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
