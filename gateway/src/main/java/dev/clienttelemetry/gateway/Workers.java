/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway;

import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.memory.HeapSize;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs work that must stay off the event loops on a small thread pool, and limits the requests waiting for it.
 * Thread-safe; {@link #submit} never blocks.
 */
public final class Workers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Workers.class);

    /** Roughly the memory of a request without its payload. */
    private static final int REQUEST_BYTES = 1024;

    private static final long CLOSE_SECONDS = 5;

    /**
     * How long the work may take. During this time Kroxylicious holds back the connection's other requests. It closes
     * the connection after 20 s, of which the authentication probe may already have used 14 s.
     */
    static final long TIMEOUT_MS = 5_000;

    private final ExecutorService threads;
    private final long maxBytes;
    private final int maxRequests;
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicInteger waitingRequests = new AtomicInteger();
    private final LongAdder rejected = new LongAdder();
    private final LongAdder late = new LongAdder();
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG, System::nanoTime);
    private final ScheduledExecutorService timer;

    /**
     * Limits a connection to one request that is queued or in progress, even after that request has timed out. This
     * keeps one connection from filling the queue, and ensures that the plugin receives its pushes in order.
     */
    public static final class Lane {
        private final AtomicBoolean taken = new AtomicBoolean();
    }

    /**
     * Creates the workers. Their threads start when the first work is submitted.
     *
     * @param count the number of threads
     * @param maxRequests the maximum number of requests that are queued or in progress
     * @param maxBytes the maximum total size of their payloads in bytes
     * @param timer times out work that takes too long; the caller closes it
     */
    Workers(int count, int maxRequests, long maxBytes, ScheduledExecutorService timer) {
        this.timer = timer;
        AtomicInteger number = new AtomicInteger();
        this.threads = Executors.newFixedThreadPool(count, task -> {
            Thread thread = new Thread(task, "client-telemetry-gateway-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        });
        this.maxRequests = maxRequests;
        this.maxBytes = maxBytes;
    }

    /**
     * Submits work.
     *
     * @param lane the connection's lane
     * @param payloadBytes the size of the request's payload
     * @param work runs on one of the threads; skipped if it has not begun within {@value #TIMEOUT_MS} ms
     * @param fallback supplies the response if the work fails or takes longer than that
     * @return the response; empty if a limit has been reached, the lane is taken or the workers are closed
     */
    public <T> Optional<CompletionStage<T>> submit(
            Lane lane, int payloadBytes, Supplier<T> work, Supplier<T> fallback) {
        if (!lane.taken.compareAndSet(false, true)) {
            rejected.increment();
            return Optional.empty();
        }
        long bytes = HeapSize.ofArray(payloadBytes) + REQUEST_BYTES;
        int requests = waitingRequests.incrementAndGet();
        // A single payload of the largest permitted size may occupy more heap than the limit, and must still be served.
        boolean full = waitingBytes.addAndGet(bytes) > maxBytes + REQUEST_BYTES && requests > 1;
        if (full || requests > maxRequests) {
            release(lane, bytes);
            rejected.increment();
            return Optional.empty();
        }
        CompletableFuture<T> done = new CompletableFuture<>();
        ScheduledFuture<?> deadline = null;
        try {
            deadline = timer.schedule(() -> timeOut(done, fallback), TIMEOUT_MS, TimeUnit.MILLISECONDS);
            ScheduledFuture<?> scheduled = deadline;
            threads.execute(() -> work(lane, bytes, work, fallback, done, scheduled));
        } catch (RejectedExecutionException | OutOfMemoryError noThread) {
            // The workers are closed, or the process has reached its thread limit.
            if (deadline != null) {
                deadline.cancel(false);
            }
            release(lane, bytes);
            rejected.increment();
            return Optional.empty();
        }
        return Optional.of(done);
    }

    private <T> void timeOut(CompletableFuture<T> done, Supplier<T> fallback) {
        if (done.complete(fallback.get())) {
            late.increment();
        }
    }

    private <T> void work(
            Lane lane,
            long bytes,
            Supplier<T> work,
            Supplier<T> fallback,
            CompletableFuture<T> done,
            ScheduledFuture<?> deadline) {
        if (done.isDone()) {
            release(lane, bytes);
            return;
        }
        T answer;
        try {
            answer = work.get();
        } catch (Throwable e) {
            // This is an OutOfMemoryError or a bug. If it propagated, the proxy would close the connection, on which a
            // producer may have records in flight.
            limitedLog.error("A telemetry request failed. Its client is throttled and tries again later", e);
            answer = fallback.get();
        }
        // Release the lane before responding, because the client may send its next request immediately.
        release(lane, bytes);
        deadline.cancel(false);
        done.complete(answer);
    }

    private void release(Lane lane, long bytes) {
        waitingBytes.addAndGet(-bytes);
        waitingRequests.decrementAndGet();
        lane.taken.set(false);
    }

    /** Returns the bytes of the requests that are queued or in progress. */
    public long waitingBytes() {
        return waitingBytes.get();
    }

    /** Returns the number of requests that are queued or in progress. */
    public int waitingRequests() {
        return waitingRequests.get();
    }

    /** Returns how many requests were rejected because a limit was reached or their lane was taken. */
    public long rejected() {
        return rejected.sum();
    }

    /** Returns how many requests got the fallback response because their work took too long. */
    public long late() {
        return late.sum();
    }

    @Override
    public void close() {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
