/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.BatchLimit;
import dev.clienttelemetry.export.queue.SendQueue;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Delivers the items of one send queue: fills batches, keeps several requests in flight, and retries until an item is too
 * old. One thread makes all decisions; other threads only report results to it. Thread-safe.
 */
public final class DeliveryLoop {
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Bounds the time that it takes to fill a batch with tiny items. */
    private static final int BATCH_MAX_ITEMS = 4096;

    /** The part of the shutdown timeout that is reserved for counting undelivered items. */
    private static final long ABANDON_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private static final Set<Outcome> BACKEND_FAILURES =
            Set.of(Outcome.RETRY, Outcome.TIMEOUT, Outcome.ENDPOINT_REJECTS);

    private final DeliverySettings settings;
    private final SendQueue queue;
    private final Exporter exporter;
    private final int batchMaxItems;
    private final ExporterMetrics metrics;
    private final LongSupplier nanoClock;
    private final DoubleSupplier random;
    private final RateLimitedLog limitedLog;
    private final BackOff backOff;
    private final CongestionWindow window;
    private final ResultPolicy policy;
    private final Thread thread = new Thread(this::run);
    private final CopyOnWriteArrayList<Attempt> inFlight = new CopyOnWriteArrayList<>();

    private volatile boolean closing;
    private volatile long deadlineNanos;
    private boolean flushRequested;
    private boolean failedWhileClosing;

    /**
     * The batch that is being handed over. After an unexpected exception, the next step drops it to free its memory.
     */
    private @Nullable Batch currentBatch;

    /** One request. Only its first result counts, because a second one would complete the batch twice. */
    private final class Attempt implements Consumer<ExportResult> {
        private final BatchDelivery delivery;
        private final long startNanos;
        private final long oldestCreatedNanos;
        private final CongestionWindow.Request request;
        private final AtomicReference<@Nullable ExportResult> result = new AtomicReference<>();

        Attempt(BatchDelivery delivery, long startNanos) {
            this.delivery = delivery;
            this.request = window.request(delivery.batch.size(), startNanos);
            this.startNanos = startNanos;
            this.oldestCreatedNanos = delivery.batch.oldestCreatedNanos();
        }

        @Override
        public void accept(ExportResult reported) {
            if (result.compareAndSet(null, reported)) {
                queue.wake();
            }
        }
    }

    /**
     * Creates a loop without starting it. The caller must close the exporter after closing the loop.
     *
     * @param nanoClock a monotonic clock in nanoseconds
     * @param random numbers from 0 to 1, for the jitter and the order of retries
     */
    public DeliveryLoop(
            DeliverySettings settings,
            SendQueue queue,
            Exporter exporter,
            LongSupplier nanoClock,
            DoubleSupplier random,
            Logger log) {
        this.settings = settings;
        this.queue = queue;
        this.exporter = exporter;
        this.batchMaxItems = exporter.descriptor().batching() ? BATCH_MAX_ITEMS : 1;
        this.metrics = queue.metrics();
        this.nanoClock = nanoClock;
        this.random = random;
        this.limitedLog = new RateLimitedLog(log, nanoClock);
        this.backOff = new BackOff(random, nanoClock.getAsLong());
        this.window = new CongestionWindow(exporter.requestTimeout().orElse(Duration.ZERO));
        this.policy = new ResultPolicy(settings, exporter, queue, backOff, window, limitedLog);
    }

    /** Starts the thread. Call this only once. */
    public void start(String threadName) {
        thread.setName(threadName);
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns how many requests are in flight. */
    public int requestsInFlight() {
        return inFlight.size();
    }

    /** Returns the age of the oldest undelivered item in nanoseconds; 0 if there is none. */
    public long oldestAgeNanos() {
        long now = nanoClock.getAsLong();
        long age = Math.max(0, queue.oldestAgeNanos(now));
        for (Attempt attempt : inFlight) {
            age = Math.max(age, now - attempt.oldestCreatedNanos);
        }
        return age;
    }

    /**
     * Sends the pending items of all loops at once, and waits for the results until the timeout expires. Undelivered
     * items are then counted as {@link PushDropReason#SHUTDOWN}. Call this after the last item has been added.
     * Idempotent.
     */
    public static void close(List<DeliveryLoop> loops, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        loops.forEach(loop -> loop.beginClose(timeout.toNanos()));
        for (DeliveryLoop loop : loops) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(loop.thread, deadline - System.nanoTime());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            loop.thread.interrupt();
            loop.queue.close();
        }
    }

    private void beginClose(long nanos) {
        deadlineNanos = nanoClock.getAsLong() + nanos - Math.min(ABANDON_NANOS, nanos / 4);
        closing = true;
        queue.wake();
    }

    private void run() {
        try {
            while (true) {
                try {
                    step();
                    if (isFinished()) {
                        return;
                    }
                    Wait nextWait = nextWait();
                    queue.await(nextWait.readyBytes(), nextWait.nanos());
                } catch (RuntimeException | Error unexpected) {
                    limitedLog.error("Unexpected error while sending; the sender continues", unexpected);
                    queue.await(SendQueue.NEVER, TICK_NANOS);
                }
            }
        } catch (InterruptedException e) {
            // The shutdown timeout has expired.
        } finally {
            abandon();
        }
    }

    private boolean isFinished() {
        if (!flushRequested) {
            return false;
        }
        long now = nanoClock.getAsLong();
        long remaining = deadlineNanos - now;
        long untilDue = Math.min(untilRetry(now), queue.untilDue(0, now));
        boolean nothingToSend = hasGivenUp() || Math.max(untilDue, backOff.remainingNanos(now)) >= remaining;
        return remaining <= 0 || (inFlight.isEmpty() && nothingToSend);
    }

    /** Returns whether a backend that is down has also failed its last attempt, so that closing need not wait for it. */
    private boolean hasGivenUp() {
        return failedWhileClosing && exporter.reachability().isDown();
    }

    private void abandon() {
        inFlight.forEach(attempt -> attempt.accept(ExportResult.of(Outcome.CANCELLED, Instrument.CANCELLED, "")));
        applyResults(nanoClock.getAsLong());
        queue.close();
    }

    /** Does everything that is due, and never blocks. Other threads may call this only before {@link #start}. */
    public void step() {
        long now = nanoClock.getAsLong();
        applyResults(now);
        queue.dropOlderThan(TimeUnit.MILLISECONDS.toNanos(settings.batchMaxAgeMs()), now);
        if (closing && !flushRequested) {
            flushRequested = true;
            backOff.skip();
            policy.retryAllNow(now);
        }
        while (!isSaturated() && backOff.remainingNanos(now) == 0 && !isFinished()) {
            BatchDelivery next = nextDelivery(now);
            if (next == null) {
                break;
            }
            send(next, now);
        }
        // This comes last, so that a failure to log cannot prevent sending.
        exporter.reachability().tick();
    }

    /**
     * Returns whether no further request may be sent. The batch limit alone cannot keep the exporter within its share
     * of memory, because an oversized item is still sent.
     */
    private boolean isSaturated() {
        return hasGivenUp()
                || inFlight.size() >= settings.requestsInFlightMax()
                || window.isFull()
                || (!inFlight.isEmpty()
                        && queue.inFlightBytes() >= queue.buffer().inFlightMaxBytes());
    }

    /**
     * Chooses at random between a separate batch and a new one, if both are due. Any fixed order would starve one of them
     * behind a rate limit, which admits the same position in each round of requests.
     */
    private @Nullable BatchDelivery nextDelivery(long now) {
        BatchDelivery next = random.getAsDouble() < 0.5 ? newDelivery(now) : null;
        if (next == null && hasRoomForSeparate()) {
            next = policy.pollSeparate(now);
        }
        // Polling may have returned a separate batch to the queue.
        return next == null ? newDelivery(now) : next;
    }

    /** Separate batches may use half of the requests, so that those that always hang leave room for the others. */
    private boolean hasRoomForSeparate() {
        int separate = 0;
        for (Attempt attempt : inFlight) {
            if (attempt.delivery.separate) {
                separate++;
            }
        }
        return 2 * separate < settings.requestsInFlightMax();
    }

    private long untilRetry(long now) {
        return hasRoomForSeparate() ? policy.untilSeparateDue(now) : Long.MAX_VALUE;
    }

    private @Nullable BatchDelivery newDelivery(long now) {
        long memoryBytes = queue.buffer().inFlightMaxBytes() / settings.requestsInFlightMax();
        BatchLimit limit = new BatchLimit(batchMaxItems, policy.batchBytes(now), memoryBytes);
        Batch batch = new Batch();
        currentBatch = batch;
        if (!queue.takeBatch(batch, limit, lingerNanos(), now)) {
            return null;
        }
        return new BatchDelivery(batch);
    }

    /**
     * Returns the linger time, which grows with the number of requests in flight. Fewer and larger requests are cheaper
     * when the CPU or the backend is slow.
     */
    private long lingerNanos() {
        return flushRequested ? 0 : TimeUnit.MILLISECONDS.toNanos(settings.batchLingerMs()) * (1 + inFlight.size());
    }

    private void send(BatchDelivery delivery, long now) {
        currentBatch = delivery.batch;
        Attempt attempt = new Attempt(delivery, now);
        queue.begin(delivery.batch, now);
        inFlight.add(attempt);
        window.sent(attempt.request);
        backOff.sent(now);
        currentBatch = null;
        try {
            metrics.counter(Instrument.REQUESTS).increment();
            metrics.counter(Instrument.REQUEST_BYTES).add(attempt.request.size());
            exporter.export(delivery.batch, attempt);
        } catch (RuntimeException | Error e) {
            // Without a result the batch would stay in flight forever.
            attempt.accept(ExportResult.unexpected(e));
            limitedLog.error("A request could not be created and will be retried", e);
        }
    }

    /** The arguments of {@link SendQueue#await}. */
    record Wait(long readyBytes, long nanos) {}

    /** Returns what the thread waits for after a step. */
    Wait nextWait() {
        long now = nanoClock.getAsLong();
        long wait = closing ? Math.min(TICK_NANOS, Math.max(0, deadlineNanos - now)) : TICK_NANOS;
        if (isSaturated()) {
            return new Wait(SendQueue.NEVER, wait);
        }
        if (backOff.remainingNanos(now) > 0) {
            return new Wait(SendQueue.NEVER, Math.min(wait, backOff.remainingNanos(now)));
        }
        wait = Math.min(wait, untilRetry(now));
        long due = queue.untilDue(lingerNanos(), now);
        return new Wait(due == Long.MAX_VALUE ? 0 : policy.batchBytes(now), Math.min(wait, due));
    }

    private void applyResults(long now) {
        if (currentBatch != null && currentBatch.isTaken()) {
            queue.done(currentBatch, PushDropReason.INTERNAL_ERROR, now);
        }
        currentBatch = null;
        for (Attempt attempt : inFlight) {
            ExportResult result = attempt.result.get();
            if (result != null) {
                inFlight.remove(attempt);
                window.ended(attempt.request);
                currentBatch = attempt.delivery.batch;
                measure(attempt, result, now);
                failedWhileClosing |= flushRequested && BACKEND_FAILURES.contains(result.outcome());
                policy.apply(attempt.delivery, result, now);
                currentBatch = null;
            }
        }
    }

    private void measure(Attempt attempt, ExportResult result, long now) {
        if (result.outcome() == Outcome.ACCEPTED) {
            window.accepted(attempt.request, now);
            metrics.requestTime().record(now - attempt.startNanos);
        } else if (result.outcome() != Outcome.CANCELLED) {
            window.failed(attempt.request, now);
            metrics.requestErrors().of(result.errorType()).record(now - attempt.startNanos);
            metrics.attemptFailed(result.errorType());
            attempt.delivery.batch.failed(result.errorType());
        }
    }
}
