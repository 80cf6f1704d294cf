/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import java.util.List;

/**
 * A dashboard.
 *
 * @param name the name of its file, and the end of its uid
 * @param description what question it answers
 * @param variables its variables, after the data source
 * @param rows its rows, in the order of triage
 */
record Dashboard(String name, String title, String description, List<Variable> variables, List<Row> rows) {
    /**
     * A variable.
     *
     * @param name its name in queries
     * @param label its name on the screen
     * @param expression a query whose results have one label, whose values are those of the variable, see {@link Naming}
     */
    record Variable(String name, String label, String expression) {}

    /** A row of panels. */
    record Row(String title, List<Panel> panels) {}

    static Row row(String title, Panel... panels) {
        return new Row(title, List.of(panels));
    }

    /** Returns the queries of all panels. */
    List<String> expressions() {
        return rows.stream()
                .flatMap(row -> row.panels().stream())
                .flatMap(panel -> panel.targets().stream())
                .map(Panel.Target::expression)
                .toList();
    }

    /** Returns Grafana's uid, which is the same for all namings: links go from one dashboard to another. */
    static String uid(String name) {
        return "client-telemetry-" + name;
    }
}
