/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.ClientMetric.CONSUMED;
import static dev.clienttelemetry.dashboards.ClientMetric.FAILED;
import static dev.clienttelemetry.dashboards.ClientMetric.IDLE_RATIO;
import static dev.clienttelemetry.dashboards.ClientMetric.LAST_POLL;
import static dev.clienttelemetry.dashboards.ClientMetric.REPORTED_LAG;
import static dev.clienttelemetry.dashboards.ClientMetric.SENT_BY_TOPIC;
import static dev.clienttelemetry.dashboards.ClientMetric.THROTTLING;
import static dev.clienttelemetry.dashboards.Format.COUNT;
import static dev.clienttelemetry.dashboards.Format.MILLISECONDS;
import static dev.clienttelemetry.dashboards.Graph.graph;
import static dev.clienttelemetry.dashboards.Promql.firstOf;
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

    /** This is also the console's default for {@code no-poll-seconds}. */
    static final int NOT_POLLING_SECONDS = 120;

    static final int THROTTLED_MILLIS = 1;

    /** Selects the applications that have pushed within the time range, or whose lag the console reads. */
    static final String KNOWN = firstOf("last_over_time(" + INSTANCES + "[$__range])", Console.LAG);

    static final String STATUS_DESCRIPTION = "The status is the console's worst finding, or else the worst symptom."
            + " Without the console, an application without symptoms is Unknown, because it can still be stuck.";

    /** The brokers' series have no application, and name their cluster with a different label. */
    static final String BROKER_THROTTLING = "@client_telemetry.broker.throttle.time{kafka.cluster.id=~\"$cluster|\"}";

    static final String QUOTA = "kafka.cluster.id, client_telemetry.request, user, client_id";

    /** Selects the applications whose symptoms the principal filter hides, although their lag is still shown. */
    private static final String OF_OTHER_PRINCIPALS =
            INSTANCES + "{cluster_id=~\"$cluster|\",principal!~\"$principal|\"}";

    private Applications() {}

    /** Returns the worst {@link Status} of each application. */
    static String status() {
        String worst = firstOf(
                Status.CRITICAL.where(KEY, Console.open(Status.CRITICAL)),
                Status.WARNING.where(KEY, Console.open(Status.WARNING)),
                Status.SEND_ERRORS.where(KEY, rate(KEY, FAILED.ofApplications()) + " > 0"),
                Status.NOT_POLLING.where(KEY, highest(KEY, LAST_POLL.ofApplications()) + " >= " + NOT_POLLING_SECONDS),
                Status.STALLED.where(KEY, Console.STALL_TIME + " > " + Console.STALL_TIME_LIMIT),
                Status.THROTTLED.where(KEY, highest(KEY, THROTTLING.ofApplications()) + " >= " + THROTTLED_MILLIS),
                // This is only an estimate, so the console's verdict takes precedence.
                Status.FALLING_BEHIND.where(
                        KEY, fallingBehind() + " unless on (cluster_id) " + Console.SEES_EVERYTHING),
                Status.EARLIER_ERRORS.where(KEY, Promql.total(KEY, FAILED.ofApplications()) + " > 0"),
                Status.NOT_REPORTING.where(KEY, instances() + " == 0"),
                Status.NO_FINDINGS.where(
                        KEY,
                        "%s and on (cluster_id) %s unless on (%s) %s"
                                .formatted(KNOWN, Console.SEES_EVERYTHING, KEY, OF_OTHER_PRINCIPALS)),
                Status.UNKNOWN.where(KEY, KNOWN));
        // The findings about a broker or a topic have no application.
        return worst + " unless on (client_application) vector(0)";
    }

    /**
     * Selects the groups that consume over 10% less than is produced, while a member is less than 5% idle. The rates alone
     * would not do, because they fluctuate with the timing of pushes.
     */
    private static String fallingBehind() {
        return "(%s < on (cluster_id, topic) group_left () 0.9 * %s) and on (%s) %s < 0.05"
                .formatted(
                        rate(Console.GROUP + ", topic", CONSUMED.ofApplications()),
                        producedToTopics(),
                        Console.GROUP,
                        Promql.trough(Console.GROUP, IDLE_RATIO.ofApplications()));
    }

    /** Returns the rate at which each application would have to consume to keep up with its topics. */
    static String incoming() {
        return "sum by (%s) (0 * %s + on (cluster_id, topic) group_left () %s)"
                .formatted(KEY, rate(Console.GROUP + ", topic", CONSUMED.ofApplications()), producedToTopics());
    }

    /** Returns the rate at which all applications together produce to each topic. */
    static String producedToTopics() {
        return Filter.apply(List.of(Filter.CLUSTER), rate("cluster_id, topic", SENT_BY_TOPIC.ofApplications()));
    }

    /** Returns the number of instances that push. It is 0 if all have stopped, and absent if none has ever pushed. */
    static String instances() {
        return "(sum by (%1$s) (%2$s) or 0 * group by (%1$s) (last_over_time(%2$s[$__range])))"
                .formatted(KEY, INSTANCES);
    }

    /** Returns the graph of committed lag. Reported lag stands in only where the committed lag is unknown. */
    static Graph lag() {
        String reported = "%s unless on (cluster_id, group_id) %s @ end()"
                .formatted(peak(Console.GROUP, REPORTED_LAG.ofApplications()), Console.LAG);
        return graph("Lag in records", COUNT)
                .about("The records between each group's committed offsets and the end offsets, over all its topics. "
                        + REPORTED_LAG.description())
                .top("{{group_id}}", peak(Console.GROUP, Console.LAG))
                .reportedLag("{{group_id}} (reported, can be too low)", reported)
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
