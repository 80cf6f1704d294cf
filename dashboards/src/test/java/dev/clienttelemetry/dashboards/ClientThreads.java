/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** Repeats client actions, each on its own thread, and records the first failure. */
final class ClientThreads implements AutoCloseable {
    private static final int END_SECONDS = 10;

    private final List<ScheduledExecutorService> threads = new ArrayList<>();
    private final AtomicReference<Exception> failure = new AtomicReference<>();

    /** Repeats an action until this object is closed, with a pause after each run. */
    void repeat(int pauseMillis, Callable<?> action) {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        threads.add(thread);
        thread.scheduleWithFixedDelay(() -> run(action), 0, pauseMillis, TimeUnit.MILLISECONDS);
    }

    private void run(Callable<?> action) {
        try {
            action.call();
        } catch (Exception e) {
            failure.compareAndSet(null, e);
        }
    }

    /** Stops all actions, and throws the first failure if there was one. */
    @Override
    public void close() {
        threads.forEach(ScheduledExecutorService::shutdown);
        try {
            for (ScheduledExecutorService thread : threads) {
                thread.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (failure.get() != null) {
            throw new IllegalStateException(failure.get());
        }
    }
}
