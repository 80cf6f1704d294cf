/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.cli.doctor.Rule;
import dev.clienttelemetry.cli.doctor.Rules;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.product.ClientMetricsScript;
import dev.clienttelemetry.testing.product.ClientMetricsScript.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code client-metrics doctor} on a broker with clients that are misconfigured, each in one way. */
@Tag("extended")
class DoctorIT {
    private static final String SASL = "SASL";
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** What a busy machine makes true of any client. */
    private static final Set<String> LATE = Set.of("commits", "heartbeats-late", "telemetry-refused");

    /** The other rules that may find a client because of its fault. */
    private static final Map<String, Set<String>> CONSEQUENCES = Map.of(
            "commits", Set.of("lag-grows", "slow-poll-loop"),
            "connections-come-and-go", Set.of("metadata-churn"),
            "flush-after-each-record", Set.of("records-not-batched"),
            "lag-grows", Set.of("slow-poll-loop"),
            "rebalances", Set.of("lag-grows", "slow-poll-loop"),
            "streams-busy", Set.of("slow-poll-loop"),
            "throttled-by-quota", Set.of("clock-off"));

    private static final List<String> RULES =
            Rules.all().stream().map(Rule::name).toList();

    @TempDir
    private Path dir;

    @Test
    void eachMisconfiguredClientIsFoundByItsRuleAndNoOther() throws Exception {
        // The push interval is short here, so a busy machine is soon late by half of it.
        Path rules = Files.writeString(
                dir.resolve("rules.yaml"),
                "rules: {idle-members: {min-seconds-since-rebalance: 5}, telemetry-refused: {max-silent-intervals: 4}}");
        Map<String, Set<String>> found = new TreeMap<>();
        try (BrokerWithPlugin broker = BrokerWithPlugin.builder()
                        .property("client.telemetry.exporters", "topic")
                        .property("listener.name.sasl.sasl.enabled.mechanisms", "PLAIN")
                        .property(
                                "listener.name.sasl.plain.sasl.jaas.config",
                                "org.apache.kafka.common.security.plain.PlainLoginModule required user_"
                                        + MisconfiguredClients.USER + "=\"" + MisconfiguredClients.PASSWORD + "\";")
                        .property("listener.name.sasl.connections.max.reauth.ms", "10000")
                        .interval(INTERVAL)
                        .cluster(cluster ->
                                cluster.listener("PLAINTEXT", "PLAINTEXT").listener(SASL, "SASL_PLAINTEXT"))
                        .start();
                MisconfiguredClients clients = MisconfiguredClients.start(broker, SASL, dir)) {
            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(INTERVAL)
                    .failFast(() -> assertThat(clients.failures()).isEmpty())
                    .untilAsserted(() -> {
                        examine(broker, rules)
                                .forEach(finding -> found.computeIfAbsent(fault(finding), key -> new TreeSet<>())
                                        .add(finding.path("rule").asText()));
                        assertThat(RULES).allSatisfy(rule -> assertThat(found.getOrDefault(rule, Set.of()))
                                .contains(rule));
                    });
        }
        assertThat(found).allSatisfy((fault, rulesFound) -> {
            Set<String> allowed = new HashSet<>(CONSEQUENCES.getOrDefault(fault, Set.of()));
            allowed.add(fault);
            allowed.addAll(LATE);
            assertThat(allowed).as("findings of " + fault).containsAll(rulesFound);
        });
    }

    private JsonNode examine(BrokerWithPlugin broker, Path rules) throws Exception {
        Run run = ClientMetricsScript.in(dir)
                .run(
                        "doctor",
                        "--bootstrap-server",
                        broker.cluster().bootstrapServers(),
                        "--rules",
                        rules.toString(),
                        "--last",
                        "1m",
                        "--for",
                        "1s",
                        "--format",
                        "json");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(1);
        return new ObjectMapper().readTree(run.out()).path("findings");
    }

    /** Returns the rule after which a client is named. */
    private static String fault(JsonNode finding) {
        String client = finding.path("client_id").asText(finding.path("subject").asText());
        return client.matches("(producer|adminclient)-[0-9]+")
                ? "default-client-id"
                : RULES.stream().filter(client::startsWith).findFirst().orElse(client);
    }
}
