/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.util.ArrayList;
import java.util.List;

/** Counts the records of the topic that were skipped, by reason. For one thread. */
public final class SkippedRecords {
    private final long[] counts = new long[Reason.values().length];

    /** Why a record was skipped. */
    public enum Reason {
        /** The key is neither a client instance id nor that of a broker. */
        KEY("with another key than a client instance id"),
        /** A header is repeated, is not a number, or contradicts the key. */
        HEADERS("with invalid headers"),
        /** The timestamp is ahead of this machine's clock. */
        FUTURE("with a timestamp in the future"),
        /** The value is malformed OTLP. */
        OTLP("with malformed OTLP"),
        /** The record has the same or an earlier timestamp than one before it, with the same key. */
        REPEATED("that repeat an earlier one"),
        /** The record is of a client instance beyond the most that are remembered. */
        TOO_MANY("of client instances beyond the limit");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    /** Creates counts of zero. */
    public SkippedRecords() {}

    /** Counts a record. */
    public void add(Reason reason) {
        counts[reason.ordinal()]++;
    }

    /** Returns how many records were skipped for a reason. */
    public long count(Reason reason) {
        return counts[reason.ordinal()];
    }

    /** Returns how many records were skipped because they are invalid: for any reason but a repetition. */
    public long invalid() {
        long sum = 0;
        for (Reason reason : Reason.values()) {
            sum += reason == Reason.REPEATED ? 0 : count(reason);
        }
        return sum;
    }

    /** Returns a line for people, empty if no record is invalid. */
    public String text() {
        List<String> parts = new ArrayList<>();
        for (Reason reason : Reason.values()) {
            if (count(reason) > 0 && reason != Reason.REPEATED) {
                parts.add(count(reason) + " " + reason.text);
            }
        }
        return parts.isEmpty()
                ? ""
                : "Skipped " + invalid() + (invalid() == 1 ? " record: " : " records: ") + String.join(", ", parts);
    }
}
