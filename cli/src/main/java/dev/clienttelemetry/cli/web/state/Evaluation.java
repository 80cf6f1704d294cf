/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web.state;

import dev.clienttelemetry.cli.doctor.Diagnosis;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Application;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.view.ApplicationRow;
import dev.clienttelemetry.cli.view.ClientRow;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.TopicRow;
import dev.clienttelemetry.cli.view.TrafficView;
import dev.clienttelemetry.cli.web.html.Html;
import dev.clienttelemetry.cli.web.server.Location;
import dev.clienttelemetry.core.label.ApplicationId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds a snapshot with its open findings, and the indexes that keep the cost of a page independent of the size of the
 * fleet. Immutable.
 */
public final class Evaluation {
    private final Snapshot snapshot;
    private final Diagnosis diagnosis;
    private final FleetView view;
    private final TrafficView traffic;
    private final List<ApplicationRow> applications;
    private final List<TopicRow> topics;
    private final SearchIndex search;
    private final Map<String, List<ApplicationRow>> applicationsByName;
    private final Map<String, TopicRow> topicsByName = new HashMap<>();
    private final Map<ApplicationId, List<TopicFlow>> writes = new HashMap<>();
    private final Map<ApplicationId, List<TopicFlow>> reads = new HashMap<>();
    private final Map<String, List<Finding>> findingsByTopic = new HashMap<>();

    /** One application's writes to a topic, or its reads from it. */
    public record TopicFlow(TopicRow topic, TopicRow.Flow flow) {
        public ApplicationId application() {
            return new ApplicationId(flow.application(), flow.principal());
        }
    }

    public Evaluation(Snapshot snapshot, Diagnosis diagnosis) {
        this.snapshot = snapshot;
        this.diagnosis = diagnosis;
        view = new FleetView(snapshot, diagnosis.findings());
        traffic = new TrafficView(view);
        search = new SearchIndex(view);
        applicationsByName = view.applications().stream().collect(Collectors.groupingBy(ApplicationRow::application));
        for (TopicRow topic : view.topics()) {
            topicsByName.put(topic.topic(), topic);
            topic.producers().forEach(flow -> index(writes, new TopicFlow(topic, flow)));
            topic.activeConsumers().forEach(flow -> index(reads, new TopicFlow(topic, flow)));
        }
        for (Finding finding : diagnosis.findings()) {
            if (finding.topic() != null) {
                findingsByTopic
                        .computeIfAbsent(finding.topic(), topic -> new ArrayList<>())
                        .add(finding);
            }
        }
        applications = view.applications().stream()
                .filter(row -> !row.inactive())
                .sorted(stableOrder(ApplicationRow::application))
                .toList();
        topics = view.topics().stream()
                .sorted(Comparator.comparing(this::severity))
                .toList();
    }

    /** Sorts by severity and name. Sorting by lag or rate would move the rows under the pointer at each refresh. */
    public static <T extends ClientRow> Comparator<T> stableOrder(Function<T, String> name) {
        return Comparator.comparing((T row) -> Objects.requireNonNullElse(row.severity(), Severity.ADVICE))
                .thenComparing(name);
    }

    private Severity severity(TopicRow topic) {
        List<Finding> findings = findingsOfTopic(topic.topic());
        return findings.isEmpty() ? Severity.ADVICE : findings.get(0).severity();
    }

    private static void index(Map<ApplicationId, List<TopicFlow>> index, TopicFlow flow) {
        index.computeIfAbsent(flow.application(), id -> new ArrayList<>()).add(flow);
    }

    public Snapshot snapshot() {
        return snapshot;
    }

    public Diagnosis diagnosis() {
        return diagnosis;
    }

    public FleetView view() {
        return view;
    }

    public TrafficView traffic() {
        return traffic;
    }

    public SearchIndex search() {
        return search;
    }

    /** Returns all topics, by severity and name. */
    public List<TopicRow> topics() {
        return topics;
    }

    /** Returns the applications that are not inactive, by severity and name. */
    public List<ApplicationRow> applications() {
        return applications;
    }

    /** Returns the applications with a name, one for each principal. */
    public List<ApplicationRow> applications(String name) {
        return applicationsByName.getOrDefault(name, List.of());
    }

    public Application application(ApplicationRow row) {
        return Objects.requireNonNull(
                snapshot.applications().get(new ApplicationId(row.application(), row.principal())));
    }

    /** Returns the page of an application. It names the principal only if the name is ambiguous. */
    public Location locate(String name, String principal) {
        Location location = Location.named("application", name);
        return applications(name).size() > 1 ? location.with("principal", Html.name(principal)) : location;
    }

    @Nullable
    public TopicRow topic(String name) {
        return topicsByName.get(name);
    }

    public List<Finding> findingsOfTopic(String name) {
        return findingsByTopic.getOrDefault(name, List.of());
    }

    public List<TopicFlow> writes(ApplicationId id) {
        return writes.getOrDefault(id, List.of());
    }

    public List<TopicFlow> reads(ApplicationId id) {
        return reads.getOrDefault(id, List.of());
    }
}
