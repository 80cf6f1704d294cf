/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.proxy;

import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.MavenArtifacts;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A Kroxylicious proxy in its own process. It is stopped by {@link #close()}, or when this JVM exits. Not thread-safe.
 */
public final class KroxyliciousProxy implements AutoCloseable {
    /** The version to run. It is the newest whose runtime and dependencies are all on Maven Central. */
    public static final String VERSION = "0.12.0";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
    private static final int LOG_CHARACTERS_SHOWN = 6_000;

    private final JavaProcess process;
    private final Thread atExit;

    private KroxyliciousProxy(JavaProcess process) {
        this.process = process;
        this.atExit = new Thread(process::kill, "proxy-cleanup");
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /**
     * Starts a proxy and returns when clients can connect.
     *
     * @param directory the directory for its configuration and its logs
     * @param configuration the text of its configuration file
     * @param filters jars to put on its class path
     * @param jvmOptions options for its JVM
     * @param downloaded called on this thread with the file name of each downloaded artifact
     * @throws IOException if it does not start; the message contains the end of its log
     */
    public static KroxyliciousProxy start(
            Path directory,
            String configuration,
            List<Path> filters,
            List<String> jvmOptions,
            Consumer<String> downloaded)
            throws IOException {
        Path libs = MavenArtifacts.install(
                        "kroxylicious-" + VERSION,
                        pom(),
                        "Kroxylicious " + VERSION,
                        List.of("-Dkroxylicious.version=" + VERSION),
                        downloaded)
                .resolve("libs");
        Path file = directory.resolve("proxy.yaml");
        Files.writeString(file, configuration);
        Path logging = directory.resolve("log4j2-proxy.properties");
        Files.writeString(logging, resource("log4j2-proxy.properties"));
        List<String> classPath = new ArrayList<>();
        filters.forEach(filter -> classPath.add(filter.toString()));
        classPath.add(libs.resolve("*").toString());
        classPath.add(launcher());
        List<String> command = JavaProcess.shortLived("-Dlog4j2.configurationFile=" + logging.toUri());
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), ProxyMain.class.getName()));
        command.add(file.toString());
        KroxyliciousProxy proxy = new KroxyliciousProxy(JavaProcess.start(directory, "proxy", command, Map.of()));
        boolean started = false;
        try {
            started = proxy.process.awaitOutput(ProxyMain.STARTED, START_TIMEOUT);
            if (!started) {
                throw new IOException(
                        (proxy.isAlive() ? "the proxy did not start in time:\n" : "the proxy did not start:\n")
                                + end(proxy.process.out())
                                + end(proxy.process.err()));
            }
            return proxy;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the proxy started", e);
        } finally {
            if (!started) {
                proxy.close();
            }
        }
    }

    /** Returns what the proxy has written so far: its log, then its standard error. */
    public String log() {
        return process.out() + process.err();
    }

    /** Returns the process id. */
    public long pid() {
        return process.pid();
    }

    /** Returns whether the process is running. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Asks the proxy to terminate, and kills it if it does not exit in time. */
    @Override
    public void close() {
        try {
            process.stop(STOP_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.kill();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down, and the process has exited.
            return;
        }
    }

    private static String launcher() {
        try {
            return Path.of(ProxyMain.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the testing classes are not loaded from a file", e);
        }
    }

    private static String pom() throws IOException {
        return resource("pom.xml");
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = KroxyliciousProxy.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String end(String text) {
        return text.substring(Math.max(0, text.length() - LOG_CHARACTERS_SHOWN));
    }
}
