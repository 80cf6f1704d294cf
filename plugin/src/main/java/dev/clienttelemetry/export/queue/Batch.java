/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import dev.clienttelemetry.export.queue.PendingItems.Entry;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * The content of one request. The items of one source are adjacent and in order. The {@link SendQueue} owns a batch
 * while it is parked for a retry, and may evict or replace its items; otherwise the delivery owns it.
 * Not thread-safe, but an exporter may read it on any thread until it reports the result.
 */
public final class Batch {
    final List<Entry> entries = new ArrayList<>();

    boolean taken;

    /**
     * Returns whether the delivery owns this batch, meaning that the batch has left the queue and has not yet been
     * parked, requeued, split or completed.
     */
    public boolean isTaken() {
        return taken;
    }

    /** Returns the first item. The batch must not be empty. */
    public ExportItem first() {
        return entries.get(0).item;
    }

    /** Returns the number of items. */
    public int itemCount() {
        return entries.size();
    }

    /** Returns the size of the request body in bytes. */
    public int size() {
        return entries.stream().mapToInt(entry -> entry.item.size()).sum();
    }

    /** Returns the sum of {@link ExportItem#points}. */
    public long points() {
        return entries.stream().mapToLong(entry -> entry.item.points()).sum();
    }

    /** Returns when its oldest item was created, by the monotonic clock. */
    public long oldestCreatedNanos() {
        return earliest(entry -> entry.item.createdNanos());
    }

    /** Returns when any item of this batch was first sent. At least one attempt must have been made. */
    public long firstAttemptNanos() {
        return earliest(entry -> entry.firstAttemptNanos);
    }

    private long earliest(ToLongFunction<Entry> nanos) {
        return entries.stream()
                .mapToLong(nanos)
                .reduce((a, b) -> a - b < 0 ? a : b)
                .orElseThrow();
    }

    /** Records why an attempt failed, as {@code error.type} of OpenTelemetry's semantic conventions. */
    public void failed(String errorType) {
        entries.forEach(entry -> entry.errorType = errorType);
    }

    /** Counts a retry for each item, and returns the highest count. The counts start again when a batch is split. */
    public int countRetry() {
        int highest = 0;
        for (Entry entry : entries) {
            highest = Math.max(highest, ++entry.retries);
        }
        return highest;
    }

    /** Forgets how often the items have been retried. */
    public void resetRetries() {
        entries.forEach(entry -> entry.retries = 0);
    }

    /** Returns the number of distinct sources. */
    public int sources() {
        return sourceOffsets().length;
    }

    /** Splits a batch of several items into two, each with half of the sources, or with half of the only source's items. */
    public List<Batch> halves() {
        int[] offsets = sourceOffsets();
        int middle = offsets.length > 1 ? offsets[offsets.length / 2] : entries.size() / 2;
        List<Batch> halves = List.of(slice(0, middle), slice(middle, entries.size()));
        resetRetries();
        taken = false;
        return halves;
    }

    private int[] sourceOffsets() {
        return IntStream.range(0, entries.size())
                .filter(i -> i == 0 || entries.get(i).lane != entries.get(i - 1).lane)
                .toArray();
    }

    private Batch slice(int from, int to) {
        Batch slice = new Batch();
        slice.entries.addAll(entries.subList(from, to));
        return slice;
    }

    /** Writes the body of an OTLP request, and leaves the stream open. */
    public void writeTo(OutputStream out) throws IOException {
        for (Entry entry : entries) {
            out.write(entry.item.bytes());
        }
    }
}
