/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.backend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.testing.broker.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A Prometheus process with a database of its own, which by default scrapes its targets each second. */
public final class Prometheus implements AutoCloseable {
    private final BackendProcess process;
    private final URI address;
    private final HttpClient http = HttpClient.newHttpClient();

    private Prometheus(BackendProcess process, URI address) {
        this.process = process;
        this.address = address;
    }

    /** Returns the directory with {@code prometheus} and {@code promtool} that the environment names, or null. */
    public static Path binaries() {
        return BackendProcess.pathIn("PROMETHEUS");
    }

    /** Starts Prometheus with the features that make it ask for protobuf. */
    public static Prometheus start(Path binaries, Path directory, String target, Path... ruleFiles) throws IOException {
        return start(binaries, directory, List.of(target), ruleFiles);
    }

    /** Starts Prometheus with several targets, each given as {@code host:port}. */
    public static Prometheus start(Path binaries, Path directory, List<String> targets, Path... ruleFiles)
            throws IOException {
        return startWith(binaries, directory, """
                global:
                  scrape_interval: 1s
                  evaluation_interval: 1s
                rule_files: %s
                scrape_configs:
                  - job_name: kafka-client-telemetry
                    static_configs:
                      - targets: ['%s']
                """.formatted(Arrays.toString(ruleFiles), String.join("', '", targets)));
    }

    /** Starts Prometheus without targets, on samples in the OpenMetrics format. */
    public static Prometheus startWithSamples(Path binaries, Path directory, String samples)
            throws IOException, InterruptedException {
        Files.writeString(directory.resolve("samples.txt"), samples);
        Process promtool = new ProcessBuilder(
                        binaries.resolve("promtool").toAbsolutePath().toString(),
                        "tsdb",
                        "create-blocks-from",
                        "openmetrics",
                        "samples.txt",
                        "prometheus-data")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (promtool.waitFor() != 0) {
            throw new IOException("promtool failed: " + output);
        }
        return startWith(binaries, directory, "");
    }

    /** Starts Prometheus with the text of a configuration file. */
    public static Prometheus startWith(Path binaries, Path directory, String text) throws IOException {
        Path configuration = Files.writeString(directory.resolve("prometheus.yml"), text);
        URI address = URI.create("http://127.0.0.1:" + FreePorts.next());
        BackendProcess process = new BackendProcess(
                directory.resolve("prometheus.log"),
                binaries.resolve("prometheus").toString(),
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + directory.resolve("prometheus-data"),
                "--web.listen-address=" + address.getAuthority(),
                "--enable-feature=created-timestamp-zero-ingestion,native-histograms");
        Prometheus started = new Prometheus(process, address);
        process.awaitReady(() -> started.get("/-/ready").contains("Ready"));
        return started;
    }

    /** Runs an instant query and returns the value of each series, keyed by its labels including the metric name. */
    public Map<Map<String, String>, Double> query(String expression) throws IOException, InterruptedException {
        return PromqlAnswer.of(get("/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8)))
                .values();
    }

    /** Runs a query for each step of a range. Times are truncated to seconds. */
    public PromqlAnswer query(String expression, Instant from, Instant to, Duration step)
            throws IOException, InterruptedException {
        return PromqlAnswer.of(get("/api/v1/query_range?start=" + from.getEpochSecond() + "&end=" + to.getEpochSecond()
                + "&step=" + step.toSeconds() + "&query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8)));
    }

    /** Returns the health of the target: {@code up}, or the error of the last scrape. */
    public String target() throws IOException, InterruptedException {
        JsonNode target = new ObjectMapper()
                .readTree(get("/api/v1/targets"))
                .get("data")
                .get("activeTargets")
                .get(0);
        String error = target.get("lastError").asText();
        return error.isEmpty() ? target.get("health").asText() : error;
    }

    /** Returns the pending and firing alerts, with their labels and annotations. */
    public JsonNode alerts() throws IOException, InterruptedException {
        return new ObjectMapper().readTree(get("/api/v1/alerts")).at("/data/alerts");
    }

    /** Returns the names of the files from which rules have been loaded. */
    public Set<String> ruleFiles() throws IOException, InterruptedException {
        return new ObjectMapper()
                .readTree(get("/api/v1/rules")).findValuesAsText("file").stream()
                        .map(file -> Path.of(file).getFileName().toString())
                        .collect(Collectors.toSet());
    }

    private String get(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(address.resolve(path))
                        .timeout(Duration.ofSeconds(30))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(path + ": " + response.statusCode() + " " + response.body());
        }
        return response.body();
    }

    @Override
    public void close() {
        process.close();
    }
}
