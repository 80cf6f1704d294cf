/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import java.util.ArrayList;
import java.util.List;

/**
 * A panel of a dashboard.
 *
 * @param type Grafana's name of the visualization
 * @param title what it shows
 * @param description one sentence that explains it
 * @param unit Grafana's id of the unit
 * @param targets the queries
 */
record Panel(Type type, String title, String description, String unit, List<Target> targets) {
    /** Visualizations. */
    enum Type {
        /** Lines over time. */
        TIMESERIES("timeseries"),
        /** The latest value. */
        STAT("stat"),
        /** The latest values in rows. */
        TABLE("table");

        private final String id;

        Type(String id) {
            this.id = id;
        }

        String id() {
            return id;
        }
    }

    /**
     * A query.
     *
     * @param expression the query, see {@link Naming}
     * @param legend the name of its series or, in a table, of its column of values
     */
    record Target(String expression, String legend) {}

    /** Replaces {@code APPLICATION} in a query, and matches the applications selected by the variables. */
    private static final String APPLICATION =
            "cluster_id=~\"$cluster\",principal=~\"$principal\",client_application=~\"$application\"";

    /** Replaces {@code PLUGIN} in a query, and matches the brokers selected by the variables. */
    private static final String PLUGIN = "kafka.cluster.id=~\"$cluster\"";

    /** Replaces {@code CONSOLE} in a query, and matches the console's series, which have no principal. */
    private static final String CONSOLE = "cluster_id=~\"$cluster\",client_application=~\"$application\"";

    static Panel graph(String title, String unit, String description) {
        return new Panel(Type.TIMESERIES, title, description, unit, List.of());
    }

    static Panel stat(String title, String unit, String description) {
        return new Panel(Type.STAT, title, description, unit, List.of());
    }

    static Panel table(String title, String unit, String description) {
        return new Panel(Type.TABLE, title, description, unit, List.of());
    }

    /** Returns a copy of this panel with an additional query. */
    Panel query(String legend, String expression) {
        List<Target> more = new ArrayList<>(targets);
        String complete = expression
                .replace("APPLICATION", APPLICATION)
                .replace("PLUGIN", PLUGIN)
                .replace("CONSOLE", CONSOLE);
        more.add(new Target(complete.strip().replaceAll("\\s+", " "), legend));
        return new Panel(type, title, description, unit, List.copyOf(more));
    }
}
