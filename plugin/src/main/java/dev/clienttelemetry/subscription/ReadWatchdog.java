/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.subscription.InvalidSourceException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports a read of a {@link SubscriptionSource} that hangs, which the blocked thread cannot do itself. One thread at a
 * time reads through {@link #watch}, and a timer calls {@link #check}. No lock is held during a read.
 *
 * <p>The read is not retried on another thread, because each attempt could leave one more thread blocked.
 */
public final class ReadWatchdog {
    /** How often a timer should call {@link #check}. */
    public static final Duration CHECK_PERIOD = Duration.ofSeconds(1);

    private static final Duration MAX_READ_TIME = Duration.ofSeconds(30);

    private final String path;
    private final LongSupplier nanoClock;

    /** The thread that is reading, or null between reads. */
    @GuardedBy("this")
    private @Nullable Thread readingThread;

    @GuardedBy("this")
    private long startNanos;

    /** One of the methods that read a source. */
    @FunctionalInterface
    public interface Read<T> {
        T run() throws InvalidSourceException;
    }

    /**
     * Creates a watchdog.
     *
     * @param path the source's path, for the report
     * @param nanoClock a monotonic clock in nanoseconds
     */
    public ReadWatchdog(String path, LongSupplier nanoClock) {
        this.path = path;
        this.nanoClock = nanoClock;
    }

    /** Runs a read on the calling thread, and returns its result. */
    public <T> T watch(Read<T> read) throws InvalidSourceException {
        begin();
        try {
            return read.run();
        } finally {
            end();
        }
    }

    private synchronized void begin() {
        readingThread = Thread.currentThread();
        startNanos = nanoClock.getAsLong();
    }

    private synchronized void end() {
        readingThread = null;
    }

    /**
     * Reports the current read if it has lasted for 30 seconds or more.
     *
     * @param report receives the same text for as long as the read hangs. It finishes before {@link #watch} returns, so a
     *     late report cannot overwrite the result of the read
     */
    public synchronized void check(Consumer<String> report) {
        if (readingThread != null && nanoClock.getAsLong() - startNanos >= MAX_READ_TIME.toNanos()) {
            report.accept("Reading " + path + " has not finished within " + MAX_READ_TIME.toSeconds()
                    + " s. Check the file system, or the service that the provider calls. A thread dump shows what the thread "
                    + readingThread.getName() + " is waiting for.");
        }
    }
}
