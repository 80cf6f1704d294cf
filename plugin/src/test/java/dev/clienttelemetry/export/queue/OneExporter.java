/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import dev.clienttelemetry.export.Pushes;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.function.LongSupplier;

/** The intake and the send queue of a plugin with one exporter. */
public final class OneExporter {
    public final ExportBuffer memory;
    public final SendQueue queue;
    public final Intake intake;
    private final LongSupplier clock;

    public OneExporter(long maxBytes, TelemetryMetrics metrics, LongSupplier clock) {
        this.memory = new ExportBuffer(maxBytes);
        this.queue = memory.open(metrics.exporter("otlp"), kind -> true);
        this.intake = new Intake(memory, metrics, 1, clock);
        this.clock = clock;
    }

    public boolean offer(ReceivedPush push) {
        return Pushes.offer(intake, push);
    }

    public ReceivedPush take() {
        return intake.take(0);
    }

    public void converted(ReceivedPush push, OutgoingPush result) {
        intake.converted(push, result, clock.getAsLong());
    }

    /** Returns the number of pushes in all stages, which it reads in pipeline order. */
    public int pushes() {
        return intake.pushes() + queue.pushes();
    }

    public long bytes() {
        return memory.bytes();
    }

    /** Takes all ready items as a batch, or returns null if there are none. */
    public Batch takeBatch(long bytes) {
        Batch batch = new Batch();
        BatchLimit limit = new BatchLimit(Integer.MAX_VALUE, bytes, Long.MAX_VALUE);
        return queue.takeBatch(batch, limit, 0, clock.getAsLong()) ? batch : null;
    }

    public void close() {
        queue.close();
        intake.close();
    }
}
