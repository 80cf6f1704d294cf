/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import java.util.List;
import java.util.stream.Stream;

/**
 * A dashboard, independent of the names in a backend.
 *
 * @param name the name of its file, and the end of its uid
 * @param description the question that it answers
 * @param filters its filters. Each offers the values that match the filters before it
 * @param firstScreen the rows that answer the question without scrolling
 * @param sections the details below them
 */
record Dashboard(
        String name,
        String title,
        String description,
        List<Filter> filters,
        List<Row> firstScreen,
        List<Section> sections) {
    /** Panels of equal width, side by side. The height is in Grafana's grid units of 38 pixels. */
    record Row(int height, List<Panel> panels) {}

    /** Rows under a heading. Grafana runs no queries for a collapsed section. */
    record Section(String title, boolean collapsed, List<Row> rows) {}

    static Row row(int height, Panel... panels) {
        return new Row(height, List.of(panels));
    }

    static Section section(String title, Row... rows) {
        return new Section(title, false, List.of(rows));
    }

    static Section collapsed(String title, Row... rows) {
        return new Section(title, true, List.of(rows));
    }

    /** Returns the queries of all panels. */
    List<String> expressions() {
        return Stream.concat(firstScreen.stream(), sections.stream().flatMap(section -> section.rows().stream()))
                .flatMap(row -> row.panels().stream())
                .flatMap(panel -> panel.queries().stream())
                .map(query -> Filter.apply(filters, query.expression()))
                .toList();
    }

    /** Returns Grafana's uid, which is the same for all namings, so that links work between them. */
    static String uid(String name) {
        return "client-telemetry-" + name;
    }
}
