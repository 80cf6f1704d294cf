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

    static final String NO_LAG = "Needs a consumer group and the console";

    private static final String FINDING = "cluster_id, client_application, rule, subject";

    private Console() {}

    /**
     * Returns the table of open findings. Its other rows distinguish a lack of findings from a lack of knowledge.
     *
     * @param labels the labels of what is examined: a cluster, or an application
     * @param examined a query with at least one series for each of them
     */
    static Table findings(String labels, String examined, Link details, Status... severities) {
        String findings = firstOf(Stream.of(severities)
                .map(severity -> severity.where(FINDING, open(severity)))
                .toArray(String[]::new));
        String rows = firstOf(withAddress(orNotes(findings, labels, examined)), noteWithoutConsole(labels, examined));
        return table("Open findings")
                .about("The findings of client-metrics console, which shows the evidence and the"
                        + " remedy for each. A finding without an application can affect any application.")
                .value("Severity", STATUS, rows)
                .width(135)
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
                .sortedBy("Severity");
    }

    private static String orNotes(String findings, String labels, String examined) {
        String healthy = note(
                Status.NO_FINDINGS.where(labels, examined + " and on (cluster_id) " + SEES_EVERYTHING),
                "The console has no warning or critical finding.");
        String degraded = note(
                Status.UNKNOWN.where(labels, examined + " unless on (cluster_id) " + SEES_EVERYTHING),
                "The console is starting, or cannot read the whole cluster.");
        return "(%s or on (%s) %s or %s)".formatted(findings, labels, healthy, degraded);
    }

    private static String noteWithoutConsole(String labels, String examined) {
        return note(
                Status.UNKNOWN.where(labels, examined + " unless on (cluster_id) " + READY),
                "The console is not running. Connect client-metrics console to this backend for findings,"
                        + " committed lag and time lag.");
    }

    private static String note(String rows, String text) {
        return withLabel(rows, "rule", text);
    }

    /** Adds the label {@code url} of one console, and drops the rows of clusters that have no console. */
    private static String withAddress(String rows) {
        return "%s * on (cluster_id) group_left (url) group by (cluster_id, url) (topk by (cluster_id) (1, %s))"
                .formatted(rows, READY);
    }

    /** Returns the number of open findings. It is absent rather than 0 if no console can tell. */
    static String count(Status severity) {
        return "count(group by (%s) (%s)) or 0 * group(%s)".formatted(FINDING, open(severity), SEES_EVERYTHING);
    }

    /**
     * Returns the findings in each console's latest export. OTLP has no staleness markers, so a plain selector would
     * keep a resolved finding for five minutes.
     */
    static String open(Status severity) {
        return """
                (timestamp(@client_metrics.findings{FILTERS,severity="%s"}) + 1
                  > ignoring (client_application, rule, severity, subject) group_left ()
                  max without (url) (timestamp(@client_metrics.console.ready)))""".formatted(severity.text().toLowerCase(Locale.ROOT));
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
