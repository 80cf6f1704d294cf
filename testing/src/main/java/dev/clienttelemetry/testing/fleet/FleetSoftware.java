/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.fleet;

import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.MavenArtifacts;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** One class path of the fleet. Applications are compiled against it at run time, because their Kafka versions differ. */
record FleetSoftware(String classPath) {
    /**
     * Resolves a profile of the fleet's POM and compiles applications against it.
     *
     * @param sources file names of resources of this package
     */
    static FleetSoftware install(Path directory, String profile, String... sources) throws IOException {
        Path libs = MavenArtifacts.install(
                        "fleet-" + profile,
                        resource("pom.xml").replace("@default.version@", KafkaDistribution.DEFAULT_VERSION),
                        "the fleet's libraries",
                        List.of("-P", profile),
                        jar -> {})
                .resolve("libs");
        Path classes = Files.createDirectories(directory.resolve(profile));
        String classPath;
        try (Stream<Path> jars = Files.list(libs)) {
            classPath = Stream.concat(jars.sorted(), Stream.of(classes))
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
        for (String source : sources) {
            Path file = Files.writeString(classes.resolve(source), resource(source));
            ByteArrayOutputStream errors = new ByteArrayOutputStream();
            String[] arguments = {"-proc:none", "-cp", classPath, "-d", classes.toString(), file.toString()};
            if (ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments) != 0) {
                throw new IOException(errors.toString(StandardCharsets.UTF_8));
            }
        }
        return new FleetSoftware(classPath);
    }

    /** Returns the command for a small JVM that starts quickly. */
    List<String> java(String... arguments) {
        List<String> command = JavaProcess.shortLived("-Xmx256m", "-cp", classPath);
        command.addAll(List.of(arguments));
        return command;
    }

    static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(FleetSoftware.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
