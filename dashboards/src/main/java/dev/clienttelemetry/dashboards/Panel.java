/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** A panel of a dashboard. Each kind is a mutable builder that knows Grafana's options for its visualization. */
sealed interface Panel permits Graph, Stat, Table {
    /** Stands for an unknown value, which must not look like zero. */
    String NO_VALUE = "–";

    /**
     * A query.
     *
     * @param legend the name of its series, or the heading of its column
     * @param expression PromQL with the abbreviations of {@link Naming} and {@link Filter#apply}
     */
    record Query(String legend, String expression) {
        /** Returns Grafana's id of the query at an index of its panel. */
        static String refId(int index) {
            return Character.toString('A' + index);
        }
    }

    List<Query> queries();

    /** Returns Grafana's model of the panel, without its position and its queries. */
    ObjectNode json();
}
