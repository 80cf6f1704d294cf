/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Evaluates the shipped rules once a minute on given series, with {@code promtool test rules}. */
final class Promtool {
    private static final Path RULES = Path.of("../examples/prometheus/client-telemetry-prometheus.rules.yaml");

    private Promtool() {}

    /**
     * Fails unless all queries have their expected results.
     *
     * @param interval the time between two values of a series
     * @param series the entries of promtool's {@code input_series}
     * @param expectations the entries of {@code promql_expr_test}
     */
    static void assertRules(Path directory, Duration interval, List<?> series, List<?> expectations)
            throws IOException, InterruptedException {
        Map<String, ?> test = Map.of(
                "interval", interval.toSeconds() + "s", "input_series", series, "promql_expr_test", expectations);
        // promtool reads JSON as YAML.
        Path file = directory.resolve("rules.test.json");
        new ObjectMapper()
                .writeValue(
                        file.toFile(),
                        Map.of(
                                "rule_files", List.of(RULES.toAbsolutePath().toString()),
                                "evaluation_interval", "1m",
                                "group_eval_order", List.of("client_telemetry_recorded", "client_telemetry_clients"),
                                "tests", List.of(test)));
        Process promtool = new ProcessBuilder(
                        Prometheus.binaries().resolve("promtool").toString(), "test", "rules", file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(promtool.waitFor()).as(output).isZero();
    }

    /** Returns the name and labels that Prometheus gives to a point without a unit, if it promotes the resource attributes. */
    static String series(ReceivedPoint point) {
        Map<String, String> labels = new TreeMap<>(point.resource());
        labels.putAll(point.attributes());
        String name = point.name().replace('.', '_');
        String suffix = point.monotonic() && !name.endsWith("_total") ? "_total" : "";
        return labels.entrySet().stream()
                .map(label -> label.getKey().replace('.', '_') + "='" + label.getValue() + "'")
                .collect(Collectors.joining(",", name + suffix + "{", "}"));
    }
}
