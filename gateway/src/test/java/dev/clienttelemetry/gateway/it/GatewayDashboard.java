/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.it;

import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the queries of the gateway's dashboard in {@code examples} on two scrapes of a proxy's Prometheus endpoint. */
final class GatewayDashboard {
    private static final Path FILE = Path.of("../examples/grafana/prometheus/gateway.json");
    private static final Pattern QUERY = Pattern.compile("\"expr\" : \"(.*)\",");
    private static final Duration BETWEEN = Duration.ofMinutes(1);

    private GatewayDashboard() {}

    /** Returns the queries that have no result, or an empty list if {@link VictoriaMetrics} is not available. */
    static List<String> queriesWithoutResult(Path directory, String firstScrape, String secondScrape)
            throws IOException, InterruptedException {
        List<String> without = new ArrayList<>();
        Path binary = VictoriaMetrics.binary();
        if (binary == null) {
            return without;
        }
        try (VictoriaMetrics backend = VictoriaMetrics.start(binary, directory.resolve("dashboard"))) {
            Instant now = Instant.now();
            store(backend, firstScrape, now.minus(BETWEEN));
            store(backend, secondScrape, now);
            for (String query : queries()) {
                if (backend.query(query, now).contains("\"result\":[]")) {
                    without.add(query);
                }
            }
        }
        return without;
    }

    private static void store(VictoriaMetrics backend, String scrape, Instant time)
            throws IOException, InterruptedException {
        backend.store(
                "/api/v1/import/prometheus?timestamp=" + time.toEpochMilli(),
                "text/plain",
                scrape.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> queries() throws IOException {
        List<String> queries = new ArrayList<>();
        Matcher query = QUERY.matcher(Files.readString(FILE));
        while (query.find()) {
            queries.add(query.group(1)
                    .replace("\\\"", "\"")
                    .replace("$window", "5m")
                    .replace("$gateway", ".*"));
        }
        return queries;
    }
}
