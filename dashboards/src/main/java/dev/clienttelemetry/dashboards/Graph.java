/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/** Shows lines over time, with a legend that lists the most notable line first. */
final class Graph implements Panel {
    private final List<Query> queries = new ArrayList<>();
    private final ObjectNode json = Json.object("""
            {
              "type": "timeseries",
              "maxDataPoints": 400,
              "options": {
                "legend": {"showLegend": true, "displayMode": "table", "placement": "bottom",
                           "calcs": ["last", "max"], "sortBy": "Max", "sortDesc": true},
                "tooltip": {"mode": "multi", "sort": "desc"}
              },
              "fieldConfig": {
                "defaults": {"min": 0, "custom": {"lineWidth": 2, "pointSize": 3, "spanNulls": false}},
                "overrides": []
              }
            }
            """);
    private final ObjectNode defaults = json.withObject("/fieldConfig/defaults");

    private Graph() {}

    static Graph graph(String title, Format format) {
        Graph graph = new Graph();
        graph.json.put("title", title);
        graph.defaults.setAll(format.fieldOptions());
        return format == Format.RATIO ? graph.axisUpTo(1) : graph;
    }

    Graph about(String description) {
        json.put("description", description);
        return this;
    }

    /** Adds all series of a query. Their number must not depend on the size of the fleet. */
    Graph lines(String legend, String expression) {
        queries.add(new Query(legend, expression));
        return this;
    }

    /** Adds the series with the highest peaks. */
    Graph top(String legend, String expression) {
        return lines(legend, Promql.top(expression));
    }

    /** Adds the series with the highest peaks, except those that are zero throughout the time range. */
    Graph nonZero(String legend, String expression) {
        return lines(legend, Promql.topAboveZero(expression)).ifEmpty("None reported");
    }

    /** Adds the series with the lowest troughs, for a metric whose low values are the notable ones. */
    Graph bottom(String legend, String expression) {
        ObjectNode options =
                json.withObject("/options/legend").put("sortBy", "Min").put("sortDesc", false);
        options.putArray("calcs").add("last").add("min");
        return lines(legend, Promql.bottom(expression));
    }

    /** Adds dashed grey lines to compare the others with, such as their limits. */
    Graph reference(String legend, String expression) {
        return dashed("#808080", legend, expression);
    }

    /** Adds the lag that clients report, which must look neither like committed lag nor healthy. A constant 0 proves nothing. */
    Graph reportedLag(String legend, String expression) {
        return dashed("purple", legend, Promql.topAboveZero(expression));
    }

    private Graph dashed(String color, String legend, String expression) {
        ObjectNode style = Json.object();
        style.putObject("custom.lineStyle")
                .put("fill", "dash")
                .putArray("dash")
                .add(8)
                .add(6);
        style.putObject("color").put("mode", "shades").put("fixedColor", color);
        return lines(legend, expression).styleLastQuery(style);
    }

    /**
     * Sets the colour of the last query, which must have only one line. Queries with several lines keep Grafana's palette,
     * because shades of one colour cannot be told apart.
     */
    Graph color(String color) {
        ObjectNode style = Json.object();
        style.putObject("color").put("mode", "fixed").put("fixedColor", color);
        return styleLastQuery(style);
    }

    private Graph styleLastQuery(ObjectNode style) {
        json.withArray("/fieldConfig/overrides")
                .add(Json.override("byFrameRefID", Query.refId(queries.size() - 1), style));
        return this;
    }

    /** Extends the axis to at least this value. Without it, the axis of a constant 0 ends at 100, which is 10000% for a ratio. */
    Graph axisUpTo(double value) {
        defaults.withObject("/custom").put("axisSoftMax", value);
        return this;
    }

    /** Puts the legend beside the lines, where a wide panel has room for all its entries. */
    Graph legendAtRight() {
        json.withObject("/options/legend").put("placement", "right");
        return this;
    }

    Graph ifEmpty(String text) {
        defaults.put("noValue", text);
        return this;
    }

    Graph link(Link link) {
        link.addTo(defaults);
        return this;
    }

    @Override
    public List<Query> queries() {
        return List.copyOf(queries);
    }

    @Override
    public ObjectNode json() {
        ObjectNode graph = json.deepCopy();
        // Otherwise, the legend would show the text for an empty panel as the last value of a line that has ended.
        graph.withArray("/fieldConfig/overrides")
                .add(Json.override("byType", "number", Json.object().put("noValue", NO_VALUE)));
        return graph;
    }
}
