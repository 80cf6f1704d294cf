/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards.it;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The queries of the dashboards and rules in {@code examples}, as a user gets them. */
final class ExampleQueries {
    private static final Path EXAMPLES = Path.of("../examples");
    /** Reads another endpoint; a test of the gateway has its queries. */
    private static final String GATEWAY = "gateway.json";

    /**
     * A query of a dashboard.
     *
     * @param place the dashboard and the title of the panel, or the name of the variable
     * @param expression the query with every variable at "All"
     */
    record Query(String place, String expression) {}

    /**
     * A rule.
     *
     * @param name the alert, or the recorded metric
     * @param hold how long an alert must be true, null for a recording rule
     */
    record Rule(String name, String expression, Duration hold) {
        boolean isAlert() {
            return hold != null;
        }
    }

    private ExampleQueries() {}

    static List<Query> dashboards(String naming) throws IOException {
        List<Query> queries = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(EXAMPLES.resolve("grafana/" + naming))) {
            for (Path file : files) {
                if (!file.endsWith(GATEWAY)) {
                    add(queries, file);
                }
            }
        }
        return queries;
    }

    private static void add(List<Query> queries, Path file) throws IOException {
        String dashboard = file.getFileName().toString().replace(".json", "/");
        JsonNode json = new ObjectMapper().readTree(file.toFile());
        for (JsonNode variable : json.get("templating").get("list")) {
            if (variable.get("type").asText().equals("query")) {
                String query = variable.get("query").get("query").asText();
                queries.add(new Query(
                        dashboard + "$" + variable.get("name").asText(),
                        all(query.substring("query_result(".length(), query.length() - 1))));
            }
        }
        for (JsonNode panel : json.get("panels")) {
            for (JsonNode target : panel.path("targets")) {
                queries.add(new Query(
                        dashboard + panel.get("title").asText(),
                        all(target.get("expr").asText())));
            }
        }
    }

    private static String all(String expression) {
        return expression.replace("$window", "5m").replaceAll("\"[$][a-z_]+\"", "\".*\"");
    }

    @SuppressWarnings("unchecked")
    static List<Rule> rules(String naming) throws IOException {
        Path file = EXAMPLES.resolve("prometheus/client-telemetry-" + naming + ".rules.yaml");
        Map<String, Object> yaml =
                (Map<String, Object>) new Load(LoadSettings.builder().build()).loadFromString(Files.readString(file));
        List<Rule> rules = new ArrayList<>();
        for (Map<String, Object> group : (List<Map<String, Object>>) yaml.get("groups")) {
            for (Map<String, Object> rule : (List<Map<String, Object>>) group.get("rules")) {
                String expression = rule.get("expr").toString().strip();
                rules.add(
                        rule.containsKey("record")
                                ? new Rule(rule.get("record").toString(), expression, null)
                                : new Rule(
                                        rule.get("alert").toString(),
                                        expression,
                                        Duration.parse("PT" + rule.getOrDefault("for", "0m"))));
            }
        }
        return rules;
    }
}
