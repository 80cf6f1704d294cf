/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.page;

import dev.clienttelemetry.cli.view.TopicRow;
import dev.clienttelemetry.cli.web.html.Html;
import dev.clienttelemetry.cli.web.html.Table;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.cli.web.state.Evaluation;
import java.util.List;

/** Shows the producers and consumers of topics. */
public final class TopicPages {
    private TopicPages() {}

    public static Page all(Evaluation evaluation, Location location) {
        List<TopicRow> topics = evaluation.topics();
        return new Page(
                        "Topics",
                        topics.isEmpty()
                                ? "No topics have been seen yet."
                                : "The producers and consumers of each topic")
                .add(HtmlTables.topics(evaluation, topics).render(location));
    }

    public static Page one(Evaluation evaluation, Location location) {
        TopicRow topic = evaluation.topic(location.get("name"));
        if (topic == null) {
            return Page.notFound("This topic does not exist, or the console is not authorized to describe it.");
        }
        return new Page(Html.name(topic.topic()), "Topic")
                .total("Producers", Html.number(topic.producers().size()))
                .total("Consumers", Html.number(topic.activeConsumers().size()))
                .total(
                        "Inactive groups",
                        Html.number(topic.consumers().size()
                                - topic.activeConsumers().size()))
                .total("Records/s", Html.number(topic.recordsPerSecond()))
                .total("Highest lag", Html.whole(topic.lag()))
                .add(new FlowPicture(evaluation, location).of(topic))
                .add(new FindingList(evaluation, location).renderIfAny(evaluation.findingsOfTopic(topic.topic())))
                .add(flows(evaluation, "producers", "Producers", topic.producers())
                        .render(location))
                .add(topic.unreportedNote()
                        .map(note -> Html.tag("p.muted", "The topic is receiving " + note + "."))
                        .orElse(null))
                .add(flows(evaluation, "consumers", "Consumers", topic.activeConsumers())
                        .whole("Lag", TopicRow.Flow::lag)
                        .seconds("Time lag", TopicRow.Flow::lagSeconds)
                        .text("Group", TopicRow.Flow::groupId)
                        .render(location));
    }

    private static Table<TopicRow.Flow> flows(
            Evaluation evaluation, String id, String title, List<TopicRow.Flow> flows) {
        return new Table<>(id, title, flows)
                .text(
                        "Application",
                        TopicRow.Flow::application,
                        flow -> HtmlTables.applicationLink(evaluation, flow.application(), flow.principal()))
                .text("Principal", TopicRow.Flow::principal)
                .number("Records/s", TopicRow.Flow::recordsPerSecond)
                .whole("Bytes/s", TopicRow.Flow::bytesPerSecond);
    }
}
