/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import dev.clienttelemetry.cli.finding.Words;
import dev.clienttelemetry.cli.view.ApplicationRow;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.InstanceRow;
import dev.clienttelemetry.cli.view.TopicRow;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Finds applications, topics and instances by a part of a name, ignoring case. */
final class SearchPage {
    private SearchPage() {}

    static Page of(Evaluation evaluation, Location location) {
        String query = location.get("q").strip();
        List<ApplicationRow> applications = evaluation.search().applications().find(query);
        List<TopicRow> topics = evaluation.search().topics().find(query);
        List<InstanceRow> instances = evaluation.search().instances().find(query);
        return new Page(
                        "Search",
                        Words.count(applications.size() + topics.size() + instances.size(), "result")
                                + " for “" + query
                                + "” in applications, principals, groups, topics, client ids, instance ids and hosts")
                .add(HtmlTables.applications(evaluation, applications).render(location))
                .add(HtmlTables.topics(evaluation, topics).render(location))
                .add(HtmlTables.instances(instances).render(location));
    }

    /** Holds the searchable texts of a fleet, which all viewers share. Immutable. */
    record Index(Texts<ApplicationRow> applications, Texts<TopicRow> topics, Texts<InstanceRow> instances) {
        Index(FleetView view) {
            this(
                    new Texts<>(
                            view.applications(),
                            row -> String.join(
                                    "\n", row.application(), row.principal(), String.join("\n", row.groupIds()))),
                    new Texts<>(view.topics(), TopicRow::topic),
                    new Texts<>(
                            view.instances(),
                            row -> String.join(
                                    "\n",
                                    row.clientId(),
                                    row.clientSourceAddress(),
                                    Objects.toString(row.clientInstanceId(), ""))));
        }
    }

    static final class Texts<T> {
        private final List<T> rows;
        private final List<String> texts;

        Texts(List<T> rows, Function<T, String> text) {
            this.rows = rows;
            texts = rows.stream()
                    .map(row -> text.apply(row).toLowerCase(Locale.ROOT))
                    .toList();
        }

        List<T> find(String query) {
            String part = query.toLowerCase(Locale.ROOT);
            return IntStream.range(0, rows.size())
                    .filter(index -> texts.get(index).contains(part))
                    .mapToObj(rows::get)
                    .toList();
        }
    }
}
