/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

/** Holds the progress of a consumer in one partition. */
final class Cursor {
    final Log log;
    long position;
    long committed;
    boolean subscribed = true;

    /** The application does not go beyond this offset, because later records are not due yet. */
    long due = Long.MAX_VALUE;

    /** Whether a poll also returns records that are not due. The metrics are taken before the application seeks back. */
    boolean seeksBack;

    /** Whether the application has paused the partition and will never resume it. */
    boolean stuck;

    /** The values of the last fetch, which pushes repeat until the next one. */
    long lead;

    long lag;

    /** The position at the last push. */
    long pushed;

    /** The offset after the last record that the application has processed. */
    private long processed;

    Cursor(Log log) {
        this.log = log;
        position = log.end;
        committed = log.end;
        lead = position - log.start;
    }

    /** Processes up to the given number of records, and returns how many it has processed. */
    long read(long most) {
        if (stuck || !subscribed) {
            return 0;
        }
        position = Math.max(position, log.start);
        long records = Math.max(0, Math.min(most, Math.min(due, log.lastStable()) - position));
        boolean polled = records > 0 || log.start + lead <= position;
        position += records;
        processed = records > 0 ? Math.min(position, log.dataEnd) : processed;
        if (polled) {
            long fetched = seeksBack && position >= due ? log.lastStable() : position;
            lead = fetched - log.start;
            lag = log.lastStable() - fetched;
        }
        return records;
    }

    /** Commits the offset after the last record, so the transaction markers that follow it remain as lag. */
    void commit() {
        committed = Math.max(committed, processed);
    }

    /** Resets the committed offset to an earlier one, as an operator does for a backfill. */
    void rewind(long offset) {
        position = Math.max(offset, log.start);
        processed = position;
        committed = position;
    }

    boolean isAtEnd() {
        return stuck || position >= log.lastStable();
    }
}
