/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.product.Recipe;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/** Follows the documentation: reads the code blocks of a page, and runs them in a shell. */
final class Operator {
    static final Path TARGET = Path.of("target").toAbsolutePath();
    static final String VERSION = System.getProperty("project.version");
    static final Path README = Path.of("../README.md");

    /** Kafka's directory in the pages. */
    static final String KAFKA = "/opt/kafka";

    private Operator() {}

    /** Returns a {@link Recipe} of a page. Its archives are those of this build. */
    static String recipe(Path page, String name) throws IOException {
        return Recipe.read(page, name).replace("<version>", VERSION).replace("tar -xzf ", "tar -xzf '" + TARGET + "'/");
    }

    /** Copies the files and adds the settings as the README says, but with a different push interval. */
    static void install(KafkaNode broker, String interval) throws Exception {
        Files.createDirectories(broker.directory().resolve("config"));
        run(broker.directory(), recipe(README, "copy-files"));
        setInterval(broker.directory(), interval);
        configure(broker, recipe(README, "broker-settings"));
    }

    /** Changes the push interval in a directory's {@code config/client-metrics.yaml}. */
    static void setInterval(Path directory, String interval) throws Exception {
        run(directory, "sed -i.orig s/60s/" + interval + "/ config/client-metrics.yaml");
    }

    /** Adds lines to a broker's {@code server.properties}. Its directory takes the place of those in the pages. */
    static void configure(KafkaNode broker, String text) throws IOException {
        Properties lines = new Properties();
        lines.load(new StringReader(text.replace("/etc/kafka", KAFKA + "/config")
                .replace(KAFKA, broker.directory().toString())));
        lines.forEach((key, value) -> broker.properties().put(key.toString(), value.toString()));
    }

    /** Unpacks an archive, without its top directory. */
    static void unpack(String name, Path directory) throws Exception {
        run(directory, "tar -xzf '" + TARGET.resolve(name + "-" + VERSION + ".tar.gz") + "' --strip-components=1");
    }

    /** Runs commands that must succeed, and returns their output. */
    static String run(Path directory, String commands) throws Exception {
        Path output = Files.createTempFile("distribution", ".log");
        try {
            Process process = new ProcessBuilder("bash", "-e", "-c", commands)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(process.waitFor(5, TimeUnit.MINUTES)).as(commands).isTrue();
            } finally {
                process.destroyForcibly();
            }
            assertThat(process.exitValue())
                    .as(commands + "\n" + Files.readString(output))
                    .isZero();
            return Files.readString(output);
        } finally {
            Files.deleteIfExists(output);
        }
    }

    /** Adds one of Kafka's scripts to {@code bin}, because the released artifacts contain only the classes. */
    static void addScript(Path home, String name, String mainClass) throws IOException {
        List<String> java = JavaProcess.shortLived(
                "-cp", KafkaDistribution.ofDefaultVersion().libs() + "/*", mainClass);
        Path script = Files.createDirectories(home.resolve("bin")).resolve(name);
        Files.writeString(script, "#!/bin/sh\nexec '" + String.join("' '", java) + "' \"$@\"\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
    }
}
