/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.ClientMetric.CONSUMED;
import static dev.clienttelemetry.dashboards.ClientMetric.FAILED_BY_TOPIC;
import static dev.clienttelemetry.dashboards.ClientMetric.REPORTED_LAG;
import static dev.clienttelemetry.dashboards.ClientMetric.RETRIED_BY_TOPIC;
import static dev.clienttelemetry.dashboards.ClientMetric.SENT_BY_TOPIC;
import static dev.clienttelemetry.dashboards.Format.COUNT;
import static dev.clienttelemetry.dashboards.Format.MILLISECONDS;
import static dev.clienttelemetry.dashboards.Graph.graph;
import static dev.clienttelemetry.dashboards.Promql.highest;
import static dev.clienttelemetry.dashboards.Promql.peak;
import static dev.clienttelemetry.dashboards.Promql.rate;
import static dev.clienttelemetry.dashboards.Table.table;

import java.util.List;

/** Combines what the clients, the brokers and the console know about applications. */
final class Applications {
    /** The labels on which the sources are joined. The console's series have no principal. */
    static final String KEY = "cluster_id, client_application";

    static final String INSTANCES = "@application.instances";

    static final String STATUS_DESCRIPTION = "The status is the console's worst finding. Without the console it is"
            + " Unknown, because a stuck consumer can report normal metrics.";

    static final String LAG_DESCRIPTION =
            "The lag is that of the committed offsets, without retired groups, such as the old group of a blue/green deployment.";

    static final String CONSUMED_DESCRIPTION =
            "The consumed rate is that of the committed offsets if the console knows it."
                    + " Otherwise it is what Java consumers report. " + ClientMetric.WHOLE_FETCHES;

    /** The brokers' series have no application, and name their cluster with a different label. */
    static final String BROKER_THROTTLING = "@client_telemetry.broker.throttle.time{kafka.cluster.id=~\"$cluster|\"}";

    static final String QUOTA = "kafka.cluster.id, client_telemetry.request, user, client_id";

    private static final String UNLESS_RETIRED =
            "unless on (cluster_id, group_id) min by (cluster_id, group_id) (" + Console.RETIRED + ") == 1";

    private Applications() {}

    /** Returns the console's verdict on each application, or else the {@link Status} that says why there is none. */
    static String status() {
        return String.join(
                " or ",
                Status.WARNING.rank() + " * " + Console.verdict(),
                Status.UNKNOWN.where(KEY, INSTANCES + " or " + Console.RETIRED + " == 0"),
                Status.NOT_REPORTING.where(KEY, "last_over_time(" + INSTANCES + "[$__range])"),
                Status.RETIRED.where(KEY, Console.RETIRED));
    }

    /** Returns each application's committed lag, without its retired groups. */
    static String committedLag() {
        return "sum by (%s) (%s)".formatted(KEY, highest(Console.GROUP, Console.unlessRetired(Console.LAG)));
    }

    /** Returns the rate at which each application consumes. For each group, committed offsets take precedence over pushes. */
    static String consumed() {
        return "sum by (%s) ((%s or on (%s) %s) %s)"
                .formatted(
                        KEY,
                        Console.commitRate(),
                        Console.GROUP,
                        rate(Console.GROUP, CONSUMED.ofApplications()),
                        UNLESS_RETIRED);
    }

    /**
     * Returns the rate at which each application would have to consume to keep up with its topics. A gauge says which topics a
     * group reads, because the brokers export a counter for another hour after the group has stopped.
     */
    static String incoming() {
        return "sum by (%s) (0 * %s + on (cluster_id, topic) group_left () %s %s)"
                .formatted(
                        KEY,
                        highest(Console.GROUP + ", topic", "@application.consumer.fetch.manager.records.lead.min"),
                        producedToTopics(),
                        UNLESS_RETIRED);
    }

    /**
     * Returns the rate at which all applications together deliver records to each topic. A record can fail without having been
     * sent, so an application's rate can be negative, and must not reduce that of the others.
     */
    static String producedToTopics() {
        String labels = KEY + ", topic";
        String delivered = Promql.union(
                "%s",
                List.of(
                        rate(labels, SENT_BY_TOPIC.ofApplications()),
                        "-" + rate(labels, RETRIED_BY_TOPIC.ofApplications()),
                        "-" + rate(labels, FAILED_BY_TOPIC.ofApplications())));
        return Filter.apply(
                List.of(Filter.CLUSTER),
                "sum by (cluster_id, topic) (clamp_min(sum by (%s) (%s), 0))".formatted(labels, delivered));
    }

    /** Returns the graph of committed lag. Reported lag stands in only where the committed lag is unknown. */
    static Graph lag() {
        String reported = "%s unless on (cluster_id, group_id) %s @ end()"
                .formatted(peak(Console.GROUP, REPORTED_LAG.ofApplications()), Console.LAG);
        return graph("Lag in records", COUNT)
                .about("The records between each group's committed offsets and the end offsets, over all its topics. "
                        + Console.ENDS_WHEN_RETIRED + " " + REPORTED_LAG.description())
                .top("{{group_id}}", Console.peakByGroup(Console.LAG))
                .reportedLag("{{group_id}} (reported, can be too low)", reported)
                .ifEmpty(Console.NO_LAG);
    }

    static Table groups() {
        return table("Consumer groups")
                .about(
                        "All groups that the console reads. A retired group has no consumer and is not expected to return,"
                                + " so its lag is not added to that of its application.")
                .label("Group", "group_id")
                .label("Application", "client_application")
                .link(Link.APPLICATION_OF_ROW)
                .value("Committed lag", COUNT, highest(Console.GROUP, Console.LAG))
                .value("Time lag", Format.SECONDS, highest(Console.GROUP, Console.TIME_LAG))
                .value("State", Format.GROUP_STATE, "min by (%s) (%s)".formatted(Console.GROUP, Console.RETIRED))
                .label("Cluster", "cluster_id")
                .sortedBy("Committed lag")
                .ifEmpty(Console.NO_LAG);
    }

    static Graph throttledQuotas() {
        return graph("Throttled quotas in the whole cluster", MILLISECONDS)
                .about("The average delay that brokers impose, by request, user and client id. This includes clients"
                        + " that do not push. Brokers do not know the application, so only the cluster filter applies.")
                .nonZero("{{client_telemetry.request}} {{user}} {{client_id}}", peak(QUOTA, BROKER_THROTTLING));
    }

    static Table versions() {
        return table("Client versions")
                .about("The libraries of the instances that push. client-metrics clients also lists those that do not.")
                .label("Application", "client_application")
                .link(Link.APPLICATION_OF_ROW)
                .label("Principal", "principal")
                .label("Library", "client_software_name")
                .label("Version", "client_software_version")
                .value("Instances", COUNT, """
                        sum by (cluster_id, client_application, principal, client_software_name, client_software_version)
                          (@application.instances) > 0""")
                .label("Cluster", "cluster_id")
                .sortedBy("Instances");
    }
}
