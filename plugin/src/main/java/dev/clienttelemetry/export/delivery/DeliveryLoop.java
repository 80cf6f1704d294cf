/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.export.Answer;
import dev.clienttelemetry.export.BackOff;
import dev.clienttelemetry.export.DeliverySettings;
import dev.clienttelemetry.export.Destination;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.BatchLimit;
import dev.clienttelemetry.export.queue.SendQueue;
import dev.clienttelemetry.export.queue.SendQueues;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the pushes of one send queue to its destination: fills batches, sends several at a time and each client
 * instance's pushes in order, and retries until a push is too old. Thread-safe.
 *
 * <p>One thread makes all decisions; other threads only hand it the answers.
 */
public final class DeliveryLoop {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryLoop.class);
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long BUSY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The part of the time for {@link #close} that is kept for cancelling requests in flight. */
    private static final long CANCEL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private final DeliverySettings settings;
    private final SendQueue queue;
    private final Destination destination;
    private final ExporterMetrics metrics;
    private final LongSupplier nanoClock;
    private final RateLimitedLog limitedLog;
    private final DropLog dropLog;
    private final long batchMemoryBytes;
    private final BatchBound bound;
    private final Deliveries deliveries;
    private final AnswerPolicy policy;
    private final Thread thread;
    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();

    private final List<Attempt> inFlight = new ArrayList<>();
    /** A summary of {@link #inFlight} for other threads. */
    private volatile InFlight summary = InFlight.NONE;

    private volatile boolean closing;
    private volatile long deadlineNanos;
    private boolean flushRequested;

    /**
     * One request with a batch. The first answer counts: another one would end the batch, or a later attempt, a second
     * time.
     */
    private static final class Attempt implements Consumer<Answer> {
        private final Delivery delivery;
        private final SendQueue queue;
        private final AtomicReference<Answer> answer = new AtomicReference<>();

        Attempt(Delivery delivery, SendQueue queue) {
            this.delivery = delivery;
            this.queue = queue;
        }

        @Override
        public void accept(Answer given) {
            if (answer.compareAndSet(null, given)) {
                queue.wake();
            }
        }
    }

    private record InFlight(int requests, long oldestReceivedNanos) {
        static final InFlight NONE = new InFlight(0, 0);

        static InFlight of(List<Attempt> attempts) {
            Batch oldest = null;
            for (Attempt attempt : attempts) {
                Batch batch = attempt.delivery.batch;
                if (oldest == null || batch.oldestReceivedNanos() - oldest.oldestReceivedNanos() < 0) {
                    oldest = batch;
                }
            }
            return oldest == null ? NONE : new InFlight(attempts.size(), oldest.oldestReceivedNanos());
        }
    }

    /**
     * Creates a loop. Its thread begins with {@link #start}.
     *
     * @param configured the settings from the configuration, which the destination may change
     * @param queues all queues, for the exporter's share of the memory
     * @param queue the pushes to send
     * @param destination receives them; the caller closes it after this loop
     * @param nanoClock the monotonic clock of the pushes, such as {@code System::nanoTime}
     */
    public DeliveryLoop(
            DeliverySettings configured,
            SendQueues queues,
            SendQueue queue,
            Destination destination,
            LongSupplier nanoClock) {
        this(
                destination.settings(configured),
                queues,
                queue,
                destination,
                nanoClock,
                new BackOff(destination.retryPolicy(), () -> ThreadLocalRandom.current()
                        .nextDouble()),
                LOG);
    }

    DeliveryLoop(
            DeliverySettings settings,
            SendQueues queues,
            SendQueue queue,
            Destination destination,
            LongSupplier nanoClock,
            BackOff backOff,
            Logger log) {
        this.settings = settings;
        this.queue = queue;
        this.destination = destination;
        this.metrics = queue.metrics();
        this.nanoClock = nanoClock;
        this.limitedLog = new RateLimitedLog(log, nanoClock);
        this.dropLog = new DropLog(
                PushDropReason.BUFFER_FULL,
                "exporter " + destination.name() + " is slower than the clients, and the memory of"
                        + " client.telemetry.buffer.max.bytes is full. The oldest pushes are dropped first",
                metrics.pushesDropped(),
                nanoClock,
                log);
        this.batchMemoryBytes = Math.max(1, queues.inFlightMaxBytes() / settings.requestsInFlightMax());
        this.bound = new BatchBound(settings.batchMaxBytes());
        this.deliveries = new Deliveries(queue);
        this.policy = new AnswerPolicy(
                settings, destination, queue, deliveries, backOff, bound, limitedLog, nanoClock.getAsLong());
        this.thread = new Thread(this::run, "client-telemetry-sender-" + destination.name());
        this.thread.setDaemon(true);
    }

    /**
     * Starts the thread.
     *
     * @throws IllegalStateException if it was started before
     */
    public void start() {
        if (!started.compareAndSet(false, true)) {
            throw new IllegalStateException("started already");
        }
        thread.start();
    }

    /** Returns the destination of the pushes. */
    public Destination destination() {
        return destination;
    }

    /** Returns how many converted pushes are neither delivered nor dropped. */
    public int pushes() {
        return queue.pushes();
    }

    /** Returns how many data points were in a request and are neither delivered nor dropped. */
    public long pointsInFlight() {
        return queue.pointsInFlight();
    }

    /** Returns how many requests are in flight. */
    public int requestsInFlight() {
        return summary.requests();
    }

    /** Returns the age of the oldest converted push that is not delivered, in nanoseconds; 0 if there is none. */
    public long oldestPushAgeNanos() {
        InFlight current = summary;
        long now = nanoClock.getAsLong();
        long age = current.requests() == 0 ? 0 : now - current.oldestReceivedNanos();
        return Math.max(0, Math.max(age, queue.oldestAgeNanos(now)));
    }

    /**
     * Closes several loops at the same time, each as {@link #close}.
     *
     * @param loops the loops
     * @param timeout how long this may take
     */
    public static void closeAll(List<DeliveryLoop> loops, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        loops.forEach(loop -> loop.beginClose(timeout));
        loops.forEach(loop -> loop.endClose(Math.max(0, deadline - System.nanoTime())));
    }

    /**
     * Sends the pending pushes at once, waits for the answers, then stops in any case when the time is up. To be called
     * after the last push was added. Pushes that are not delivered by then are counted as
     * {@link PushDropReason#SHUTDOWN}. Does not wait if {@link #start} was never called. Repeatable.
     *
     * @param timeout how long this may take
     */
    public void close(Duration timeout) {
        closeAll(List.of(this), timeout);
    }

    private void beginClose(Duration timeout) {
        if (closed.compareAndSet(false, true)) {
            long nanos = timeout.toNanos();
            deadlineNanos = nanoClock.getAsLong() + nanos - Math.min(CANCEL_NANOS, nanos / 4);
            closing = true;
            if (started.get()) {
                queue.wake();
            } else {
                queue.close();
                destination.cancel();
            }
        }
    }

    private void endClose(long nanos) {
        if (thread.isAlive()) {
            try {
                thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            thread.interrupt();
        }
    }

    private void run() {
        try {
            while (true) {
                try {
                    if (isFinished()) {
                        return;
                    }
                    step();
                    // The step may have taken the last answer; no other event would wake this thread.
                    if (isFinished()) {
                        return;
                    }
                    Pause pause = pause();
                    queue.await(pause.readyBytes(), pause.nanos());
                } catch (RuntimeException | Error unexpected) {
                    // Without this thread all sending would stop.
                    limitedLog.error("Sending failed unexpectedly and continues", unexpected);
                    queue.await(Long.MAX_VALUE, BUSY_NANOS);
                }
            }
        } catch (InterruptedException e) {
            // The time for closing is up.
        } finally {
            giveUp();
        }
    }

    /** Returns whether the loop is closed and has nothing more to do, or no more time. */
    private boolean isFinished() {
        if (!closing) {
            return false;
        }
        if (nanoClock.getAsLong() - deadlineNanos >= 0) {
            return true;
        }
        return inFlight.isEmpty() && (queue.waiting() == 0 || policy.silentUntilNanos() - deadlineNanos >= 0);
    }

    private void giveUp() {
        queue.close();
        try {
            destination.cancel();
            takeAnswers();
        } finally {
            deliveries.abandon(PushDropReason.SHUTDOWN, nanoClock);
            while (!inFlight.isEmpty()) {
                deliveries.answered(inFlight.remove(inFlight.size() - 1).delivery);
                deliveries.abandon(PushDropReason.SHUTDOWN, nanoClock);
            }
            summary = InFlight.NONE;
            queue.close();
        }
    }

    /** Does all that can be done now. */
    void step() {
        deliveries.abandon(PushDropReason.INTERNAL_ERROR, nanoClock);
        takeAnswers();
        long now = nanoClock.getAsLong();
        queue.dropOlderThan(TimeUnit.MILLISECONDS.toNanos(settings.batchMaxAgeMs()), now);
        if (closing && !flushRequested) {
            flushRequested = true;
            deliveries.retryAllNow(now);
        }
        while (inFlight.size() < settings.requestsInFlightMax() && policy.silentUntilNanos() - now <= 0) {
            boolean taken =
                    deliveries.takeDue(now) || triesNewBatches() && deliveries.takeNew(limit(now), lingerNanos(), now);
            if (!taken) {
                break;
            }
            sendCurrent();
        }
        // Last, because sending must not depend on whether a line can be logged.
        destination.reachability().tick();
        dropLog.tick();
    }

    /**
     * Bounds the batches that are tried while the endpoint accepts none; one more than may be in flight keeps a way
     * open.
     */
    private boolean triesNewBatches() {
        return deliveries.retries() <= settings.requestsInFlightMax();
    }

    private BatchLimit limit(long now) {
        return new BatchLimit(settings.batchMaxPushes(), bound.bytes(now), batchMemoryBytes);
    }

    /** Grows with the requests in flight: when the CPU or the backend is slow, fewer and larger requests cost less. */
    private long lingerNanos() {
        return closing ? 0 : TimeUnit.MILLISECONDS.toNanos(settings.batchLingerMs()) * (1 + inFlight.size());
    }

    private void sendCurrent() {
        Delivery delivery = deliveries.current();
        Attempt attempt = new Attempt(delivery, queue);
        long now = nanoClock.getAsLong();
        policy.begin(delivery, now);
        queue.begin(delivery.batch, now);
        inFlight.add(attempt);
        deliveries.sent();
        try {
            summary = InFlight.of(inFlight);
            metrics.counter(Instrument.REQUESTS).increment();
            metrics.counter(Instrument.REQUEST_BYTES).add(delivery.batch.size());
            destination.send(delivery.batch, attempt);
        } catch (RuntimeException | Error e) {
            // Without an answer the batch would stay in flight forever.
            attempt.accept(Answer.unexpected(e));
            limitedLog.error("A request could not be made and is retried", e);
        }
    }

    /**
     * Returns how long the thread may sleep unless another thread wakes it.
     *
     * @param readyBytes how much that is ready to be sent ends the pause; {@code Long.MAX_VALUE} if no batch could be
     *     sent
     * @param nanos the longest pause
     */
    record Pause(long readyBytes, long nanos) {}

    /** Returns the pause after a step that has done all that could be done. */
    Pause pause() {
        long now = nanoClock.getAsLong();
        long wait = queue.pushes() == 0 ? IDLE_NANOS : BUSY_NANOS;
        long readyBytes = Long.MAX_VALUE;
        if (inFlight.size() < settings.requestsInFlightMax()) {
            if (policy.silentUntilNanos() - now > 0) {
                wait = Math.min(wait, policy.silentUntilNanos() - now);
            } else {
                wait = Math.min(wait, deliveries.untilDue(now));
                if (triesNewBatches()) {
                    long due = queue.untilDue(lingerNanos(), now);
                    readyBytes = due == Long.MAX_VALUE ? 1 : bound.bytes(now);
                    wait = Math.min(wait, due);
                }
            }
        }
        if (closing) {
            wait = Math.min(wait, Math.max(0, deadlineNanos - now));
        }
        return new Pause(readyBytes, wait);
    }

    private void takeAnswers() {
        // First those that show whether other requests succeeded.
        takeAnswers(true);
        takeAnswers(false);
    }

    private void takeAnswers(boolean onlyAccepted) {
        for (int i = 0; i < inFlight.size(); ) {
            Attempt attempt = inFlight.get(i);
            Answer answer = attempt.answer.get();
            if (answer == null || onlyAccepted && answer.outcome() != Answer.Outcome.ACCEPTED) {
                i++;
                continue;
            }
            deliveries.answered(attempt.delivery);
            inFlight.remove(i);
            summary = InFlight.of(inFlight);
            policy.answered(answer, inFlight.size(), nanoClock.getAsLong());
        }
    }
}
