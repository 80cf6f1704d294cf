/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.backend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the queries of a dashboard file, and fills in its variables as Grafana does. By default, every filter is "All",
 * the time range is five minutes and the step is five seconds. Not thread-safe.
 */
public final class GrafanaDashboard {
    private static final Pattern VARIABLE = Pattern.compile("[$]([a-z_]+)");

    private final JsonNode json;
    private final Map<String, String> variables =
            new HashMap<>(Map.of("__range", "5m", "__interval", "5s", "__rate_interval", "5m"));

    /** Reads a dashboard in Grafana's JSON model. */
    public GrafanaDashboard(Path file) throws IOException {
        json = new ObjectMapper().readTree(file.toFile());
    }

    /** Reads a dashboard of {@code examples/grafana}, from the directory of any module. */
    public static GrafanaDashboard example(String naming, String name) throws IOException {
        return new GrafanaDashboard(Path.of("../examples/grafana", naming, name + ".json"));
    }

    /** Sets a variable, such as {@code application} or {@code __range}, and returns this dashboard. */
    public GrafanaDashboard set(String variable, String value) {
        variables.put(variable, value);
        return this;
    }

    /** Returns the first query of a panel. */
    public String query(String title) {
        return query(title, "");
    }

    /**
     * Returns the first query of a panel whose legend or column heading contains a text.
     *
     * @throws IllegalArgumentException if there is no such query
     */
    public String query(String title, String legend) {
        return json.findParents("targets").stream()
                .filter(panel -> panel.get("title").asText().equals(title))
                .flatMap(panel -> panel.get("targets").valueStream())
                .filter(target -> target.get("legendFormat").asText().contains(legend))
                .map(target -> fillIn(target.get("expr").asText()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no query '" + legend + "' in panel '" + title + "'"));
    }

    /** Returns a PromQL query with one series for each value of a variable. */
    public String values(String variable) {
        return json.at("/templating/list")
                .valueStream()
                .filter(each -> each.get("name").asText().equals(variable))
                .map(each -> fillIn(each.at("/query/query")
                        .asText()
                        .replace("query_result", "")
                        .replaceAll("label_values[(](.*), (.*)[)]", "group by ($2) (last_over_time($1[\\$__range]))")))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns the queries of all panels in a mutable list, each on one line. Queries that hide zeros or low values are changed to
     * keep them, so that a test can check their metric names without causing every kind of error.
     */
    public List<String> queriesWithZeros() {
        return json.findValuesAsText("expr").stream()
                .map(query -> fillIn(query).replaceAll("\\s+", " ").replaceAll("[)] > [0-9.]+", ") >= 0"))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Returns the text that the dashboard shows for the value of a status, such as "Critical". */
    public String statusText(double value) {
        return json.findValue("mappings")
                .at("/0/options/" + Math.round(value) + "/text")
                .asText();
    }

    private String fillIn(String query) {
        return VARIABLE.matcher(query)
                .replaceAll(variable -> Matcher.quoteReplacement(variables.getOrDefault(variable.group(1), ".*")));
    }
}
