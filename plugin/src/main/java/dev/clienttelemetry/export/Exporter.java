/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export;

import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.metrics.ServiceIdentity;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends batches to one backend and reports the result of each. Memory, batching, order, retries and counting belong to
 * {@code export.queue} and {@code export.delivery}. Thread-safe.
 */
public interface Exporter extends AutoCloseable {
    /**
     * The fixed properties of an exporter.
     *
     * @param name its name in the configuration, in metrics and in thread names, such as {@code otlp}
     * @param backend its backend in one line for the log, without secrets
     * @param address the values of the attributes {@code server.address} and {@code server.port}
     * @param batching whether a batch may have more than one item
     * @param memoryBytes the size of its own buffers, which is subtracted from {@code client.telemetry.buffer.max.bytes}
     */
    record Descriptor(
            String name, String backend, @Nullable InetSocketAddress address, boolean batching, long memoryBytes) {}

    /** Returns the same value at each call. */
    Descriptor descriptor();

    /**
     * Returns the time after which a request is abandoned, from which the delivery derives its congestion window. It is
     * empty for an exporter that has its own flow control, as a Kafka producer does.
     */
    default Optional<Duration> requestTimeout() {
        return Optional.empty();
    }

    /** Prepares the exporter, before the first item is queued. Does not block, and does not fail if the backend is down. */
    default void start(ServiceIdentity identity) {}

    /** Returns whether items of a kind are queued for this exporter. */
    boolean accepts(ExportItem.Kind kind);

    /**
     * Sends a batch once, without retrying. Does not block.
     *
     * @param batch readable until the result is reported
     * @param onResult must be called exactly once, on any thread; it does not block
     */
    void export(Batch batch, Consumer<ExportResult> onResult);

    /** Returns the state of the backend. The exporter reports each result to it. */
    Reachability reachability();

    /**
     * Signals that the remaining batches are the last ones. An exporter that cannot deliver them cancels all requests
     * from now on, so that shutdown does not wait for it. Takes at most half a second.
     */
    default void prepareClose() {}

    /** Cancels the requests in flight, and frees threads and sockets. Idempotent. */
    @Override
    void close();
}
