/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import dev.clienttelemetry.core.message.RateLimitedLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the pipeline's periodic tasks on one thread. A task that fails runs again in its next period. Thread-safe. */
final class Timer {
    private static final Logger LOG = LoggerFactory.getLogger(Timer.class);

    private final LongSupplier nanoClock;
    private final RateLimitedLog limitedLog;
    private final List<Task> tasks = new CopyOnWriteArrayList<>();
    private final Thread thread = new Thread(this::runUntilClosed, "client-telemetry-timer");
    private volatile @Nullable Runnable lastTask;

    private static final class Task {
        final Runnable action;
        final LongSupplier delayNanos;
        long dueNanos;

        Task(Runnable action, LongSupplier delayNanos) {
            this.action = action;
            this.delayNanos = delayNanos;
        }
    }

    Timer(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.limitedLog = new RateLimitedLog(LOG, nanoClock);
        thread.setDaemon(true);
    }

    /**
     * Adds a task, before the timer is started. The period is measured from the end of each run, so that a slow task
     * cannot starve the others.
     */
    void every(Duration period, Runnable task) {
        add(new Task(task, period::toNanos));
    }

    /**
     * Adds a task that runs whenever a wall clock reaches a multiple of the period, before the timer is started. The delay
     * after each run is between 0.5 and 1.5 periods of the monotonic clock, so a step of the wall clock can neither repeat
     * nor suspend the task.
     */
    void aligned(Duration period, LongSupplier wallMillis, Runnable task) {
        long periodMs = period.toMillis();
        add(new Task(task, () -> {
            long delayMs = periodMs - Math.floorMod(wallMillis.getAsLong(), periodMs);
            return TimeUnit.MILLISECONDS.toNanos(delayMs < periodMs / 2 ? delayMs + periodMs : delayMs);
        }));
    }

    private void add(Task task) {
        schedule(task);
        tasks.add(task);
    }

    private void schedule(Task task) {
        task.dueNanos = task.delayNanos.getAsLong() + nanoClock.getAsLong();
    }

    void start() {
        thread.start();
    }

    /** Cancels the periodic tasks, runs a final task if the timer was started, and waits until the timeout expires. */
    void close(Runnable last, Duration timeout) {
        lastTask = last;
        LockSupport.unpark(thread);
        try {
            TimeUnit.NANOSECONDS.timedJoin(thread, timeout.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        thread.interrupt();
    }

    private void runUntilClosed() {
        while (!Thread.currentThread().isInterrupted()) {
            long waitNanos = runDueTasks();
            Runnable last = lastTask;
            if (last != null) {
                run(last);
                return;
            }
            LockSupport.parkNanos(this, waitNanos);
        }
    }

    /** Runs the tasks that are due on the calling thread, and returns the nanoseconds until the next one is due. */
    long runDueTasks() {
        for (Task task : tasks) {
            if (lastTask == null && nanoClock.getAsLong() - task.dueNanos >= 0) {
                run(task.action);
                schedule(task);
            }
        }
        long now = nanoClock.getAsLong();
        long waitNanos = Long.MAX_VALUE;
        for (Task task : tasks) {
            waitNanos = Math.min(waitNanos, task.dueNanos - now);
        }
        return waitNanos;
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable unexpected) {
            limitedLog.error("A periodic task failed and runs again in its next period", unexpected);
        }
    }
}
