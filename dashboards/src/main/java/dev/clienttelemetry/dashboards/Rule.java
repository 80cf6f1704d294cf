/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A recording rule or an alert of Prometheus.
 *
 * @param name the recorded metric, or the name of the alert
 * @param expression its query, see {@link Naming}
 * @param hold how long an alert's query must have results; null for a recording rule
 * @param severity {@code critical}, {@code warning} or {@code info}; null for a recording rule
 * @param summary one line with Prometheus' templates; null for a recording rule
 */
record Rule(
        String name,
        String expression,
        @Nullable String hold,
        @Nullable String severity,
        @Nullable String summary) {
    private static final String RUNBOOK = "/blob/main/src/site/markdown/operations.md#";

    static Rule record(String name, String expression) {
        return new Rule(name, expression, null, null, null);
    }

    static Rule alert(String name, String severity, String hold, String summary, String expression) {
        return new Rule(name, expression, hold, severity, summary);
    }

    /** Returns the rule's entry in a rule file. An alert links to its runbook in the repository with the given URL. */
    Map<String, Object> entry(Naming naming, String repository) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put(summary == null ? "record" : "alert", name);
        entry.put("expr", QueryLayout.of(naming.translate(expression.strip().replaceAll("\\s+", " "))));
        if (summary != null) {
            entry.put("for", hold);
            // Each rule has the label for routing, because Prometheus 2 has no labels for a group of rules.
            entry.put("labels", new TreeMap<>(Map.of("alert_source", "kafka-client-telemetry", "severity", severity)));
            entry.put(
                    "annotations",
                    new TreeMap<>(Map.of(
                            "summary",
                            naming.labelTemplates(summary),
                            "runbook_url",
                            repository + RUNBOOK + name.toLowerCase(Locale.ROOT))));
        }
        return entry;
    }
}
