/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

/** The status of an application or the severity of a finding. Queries return its rank, by which tables are sorted. */
enum Status {
    CRITICAL(6, "Critical", "red"),
    /** The console's severities 0, 1 and 2 become ranks when they are multiplied by this rank. */
    WARNING(3, "Warning", "orange"),
    UNKNOWN(2, "Unknown", Format.NEUTRAL),
    /** This is neither good nor bad, because a job that has finished stops pushing too. */
    NOT_REPORTING(1, "Not reporting", Format.NEUTRAL),
    NO_FINDINGS(0, "No findings", "green"),
    RETIRED(-1, "Retired", Format.NEUTRAL),
    ADVICE(-2, "Advice", Format.NEUTRAL);

    private final int rank;
    private final String text;
    private final String color;

    Status(int rank, String text, String color) {
        this.rank = rank;
        this.text = text;
        this.color = color;
    }

    /** Returns a query that gives this status to each series of a condition, and keeps only some labels. */
    String where(String labels, String condition) {
        return "%s * group by (%s) (%s)".formatted(rank, labels, condition);
    }

    int rank() {
        return rank;
    }

    String text() {
        return text;
    }

    String color() {
        return color;
    }
}
