/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.otlp.Label;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A row of {@code top}: a client instance, or the instances of an application together. */
public final class ClientRow {
    private static final Label[] LABELS = Label.values();
    private static final Column[] COLUMNS = Column.values();

    private final String[] labels = new String[LABELS.length];
    private final double[] numbers = new double[COLUMNS.length];
    private final Set<String> findings;
    private String kind;
    private String groupId;
    private int instances = 1;

    /**
     * Creates the row of a client instance.
     *
     * @param findings the names of the rules that find something
     */
    ClientRow(ClientHistory client, long nowMs, Collection<String> findings) {
        for (Label label : LABELS) {
            labels[label.ordinal()] = client.labels().get(label);
        }
        for (Column column : COLUMNS) {
            numbers[column.ordinal()] = column.of(client, nowMs);
        }
        this.findings = new LinkedHashSet<>(findings);
        this.kind = client.kind().toString();
        this.groupId = client.groupId();
    }

    /** Adds another instance of the same application. */
    void add(ClientRow other) {
        for (int i = 0; i < labels.length; i++) {
            labels[i] = common(labels[i], other.labels[i]);
        }
        for (Column column : COLUMNS) {
            int i = column.ordinal();
            numbers[i] = column.sum().of(numbers[i], other.numbers[i]);
        }
        findings.addAll(other.findings);
        kind = common(kind, other.kind);
        groupId = common(groupId, other.groupId);
        instances += other.instances;
    }

    private static String common(String one, String other) {
        return one.equals(other) ? one : "";
    }

    /** Returns a label, empty if it is unknown or differs within an application. */
    public String label(Label label) {
        return labels[label.ordinal()];
    }

    /** Returns the kind of the client, empty if it differs within an application. */
    public String kind() {
        return kind;
    }

    /** Returns the consumer group, empty if there is none or if it differs within an application. */
    public String groupId() {
        return groupId;
    }

    /** Returns a number, NaN if the client does not push it. */
    public double number(Column column) {
        return numbers[column.ordinal()];
    }

    /** Returns how many client instances the row is about. */
    public int instances() {
        return instances;
    }

    /** Returns the names of the rules that find something, separated by commas. */
    public String findings() {
        return String.join(", ", findings);
    }

    /** Returns the names of all fields: labels, {@code kind}, {@code group_id} and so on, and the columns. */
    static List<String> fields() {
        List<String> fields = new ArrayList<>();
        for (Label label : LABELS) {
            fields.add(label.key());
        }
        fields.addAll(List.of("kind", "group_id", "instances", "findings"));
        for (Column column : COLUMNS) {
            fields.add(column.key());
        }
        return fields;
    }
}
