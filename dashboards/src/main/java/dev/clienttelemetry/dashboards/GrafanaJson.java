/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Writes a dashboard in Grafana's JSON model. */
final class GrafanaJson {
    private static final int SCHEMA_VERSION = 39;
    private static final int WIDTH = 24;
    private static final int STAT_HEIGHT = 4;
    private static final int HEIGHT = 9;
    private static final String TAG = "kafka-client-telemetry";

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Naming naming;
    private int nextId = 1;
    private int y;

    private GrafanaJson(Naming naming) {
        this.naming = naming;
    }

    /** Returns a dashboard with the names of a backend. */
    static ObjectNode of(Dashboard dashboard, Naming naming) {
        return new GrafanaJson(naming).dashboard(dashboard);
    }

    private ObjectNode dashboard(Dashboard dashboard) {
        ObjectNode json = JSON.objectNode();
        json.put("uid", Dashboard.uid(dashboard.name()))
                .put("title", dashboard.title())
                .put("description", dashboard.description())
                .put("schemaVersion", SCHEMA_VERSION)
                .put("editable", true)
                .put("graphTooltip", 1)
                .put("refresh", "1m")
                .put("timezone", "browser");
        json.putArray("tags").add(TAG);
        json.putObject("time").put("from", "now-1h").put("to", "now");
        json.putObject("annotations").putArray("list");
        ArrayNode links = json.putArray("links");
        links.addObject()
                .put("type", "dashboards")
                .put("title", "Client telemetry")
                .put("asDropdown", true)
                .put("icon", "external link")
                .put("includeVars", true)
                .put("keepTime", true)
                .put("targetBlank", false)
                .put("tooltip", "The other dashboards, with the same clients selected")
                .put("url", "")
                .putArray("tags")
                .add(TAG);
        ArrayNode variables = json.putObject("templating").putArray("list");
        variables.add(dataSource());
        dashboard.variables().forEach(variable -> variables.add(variable(variable)));
        variables.add(window());
        ArrayNode panels = json.putArray("panels");
        dashboard.rows().forEach(row -> row(row, panels));
        return json;
    }

    private static ObjectNode dataSource() {
        return JSON.objectNode()
                .put("type", "datasource")
                .put("name", "datasource")
                .put("label", "Data source")
                .put("query", "prometheus");
    }

    private ObjectNode variable(Dashboard.Variable variable) {
        ObjectNode json = JSON.objectNode()
                .put("type", "query")
                .put("name", variable.name())
                .put("label", variable.label())
                .put("refresh", 2)
                .put("sort", 1)
                .put("includeAll", true)
                .put("multi", true)
                // Also matches series without the label.
                .put("allValue", ".*")
                // Extracts the value from query_result, because label_values accepts no label with dots.
                .put("regex", "/=\"([^\"]+)\"/");
        json.set("datasource", source());
        json.putObject("current").put("text", "All").put("value", "$__all");
        json.putObject("query")
                .put("query", "query_result(" + naming.translate(variable.expression()) + ")")
                .put("refId", variable.name());
        return json;
    }

    /** Rates need two points, so the window depends on the push interval, which Grafana does not know. */
    private static ObjectNode window() {
        ObjectNode json = JSON.objectNode()
                .put("type", "custom")
                .put("name", "window")
                .put("label", "Window (two push intervals or more)")
                .put("query", "5m,2m,10m,30m,1h");
        json.putObject("current").put("text", "5m").put("value", "5m");
        return json;
    }

    private void row(Dashboard.Row row, ArrayNode panels) {
        ObjectNode title = panels.addObject()
                .put("type", "row")
                .put("id", nextId++)
                .put("title", row.title())
                .put("collapsed", false);
        title.set("gridPos", position(0, WIDTH, 1));
        title.putArray("panels");
        y++;
        boolean stats = row.panels().stream().allMatch(panel -> panel.type() == Panel.Type.STAT);
        int height = stats ? STAT_HEIGHT : HEIGHT;
        int width = WIDTH / row.panels().size();
        int x = 0;
        for (Panel panel : row.panels()) {
            ObjectNode json = panel(panel);
            json.set("gridPos", position(x, width, height));
            panels.add(json);
            x += width;
        }
        y += height;
    }

    private ObjectNode position(int x, int width, int height) {
        return JSON.objectNode().put("h", height).put("w", width).put("x", x).put("y", y);
    }

    private ObjectNode panel(Panel panel) {
        ObjectNode json = JSON.objectNode()
                .put("type", panel.type().id())
                .put("id", nextId++)
                .put("title", panel.title())
                .put("description", panel.description());
        json.set("datasource", source());
        ArrayNode targets = json.putArray("targets");
        boolean instant = panel.type() != Panel.Type.TIMESERIES;
        boolean table = panel.type() == Panel.Type.TABLE;
        for (Panel.Target target : panel.targets()) {
            ObjectNode query = targets.addObject()
                    .put("refId", String.valueOf((char) ('A' + targets.size() - 1)))
                    .put("expr", naming.translate(target.expression()))
                    .put("legendFormat", naming.legend(target.legend()))
                    .put("editorMode", "code")
                    .put("format", table ? "table" : "time_series")
                    .put("instant", instant)
                    .put("range", !instant);
            query.set("datasource", source());
        }
        json.set("fieldConfig", fieldConfig(panel));
        json.set("options", options(panel.type()));
        if (table) {
            json.set("transformations", tableColumns(panel));
        }
        return json;
    }

    private static ObjectNode fieldConfig(Panel panel) {
        ObjectNode json = JSON.objectNode();
        ObjectNode defaults = json.putObject("defaults").put("unit", panel.unit());
        ObjectNode custom = defaults.putObject("custom");
        ArrayNode overrides = json.putArray("overrides");
        if (panel.type() == Panel.Type.TIMESERIES) {
            // Points arrive once per push interval.
            custom.put("spanNulls", 600_000).put("fillOpacity", 5).put("lineWidth", 1);
            if (panel.targets().stream().anyMatch(target -> target.legend().contains("{{client_application}}"))) {
                defaults.putArray("links").add(instancesLink(panel, "__field.labels"));
            }
        } else if (panel.type() == Panel.Type.TABLE) {
            ObjectNode override = overrides.addObject();
            override.putObject("matcher").put("id", "byName").put("options", "client_application");
            override.putArray("properties")
                    .addObject()
                    .put("id", "links")
                    .putArray("value")
                    .add(instancesLink(panel, "__data.fields"));
        }
        return json;
    }

    /** Links to the instances of the clicked application. Clients choose the values, so they are percent-encoded. */
    private static ObjectNode instancesLink(Panel panel, String labels) {
        boolean hasPrincipal =
                panel.targets().stream().anyMatch(target -> target.expression().contains("principal"));
        String url = "/d/" + Dashboard.uid("instances")
                + "?var-application=${" + labels + ".client_application:percentencode}"
                + (hasPrincipal ? "&var-principal=${" + labels + ".principal:percentencode}" : "")
                + "&${cluster:queryparam}&${datasource:queryparam}&${__url_time_range}";
        return JSON.objectNode().put("title", "Instances of this application").put("url", url);
    }

    private static ObjectNode options(Panel.Type type) {
        ObjectNode json = JSON.objectNode();
        switch (type) {
            case TIMESERIES -> {
                json.putObject("legend")
                        .put("displayMode", "list")
                        .put("placement", "bottom")
                        .put("showLegend", true)
                        .putArray("calcs");
                json.putObject("tooltip").put("mode", "multi").put("sort", "desc");
            }
            case STAT -> {
                json.put("colorMode", "value")
                        .put("graphMode", "none")
                        .put("justifyMode", "auto")
                        .put("orientation", "auto")
                        .put("textMode", "auto")
                        .put("wideLayout", true)
                        .put("showPercentChange", false)
                        .put("percentChangeColorMode", "standard");
                json.putObject("reduceOptions")
                        .put("values", false)
                        .put("fields", "")
                        .putArray("calcs")
                        .add("lastNotNull");
            }
            case TABLE -> json.put("showHeader", true).put("cellHeight", "sm");
        }
        return json;
    }

    /** Configures a table with one row for each set of labels, and one column for each query. */
    private static ArrayNode tableColumns(Panel panel) {
        ArrayNode transformations = JSON.arrayNode();
        transformations.addObject().put("id", "merge").putObject("options");
        ObjectNode options = transformations.addObject().put("id", "organize").putObject("options");
        options.putObject("excludeByName").put("Time", true);
        options.putObject("indexByName");
        ObjectNode names = options.putObject("renameByName");
        List<Panel.Target> targets = panel.targets();
        for (int i = 0; i < targets.size(); i++) {
            String column = targets.size() == 1 ? "Value" : "Value #" + (char) ('A' + i);
            names.put(column, targets.get(i).legend());
        }
        return transformations;
    }

    private static ObjectNode source() {
        return JSON.objectNode().put("type", "prometheus").put("uid", "${datasource}");
    }
}
