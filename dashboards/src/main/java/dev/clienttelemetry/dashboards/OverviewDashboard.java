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
import static dev.clienttelemetry.dashboards.ClientMetric.FETCH_THROTTLING;
import static dev.clienttelemetry.dashboards.ClientMetric.IDLE_RATIO;
import static dev.clienttelemetry.dashboards.ClientMetric.LAST_POLL;
import static dev.clienttelemetry.dashboards.ClientMetric.PRODUCE_THROTTLING;
import static dev.clienttelemetry.dashboards.ClientMetric.QUEUE_TIME;
import static dev.clienttelemetry.dashboards.ClientMetric.REBALANCES;
import static dev.clienttelemetry.dashboards.ClientMetric.REBALANCE_TIME;
import static dev.clienttelemetry.dashboards.ClientMetric.REPORTED_LAG;
import static dev.clienttelemetry.dashboards.ClientMetric.REQUEST_LATENCY;
import static dev.clienttelemetry.dashboards.ClientMetric.SENT;
import static dev.clienttelemetry.dashboards.ClientMetric.SENT_BY_TOPIC;
import static dev.clienttelemetry.dashboards.ClientMetric.THROTTLING;
import static dev.clienttelemetry.dashboards.Dashboard.collapsed;
import static dev.clienttelemetry.dashboards.Dashboard.row;
import static dev.clienttelemetry.dashboards.Dashboard.section;
import static dev.clienttelemetry.dashboards.Format.BUSY_RATIO;
import static dev.clienttelemetry.dashboards.Format.BYTES_PER_SECOND;
import static dev.clienttelemetry.dashboards.Format.COUNT;
import static dev.clienttelemetry.dashboards.Format.ERROR_COUNT;
import static dev.clienttelemetry.dashboards.Format.ERROR_RATE;
import static dev.clienttelemetry.dashboards.Format.MILLISECONDS;
import static dev.clienttelemetry.dashboards.Format.PER_MINUTE;
import static dev.clienttelemetry.dashboards.Format.PER_SECOND;
import static dev.clienttelemetry.dashboards.Format.REBALANCE_RATE;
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

/**
 * Shows which application needs attention. It reads no series of instances, so it also works with scrapes. Most graphs are
 * collapsed, because each reads all samples of the fleet in the time range.
 */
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
                List.of(summary(), row(8, findings()), row(10, applications())),
                List.of(lag(), brokers(), inventory(), errors(), throughput(), consumers(), producers(), streams()));
    }

    private static Dashboard.Row summary() {
        return row(
                2,
                stat("Need attention", WARNING_COUNT)
                        .about("Applications with a warning or a critical finding. This needs the console.")
                        .value(Console.countIfKnown(Console.verdict() + " > 0"))
                        .ifEmpty("Unknown"),
                stat("Critical findings", ERROR_COUNT)
                        .about("Data is being lost, or processing has stopped or has fallen far behind.")
                        .value(Console.count(Status.CRITICAL))
                        .ifEmpty("Unknown"),
                stat("Warnings", WARNING_COUNT)
                        .about("A problem is getting worse, or it is too early to be sure.")
                        .value(Console.count(Status.WARNING))
                        .ifEmpty("Unknown"),
                stat("Records failing now", ERROR_RATE)
                        .about(FAILED.description() + " The table below counts them over the whole time range.")
                        .value(perMinute("", FAILED.ofApplications())),
                stat("Throttled quotas", WARNING_COUNT)
                        .about("Quotas that are delaying requests in the whole cluster, as the brokers measure it.")
                        .value(
                                "count(%s > 0) or 0 * group(@client_telemetry.broker.connections{kafka.cluster.id=~\"$cluster|\"})"
                                        .formatted(highest(Applications.QUOTA, Applications.BROKER_THROTTLING))),
                stat("Applications", COUNT)
                        .about(
                                "Applications that have pushed in the last few minutes, or that the console is watching.")
                        .value("count(group by (%s) %s)"
                                .formatted(KEY, firstOf(Applications.INSTANCES, Console.SEVERITY))));
    }

    private static Table findings() {
        return Console.findings("cluster_id", Console.READY, Link.FINDINGS_OF_SUBJECT, Status.CRITICAL, Status.WARNING);
    }

    /** A symptom's column omits normal values, because Grafana would sort a 0 above a row that has only a later symptom. */
    private static Table applications() {
        String busy = "max by (%s) (%s)".formatted(KEY, Promql.union("1 - %s", List.of(IDLE_RATIO.ofApplications())));
        String reportedLag =
                highest(KEY, REPORTED_LAG.ofApplications()) + " > 0 unless on (" + KEY + ") " + Console.LAG;
        return table("Applications, worst first")
                .about(String.join(
                        " ",
                        Applications.STATUS_DESCRIPTION,
                        "Within a status, rows are sorted by the symptoms that clients report: failed records in the whole"
                                + " time range, a last poll over 10 s ago, throttling, a consumer that is over 95% busy,"
                                + " and rebalances. A dash means that nothing is reported.",
                        "Sent includes retries and records that the broker rejects. Incoming is the rate at which Java"
                                + " clients deliver records to the consumed topics.",
                        Applications.CONSUMED_DESCRIPTION,
                        Applications.LAG_DESCRIPTION,
                        REPORTED_LAG.description()))
                .value("Status", STATUS, Applications.status())
                .width(105)
                .label("Application", "client_application")
                .width(180)
                .link(Link.APPLICATION_OF_ROW)
                .value("Instances", COUNT, "sum by (%s) (%s)".formatted(KEY, Applications.INSTANCES))
                .width(82)
                .value("Sent", PER_SECOND, rate(KEY, SENT.ofApplications()))
                .width(82)
                .value("Incoming", PER_SECOND, Applications.incoming())
                .width(82)
                .value("Consumed", PER_SECOND, Applications.consumed())
                .width(88)
                .value("Lag", COUNT, Applications.committedLag())
                .width(85)
                .value("Time lag", SECONDS, highest(KEY, Console.unlessRetired(Console.TIME_LAG)))
                .width(95)
                .value("Reported lag", COUNT, reportedLag)
                .width(122)
                .value("Failed", ERROR_COUNT, total(KEY, FAILED.ofApplications()) + " > 0")
                .width(78)
                .value("Last poll", TIME_SINCE_POLL, highest(KEY, LAST_POLL.ofApplications()) + " > 10")
                .width(95)
                .value("Throttling", THROTTLE_TIME, highest(KEY, THROTTLING.ofApplications()) + " > 0")
                .width(102)
                .value("Busy", BUSY_RATIO, busy + " > 0.95")
                .width(70)
                .value("Rebalances", REBALANCE_RATE, perMinute(KEY, REBALANCES.ofApplications()) + " > 0")
                .width(115)
                .label("Cluster", "cluster_id")
                .sortedBy(
                        "Status",
                        "Failed",
                        "Last poll",
                        "Throttling",
                        "Busy",
                        "Rebalances",
                        "Time lag",
                        "Reported lag");
    }

    private static Dashboard.Section lag() {
        Graph timeLag = trend(
                        "Time lag",
                        SECONDS,
                        "The estimated age of the oldest record that a group has not committed. "
                                + Console.ENDS_WHEN_RETIRED)
                .top("{{group_id}}", Console.peakByGroup(Console.TIME_LAG))
                .ifEmpty(Console.NO_LAG);
        return section(
                "Lag: the top 10 of the time range",
                row(9, Applications.lag().legendAtRight().link(Link.APPLICATION_OF_SERIES), timeLag));
    }

    private static Dashboard.Section brokers() {
        Graph rejected = graph("Rejected writes", PER_MINUTE)
                .about(
                        "Record batches that the brokers rejected with an error that a retry cannot fix. A healthy Java"
                                + " producer that splits batches also causes MESSAGE_TOO_LARGE. Only the cluster filter applies.")
                .nonZero(
                        "{{error.type}}",
                        perMinute(
                                "error.type",
                                "@client_telemetry.broker.produce.errors{kafka.cluster.id=~\"$cluster|\"}"))
                .legendAtRight();
        return section(
                "Measured by the brokers, including clients that do not push",
                row(7, rejected, Applications.throttledQuotas().legendAtRight()));
    }

    private static Dashboard.Section consumers() {
        return collapsed(
                "Consumers: the top 10 of the time range",
                row(
                        9,
                        peaks("Time since the last poll", SECONDS, LAST_POLL),
                        events("Rebalancing time per minute", MILLISECONDS, REBALANCE_TIME)));
    }

    private static Dashboard.Section errors() {
        Graph throttling = trend("Throttling", MILLISECONDS, THROTTLING.description())
                .nonZero(NAME + " produce", peak(KEY, PRODUCE_THROTTLING.ofApplications()))
                .nonZero(NAME + " fetch", peak(KEY, FETCH_THROTTLING.ofApplications()));
        return collapsed(
                "Errors and quotas",
                row(
                        9,
                        events("Failed records", PER_MINUTE, FAILED),
                        events("Failed authentications", PER_MINUTE, FAILED_AUTHENTICATIONS)),
                row(9, throttling));
    }

    private static Dashboard.Section throughput() {
        Graph crossZone = trend(
                        "Cross-zone traffic",
                        BYTES_PER_SECOND,
                        "The bytes between Java clients and brokers in other zones, as the console counts them.")
                .top(NAME + " {{direction}}", Console.crossZoneTraffic())
                .reference("unknown zone", Console.trafficWithoutZone());
        return collapsed(
                "Load: the top 10 of the time range",
                row(9, rates("Records sent", PER_SECOND, SENT), rates("Records consumed", PER_SECOND, CONSUMED)),
                row(
                        9,
                        rates("Bytes sent", BYTES_PER_SECOND, BYTES_SENT),
                        rates("Bytes consumed", BYTES_PER_SECOND, BYTES_CONSUMED)),
                row(9, crossZone, events("New connections", PER_MINUTE, CONNECTIONS)));
    }

    private static Dashboard.Section inventory() {
        String topic = "cluster_id, topic";
        Table topics = table("Topics")
                .about("The traffic of Java clients. Sent includes retries and records that the broker rejects. Each"
                        + " group counts separately. Share consumers report no topic.")
                .label("Topic", "topic")
                .value("Sent", PER_SECOND, rate(topic, SENT_BY_TOPIC.ofApplications()))
                .value("Consumed", PER_SECOND, rate(topic, CONSUMED_BY_TOPIC.ofApplications()))
                .value("Bytes sent", BYTES_PER_SECOND, rate(topic, BYTES_SENT.ofApplications()))
                .value("Bytes consumed", BYTES_PER_SECOND, rate(topic, BYTES_CONSUMED.ofApplications()))
                .label("Cluster", "cluster_id")
                .sortedBy("Bytes sent");
        return section(
                "Groups, topics and client versions",
                row(9, Applications.groups()),
                row(9, topics),
                row(9, Applications.versions()));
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
                        events("Failed threads", PER_MINUTE, FAILED_THREADS)));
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
