/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.prometheus;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Bounds the number and the duration of scrapes. The HTTP server closes the connection of a rejected request. */
final class ScrapeThreads extends ThreadPoolExecutor {
    static final int MAX_ACTIVE = 8;
    static final int MAX_WAITING = 32;
    static final Duration MAX_DURATION = Duration.ofSeconds(60);

    /** Half of Prometheus' default timeout, so that a waiting scrape can still succeed. */
    static final Duration MAX_DURATION_IF_OTHERS_WAIT = Duration.ofSeconds(5);

    private final LongSupplier nanoClock;

    /** The active threads, oldest request first. */
    @GuardedBy("this")
    private final Map<Thread, Long> startNanos = new LinkedHashMap<>();

    ScrapeThreads(LongSupplier nanoClock) {
        super(MAX_ACTIVE, MAX_ACTIVE, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), task -> {
            Thread thread = new Thread(task, "client-telemetry-scrape");
            thread.setDaemon(true);
            return thread;
        });
        this.nanoClock = nanoClock;
        allowCoreThreadTimeOut(true);
    }

    /** Aborts the requests that have exceeded their time limit, and returns whether there were any. */
    synchronized boolean abortSlow() {
        int waiting = startNanos.size() == MAX_ACTIVE ? getQueue().size() : 0;
        int aborted = 0;
        for (Map.Entry<Thread, Long> active : startNanos.entrySet()) {
            Duration limit = aborted < waiting ? MAX_DURATION_IF_OTHERS_WAIT : MAX_DURATION;
            if (nanoClock.getAsLong() - active.getValue() >= limit.toNanos()) {
                // An interrupt closes the channel that the thread reads or writes.
                active.getKey().interrupt();
                aborted++;
            }
        }
        return aborted > 0;
    }

    @Override
    protected synchronized void beforeExecute(Thread thread, Runnable request) {
        startNanos.put(thread, nanoClock.getAsLong());
    }

    @Override
    protected synchronized void afterExecute(Runnable request, @Nullable Throwable failure) {
        startNanos.remove(Thread.currentThread());
    }
}
