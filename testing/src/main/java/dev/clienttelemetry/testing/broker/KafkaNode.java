/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.broker;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One Kafka process, created by {@link KafkaCluster}. Its directory contains the data, the logs,
 * {@code server.properties}, and {@code libs} with the distribution's jars and any added ones. The node keeps its ports
 * and data across restarts. Not thread-safe, but {@link #log()} and {@link #standardError()} may be called from any
 * thread.
 */
public final class KafkaNode {
    private static final String CONFIG_EXCEPTION = "ConfigException: ";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(3);
    private static final String STARTED = "Kafka Server started";
    private static final int LOG_CHARACTERS_SHOWN = 6_000;

    private final int id;
    private final KafkaDistribution distribution;
    private final String clusterId;
    private final Path directory;
    private final Map<String, Integer> listenerPorts;
    private final Integer jmxPort;
    private final String java;
    private final List<String> jvmOptions;
    private final Map<String, String> environment;
    private final Map<String, String> properties;
    private boolean formatted;
    private ClassData classData;
    private volatile JavaProcess process;

    KafkaNode(
            int id,
            KafkaDistribution distribution,
            String clusterId,
            Path directory,
            Map<String, Integer> listenerPorts,
            Integer jmxPort,
            String java,
            List<String> jvmOptions,
            Map<String, String> environment,
            Map<String, String> properties) {
        this.id = id;
        this.distribution = distribution;
        this.clusterId = clusterId;
        this.directory = directory;
        this.listenerPorts = listenerPorts;
        this.jmxPort = jmxPort;
        this.java = java;
        this.jvmOptions = jvmOptions;
        this.environment = environment;
        this.properties = new TreeMap<>(properties);
    }

    void layOut(List<Path> jars, List<String> removedPrefixes) throws IOException {
        Files.createDirectories(libs());
        Files.createDirectories(directory.resolve("tmp"));
        Directories.link(distribution.libs(), libs());
        for (Path jar : distribution.jars()) {
            if (removedPrefixes.stream().anyMatch(jar.getFileName().toString()::startsWith)) {
                Files.delete(libs().resolve(jar.getFileName()));
            }
        }
        for (Path jar : jars) {
            Files.copy(jar, libs().resolve(jar.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
        for (String file : List.of("log4j.properties", "log4j2.properties")) {
            Files.copy(KafkaNode.class.getResourceAsStream(file), directory.resolve(file));
        }
    }

    /** Returns {@code node.id}. */
    public int id() {
        return id;
    }

    /** Returns the node's directory. */
    public Path directory() {
        return directory;
    }

    /** Returns the directory whose jars are the process' class path. */
    public Path libs() {
        return directory.resolve("libs");
    }

    /** Returns the mutable contents of {@code server.properties} for the next start. */
    public Map<String, String> properties() {
        return properties;
    }

    /**
     * Returns the address at which clients reach this broker.
     *
     * @param listener a listener's name
     * @throws IllegalArgumentException if this node has no such listener
     */
    public String bootstrapServer(String listener) {
        Integer port = listenerPorts.get(listener);
        if (port == null) {
            throw new IllegalArgumentException(
                    "node " + id + " has no listener " + listener + " but " + listenerPorts.keySet());
        }
        return "localhost:" + port;
    }

    /** Returns the JMX URL, or null if the cluster was created without JMX. */
    public String jmxUrl() {
        return jmxPort == null ? null : "service:jmx:rmi:///jndi/rmi://127.0.0.1:" + jmxPort + "/jmxrmi";
    }

    /** Returns what the process wrote to standard output, its log, since its last start. */
    public String log() {
        return process == null ? "" : process.out();
    }

    /** Returns what the process wrote to standard error since its last start. */
    public String standardError() {
        return process == null ? "" : process.err();
    }

    /** Returns whether the process is running. */
    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /**
     * Returns the process' id.
     *
     * @throws IllegalStateException if it was never started
     */
    public long pid() {
        if (process == null) {
            throw new IllegalStateException("node " + id + " was never started");
        }
        return process.pid();
    }

    /**
     * Starts the process and waits until Kafka logs that it has started. The storage is formatted before the first
     * start. If this method throws, the process is no longer running.
     *
     * @throws IOException if it exits or does not start within five minutes; the message contains the end of its log
     */
    public void start() throws IOException {
        begin();
        awaitStarted();
    }

    /**
     * Starts the process like {@link #start()} but does not wait, so that nodes that depend on each other can start
     * together.
     */
    void begin() throws IOException {
        if (isAlive()) {
            throw new IllegalStateException("node " + id + " is already running");
        }
        Path file = directory.resolve("server.properties");
        Properties written = new Properties();
        written.putAll(properties);
        // Writing bytes escapes non-ASCII characters, which is needed because Kafka reads the file as ISO 8859-1.
        try (OutputStream out = Files.newOutputStream(file)) {
            written.store(out, null);
        }
        if (!formatted) {
            format(file);
            formatted = true;
        }
        process = JavaProcess.start(directory, "kafka", command(file), environment);
    }

    void awaitStarted() throws IOException {
        boolean started = false;
        try {
            started = process.awaitOutput(STARTED, START_TIMEOUT);
            if (!started) {
                String what = process.isAlive()
                        ? " did not start within " + START_TIMEOUT.toSeconds() + " s"
                        : " ended with exit code " + process.exitCode() + " instead of starting";
                throw new IOException("Kafka " + distribution.version() + ", node " + id + what
                        + because(log())
                                .map(reason -> ": " + reason + "\nThe end of its log")
                                .orElse("") + ":\n"
                        + end(log()) + end(standardError()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while node " + id + " started", e);
        } finally {
            if (!started) {
                process.kill();
            }
        }
    }

    /**
     * Shuts the node down gracefully and waits until it has exited. It does nothing if the node is not running.
     *
     * @throws IOException if it does not exit within three minutes, in which case it is killed
     */
    public void stop() throws IOException {
        if (!isAlive()) {
            return;
        }
        try {
            if (!process.stop(STOP_TIMEOUT)) {
                process.kill();
                throw new IOException(
                        "node " + id + " did not end within " + STOP_TIMEOUT.toSeconds() + " s:\n" + end(log()));
            }
            classData.publish();
        } catch (InterruptedException e) {
            process.kill();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while node " + id + " stopped", e);
        }
    }

    /** Shuts the node down gracefully and starts it again with the same data and ports. */
    public void restart() throws IOException {
        stop();
        start();
    }

    /** Kills the process to simulate a crash. It does nothing if the node is not running. */
    public void kill() {
        if (process != null) {
            process.kill();
        }
    }

    private void format(Path file) throws IOException {
        Path data = directory.resolve("data");
        Path kept = distribution.formattedStorage(properties.get("process.roles"));
        if (FormattedStorage.write(kept, data, id, clusterId)) {
            return;
        }
        KafkaDistribution.ToolRun run =
                distribution.run(libs(), "kafka.tools.StorageTool", "format", "-t", clusterId, "-c", file.toString());
        if (run.exitCode() != 0) {
            throw new IOException("cannot format the storage of node " + id + ":\n" + end(run.output()));
        }
        FormattedStorage.keep(kept, data);
    }

    private List<String> command(Path file) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                java,
                "-Xmx512m",
                // Codecs unpack their native libraries there, and a killed process leaves them behind.
                "-Djava.io.tmpdir=" + directory.resolve("tmp"),
                "-Dlog4j.configuration=" + directory.resolve("log4j.properties").toUri(),
                "-Dlog4j2.configurationFile="
                        + directory.resolve("log4j2.properties").toUri()));
        command.addAll(JavaProcess.QUICK_START);
        if (jmxPort != null) {
            command.addAll(List.of(
                    "-Djava.rmi.server.hostname=127.0.0.1",
                    "-Dcom.sun.management.jmxremote.host=127.0.0.1",
                    "-Dcom.sun.management.jmxremote.port=" + jmxPort,
                    "-Dcom.sun.management.jmxremote.rmi.port=" + jmxPort,
                    "-Dcom.sun.management.jmxremote.authenticate=false",
                    "-Dcom.sun.management.jmxremote.ssl=false"));
        }
        List<Path> added = addedJars();
        // An archive is valid only for a class path that starts with the recorded one.
        classData = new ClassData(distribution.marker(), added.isEmpty());
        command.addAll(classData.options());
        command.addAll(jvmOptions);
        String classPath = Stream.concat(distribution.jars().stream(), added.stream())
                .filter(jar -> Files.exists(libs().resolve(jar.getFileName())))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        command.addAll(List.of("-cp", classPath, "kafka.Kafka", file.toString()));
        return command;
    }

    /** Returns the jars in {@code libs} that are not the distribution's. */
    private List<Path> addedJars() throws IOException {
        Set<Path> names = distribution.jars().stream().map(Path::getFileName).collect(Collectors.toSet());
        try (Stream<Path> files = Files.list(libs())) {
            return files.filter(file -> !names.contains(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    /** Extracts Kafka's message about an invalid setting, which would be lost in the stack traces behind it. */
    private static Optional<String> because(String log) {
        int name = log.indexOf(CONFIG_EXCEPTION);
        if (name < 0) {
            return Optional.empty();
        }
        int start = name + CONFIG_EXCEPTION.length();
        int end = log.indexOf('\n', start);
        return Optional.of(log.substring(start, end < 0 ? log.length() : end));
    }

    private static String end(String text) {
        return text.substring(Math.max(0, text.length() - LOG_CHARACTERS_SHOWN));
    }
}
