/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Shows values at the end of the time range. The rows are the outer join of its queries on their common labels. Columns
 * appear in the order in which they are added.
 */
final class Table implements Panel {
    private final List<Query> queries = new ArrayList<>();
    private final List<Column> columns = new ArrayList<>();
    private final ObjectNode json = Json.object("""
            {
              "type": "table",
              "options": {"showHeader": true, "cellHeight": "sm"},
              "fieldConfig": {"defaults": {"custom": {"minWidth": 85}}, "overrides": []},
              "transformations": [
                {"id": "merge", "options": {}},
                {"id": "organize", "options": {"excludeByName": {"Time": true}}}
              ]
            }
            """);

    private record Column(String field, ObjectNode options) {}

    private Table() {}

    static Table table(String title) {
        Table table = new Table();
        table.json.put("title", title);
        return table;
    }

    Table about(String description) {
        json.put("description", description);
        return this;
    }

    /** Adds a column with the values of a label. */
    Table label(String heading, String label) {
        return column(heading, label, Json.object());
    }

    /** Adds a column with the values of a query. */
    Table value(String heading, Format format, String expression) {
        String field = "Value #" + Query.refId(queries.size());
        queries.add(new Query(heading, expression));
        ObjectNode options = format.fieldOptions().put("custom.align", format == Format.STATUS ? "left" : "right");
        options.putObject("custom.cellOptions").put("type", "color-text");
        return column(heading, field, options);
    }

    /** Adds the rows of a query, of which only the labels are shown. */
    Table rows(String name, String expression) {
        json.withObject("/transformations/1/options/excludeByName").put("Value #" + Query.refId(queries.size()), true);
        queries.add(new Query(name, expression));
        return this;
    }

    /** Sets the text for the cells of the last column that have no value. */
    Table ifMissing(String text) {
        lastColumn().put("noValue", text);
        return this;
    }

    private Table column(String heading, String field, ObjectNode options) {
        columns.add(new Column(field, options.put("displayName", heading).put("noValue", NO_VALUE)));
        return this;
    }

    /** Sets the width of the last column in pixels. Columns without a width share the remaining space. */
    Table width(int pixels) {
        lastColumn().put("custom.width", pixels);
        return this;
    }

    /** Turns the cells of the last column into links. */
    Table link(Link link) {
        link.addTo(lastColumn());
        return this;
    }

    private ObjectNode lastColumn() {
        return columns.get(columns.size() - 1).options();
    }

    /** Sorts the rows in descending order. Later columns break ties. */
    Table sortedBy(String... headings) {
        for (String heading : headings) {
            json.withArray("/options/sortBy")
                    .addObject()
                    .put("displayName", heading)
                    .put("desc", true);
        }
        return this;
    }

    Table ifEmpty(String text) {
        json.withObject("/fieldConfig/defaults").put("noValue", text);
        return this;
    }

    @Override
    public List<Query> queries() {
        return List.copyOf(queries);
    }

    @Override
    public ObjectNode json() {
        ObjectNode table = json.deepCopy();
        ObjectNode order = table.withObject("/transformations/1/options/indexByName");
        for (Column column : columns) {
            // Grafana omits the id of a panel's only query.
            String field = queries.size() == 1 ? column.field().replace(" #A", "") : column.field();
            order.put(field, order.size());
            table.withArray("/fieldConfig/overrides").add(Json.override("byName", field, column.options()));
        }
        return table;
    }
}
