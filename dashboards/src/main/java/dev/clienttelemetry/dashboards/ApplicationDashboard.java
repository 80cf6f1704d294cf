/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.ClientMetric.COMMIT_LATENCY;
import static dev.clienttelemetry.dashboards.ClientMetric.CONNECTIONS;
import static dev.clienttelemetry.dashboards.ClientMetric.CONSUMED_BY_TOPIC;
import static dev.clienttelemetry.dashboards.ClientMetric.DROPPED_BY_STREAMS;
import static dev.clienttelemetry.dashboards.ClientMetric.FAILED;
import static dev.clienttelemetry.dashboards.ClientMetric.FAILED_ACKNOWLEDGEMENTS;
import static dev.clienttelemetry.dashboards.ClientMetric.FAILED_AUTHENTICATIONS;
import static dev.clienttelemetry.dashboards.ClientMetric.FAILED_BY_TOPIC;
import static dev.clienttelemetry.dashboards.ClientMetric.FAILED_THREADS;
import static dev.clienttelemetry.dashboards.ClientMetric.FETCH_LATENCY;
import static dev.clienttelemetry.dashboards.ClientMetric.FREE_BUFFER;
import static dev.clienttelemetry.dashboards.ClientMetric.IDLE_RATIO;
import static dev.clienttelemetry.dashboards.ClientMetric.LAST_POLL;
import static dev.clienttelemetry.dashboards.ClientMetric.PROCESS_RATIO;
import static dev.clienttelemetry.dashboards.ClientMetric.QUEUE_TIME;
import static dev.clienttelemetry.dashboards.ClientMetric.REBALANCES;
import static dev.clienttelemetry.dashboards.ClientMetric.REBALANCE_TIME;
import static dev.clienttelemetry.dashboards.ClientMetric.REQUEST_LATENCY;
import static dev.clienttelemetry.dashboards.ClientMetric.RETRIED;
import static dev.clienttelemetry.dashboards.ClientMetric.SENT;
import static dev.clienttelemetry.dashboards.ClientMetric.SENT_BY_TOPIC;
import static dev.clienttelemetry.dashboards.ClientMetric.THROTTLING;
import static dev.clienttelemetry.dashboards.Dashboard.collapsed;
import static dev.clienttelemetry.dashboards.Dashboard.row;
import static dev.clienttelemetry.dashboards.Format.BYTES;
import static dev.clienttelemetry.dashboards.Format.COUNT;
import static dev.clienttelemetry.dashboards.Format.ERROR_COUNT;
import static dev.clienttelemetry.dashboards.Format.MILLISECONDS;
import static dev.clienttelemetry.dashboards.Format.PER_MINUTE;
import static dev.clienttelemetry.dashboards.Format.PER_SECOND;
import static dev.clienttelemetry.dashboards.Format.RATIO;
import static dev.clienttelemetry.dashboards.Format.SECONDS;
import static dev.clienttelemetry.dashboards.Format.STATUS;
import static dev.clienttelemetry.dashboards.Format.THROTTLE_TIME;
import static dev.clienttelemetry.dashboards.Format.TIME_SINCE_POLL;
import static dev.clienttelemetry.dashboards.Graph.graph;
import static dev.clienttelemetry.dashboards.Promql.highest;
import static dev.clienttelemetry.dashboards.Promql.peak;
import static dev.clienttelemetry.dashboards.Promql.perMinute;
import static dev.clienttelemetry.dashboards.Promql.rate;
import static dev.clienttelemetry.dashboards.Promql.total;
import static dev.clienttelemetry.dashboards.Promql.trough;
import static dev.clienttelemetry.dashboards.Stat.stat;

import java.util.List;

/**
 * Shows whether an application is healthy, and why not. It reads no series of instances, so it also works with scrapes. Grafana
 * cannot hide an empty panel, so each graph of the first screen serves both producers and consumers, and the rest is collapsed.
 */
final class ApplicationDashboard {
    /** A single line is not left in the green with which Grafana's palette starts, because it may not be healthy. */
    private static final String SINGLE_LINE = "blue";

    private ApplicationDashboard() {}

    static Dashboard dashboard() {
        Table findings = Console.findings(
                Applications.KEY,
                Console.SEVERITY,
                Link.APPLICATION_IN_CONSOLE,
                Status.CRITICAL,
                Status.WARNING,
                Status.ADVICE);
        return new Dashboard(
                "application",
                "Kafka clients: application",
                "Shows whether an application is healthy, and why it is slow. Click a line to see the instances.",
                Filter.ONE_APPLICATION,
                List.of(summary(), row(6, findings), row(10, throughput(), delays(), latency())),
                List.of(consumers(), producers(), allClients(), streams()));
    }

    private static Dashboard.Row summary() {
        return row(
                2,
                stat("Status", STATUS)
                        .about(Applications.STATUS_DESCRIPTION)
                        .value("max(" + Applications.status() + ")"),
                stat("Instances (click to list)", COUNT)
                        .about("Client instances that push. A stopped instance counts for up to 1.5 push intervals.")
                        .value("sum(%s) or 0 * group(last_over_time(%<s[$__range]))".formatted(Applications.INSTANCES))
                        .link(Link.INSTANCES),
                stat("Committed lag", COUNT)
                        .about(Applications.LAG_DESCRIPTION)
                        .value("sum(" + Applications.committedLag() + ")"),
                stat("Time since last poll", TIME_SINCE_POLL)
                        .about(LAST_POLL.description())
                        .value(highest("", LAST_POLL.ofApplications()) + " >= 0"),
                stat("Failed records in range", ERROR_COUNT)
                        .about(FAILED.description() + " This is an estimate for the whole time range.")
                        .value(total("", FAILED.ofApplications())),
                stat("Throttling by quotas", THROTTLE_TIME)
                        .about(THROTTLING.description())
                        .value(highest("", THROTTLING.ofApplications())));
    }

    private static Dashboard.Row progress() {
        return row(
                7,
                Applications.lag().link(Link.INSTANCES),
                againstLimit("Time lag", Console.TIME_LAG, Console.TIME_LAG_LIMIT)
                        .about("The estimated age of the oldest record that the group has not committed. Above the"
                                + " limit, a growing lag is critical."),
                againstLimit("Stall time", Console.STALL_TIME, Console.STALL_TIME_LIMIT)
                        .about("How long a partition has had lag without progress. Above the limit, the group is"
                                + " stalled. The console learns both limits from what is normal for the group."));
    }

    private static Graph againstLimit(String title, String signal, String limit) {
        String values = Console.peakByGroup(signal);
        return detail(title, SECONDS)
                .ifEmpty(Console.NO_LAG)
                .top("{{group_id}}", values)
                .reference(
                        "alert limit of {{group_id}}", Console.peakByGroup(limit) + " and " + Promql.topSeries(values));
    }

    /** Compares consumption with its input, which reveals a stuck or slow consumer even without the console. */
    private static Graph throughput() {
        String consumed = rate("cluster_id, group_id, topic", CONSUMED_BY_TOPIC.ofApplications());
        String input = Applications.producedToTopics();
        return detail("Throughput", PER_SECOND)
                .about(String.join(
                        " ",
                        SENT.description(),
                        Applications.CONSUMED_DESCRIPTION,
                        "The dashed line is what all Java producers that push deliver to a consumed topic. A group that"
                                + " stays below it is falling behind."))
                .top("sent to {{topic}}", rate("topic", SENT_BY_TOPIC.ofApplications()))
                .top("{{topic}} committed by {{group_id}}", Console.commitRate())
                .lines(
                        "{{topic}} fetched by {{group_id}}",
                        "%s unless on (cluster_id, group_id) last_over_time(%s[$__rate_interval])"
                                .formatted(Promql.top(consumed), Console.COMMIT_RATE))
                .reference(
                        "{{topic}} incoming",
                        "%s and on (cluster_id, topic) %s".formatted(input, Promql.topSeries(consumed)))
                .nonZero("failed to deliver", rate("", FAILED.ofApplications()))
                .color("red");
    }

    private static Graph delays() {
        return detail("Delays", SECONDS)
                .about(
                        "The time lag is the estimated age of the oldest record that a group has not committed, and needs"
                                + " the console. The queue time is how long a batch waits in the producer, including linger.ms."
                                + " Each line shows the worst partition or instance.")
                .top("time lag of {{group_id}}", Console.peakByGroup(Console.TIME_LAG))
                .lines("time since the last poll", peak("", LAST_POLL.ofApplications()))
                .lines("producer's queue time", peak("", QUEUE_TIME.ofApplications()) + " / 1000");
    }

    private static Graph latency() {
        return detail("Request latency", MILLISECONDS)
                .about(
                        "The average time from a request to its response, in the slowest instance. For a fetch from a quiet"
                                + " topic, fetch.max.wait.ms (500 ms) is normal.")
                .lines("produce", peak("", REQUEST_LATENCY.ofApplications()))
                .lines("fetch", peak("", FETCH_LATENCY.ofApplications()))
                .lines("commit", peak("", COMMIT_LATENCY.ofApplications()));
    }

    private static Graph errors() {
        // The total has no topic, so the topic filter must not reduce what is subtracted from it.
        String ofAllTopics = Filter.apply(
                List.of(Filter.CLUSTER, Filter.PRINCIPAL, Filter.APPLICATION),
                perMinute("", FAILED_BY_TOPIC.ofApplications()));
        String withoutTopic =
                "round(%s - (%s or vector(0)), 0.0001)".formatted(perMinute("", FAILED.ofApplications()), ofAllTopics);
        return detail("Delivery and authentication errors", PER_MINUTE)
                .about(String.join(
                        " ",
                        FAILED.description(),
                        FAILED_BY_TOPIC.description(),
                        "Clients do not report failures to deserialize or process a record."))
                .nonZero("not delivered to {{topic}}", perMinute("topic", FAILED_BY_TOPIC.ofApplications()))
                .nonZero("failed in send(): too large or blocked", withoutTopic)
                .color("red")
                .nonZero("failed acknowledgements", perMinute("", FAILED_ACKNOWLEDGEMENTS.ofApplications()))
                .color("orange")
                .nonZero("failed authentications", perMinute("", FAILED_AUTHENTICATIONS.ofApplications()))
                .color("purple");
    }

    private static Dashboard.Section consumers() {
        return collapsed(
                "Consumers: lag, stalls, rebalances and groups",
                progress(),
                row(
                        7,
                        lowestInstance("Idle time (Java: 50% is fully idle)", RATIO, IDLE_RATIO),
                        events("Rebalances of Java clients", PER_MINUTE, REBALANCES),
                        events("Rebalancing time per minute", MILLISECONDS, REBALANCE_TIME)),
                row(5, Applications.groups()));
    }

    private static Dashboard.Section producers() {
        return collapsed(
                "Producers: queue, buffer and retries",
                row(
                        7,
                        highestInstance("Queue time", MILLISECONDS, QUEUE_TIME),
                        lowestInstance("Free buffer", BYTES, FREE_BUFFER),
                        events("Retried records", PER_MINUTE, RETRIED)));
    }

    private static Dashboard.Section allClients() {
        Graph instances = detail("Instances over time", COUNT)
                .about("An instance that has stopped or moved to another broker still counts for 1.5 push intervals.")
                .lines(
                        "instances",
                        "sum("
                                + peak(
                                        "cluster_id, broker_id, principal, client_application, client_software_name, client_software_version",
                                        Applications.INSTANCES)
                                + ")");
        return collapsed(
                "All clients: errors, quotas, connections and versions",
                row(
                        7,
                        errors(),
                        highestInstance("Throttling", MILLISECONDS, THROTTLING),
                        Applications.throttledQuotas()),
                row(7, events("New connections", PER_MINUTE, CONNECTIONS), instances.color(SINGLE_LINE)),
                row(5, Applications.versions()));
    }

    private static Dashboard.Section streams() {
        return collapsed(
                "Kafka Streams 4.0 and later",
                row(
                        7,
                        highestInstance("Processing time", RATIO, PROCESS_RATIO),
                        events("Dropped records", PER_MINUTE, DROPPED_BY_STREAMS),
                        events("Failed threads", PER_MINUTE, FAILED_THREADS).color("red")));
    }

    private static Graph highestInstance(String title, Format format, ClientMetric gauge) {
        return detail(title, format)
                .about(gauge.description())
                .lines("highest instance", peak("", gauge.ofApplications()))
                .color(SINGLE_LINE);
    }

    private static Graph lowestInstance(String title, Format format, ClientMetric gauge) {
        return detail(title, format)
                .about(gauge.description())
                .bottom("lowest instance", trough("", gauge.ofApplications()))
                .color(SINGLE_LINE);
    }

    private static Graph events(String title, Format format, ClientMetric counter) {
        return detail(title, format)
                .about(counter.description())
                .nonZero("all instances", perMinute("", counter.ofApplications()))
                .color(SINGLE_LINE);
    }

    private static Graph detail(String title, Format format) {
        return graph(title, format).link(Link.INSTANCES);
    }
}
