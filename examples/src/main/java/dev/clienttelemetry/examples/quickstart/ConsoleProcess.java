/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs {@code client-metrics console} as a user would, and prints each new finding of its API. */
final class ConsoleProcess implements AutoCloseable {
    private static final Set<String> FAULTS = Set.of("partition-stuck", "hot-partition");

    private final JavaProcess process;
    private final URI address;
    private final HttpClient http = HttpClient.newHttpClient();
    private final ObjectMapper json = new ObjectMapper();
    private final Set<String> printed = new HashSet<>();
    private final Set<String> rules = new HashSet<>();

    private ConsoleProcess(JavaProcess process, URI address) {
        this.process = process;
        this.address = address;
    }

    static ConsoleProcess start(Path jar, KafkaCluster cluster) throws IOException, InterruptedException {
        int port = FreePorts.next();
        Path zones = Files.writeString(
                cluster.directory().resolve("zones.txt"), "127.0.0.0/8 " + Shop.ZONE + "\n::1 " + Shop.ZONE + "\n");
        List<String> command = List.of(
                JavaProcess.javaCommand(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                jar.toString(),
                "console",
                "--bootstrap-server=" + cluster.bootstrapServers(),
                "--port=" + port,
                "--zones=" + zones,
                "--price-per-gb=0.02",
                "--interval=3s");
        JavaProcess process = JavaProcess.start(cluster.directory(), "console", command, Map.of());
        if (!process.awaitOutput("http://", Duration.ofMinutes(2))) {
            process.kill();
            throw new IOException("the console did not start:\n" + process.err());
        }
        return new ConsoleProcess(process, URI.create("http://localhost:" + port + "/"));
    }

    URI address() {
        return address;
    }

    void printNewFindings(Screen screen) throws IOException, InterruptedException {
        if (!process.isAlive()) {
            throw new IOException("the console has exited:\n" + process.err());
        }
        for (JsonNode finding : api("findings")) {
            String severity = finding.path("severity").asText();
            String rule = finding.path("rule").asText();
            String line =
                    "Found: " + rule + " in " + finding.path("application").asText() + " (" + severity + ")";
            if (!severity.equals("advice") && printed.add(line)) {
                rules.add(rule);
                screen.say(line);
            }
        }
    }

    boolean showsCrossZoneTraffic() throws IOException, InterruptedException {
        return api("traffic").path(0).path("cross_zone_share").asDouble() > 0;
    }

    long pushingInstances() throws IOException, InterruptedException {
        long instances = 0;
        for (JsonNode application : api("applications")) {
            instances += application.path("instances").asLong();
        }
        return instances;
    }

    /** Returns the rows of a collection, or none while the console is still loading. */
    private JsonNode api(String collection) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(address.resolve("api/v1/" + collection)).build(),
                HttpResponse.BodyHandlers.ofString());
        return json.readTree(response.body()).path(collection);
    }

    boolean hasFoundBothFaults() {
        return rules.containsAll(FAULTS);
    }

    @Override
    public void close() {
        process.kill();
    }
}
