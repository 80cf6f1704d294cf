/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.backend;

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
import java.util.ArrayList;
import java.util.List;

/**
 * A VictoriaMetrics process with a database of its own. Needs Debian's {@code victoria-metrics} 1.112 or later: on the path, or
 * named by the environment variable VICTORIA_METRICS ({@code src/build/fetch-victoriametrics.sh} fetches it).
 */
public final class VictoriaMetrics implements AutoCloseable {
    private static final Duration ANSWER = Duration.ofSeconds(30);
    private static final int OK = 200;
    private static final int NO_CONTENT = 204;

    private final BackendProcess process;
    private final URI address;
    private final HttpClient http = HttpClient.newHttpClient();

    private VictoriaMetrics(BackendProcess process, URI address) {
        this.process = process;
        this.address = address;
    }

    /** Returns the binary from the environment variable or from the path, or null. */
    public static Path binary() {
        Path named = BackendProcess.pathIn("VICTORIA_METRICS");
        if (named != null) {
            return named;
        }
        for (String directory : System.getenv("PATH").split(":")) {
            Path binary = Path.of(directory, "victoria-metrics");
            if (Files.isExecutable(binary)) {
                return binary;
            }
        }
        return null;
    }

    /**
     * Starts VictoriaMetrics and waits until it responds.
     *
     * @param binary see {@link #binary}
     * @param directory the directory for its data and its log
     * @param options more options of its command line
     * @throws IOException if it does not start
     */
    public static VictoriaMetrics start(Path binary, Path directory, String... options) throws IOException {
        URI address = URI.create("http://127.0.0.1:" + FreePorts.next());
        Files.createDirectories(directory);
        List<String> command = new ArrayList<>(List.of(
                binary.toString(),
                "-storageDataPath=" + directory.resolve("victoria-metrics-data"),
                "-httpListenAddr=" + address.getAuthority(),
                // This makes recent points searchable immediately.
                "-search.latencyOffset=0s",
                "-search.disableCache",
                "-memory.allowedBytes=100MB"));
        command.addAll(List.of(options));
        BackendProcess process =
                new BackendProcess(directory.resolve("victoria-metrics.log"), command.toArray(String[]::new));
        VictoriaMetrics started = new VictoriaMetrics(process, address);
        process.awaitReady(() -> started.get("/health").equals("OK"));
        return started;
    }

    /** Returns {@code otel.exporter.otlp.endpoint} for protocol http/protobuf. */
    public String otlpEndpoint() {
        return address + "/opentelemetry";
    }

    /** Returns its log so far. */
    public String log() throws IOException {
        return process.log();
    }

    /** Returns the answer to an instant query for now, as JSON. */
    public String query(String expression) throws IOException, InterruptedException {
        return query(expression, Instant.now());
    }

    /** Returns the answer to an instant query, as JSON. */
    public String query(String expression, Instant time) throws IOException, InterruptedException {
        get("/internal/force_flush");
        return get("/api/v1/query?nocache=1&time=" + seconds(time) + "&query=" + encoded(expression));
    }

    /** Returns the answer to a query for each step of a range, as JSON. */
    public String query(String expression, Instant from, Instant to, Duration step)
            throws IOException, InterruptedException {
        get("/internal/force_flush");
        return get("/api/v1/query_range?nocache=1&start=" + seconds(from) + "&end=" + seconds(to) + "&step="
                + step.toSeconds() + "s&query=" + encoded(expression));
    }

    /** Returns the raw samples of the series that match a selector, as one line of JSON per series. */
    public String export(String selector) throws IOException, InterruptedException {
        return get("/api/v1/export?match%5B%5D=" + encoded(selector));
    }

    /** Posts data to a path of its API. Queries find it at once. */
    public void store(String path, String contentType, byte[] body) throws IOException, InterruptedException {
        send(
                path,
                request(path)
                        .header("Content-Type", contentType)
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                        .build());
    }

    private String get(String path) throws IOException, InterruptedException {
        return send(path, request(path).build());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(address.resolve(path)).timeout(ANSWER);
    }

    private String send(String path, HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != OK && response.statusCode() != NO_CONTENT) {
            throw new IOException(path + ": " + response.statusCode() + " " + response.body());
        }
        return response.body();
    }

    private static String seconds(Instant time) {
        return Double.toString(time.toEpochMilli() / 1e3);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        process.close();
    }
}
