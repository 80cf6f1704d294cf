/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

/** Classifies a record by comparing its timestamp with that of the previous record with the same key. */
enum RecordOrder {
    /** The record starts a history. */
    FIRST,
    NEXT,
    /** The record was written or read twice. */
    REPEATED;

    private static final long CLOCK_TOLERANCE_MS = 5_000;

    static RecordOrder of(long timeMs, long lastMs, long nowMs) {
        if (timeMs > lastMs) {
            return NEXT;
        }
        // Otherwise one record with a forged future timestamp would hide the real records after it.
        return timeMs < lastMs && lastMs > nowMs + CLOCK_TOLERANCE_MS ? FIRST : REPEATED;
    }
}
