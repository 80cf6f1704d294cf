/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.broker;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URISyntaxException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Installs the jars of a POM's dependencies, which Maven resolves with the user's own settings, and caches them.
 * {@link KafkaDistribution} lists the system properties that control how and where.
 */
public final class MavenArtifacts {
    private static final String POM = "pom.xml";

    /** All names share one lock file, so that a version that does not exist leaves no file behind. */
    private static final String LOCK = "layout.lock";

    private static final int OUTPUT_LINES_SHOWN = 30;

    private MavenArtifacts() {}

    /**
     * Returns the directory of an installation, and installs it first if necessary. Safe to use from several threads
     * and processes at once.
     *
     * @param name the directory's name, which must be unique in the cache
     * @param pom the text of the POM
     * @param what a description for error messages
     * @param mavenArguments arguments for Maven besides the goal
     * @param downloaded called on this thread with the file name of each downloaded artifact
     * @return the directory, with the jars in {@code libs}
     * @throws IOException if it cannot be installed; the message contains the end of Maven's output
     */
    public static Path install(
            String name, String pom, String what, List<String> mavenArguments, Consumer<String> downloaded)
            throws IOException {
        Path kept = kept();
        Files.createDirectories(kept);
        Path directory = kept.resolve(name);
        if (isInstalled(directory, pom)) {
            return directory;
        }
        // The file lock only excludes other processes. Within one process, a second lock would throw instead of
        // waiting.
        synchronized (MavenArtifacts.class) {
            try (FileChannel channel =
                    FileChannel.open(kept.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.lock();
                if (!isInstalled(directory, pom)) {
                    install(kept.resolve(name + ".partial"), directory, pom, what, mavenArguments, downloaded);
                }
            }
        }
        return directory;
    }

    /** Returns the jar of a released artifact. Its directory also has the dependencies. */
    public static Path jar(String group, String artifact, String version) throws IOException {
        String pom = """
                <project>
                    <modelVersion>4.0.0</modelVersion>
                    <groupId>dev.clienttelemetry</groupId>
                    <artifactId>one-jar</artifactId>
                    <version>0</version>
                    <packaging>pom</packaging>
                    <dependencies>
                        <dependency>
                            <groupId>%s</groupId>
                            <artifactId>%s</artifactId>
                            <version>%s</version>
                        </dependency>
                    </dependencies>
                    <build>
                        <plugins>
                            <plugin>
                                <artifactId>maven-dependency-plugin</artifactId>
                                <version>3.9.0</version>
                            </plugin>
                        </plugins>
                    </build>
                </project>
                """.formatted(group, artifact, version);
        String name = artifact + "-" + version;
        return install(name, pom, name, List.of(), downloaded -> {}).resolve("libs/" + name + ".jar");
    }

    private static Path kept() {
        String configured = System.getProperty(KafkaDistribution.DIRECTORY_PROPERTY);
        if (configured != null) {
            return Path.of(configured).toAbsolutePath();
        }
        try {
            Path classes = Path.of(MavenArtifacts.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            return classes.resolveSibling("kafka");
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the testing classes are not loaded from a file", e);
        }
    }

    /** The POM is written to the directory last, so its presence also shows that the installation is complete. */
    private static boolean isInstalled(Path directory, String pom) throws IOException {
        Path marker = directory.resolve(POM);
        return Files.exists(marker) && Files.readString(marker).equals(pom);
    }

    private static void install(
            Path partial,
            Path directory,
            String pom,
            String what,
            List<String> mavenArguments,
            Consumer<String> downloaded)
            throws IOException {
        Directories.delete(partial);
        Directories.delete(directory);
        Files.createDirectories(partial);
        try {
            Files.writeString(partial.resolve(POM), pom);
            copyDependencies(partial, what, mavenArguments, downloaded);
            Files.move(partial, directory, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Directories.delete(partial);
        }
    }

    private static void copyDependencies(
            Path into, String what, List<String> mavenArguments, Consumer<String> downloaded) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty(KafkaDistribution.MAVEN_PROPERTY, "mvn"),
                "-B",
                "-f",
                into.resolve(POM).toString(),
                "-DoutputDirectory=" + into.resolve("libs")));
        command.addAll(mavenArguments);
        String settings =
                System.getProperty(KafkaDistribution.SETTINGS_PROPERTY, "").replaceFirst("^file:", "");
        if (Files.isRegularFile(Path.of(settings))) {
            command.add("-s");
            command.add(settings);
        }
        String localRepository = System.getProperty(KafkaDistribution.LOCAL_REPOSITORY_PROPERTY);
        if (localRepository != null) {
            command.add("-Dmaven.repo.local=" + localRepository);
        }
        command.add("dependency:copy-dependencies");
        Process maven;
        try {
            maven = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new IOException("cannot start Maven, which fetches " + what + ": " + e.getMessage(), e);
        }
        try {
            maven.getOutputStream().close();
            String said = follow(maven, downloaded);
            if (maven.waitFor() != 0) {
                throw new IOException("Maven could not fetch " + what + ":\n" + said);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while Maven fetched " + what, e);
        } finally {
            maven.destroy();
        }
    }

    /** Returns why Maven failed, if it did: its errors without the general advice, or else its last output. */
    private static String follow(Process maven, Consumer<String> downloaded) throws IOException {
        List<String> errors = new ArrayList<>();
        Deque<String> last = new ArrayDeque<>();
        boolean advice = false;
        try (BufferedReader output =
                new BufferedReader(new InputStreamReader(maven.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                String artifact = downloadedArtifact(line);
                advice |= line.strip().equals("[ERROR]");
                if (artifact != null) {
                    downloaded.accept(artifact);
                } else if (line.startsWith("[ERROR]") && !advice) {
                    errors.add(line);
                }
                last.addLast(line);
                if (last.size() > OUTPUT_LINES_SHOWN) {
                    last.removeFirst();
                }
            }
        }
        return String.join("\n", errors.isEmpty() ? last : errors);
    }

    /** Maven logs {@code Downloaded from REPOSITORY: URL (SIZE at SPEED)}, with or without a log level before it. */
    private static String downloadedArtifact(String line) {
        int start = line.indexOf("Downloaded from ");
        if (start < 0 || !line.contains(".jar")) {
            return null;
        }
        int end = line.indexOf(".jar") + ".jar".length();
        return line.substring(line.lastIndexOf('/', end) + 1, end);
    }
}
