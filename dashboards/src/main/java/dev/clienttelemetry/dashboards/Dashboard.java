/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import java.util.ArrayList;
import java.util.List;

/**
 * A dashboard.
 *
 * @param name the name of its file, and the end of its uid
 * @param title its title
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

    /**
     * Panels side by side; those to the right explain those to the left.
     *
     * @param title its title
     * @param panels its panels
     */
    record Row(String title, List<Panel> panels) {}

    static Dashboard of(String name, String title, String description, List<Variable> variables) {
        return new Dashboard(name, title, description, variables, List.of());
    }

    /** Returns this dashboard with another row. */
    Dashboard row(String rowTitle, Panel... panels) {
        List<Row> more = new ArrayList<>(rows);
        more.add(new Row(rowTitle, List.of(panels)));
        return new Dashboard(name, title, description, variables, List.copyOf(more));
    }

    /** Returns Grafana's uid, which is the same for all namings: links go from one dashboard to another. */
    static String uid(String name) {
        return "client-telemetry-" + name;
    }
}
