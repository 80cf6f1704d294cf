/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.convert.ConvertedPush;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.export.queue.Intake;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.export.queue.SendQueues;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.InstanceEnd;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that converts the pushes of its client instances: it owns their cumulative state, which therefore needs no
 * lock, and drops the state of those that ended. Whatever happens with a push, the next one is converted.
 */
final class ConversionWorker implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ConversionWorker.class);
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1);
    /**
     * How long the worker sleeps if there is no push. Waking it would cost a request thread more than copying a large
     * push.
     */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final String CONVERSION_FAILED =
            "A push could not be converted and is dropped; the series of its client start anew";

    private final Intake intake;
    private final SendQueues queues;
    private final int number;
    private final Conversion conversion;
    private final FirstPush firstPush;
    private final Runnable everySecond;

    private final LongSupplier nanoClock;
    private final LongSupplier epochMillis;
    private final RateLimitedLog limitedLog;
    private final Queue<ClientInstance> endedInstances = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private volatile boolean finishing;
    private long nextTickNanos;

    /**
     * Creates a worker that does not run yet.
     *
     * @param number which of the intake's workers this is, from 0
     * @param everySecond called on this thread about once a second
     */
    ConversionWorker(
            int number,
            Intake intake,
            SendQueues queues,
            Conversion conversion,
            FirstPush firstPush,
            Runnable everySecond,
            LongSupplier nanoClock,
            LongSupplier epochMillis) {
        this.intake = intake;
        this.queues = queues;
        this.number = number;
        this.conversion = conversion;
        this.firstPush = firstPush;
        this.everySecond = everySecond;

        this.nanoClock = nanoClock;
        this.epochMillis = epochMillis;
        this.limitedLog = new RateLimitedLog(LOG, nanoClock);
        this.thread = new Thread(this, "client-telemetry-worker-" + (number + 1));
        thread.setDaemon(true);
    }

    void start() {
        nextTickNanos = nanoClock.getAsLong() + TICK_NANOS;
        thread.start();
    }

    /** Drops the state of an instance that ended without a terminating push, within about a second. Never blocks. */
    void ended(ClientInstance instance) {
        endedInstances.add(instance);
    }

    /**
     * Converts the pushes in the intake, then stops; stops anyway when the time is up. To be called when no push is
     * offered to the intake any more.
     *
     * @return whether everything was converted
     */
    boolean finish(Duration timeout) {
        finishing = true;
        try {
            thread.join(Math.max(1, timeout.toMillis()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        boolean finished = !thread.isAlive();
        thread.interrupt();
        return finished;
    }

    /** The first half of {@link #finish}: does not wait. */
    void beginToFinish() {
        finishing = true;
    }

    @Override
    public void run() {
        while (!Thread.interrupted()) {
            try {
                // In this order: a push that was offered before finish() is found after it.
                boolean last = finishing;
                ReceivedPush push = intake.take(number);
                if (push != null) {
                    convert(push);
                } else if (last) {
                    return;
                } else {
                    LockSupport.parkNanos(this, IDLE_NANOS);
                }
                if (nanoClock.getAsLong() - nextTickNanos >= 0) {
                    tick();
                }
            } catch (Throwable unexpected) {
                limitedLog.error(CONVERSION_FAILED, unexpected);
            }
        }
    }

    private void convert(ReceivedPush push) {
        OutgoingPush result = null;
        boolean converted = false;
        try {
            ConvertedPush left = conversion.convert(push);

            if (left == ConvertedPush.ADDED_UP) {
                firstPush.received(push);
            } else if (left.points() > 0) {
                firstPush.received(push);
                result = outgoing(push, left);
            }
            converted = true;
        } catch (Throwable unexpected) {
            limitedLog.error(CONVERSION_FAILED, unexpected);
            // The state may be half-way between two pushes: a wrong total would be worse than a new start.
            conversion.forget(push.instance());
        } finally {
            if (converted) {
                intake.converted(push, result, nanoClock.getAsLong());
            } else {
                intake.failed(push);
            }
        }
        if (push.terminating()) {
            conversion.forget(push.instance());
            if (result == null) {
                sendEnd(push.instance());
            }
        }
    }

    private OutgoingPush outgoing(ReceivedPush push, ConvertedPush converted) {
        long age = TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - push.receivedNanos());
        return new OutgoingPush(
                push.instance(),
                push.client(),
                converted.bytes(),
                converted.points(),
                push.receivedNanos(),
                push.instance().nextEpochMillis(epochMillis.getAsLong() - age),
                (int) TimeUnit.NANOSECONDS.toMillis(push.instance().pushIntervalNanos()),
                push.terminating(),
                null);
    }

    private void sendEnd(ClientInstance instance) {
        long now = nanoClock.getAsLong();
        InstanceEnd reason = instance.terminated() ? InstanceEnd.TERMINATED : InstanceEnd.EXPIRED;
        long epoch = instance.nextEpochMillis(epochMillis.getAsLong());
        queues.ended(OutgoingPush.endOf(instance, reason, now, epoch), now);
    }

    private void tick() {
        nextTickNanos = nanoClock.getAsLong() + TICK_NANOS;
        try {
            everySecond.run();
            for (ClientInstance ended = endedInstances.poll(); ended != null; ended = endedInstances.poll()) {
                conversion.forget(ended);
                sendEnd(ended);
            }
        } catch (Throwable unexpected) {
            limitedLog.error("The state of ended client instances could not be dropped", unexpected);
        }
    }
}
