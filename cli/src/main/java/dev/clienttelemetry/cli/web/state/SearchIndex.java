/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.state;

import dev.clienttelemetry.cli.view.ApplicationRow;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.InstanceRow;
import dev.clienttelemetry.cli.view.TopicRow;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Holds the searchable texts of a fleet, which all viewers share. Immutable. */
public record SearchIndex(Rows<ApplicationRow> applications, Rows<TopicRow> topics, Rows<InstanceRow> instances) {
    SearchIndex(FleetView view) {
        this(
                new Rows<>(
                        view.applications(),
                        row -> String.join(
                                "\n", row.application(), row.principal(), String.join("\n", row.groupIds()))),
                new Rows<>(view.topics(), TopicRow::topic),
                new Rows<>(
                        view.instances(),
                        row -> String.join(
                                "\n",
                                row.clientId(),
                                row.clientSourceAddress(),
                                Objects.toString(row.clientInstanceId(), ""))));
    }

    /** Rows of one kind, each with its searchable text. */
    public static final class Rows<T> {
        private final List<T> rows;
        private final List<String> texts;

        Rows(List<T> rows, Function<T, String> text) {
            this.rows = rows;
            texts = rows.stream()
                    .map(row -> text.apply(row).toLowerCase(Locale.ROOT))
                    .toList();
        }

        public List<T> find(String query) {
            String part = query.toLowerCase(Locale.ROOT);
            return IntStream.range(0, rows.size())
                    .filter(index -> texts.get(index).contains(part))
                    .mapToObj(rows::get)
                    .toList();
        }
    }
}
