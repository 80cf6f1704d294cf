/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

/** The status of an application or the severity of a finding. Queries return its rank, by which tables are sorted. */
enum Status {
    CRITICAL(11, "Critical", "red"),
    WARNING(10, "Warning", "orange"),
    SEND_ERRORS(9, "Send errors", "orange"),
    NOT_POLLING(8, "Not polling", "orange"),
    STALLED(7, "Stalled", "orange"),
    THROTTLED(6, "Throttled", "orange"),
    FALLING_BEHIND(5, "Falling behind", "orange"),
    EARLIER_ERRORS(4, "Earlier errors", Format.NEUTRAL),
    /** This is neither good nor bad, because a job that has finished stops pushing too. */
    NOT_REPORTING(3, "Not reporting", Format.NEUTRAL),
    UNKNOWN(2, "Unknown", Format.NEUTRAL),
    ADVICE(1, "Advice", Format.NEUTRAL),
    NO_FINDINGS(0, "No findings", "green");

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
