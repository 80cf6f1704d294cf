/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.ClientMetric.BYTES_CONSUMED;
import static dev.clienttelemetry.dashboards.ClientMetric.BYTES_SENT;
import static dev.clienttelemetry.dashboards.ClientMetric.CONNECTIONS;
import static dev.clienttelemetry.dashboards.ClientMetric.CONSUMED;
import static dev.clienttelemetry.dashboards.ClientMetric.CONSUMED_BY_TOPIC;
import static dev.clienttelemetry.dashboards.ClientMetric.DROPPED_BY_STREAMS;
import static dev.clienttelemetry.dashboards.ClientMetric.FAILED;
import static dev.clienttelemetry.dashboards.ClientMetric.FAILED_AUTHENTICATIONS;
import static dev.clienttelemetry.dashboards.ClientMetric.FAILED_THREADS;
import static dev.clienttelemetry.dashboards.ClientMetric.LAST_POLL;
import static dev.clienttelemetry.dashboards.ClientMetric.QUEUE_TIME;
import static dev.clienttelemetry.dashboards.ClientMetric.REBALANCE_TIME;
import static dev.clienttelemetry.dashboards.ClientMetric.REPORTED_LAG;
import static dev.clienttelemetry.dashboards.ClientMetric.REQUEST_LATENCY;
import static dev.clienttelemetry.dashboards.ClientMetric.SENT;
import static dev.clienttelemetry.dashboards.ClientMetric.SENT_BY_TOPIC;
import static dev.clienttelemetry.dashboards.ClientMetric.THROTTLING;
import static dev.clienttelemetry.dashboards.Dashboard.collapsed;
import static dev.clienttelemetry.dashboards.Dashboard.row;
import static dev.clienttelemetry.dashboards.Dashboard.section;
import static dev.clienttelemetry.dashboards.Format.BYTES_PER_SECOND;
import static dev.clienttelemetry.dashboards.Format.COUNT;
import static dev.clienttelemetry.dashboards.Format.ERROR_COUNT;
import static dev.clienttelemetry.dashboards.Format.MILLISECONDS;
import static dev.clienttelemetry.dashboards.Format.PER_MINUTE;
import static dev.clienttelemetry.dashboards.Format.PER_SECOND;
import static dev.clienttelemetry.dashboards.Format.SECONDS;
import static dev.clienttelemetry.dashboards.Format.STATUS;
import static dev.clienttelemetry.dashboards.Format.THROTTLE_TIME;
import static dev.clienttelemetry.dashboards.Format.TIME_SINCE_POLL;
import static dev.clienttelemetry.dashboards.Format.WARNING_COUNT;
import static dev.clienttelemetry.dashboards.Graph.graph;
import static dev.clienttelemetry.dashboards.Promql.firstOf;
import static dev.clienttelemetry.dashboards.Promql.highest;
import static dev.clienttelemetry.dashboards.Promql.peak;
import static dev.clienttelemetry.dashboards.Promql.perMinute;
import static dev.clienttelemetry.dashboards.Promql.rate;
import static dev.clienttelemetry.dashboards.Promql.total;
import static dev.clienttelemetry.dashboards.Stat.stat;
import static dev.clienttelemetry.dashboards.Table.table;

import java.util.List;

/** Shows which application needs attention. It reads no series of instances, so it also works with scrapes. */
final class OverviewDashboard {
    private static final String KEY = Applications.KEY;
    private static final String NAME = "{{client_application}}";

    private OverviewDashboard() {}

    static Dashboard dashboard() {
        return new Dashboard(
                "overview",
                "Kafka clients: overview",
                "Shows which application needs attention. Click an application to see why.",
                List.of(Filter.CLUSTER, Filter.PRINCIPAL, Filter.APPLICATION),
                List.of(summary(), row(7, findings()), row(11, applications())),
                List.of(consumers(), errors(), throughput(), inventory(), producers(), streams()));
    }

    private static Dashboard.Row summary() {
        return row(
                2,
                stat("Need attention", WARNING_COUNT)
                        .about("Applications whose status is red or orange.")
                        .value("count((%s) >= %s) or 0 * group(%s)"
                                .formatted(
                                        Applications.status(), Status.FALLING_BEHIND.rank(), Console.SEES_EVERYTHING))
                        .ifEmpty("Unknown"),
                stat("Critical findings", ERROR_COUNT)
                        .about("Data is being lost, or processing has stopped or has fallen far behind.")
                        .value(Console.count(Status.CRITICAL))
                        .ifEmpty("Unknown"),
                stat("Warnings", WARNING_COUNT)
                        .about("A problem is getting worse, or it is too early to be sure.")
                        .value(Console.count(Status.WARNING))
                        .ifEmpty("Unknown"),
                stat("Failed records in range", ERROR_COUNT)
                        .about(FAILED.description() + " This is an estimate for the whole time range.")
                        .value(total("", FAILED.ofApplications())),
                stat("Throttled quotas", WARNING_COUNT)
                        .about("Quotas that are delaying requests in the whole cluster, as the brokers measure it.")
                        .value(
                                "count(%s > 0) or 0 * group(@client_telemetry.broker.connections{kafka.cluster.id=~\"$cluster|\"})"
                                        .formatted(highest(Applications.QUOTA, Applications.BROKER_THROTTLING))),
                stat("Applications", COUNT)
                        .about("Applications that have pushed within the time range, or whose lag the console reads.")
                        .value("count(group by (%s) %s)".formatted(KEY, Applications.KNOWN)));
    }

    private static Table findings() {
        // A console that has never been ready may not know its cluster, so it counts only while it is running.
        String clusters =
                firstOf(Applications.KNOWN, Console.READY, "max_over_time(" + Console.READY + "[$__range]) == 1");
        return Console.findings("cluster_id", clusters, Link.FINDINGS_OF_SUBJECT, Status.CRITICAL, Status.WARNING);
    }

    private static Table applications() {
        String lag = "sum by (%s) (%s)".formatted(KEY, highest(Console.GROUP, Console.LAG));
        return table("Applications, worst first")
                .about(Applications.STATUS_DESCRIPTION + " Failed records cover the whole time range, and the other"
                        + " columns show its end. Incoming is the rate at which Java clients produce to the"
                        + " consumed topics. A dash means that a value is unknown or does not apply. "
                        + REPORTED_LAG.description())
                .value("Status", STATUS, Applications.status())
                .width(120)
                .label("Application", "client_application")
                .width(190)
                .link(Link.APPLICATION_OF_ROW)
                .value("Instances", COUNT, Applications.instances())
                .value("Produced", PER_SECOND, rate(KEY, SENT.ofApplications()))
                .value("Incoming", PER_SECOND, Applications.incoming())
                .value("Consumed", PER_SECOND, rate(KEY, CONSUMED.ofApplications()))
                .value("Failed records", ERROR_COUNT, total(KEY, FAILED.ofApplications()))
                .width(120)
                .value("Committed lag", COUNT, lag)
                .width(120)
                .value("Time lag", SECONDS, highest(KEY, Console.TIME_LAG))
                .value("Reported lag", COUNT, highest(KEY, REPORTED_LAG.ofApplications()) + " > 0 unless " + lag)
                .width(125)
                .value("Last poll", TIME_SINCE_POLL, highest(KEY, LAST_POLL.ofApplications()) + " >= 0")
                .value("Throttling", THROTTLE_TIME, highest(KEY, THROTTLING.ofApplications()))
                .label("Cluster", "cluster_id")
                .width(70)
                .sortedBy("Status", "Time lag", "Reported lag");
    }

    private static Dashboard.Section consumers() {
        Graph timeLag = trend(
                        "Time lag", SECONDS, "The estimated age of the oldest record that a group has not committed.")
                .top("{{group_id}}", peak(Console.GROUP, Console.TIME_LAG))
                .ifEmpty(Console.NO_LAG);
        return section(
                "Consumers: the top 10 of the time range",
                row(9, Applications.lag().legendAtRight().link(Link.APPLICATION_OF_SERIES), timeLag),
                row(
                        9,
                        peaks("Time since the last poll", SECONDS, LAST_POLL),
                        events("Rebalancing time per minute", MILLISECONDS, REBALANCE_TIME)));
    }

    private static Dashboard.Section errors() {
        Graph throttling = trend("Throttling", MILLISECONDS, THROTTLING.description())
                .nonZero(NAME, peak(KEY, THROTTLING.ofApplications()));
        return section(
                "Errors and quotas",
                row(
                        9,
                        events("Failed records", PER_MINUTE, FAILED).shades("red"),
                        events("Failed authentications", PER_MINUTE, FAILED_AUTHENTICATIONS)
                                .shades("red")),
                row(9, throttling, Applications.throttledQuotas().legendAtRight()));
    }

    private static Dashboard.Section throughput() {
        Graph crossZone = trend(
                        "Cross-zone traffic",
                        BYTES_PER_SECOND,
                        "The bytes between Java clients and brokers in other zones, as the console counts them.")
                .top(NAME + " {{direction}}", Console.crossZoneTraffic())
                .reference("unknown zone", Console.trafficWithoutZone());
        return section(
                "Load: the top 10 of the time range",
                row(9, rates("Records produced", PER_SECOND, SENT), rates("Records consumed", PER_SECOND, CONSUMED)),
                row(
                        9,
                        rates("Bytes produced", BYTES_PER_SECOND, BYTES_SENT),
                        rates("Bytes consumed", BYTES_PER_SECOND, BYTES_CONSUMED)),
                row(9, crossZone, events("New connections", PER_MINUTE, CONNECTIONS)));
    }

    private static Dashboard.Section inventory() {
        String topic = "cluster_id, topic";
        Table topics = table("Topics")
                .about("The traffic of Java clients. Each group counts separately. Share consumers report no topic.")
                .label("Topic", "topic")
                .value("Produced", PER_SECOND, rate(topic, SENT_BY_TOPIC.ofApplications()))
                .value("Consumed", PER_SECOND, rate(topic, CONSUMED_BY_TOPIC.ofApplications()))
                .value("Bytes produced", BYTES_PER_SECOND, rate(topic, BYTES_SENT.ofApplications()))
                .value("Bytes consumed", BYTES_PER_SECOND, rate(topic, BYTES_CONSUMED.ofApplications()))
                .label("Cluster", "cluster_id")
                .sortedBy("Bytes produced");
        return section("Topics and client versions", row(9, topics), row(9, Applications.versions()));
    }

    private static Dashboard.Section producers() {
        return collapsed(
                "Producers: the slowest instance of each application",
                row(
                        9,
                        peaks("Request latency", MILLISECONDS, REQUEST_LATENCY),
                        peaks("Queue time", MILLISECONDS, QUEUE_TIME)));
    }

    private static Dashboard.Section streams() {
        return collapsed(
                "Kafka Streams 4.0 and later",
                row(
                        9,
                        events("Dropped records", PER_MINUTE, DROPPED_BY_STREAMS),
                        events("Failed threads", PER_MINUTE, FAILED_THREADS).shades("red")));
    }

    private static Graph rates(String title, Format format, ClientMetric counter) {
        return trend(title, format, counter.description()).top(NAME, rate(KEY, counter.ofApplications()));
    }

    private static Graph events(String title, Format format, ClientMetric counter) {
        return trend(title, format, counter.description()).nonZero(NAME, perMinute(KEY, counter.ofApplications()));
    }

    private static Graph peaks(String title, Format format, ClientMetric gauge) {
        return trend(title, format, gauge.description()).top(NAME, peak(KEY, gauge.ofApplications()));
    }

    private static Graph trend(String title, Format format, String description) {
        return graph(title, format).about(description).legendAtRight().link(Link.APPLICATION_OF_SERIES);
    }
}
