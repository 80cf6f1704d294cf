/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.broker.KafkaVersion;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/** Follows the documentation: reads the code blocks of a page, and runs them in a shell. */
final class Operator {
    static final Path TARGET = Path.of("target").toAbsolutePath();
    static final String VERSION = System.getProperty("project.version");
    static final Path README = Path.of("../README.md");

    private Operator() {}

    /** Returns the first code block of a page that contains a text. Its archives are those of this build. */
    static String block(Path page, String text) throws IOException {
        String[] parts = Files.readString(page).split("(?m)^ *```.*\\R");
        for (int i = 1; i < parts.length; i += 2) {
            if (parts[i].contains(text)) {
                return parts[i].replace("<version>", VERSION).replace("tar -xzf ", "tar -xzf '" + TARGET + "'/");
            }
        }
        throw new AssertionError(page + " has no block with " + text);
    }

    /** Runs a page's command that applies the recommended subscriptions, with a push interval of one second. */
    static void subscribe(Path page, Path directory, String connection) throws Exception {
        subscribe(page, directory, connection, "1s");
    }

    static void subscribe(Path page, Path directory, String connection, String interval) throws Exception {
        String apply = "bin/client-metrics apply";
        run(
                directory,
                block(page, apply)
                        .replace("localhost:9092", connection)
                        .replace(apply, "sed -i.orig s/60s/" + interval + "/ config/client-metrics.yaml; " + apply));
    }

    /** Unpacks an archive, without its top directory. */
    static void unpack(String name, Path directory) throws Exception {
        run(directory, "tar -xzf '" + TARGET.resolve(name + "-" + VERSION + ".tar.gz") + "' --strip-components=1");
    }

    /** Returns properties, with the receiver as the collector and the class that README's table has for a version. */
    static Map<String, String> settings(String text, KafkaVersion kafka, OtlpReceiver receiver) throws IOException {
        Properties lines = new Properties();
        lines.load(new StringReader(text));
        Map<String, String> settings = new HashMap<>();
        lines.forEach((key, value) -> settings.put(key.toString(), value.toString()));
        settings.put("otel.exporter.otlp.endpoint", receiver.grpcEndpoint().toString());
        if (!kafka.isAtLeast(4, 2)) {
            settings.computeIfPresent(
                    "metric.reporters",
                    (key, value) -> value.replace("ClientTelemetryReporter", "ClientTelemetryReceiverReporter"));
        }
        return settings;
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
}
