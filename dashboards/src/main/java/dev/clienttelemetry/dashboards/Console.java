/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import static dev.clienttelemetry.dashboards.Format.STATUS;
import static dev.clienttelemetry.dashboards.Promql.firstOf;
import static dev.clienttelemetry.dashboards.Promql.withLabel;
import static dev.clienttelemetry.dashboards.Table.table;

import java.util.Locale;
import java.util.stream.Stream;

/** Queries the console's metrics. Two consoles of one cluster export the same values, so their series are never added up. */
final class Console {
    static final String READY = "@client_metrics.console.ready";
    static final String FINDINGS = "@client_metrics.findings";
    static final String SEVERITY = "@client_metrics.application.severity";
    static final String RETIRED = "@client_metrics.group.retired";
    static final String COMMIT_RATE = "@client_metrics.group.committed.offsets_per_second";
    static final String LAG = "@client_metrics.group.lag.records";
    static final String TIME_LAG = "@client_metrics.group.lag.seconds";
    static final String TIME_LAG_LIMIT = "@client_metrics.group.lag.limit.seconds";
    static final String STALL_TIME = "@client_metrics.group.stall.seconds";
    static final String STALL_TIME_LIMIT = "@client_metrics.group.stall.limit.seconds";

    /** The labels that identify a consumer group. */
    static final String GROUP = "cluster_id, client_application, group_id";

    /** Selects the consoles that can read their whole cluster. Only these can tell that there are no findings. */
    static final String SEES_EVERYTHING = """
            (@client_metrics.console.ready == 1
              unless ignoring (url, kind) @client_metrics.console.gaps{FILTERS,kind=~"unavailable|denied"})""";

    static final String NO_LAG = "Needs an active group and the console";
    static final String ENDS_WHEN_RETIRED = "A line ends when its group is retired.";

    private static final String FINDING = "cluster_id, client_application, rule, subject";

    private Console() {}

    /**
     * Returns the table of open findings. Its other rows distinguish a lack of findings from a lack of knowledge.
     *
     * @param labels the labels of what is examined: a cluster, or an application
     * @param examined a query with at least one series for each of them
     */
    static Table findings(String labels, String examined, Link details, Status... severities) {
        String ranked = firstOf(Stream.of(severities)
                .map(severity -> "%s * sgn(%s)".formatted(severity.rank(), withSeverity(severity)))
                .toArray(String[]::new));
        String healthy = withLabel(
                Status.NO_FINDINGS.where(labels, examined + " and on (cluster_id) " + SEES_EVERYTHING),
                "rule",
                "No warnings or critical findings.");
        String rows = withAddress("(max by (%s) (%s and %s) or on (%s) %s)"
                .formatted(FINDING, ranked, latest(FINDINGS), labels, healthy));
        return table("Open findings")
                .about("The findings of client-metrics console, which shows the evidence and the"
                        + " remedy for each. A finding without an application can affect any application.")
                .value("Severity", STATUS, rows)
                .width(135)
                .ifMissing(Status.UNKNOWN.text())
                .rows("Clusters without a verdict", clustersWithoutVerdict())
                .label("Application", "client_application")
                .width(200)
                .link(Link.APPLICATION_OF_ROW)
                .label("Finding", "rule")
                .label("Subject", "subject")
                .width(220)
                .link(Link.FINDINGS_OF_SUBJECT)
                .label("Details in the console", "url")
                .width(190)
                .link(details)
                .label("Cluster", "cluster_id")
                .width(220)
                .sortedBy("Severity")
                .ifEmpty("No client is reporting");
    }

    private static String clustersWithoutVerdict() {
        String degraded = "group by (cluster_id) (%s unless on (cluster_id) %s)".formatted(READY, SEES_EVERYTHING);
        // A console that has never been ready may not know its cluster, so it counts only while it is running.
        String unwatched = "group by (cluster_id) (%s or max_over_time(%s[$__range]) == 1) unless on (cluster_id) %<s"
                .formatted(Applications.INSTANCES, READY);
        return withLabel(degraded, "rule", "The console is starting, or cannot read the whole cluster.")
                + " or "
                + withLabel(
                        unwatched,
                        "rule",
                        "The console is not running. Connect client-metrics console to this backend for findings,"
                                + " committed lag and time lag.");
    }

    /** Adds the label {@code url} of one console, and drops the rows of clusters that have no console. */
    private static String withAddress(String rows) {
        return "%s * on (cluster_id) group_left (url) group by (cluster_id, url) (topk by (cluster_id) (1, %s))"
                .formatted(rows, READY);
    }

    /** Returns the number of open findings. */
    static String count(Status severity) {
        return countIfKnown("group by (%s) (%s)".formatted(FINDING, latest(withSeverity(severity))));
    }

    /** Counts problems. The count is 0 only if every cluster that had a console in the time range has a verdict now. */
    static String countIfKnown(String problems) {
        return """
                count(%s) or 0 * group%s unless on () (
                  last_over_time(%s{FILTERS,cluster_id!=""}[$__range]) unless on (cluster_id) %s)""".formatted(problems, SEES_EVERYTHING, READY, SEES_EVERYTHING);
    }

    /** Returns each application's severity. It is 0 only if a console can read the whole cluster. */
    static String verdict() {
        return "max by (%s) ((%s > 0 or %<s and on (cluster_id) %s) and %s)"
                .formatted(Applications.KEY, SEVERITY, SEES_EVERYTHING, latest(SEVERITY));
    }

    private static String withSeverity(Status severity) {
        return FINDINGS + "{FILTERS,severity=\"" + severity.text().toLowerCase(Locale.ROOT) + "\"}";
    }

    /**
     * Selects the series in each console's latest export. OTLP has no staleness markers, so a plain selector would
     * keep a resolved finding for five minutes.
     */
    private static String latest(String metric) {
        return """
                timestamp(%s) + 1 > ignoring (client_application, rule, severity, subject) group_left ()
                  max without (url) (timestamp(%s))""".formatted(metric, READY);
    }

    static String unlessRetired(String gauge) {
        return "%s unless %s == 1".formatted(gauge, RETIRED);
    }

    /** Returns a line for each group, which ends when the group is retired. */
    static String peakByGroup(String gauge) {
        // The series can end within a step, when the console stops or the group is deleted.
        String retired = "last_over_time(%s[$__interval]) or %<s".formatted(RETIRED);
        return Promql.highest(GROUP, "(%s) unless (%s) == 1".formatted(Promql.PEAK_IN_STEP.formatted(gauge), retired));
    }

    /** Returns the rate of committed offsets by group and topic, over the same window as the rates of clients. */
    static String commitRate() {
        return "max by (%s, topic) (avg_over_time(%s[$__rate_interval]))".formatted(GROUP, COMMIT_RATE);
    }

    /** PromQL cannot compare two labels, so this query builds the pairs of equal zones and removes them. */
    static String crossZoneTraffic() {
        return """
                sum by (cluster_id, client_application, direction) (%s unless on (client_zone, broker_zone)
                  label_replace(group by (client_zone) (%<s), "broker_zone", "$1", "client_zone", "(.+)"))
                """.formatted(traffic("client_zone!=\"unknown\",broker_zone!=\"unknown\""));
    }

    static String trafficWithoutZone() {
        return "sum" + firstOf(traffic("client_zone=\"unknown\""), traffic("broker_zone=\"unknown\""));
    }

    private static String traffic(String matchers) {
        return """
                max by (cluster_id, client_application, direction, client_zone, broker_zone)
                  (rate(@client_metrics.traffic.bytes{FILTERS,%s}[$__rate_interval]))""".formatted(matchers);
    }
}
