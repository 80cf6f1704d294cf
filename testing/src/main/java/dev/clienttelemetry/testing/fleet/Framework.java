/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.fleet;

import dev.clienttelemetry.testing.broker.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs applications of a real framework in one JVM, with the framework's default Kafka settings. Their sources are resources of
 * this package, and name the topics that must exist. The value of a record can cause a fault.
 */
public final class Framework {
    /** The value of a record that an application cannot process. */
    public static final String BAD = "bad";

    /** The value of a record for which Flink needs two seconds. */
    public static final String SLOW = "slow";

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path directory;
    private final String application;
    private final FleetSoftware software;
    private final List<String> jvmOptions;

    private Framework(Path directory, String profile, String application, String... jvmOptions) throws IOException {
        this.directory = directory;
        this.application = application;
        this.software = FleetSoftware.install(directory, profile, application + ".java");
        this.jvmOptions = List.of(jvmOptions);
    }

    /** Installs Flink, Spark and Spring Boot. The directory receives their logs and all other files. */
    public static List<Framework> installAll(Path directory) throws IOException {
        String temporaryFiles = "-Djava.io.tmpdir=" + directory.toAbsolutePath();
        return List.of(
                new Framework(directory, "spring-4", "SpringListeners", temporaryFiles),
                new Framework(directory, "flink", "FlinkJobs", temporaryFiles, "-Xmx512m"),
                new Framework(
                        directory,
                        "spark",
                        "SparkQuery",
                        temporaryFiles,
                        "-Xmx512m",
                        "--add-opens=java.base/java.nio=ALL-UNNAMED",
                        "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED"));
    }

    /** Installs Spring Boot with applications whose error handlers retry a bad record forever. */
    public static Framework installErrorHandlers(Path directory) throws IOException {
        return new Framework(directory, "spring-4", "SpringErrorHandlers");
    }

    /** Returns the process after its applications have started. The caller must stop it. */
    public JavaProcess start(String servers) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(jvmOptions);
        arguments.addAll(List.of("fleet." + application, servers));
        JavaProcess process =
                JavaProcess.start(directory, application, software.java(arguments.toArray(String[]::new)), Map.of());
        if (!process.awaitOutput("STARTED", TIMEOUT)) {
            process.kill();
            throw new IOException(application + " did not start; see its log in " + directory);
        }
        return process;
    }
}
