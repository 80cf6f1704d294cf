/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Lays out a dashboard, and writes it in Grafana's JSON model with the names of one backend. */
final class GrafanaJson {
    private static final int GRID_WIDTH = 24;

    /** Prometheus' limit. It keeps the step of tables and stats short, so their rates stay current in a long time range. */
    private static final int MAX_DATA_POINTS = 11_000;

    private static final String SETTINGS = """
            {
              "schemaVersion": 39, "editable": true, "graphTooltip": 1, "refresh": "1m", "timezone": "browser",
              "tags": ["kafka-client-telemetry"],
              "time": {"from": "now-30m", "to": "now"},
              "annotations": {"list": []},
              "links": [{"type": "dashboards", "title": "Dashboards", "tags": ["kafka-client-telemetry"], "asDropdown": true,
                         "includeVars": true, "keepTime": true, "targetBlank": false, "icon": "external link", "url": "",
                         "tooltip": "The other dashboards, with the same filters"}],
              "templating": {"list": [{"type": "datasource", "name": "datasource", "label": "Data source", "query": "prometheus"}]}
            }
            """;

    /**
     * This variable is the minimum step of every query. Grafana then sets {@code $__rate_interval} to four push
     * intervals, or to the step plus one push interval if that is longer.
     */
    private static final String PUSH_INTERVAL = """
            {
              "type": "custom", "name": "push_interval", "label": "Push interval",
              "description": "The longest of your push, export and scrape intervals. Rates are averaged over four intervals.",
              "query": "5s,15s,30s,1m,2m,5m", "current": {"text": "1m", "value": "1m"}
            }
            """;

    private final Dashboard dashboard;
    private final Naming naming;
    private int nextId = 1;
    private int y;

    private GrafanaJson(Dashboard dashboard, Naming naming) {
        this.dashboard = dashboard;
        this.naming = naming;
    }

    static ObjectNode of(Dashboard dashboard, Naming naming) {
        return new GrafanaJson(dashboard, naming).write();
    }

    private ObjectNode write() {
        ObjectNode json = Json.object()
                .put("uid", Dashboard.uid(dashboard.name()))
                .put("title", dashboard.title())
                .put("description", dashboard.description());
        json.setAll(Json.object(SETTINGS));
        ArrayNode variables = json.withArray("/templating/list");
        dashboard.filters().forEach(filter -> variables.add(variable(filter)));
        variables.add(Json.object(PUSH_INTERVAL));
        ArrayNode panels = json.putArray("panels");
        dashboard.firstScreen().forEach(row -> addRow(row, panels));
        dashboard.sections().forEach(section -> addSection(section, panels));
        return json;
    }

    private ObjectNode variable(Filter filter) {
        ObjectNode json = Json.object()
                .put("type", "query")
                .put("name", filter.name())
                .put("label", filter.title())
                // Grafana reloads the values when the time range changes, and sorts them alphabetically.
                .put("refresh", 2)
                .put("sort", 1)
                // Grafana escapes a value for a regular expression only if several values can be selected.
                .put("multi", true)
                .put("includeAll", filter.offersAll());
        if (filter.offersAll()) {
            json.put("allValue", ".*").putObject("current").put("text", "All").put("value", "$__all");
        }
        List<Filter> before = dashboard.filters().subList(0, dashboard.filters().indexOf(filter));
        String selector = filter.selector(before, naming);
        String label = naming.groupedLabels(filter.label());
        String query = "label_values(%s, %s)".formatted(selector, label);
        // label_values reads only the index, but not every version of Grafana accepts a label with dots in it.
        if (label.contains(".")) {
            query = "query_result(group by (%s) (last_over_time(%s[$__range])))".formatted(label, selector);
            json.put("regex", "/=\"(.+)\"/");
        }
        json.putObject("query").put("query", query).put("refId", filter.name());
        return json.set("datasource", dataSource());
    }

    private void addSection(Dashboard.Section section, ArrayNode panels) {
        ObjectNode heading = panels.addObject()
                .put("type", "row")
                .put("title", section.title())
                .put("collapsed", section.collapsed());
        place(heading, 0, GRID_WIDTH, 1);
        int belowHeading = ++y;
        ArrayNode hidden = heading.putArray("panels");
        section.rows().forEach(row -> addRow(row, section.collapsed() ? hidden : panels));
        if (section.collapsed()) {
            y = belowHeading;
        }
    }

    private void addRow(Dashboard.Row row, ArrayNode panels) {
        int width = GRID_WIDTH / row.panels().size();
        int x = 0;
        for (Panel panel : row.panels()) {
            ObjectNode json = withQueries(panel);
            place(json, x, width, row.height());
            panels.add(json);
            x += width;
        }
        y += row.height();
    }

    private void place(ObjectNode panel, int x, int width, int height) {
        panel.put("id", nextId++)
                .putObject("gridPos")
                .put("h", height)
                .put("w", width)
                .put("x", x)
                .put("y", y);
    }

    private ObjectNode withQueries(Panel panel) {
        ObjectNode json = panel.json().set("datasource", dataSource());
        boolean instant = !(panel instanceof Graph);
        if (instant) {
            json.put("maxDataPoints", MAX_DATA_POINTS);
        }
        ArrayNode targets = json.putArray("targets");
        for (Panel.Query query : panel.queries()) {
            targets.add(Json.object()
                    .put("refId", Panel.Query.refId(targets.size()))
                    .put(
                            "expr",
                            QueryLayout.of(naming.translate(Filter.apply(dashboard.filters(), query.expression()))))
                    .put("legendFormat", naming.legend(query.legend()))
                    .put("interval", "$push_interval")
                    .put("editorMode", "code")
                    .put("format", panel instanceof Table ? "table" : "time_series")
                    .put("instant", instant)
                    .put("range", !instant));
        }
        return json;
    }

    private static ObjectNode dataSource() {
        return Json.object().put("type", "prometheus").put("uid", "${datasource}");
    }
}
