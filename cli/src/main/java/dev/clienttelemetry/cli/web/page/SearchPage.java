/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.page;

import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.view.ApplicationRow;
import dev.clienttelemetry.cli.view.InstanceRow;
import dev.clienttelemetry.cli.view.TopicRow;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.cli.web.state.Evaluation;
import java.util.List;

/** Finds applications, topics and instances by a part of a name, ignoring case. */
public final class SearchPage {
    private SearchPage() {}

    public static Page of(Evaluation evaluation, Location location) {
        String query = location.get("q").strip();
        List<ApplicationRow> applications = evaluation.search().applications().find(query);
        List<TopicRow> topics = evaluation.search().topics().find(query);
        List<InstanceRow> instances = evaluation.search().instances().find(query);
        return new Page(
                        "Search",
                        HumanFormat.count(applications.size() + topics.size() + instances.size(), "result")
                                + " for “" + query
                                + "” in applications, principals, groups, topics, client ids, instance ids and hosts")
                .add(HtmlTables.applications(evaluation, applications).render(location))
                .add(HtmlTables.topics(evaluation, topics).render(location))
                .add(HtmlTables.instances(instances).render(location));
    }
}
