/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.core.message.RateLimitedLog;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends an interval of the application metrics once per interval, and sends its values. Also ends intervals if there is no exporter:
 * scrapes show the values of the last one. Thread-safe.
 */
public final class ApplicationSender {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationSender.class);
    private static final long EXPORT_TIMEOUT_SECONDS = 30;
    /**
     * Keeps a request below the 4 MiB that a gRPC server accepts by default: a point takes 100 to 300 bytes, and 1,200 if a client
     * makes names and attributes as long as they may be.
     */
    private static final int MAX_POINTS = 2000;

    private final ApplicationMetrics applications;
    private final List<MetricExporter> exporters;
    private final Duration interval;
    private final LongSupplier nanoClock;
    private final ScheduledThreadPoolExecutor thread;
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG, System::nanoTime);
    private long beganNanos;
    private boolean failed;

    /**
     * Creates a sender that does not run yet.
     *
     * @param applications what to send
     * @param exporters send; shut down by {@link #close}
     * @param interval the length of an interval
     * @param nanoClock a monotonic clock in nanoseconds
     */
    public ApplicationSender(
            ApplicationMetrics applications,
            List<MetricExporter> exporters,
            Duration interval,
            LongSupplier nanoClock) {
        this.applications = applications;
        this.exporters = List.copyOf(exporters);
        this.interval = interval;
        this.nanoClock = nanoClock;
        this.thread = new ScheduledThreadPoolExecutor(1, task -> {
            Thread created = new Thread(task, "client-telemetry-applications");
            created.setDaemon(true);
            return created;
        });
    }

    /** Starts: the first interval ends when it has passed. */
    public void start() {
        thread.scheduleAtFixedRate(this::endInterval, interval.toNanos(), interval.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Sends the last values and stops, whatever happens when the time is up. To be called once. */
    public void close(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        thread.execute(() -> {
            if (!endInterval()) {
                // A series was shown at zero for the first time.
                endInterval();
            }
        });
        thread.shutdown();
        try {
            if (!thread.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            thread.shutdownNow();
            Thread.currentThread().interrupt();
        }
        for (MetricExporter exporter : exporters) {
            exporter.shutdown().join(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        }
    }

    private boolean endInterval() {
        try {
            boolean complete = applications.advance();
            if (!exporters.isEmpty()) {
                beganNanos = nanoClock.getAsLong();
                failed = false;
                applications.collect(MAX_POINTS, this::send);
            }
            return complete;
        } catch (Throwable unexpected) {
            // A periodic task that throws is not run again, out of memory or not.
            limitedLog.error("Application metrics could not be sent this time", unexpected);
            return true;
        }
    }

    private boolean send(Collection<MetricData> metrics) {
        if (failed && nanoClock.getAsLong() - beganNanos >= interval.toNanos() / 2) {
            // The backend does not answer in time. Waiting for it would delay the next interval, and with it what
            // scrapes show.
            return false;
        }
        boolean arrived = true;
        for (MetricExporter exporter : exporters) {
            // Whether the backend took it, the exporter's connection logs.
            arrived &= exporter.export(metrics)
                    .join(EXPORT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .isSuccess();
        }
        failed |= !arrived;
        return arrived;
    }
}
