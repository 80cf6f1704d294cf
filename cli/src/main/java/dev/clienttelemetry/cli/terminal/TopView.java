/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.VersionOrder;
import dev.clienttelemetry.otlp.Label;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Selects, sorts and formats the rows of {@code client-metrics top}.
 *
 * @param where the condition for a row
 * @param sort the field to sort by, of {@link ClientRow#fields()}
 * @param limit the most rows
 * @param byApplication whether rows are applications
 */
public record TopView(Where where, String sort, int limit, boolean byApplication) {
    /** The columns that a narrow terminal hides, the least important first. */
    private static final List<String> EXPENDABLE = List.of(
            "INSTANCE",
            "VERSION",
            Column.RETRIES.title(),
            Column.THROTTLE.title(),
            Column.REBALANCES.title(),
            "KIND",
            Column.BYTES.title(),
            Column.IDLE.title(),
            Column.LATENCY.title());

    /** Creates a view. */
    public TopView {
        if (!ClientRow.fields().contains(sort)) {
            throw new IllegalArgumentException("cannot sort by '" + TerminalText.of(sort) + "'; known are "
                    + String.join(", ", ClientRow.fields()));
        }
    }

    /**
     * Returns the rows that are shown, in their order.
     *
     * @param clients the client instances
     * @param findings returns the names of the rules that find something in a client
     */
    public List<ClientRow> rows(
            Collection<ClientHistory> clients, long nowMs, Function<ClientHistory, List<String>> findings) {
        Map<Object, ClientRow> rows = new HashMap<>();
        for (ClientHistory client : clients) {
            ClientRow row = new ClientRow(client, nowMs, findings.apply(client));
            ClientRow existing =
                    rows.putIfAbsent(byApplication ? client.labels().application() : client, row);
            if (existing != null) {
                existing.add(row);
            }
        }
        return rows.values().stream()
                .filter(where::test)
                .sorted(order())
                .limit(limit)
                .toList();
    }

    private Comparator<ClientRow> order() {
        for (Column column : Column.values()) {
            if (column.key().equals(sort)) {
                return by(column);
            }
        }
        return switch (sort) {
            case "findings" ->
                Comparator.comparing((ClientRow row) -> row.findings().isEmpty())
                        .thenComparing(by(Column.RECORDS));
            case "instances" ->
                Comparator.comparingInt((ClientRow row) -> -row.instances()).thenComparing(byName());
            default ->
                Comparator.comparing(this::sortText, VersionOrder::compare).thenComparing(byName());
        };
    }

    /** The largest first; for two columns the smallest, which is the conspicuous one. NaN is last. */
    private static Comparator<ClientRow> by(Column column) {
        int sign = column == Column.IDLE || column == Column.AGE ? 1 : -1;
        return Comparator.comparingDouble((ClientRow row) -> sign * row.number(column))
                .thenComparing(byName());
    }

    /** Equal rows must not change places from one screen to the next. */
    private static Comparator<ClientRow> byName() {
        return Comparator.comparing((ClientRow row) -> row.label(Label.CLIENT_ID))
                .thenComparing(row -> row.label(Label.CLIENT_INSTANCE_ID));
    }

    private String sortText(ClientRow row) {
        return switch (sort) {
            case "kind" -> row.kind();
            case "group_id" -> row.groupId();
            default -> row.label(Label.valueOf(sort.toUpperCase(Locale.ROOT)));
        };
    }

    /**
     * Returns the rows as lines of text, with the titles first. A column without any value is omitted, so that the
     * columns fit the kinds of the clients.
     *
     * @param columns the width of the terminal
     */
    public List<String> lines(List<ClientRow> rows, int columns) {
        List<Column> shown = Arrays.stream(Column.values())
                .filter(column -> rows.stream().anyMatch(row -> !Double.isNaN(row.number(column))))
                .toList();
        TextTable table = new TextTable()
                .text("CLIENT ID", 32)
                .text(byApplication ? "INSTANCES" : "INSTANCE", 22)
                .text("KIND", 8)
                .text("VERSION", 14)
                .hideFirst(EXPENDABLE);
        shown.forEach(column -> table.number(column.title()));
        boolean hasFindings = rows.stream().anyMatch(row -> !row.findings().isEmpty());
        if (hasFindings) {
            table.text("FINDINGS", 60);
        }
        for (ClientRow row : rows) {
            List<String> cells = new ArrayList<>();
            cells.add(row.label(Label.CLIENT_ID));
            cells.add(byApplication ? Integer.toString(row.instances()) : row.label(Label.CLIENT_INSTANCE_ID));
            cells.add(row.kind());
            cells.add(row.label(Label.CLIENT_SOFTWARE_VERSION));
            shown.forEach(column -> cells.add(
                    column == Column.AGE ? NumberText.age(row.number(column)) : NumberText.of(row.number(column))));
            if (hasFindings) {
                cells.add(row.findings());
            }
            table.row(cells);
        }
        return table.lines(columns);
    }

    /** Returns a row for JSON. Numbers that are unknown are null. */
    public Map<String, Object> json(ClientRow row) {
        Map<String, Object> json = new LinkedHashMap<>();
        for (Label label : Label.values()) {
            if (!row.label(label).isEmpty()) {
                json.put(label.key(), row.label(label));
            }
        }
        json.put("kind", row.kind());
        if (!row.groupId().isEmpty()) {
            json.put("group_id", row.groupId());
        }
        json.put("instances", row.instances());
        json.put("findings", row.findings());
        for (Column column : Column.values()) {
            double number = row.number(column);
            json.put(column.key(), Double.isFinite(number) ? number : null);
        }
        return json;
    }
}
