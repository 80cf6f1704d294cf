/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import dev.clienttelemetry.core.message.RateLimitedLog;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the pipeline's periodic tasks on one thread. A task that fails runs again in its next period. Thread-safe. */
final class Timer {
    private static final Logger LOG = LoggerFactory.getLogger(Timer.class);

    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG, System::nanoTime);
    private final ScheduledExecutorService executor = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "client-telemetry-timer");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * Schedules a task. The period is measured from the end of each run, so that a slow task cannot starve the others.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The task logs its failures.
    void every(Duration period, Runnable task) {
        executor.scheduleWithFixedDelay(() -> run(task), period.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Cancels the periodic tasks, runs a final task, and waits for it until the timeout expires. */
    void close(Runnable last, Duration timeout) {
        executor.execute(() -> run(last));
        executor.shutdown();
        try {
            executor.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        executor.shutdownNow();
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable unexpected) {
            limitedLog.error("A periodic task failed and runs again in its next period", unexpected);
        }
    }
}
