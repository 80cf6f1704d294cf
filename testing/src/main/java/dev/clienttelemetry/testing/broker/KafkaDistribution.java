/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.broker;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A Kafka release installed on this machine. It is a directory with the jars of {@code kafka_2.13} and
 * {@code kafka-tools}, their dependencies and a logging backend, which Maven resolves with the user's own settings.
 * Immutable.
 *
 * <p>Each version is installed once and cached in {@code target/kafka} of the testing module, or in the directory given
 * by the system property {@value #DIRECTORY_PROPERTY}. Safe to use from several threads and processes at once.
 */
public final class KafkaDistribution {
    /** System property: the directory in which distributions are cached. */
    public static final String DIRECTORY_PROPERTY = "kafka.distributions";

    /** System property: the command that starts Maven, by default {@code mvn}. */
    public static final String MAVEN_PROPERTY = "maven.command";

    /**
     * System property: Maven's settings file, with an optional {@code file:} prefix. If it is not set or the file does
     * not exist, Maven uses its default.
     */
    public static final String SETTINGS_PROPERTY = "maven.settings";

    /** System property: Maven's local repository. If it is not set, Maven uses its default. */
    public static final String LOCAL_REPOSITORY_PROPERTY = "maven.repo.local";

    /** The version for everything that is not about a particular one: {@code broker.version} of the parent POM. */
    public static final String DEFAULT_VERSION =
            KafkaVersion.read("default-version.properties").toString();

    private static final String POM = "pom.xml";

    private final KafkaVersion version;
    private final Path directory;

    private KafkaDistribution(KafkaVersion version, Path directory) {
        this.version = version;
        this.directory = directory;
    }

    /**
     * Returns the {@link #DEFAULT_VERSION}, and installs it first if necessary.
     *
     * @throws IOException if it cannot be installed; the message contains the end of Maven's output
     */
    public static KafkaDistribution ofDefaultVersion() throws IOException {
        return of(DEFAULT_VERSION);
    }

    /**
     * Returns a version, and installs it first if necessary.
     *
     * @param version for example {@code 4.4.0}
     * @throws IOException if it cannot be installed; the message contains the end of Maven's output
     */
    public static KafkaDistribution of(String version) throws IOException {
        return of(KafkaVersion.of(version), artifact -> {});
    }

    /**
     * Returns a version, and installs it first if necessary.
     *
     * @param version the Kafka version
     * @param downloaded called on this thread with the file name of each downloaded artifact
     * @throws IOException if it cannot be installed; the message contains the end of Maven's output
     */
    public static KafkaDistribution of(KafkaVersion version, Consumer<String> downloaded) throws IOException {
        Path directory = MavenArtifacts.install(
                version.toString(),
                pom(),
                "Kafka " + version,
                List.of("-P", "kafka-" + version.major(), "-Dkafka.version=" + version),
                downloaded);
        return new KafkaDistribution(version, directory);
    }

    /** Returns the version. */
    public KafkaVersion version() {
        return version;
    }

    /** Returns the directory with the jars. */
    public Path libs() {
        return directory.resolve("libs");
    }

    /** Returns the jars in a stable order. */
    List<Path> jars() throws IOException {
        try (Stream<Path> jars = Files.list(libs())) {
            return jars.sorted().toList();
        }
    }

    /** Returns a file that changes only with the jars. */
    Path marker() {
        return directory.resolve(POM);
    }

    /** Returns the directory that keeps the formatted storage of a node with these roles. */
    Path formattedStorage(String roles) {
        return directory.resolve("formatted-" + roles);
    }

    /**
     * Runs one of Kafka's command line tools and waits until it exits.
     *
     * @param mainClass for example {@code org.apache.kafka.tools.ClientMetricsCommand}
     * @param arguments its arguments
     * @return its exit code and all that it wrote
     * @throws IOException if it cannot be started or does not end within two minutes
     */
    public ToolRun run(String mainClass, String... arguments) throws IOException {
        return run(libs(), mainClass, arguments);
    }

    /**
     * Runs a tool like {@link #run(String, String...)}, but with the jars of a node, so that it can load that node's
     * classes.
     */
    ToolRun run(Path libs, String mainClass, String... arguments) throws IOException {
        Path output = Files.createTempFile("kafka-tool", ".log");
        try {
            List<String> command =
                    JavaProcess.shortLived("-Xmx256m", "-cp", libs.resolve("*").toString(), mainClass);
            command.addAll(List.of(arguments));
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                if (!process.waitFor(2, TimeUnit.MINUTES)) {
                    throw new IOException(mainClass + " did not end within two minutes: " + Files.readString(output));
                }
            } finally {
                process.destroyForcibly();
            }
            return new ToolRun(process.exitValue(), Files.readString(output));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + mainClass + " ran", e);
        } finally {
            Files.deleteIfExists(output);
        }
    }

    /**
     * The result of running a tool.
     *
     * @param exitCode its exit code
     * @param output what it wrote to standard output and standard error
     */
    public record ToolRun(int exitCode, String output) {}

    private static String pom() throws IOException {
        try (InputStream in = KafkaDistribution.class.getResourceAsStream(POM)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
