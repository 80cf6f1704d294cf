/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.it;

import dev.clienttelemetry.testing.backend.GrafanaDashboard;
import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Runs the queries of the gateway's dashboard in {@code examples} on two scrapes of a proxy's Prometheus endpoint. */
final class GatewayDashboard {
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
            // Subqueries are evaluated at multiples of their step.
            Instant now = Instant.now().truncatedTo(ChronoUnit.MINUTES);
            store(backend, firstScrape, now.minus(BETWEEN));
            store(backend, secondScrape, now);
            for (String query :
                    GrafanaDashboard.example("prometheus", "gateway").queriesWithZeros()) {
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
}
