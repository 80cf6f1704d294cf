/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.SendQueue;
import dev.clienttelemetry.metrics.Distribution;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import io.opentelemetry.sdk.common.export.RetryPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies the result of a request: it completes the batch, schedules a retry, or splits the batch to find the item that
 * the backend rejects. It also holds the batches that are waiting for a retry. Not thread-safe.
 */
final class ResultPolicy {
    /**
     * How long a source is sent in separate requests. This covers six pushes at the default push interval, which is
     * enough to see that the client's pushes are accepted again.
     */
    private static final long ISOLATION_NANOS = TimeUnit.MINUTES.toNanos(30);

    /**
     * The back-off schedule. Its maximum number of attempts is ignored, because a batch is retried until it is too old.
     */
    private static final RetryPolicy BACK_OFF = RetryPolicy.getDefault();

    private static final double JITTER = 0.2;
    private static final Comparator<BatchDelivery> BY_DUE_TIME = (a, b) -> Long.signum(a.dueNanos - b.dueNanos);

    private final DeliverySettings settings;
    private final Exporter exporter;
    private final SendQueue queue;
    private final ExporterMetrics metrics;
    private final BatchBound bound;
    private final DoubleSupplier random;
    private final RateLimitedLog log;

    /**
     * The pending retries, sorted by due time. The list stays short, because few new batches are started while it is
     * long.
     */
    private final List<BatchDelivery> retries = new ArrayList<>();

    /**
     * Single items that time out while other requests succeed. They are kept apart so that they do not delay new
     * batches.
     */
    private final Queue<BatchDelivery> postponed = new PriorityQueue<>(BY_DUE_TIME);

    private long accepted;
    private long throttledUntilNanos;

    ResultPolicy(
            DeliverySettings settings,
            Exporter exporter,
            SendQueue queue,
            BatchBound bound,
            DoubleSupplier random,
            RateLimitedLog log,
            long now) {
        this.settings = settings;
        this.exporter = exporter;
        this.queue = queue;
        this.metrics = queue.metrics();
        this.bound = bound;
        this.random = random;
        this.log = log;
        this.throttledUntilNanos = now;
    }

    /** Returns the time until which the endpoint has asked the plugin to wait. */
    long throttledUntilNanos() {
        return throttledUntilNanos;
    }

    /** Returns false while many batches wait for a retry, so that an endpoint that is down sees few attempts. */
    boolean allowsNewBatches() {
        return retries.size() <= settings.requestsInFlightMax();
    }

    /** Removes the delivery that has been due longest. */
    @Nullable
    BatchDelivery pollDue(long now) {
        while (untilDue(now) == 0) {
            BatchDelivery due =
                    !retries.isEmpty() && retries.get(0).dueNanos - now <= 0 ? retries.remove(0) : postponed.remove();
            if (queue.unpark(due.batch)) {
                return due;
            }
        }
        return null;
    }

    /** Returns the nanoseconds until the next retry; {@code Long.MAX_VALUE} if there is none. */
    long untilDue(long now) {
        long untilRetry = retries.isEmpty() ? Long.MAX_VALUE : retries.get(0).dueNanos - now;
        long untilPostponed = postponed.isEmpty() ? Long.MAX_VALUE : postponed.element().dueNanos - now;
        return Math.max(0, Math.min(untilRetry, untilPostponed));
    }

    void retryAllNow(long now) {
        retries.forEach(delivery -> delivery.dueNanos = now);
        postponed.forEach(delivery -> delivery.dueNanos = now);
    }

    void begin(BatchDelivery delivery, long now) {
        delivery.acceptedAtStart = accepted;
        queue.begin(delivery.batch, now);
    }

    /**
     * Handles a delivery whose request has completed. It logs only after the batch has been handed on, so that a
     * logging failure cannot lose the batch.
     *
     * @param inFlight how many other requests are in flight
     */
    void apply(BatchDelivery delivery, ExportResult result, int inFlight, long now) {
        Batch batch = delivery.batch;
        delivery.reconnected = result.outcome() == Outcome.STALE_CONNECTION && !delivery.reconnected;
        switch (result.outcome()) {
            case ACCEPTED -> accepted(batch, result, now);
            case RETRY, STALE_CONNECTION -> retry(delivery, result, now);
            case TIMEOUT, OVER_LIMIT -> timedOut(delivery, result, inFlight, now);
            case CONTENT_REJECTED -> rejected(batch, result, now);
            case TOO_LARGE -> tooLarge(batch, result, now);
            case RECORD_TOO_LARGE -> dropTooLarge(batch, PushDropReason.RECORD_TOO_LARGE, result.detail(), now);
            case ENDPOINT_REJECTS -> {
                queue.done(batch, PushDropReason.REFUSED_BY_BACKEND, now);
                log.warn(
                        "endpoint",
                        () -> "Dropped a batch of " + batch.size() + " bytes, because the "
                                + exporter.descriptor().name() + " endpoint rejects every request: " + result.detail());
            }
            case CANCELLED -> queue.done(batch, PushDropReason.SHUTDOWN, now);
        }
    }

    private void accepted(Batch batch, ExportResult result, long now) {
        accepted++;
        long points = batch.points();
        long rejected = Math.min(result.rejectedPoints(), points);
        metrics.counter(Instrument.POINTS_SENT).add(points - rejected);
        metrics.counter(Instrument.POINTS_REJECTED).add(rejected);
        Distribution durations =
                result.rejectedPoints() > 0 ? metrics.deliveryErrors().of(Instrument.REJECTED) : metrics.deliveryTime();
        durations.record(now - batch.firstAttemptNanos());
        queue.done(batch, null, now);
        if (result.rejectedPoints() > 0) {
            String part = points == 0
                    ? result.rejectedPoints() + " data points of "
                            + batch.first().describe()
                    : rejected + " of " + points + " data points of a request";
            log.warn(
                    "partial",
                    () -> "The backend rejected " + part + ": "
                            + (result.detail().isEmpty() ? "no reason given" : result.detail()));
        } else if (!result.detail().isEmpty()) {
            log.warn("warning", () -> "The backend accepted a request with a warning: " + result.detail());
        }
    }

    private void retry(BatchDelivery delivery, ExportResult result, long now) {
        if (delivery.reconnected) {
            retryAt(delivery, now);
            return;
        }
        delivery.attempts++;
        if (result.retryAfterNanos() <= 0) {
            retryAt(delivery, now + backOffNanos(delivery.attempts, random.getAsDouble()));
            return;
        }
        long wait = Math.min(
                Math.min(result.retryAfterNanos(), ExportResult.MAX_RETRY_AFTER_NANOS),
                TimeUnit.MILLISECONDS.toNanos(settings.batchMaxAgeMs()));
        retryAt(delivery, now + wait);
        if (now + wait - throttledUntilNanos > 0) {
            throttledUntilNanos = now + wait;
            // If the backend is unreachable, that has already been logged.
            if (exporter.reachability().state() == Reachability.State.REACHABLE) {
                log.warn(
                        "throttled",
                        () -> "Sending is suspended for " + TimeUnit.NANOSECONDS.toMillis(wait)
                                + " ms at the endpoint's request: " + result.detail());
            }
        }
    }

    /** Returns the back-off of OpenTelemetry's exporters, for a random number from 0 to 1. */
    static long backOffNanos(int attempts, double random) {
        double longest = (double) BACK_OFF.getMaxBackoff().toNanos();
        double wait = BACK_OFF.getInitialBackoff().toNanos() * Math.pow(BACK_OFF.getBackoffMultiplier(), attempts - 1);
        return (long) (Math.min(wait, longest) * (1 - JITTER + 2 * JITTER * random));
    }

    /**
     * Handles a timeout. The batch is never dropped here, because the backend may only be slow. After the second
     * timeout the batch is split, because its size or one of its items may be the cause. If nothing else has been
     * accepted in the meantime, the endpoint may be down, so splitting stops at as many parts as there may be
     * concurrent requests. A backend that reports exceeding an unknown limit is treated in the same way.
     */
    private void timedOut(BatchDelivery delivery, ExportResult result, int inFlight, long now) {
        Batch batch = delivery.batch;
        boolean again = delivery.timedOut;
        boolean othersAccepted = again && accepted > delivery.acceptedAtTimeout;
        delivery.timedOut = true;
        delivery.acceptedAtTimeout = delivery.acceptedAtStart;
        int others = retries.size() + inFlight;
        long backOff = backOffNanos(delivery.attempts + 1, random.getAsDouble());
        if (othersAccepted && batch.itemCount() > 1) {
            narrowDown(batch, true, now);
        } else if (othersAccepted) {
            // Each delay doubles the total time since the first attempt.
            delivery.dueNanos = now + Math.max(backOff, now - batch.firstAttemptNanos());
            String item = batch.first().describe();
            String remedy = result.outcome() == Outcome.TIMEOUT
                    ? ". Check the backend's load, or raise otel.exporter.otlp.timeout"
                    : ". Raise the backend's limit, or export fewer metrics";
            queue.park(batch);
            postponed.add(delivery);
            log.warn(
                    "slow",
                    () -> "Requests with " + item
                            + (result.outcome() == Outcome.TIMEOUT ? " time out" : " exceed a limit")
                            + " and are retried: " + result.detail() + remedy);
        } else if (again && batch.sources() > 1 && (others == 0 || others + 2 <= settings.requestsInFlightMax())) {
            split(batch, true, delivery.attempts + 1, now + backOff);
        } else {
            retry(delivery, result, now);
        }
    }

    private void rejected(Batch batch, ExportResult result, long now) {
        if (batch.itemCount() > 1) {
            narrowDown(batch, false, now);
            return;
        }
        queue.isolate(batch.first().source(), ISOLATION_NANOS, now);
        queue.done(batch, PushDropReason.REFUSED_BY_BACKEND, now);
        log.warn(
                "refused",
                () -> "Dropped " + batch.first().describe() + ", which the backend rejected: " + result.detail()
                        + ". For 30 minutes, data from this source is sent in separate requests");
    }

    /** Splits a batch by source. The items of a single source are sent one by one, to keep their order. */
    private void narrowDown(Batch batch, boolean timedOut, long now) {
        if (batch.sources() > 1) {
            split(batch, timedOut, 0, now);
        } else {
            queue.isolate(batch.first().source(), ISOLATION_NANOS, now);
            queue.requeue(batch, now);
        }
    }

    private void tooLarge(Batch batch, ExportResult result, long now) {
        if (batch.itemCount() == 1) {
            dropTooLarge(
                    batch, PushDropReason.REFUSED_BY_BACKEND, result.detail() + ". Raise the backend's limit", now);
            return;
        }
        int size = batch.size();
        if (batch.sources() > 1) {
            split(batch, false, 0, now);
        } else {
            queue.requeue(batch, now);
        }
        if (bound.rejected(size, now)) {
            log.warn(
                    "too large",
                    () -> "The backend rejected a request of " + size + " bytes as too large: " + result.detail()
                            + ". Requests are limited to " + bound.bytes(now)
                            + " bytes for now. Set client.telemetry.batch.max.bytes to the backend's limit");
        }
    }

    private void dropTooLarge(Batch batch, PushDropReason reason, String remedy, long now) {
        queue.done(batch, reason, now);
        log.warn(
                "item too large",
                () -> "Dropped " + batch.first().describe() + ", which is too large for the backend: " + remedy
                        + ", or subscribe its client to fewer metrics");
    }

    private void split(Batch batch, boolean timedOut, int attempts, long dueNanos) {
        for (Batch half : batch.halves()) {
            BatchDelivery delivery = new BatchDelivery(half);
            delivery.attempts = attempts;
            // The halves inherit the timeout, but a half with a single source gets two attempts of its own.
            delivery.timedOut = timedOut && half.sources() > 1;
            delivery.acceptedAtTimeout = accepted;
            retryAt(delivery, dueNanos);
        }
    }

    private void retryAt(BatchDelivery delivery, long dueNanos) {
        delivery.dueNanos = dueNanos;
        queue.park(delivery.batch);
        retries.add(delivery);
        retries.sort(BY_DUE_TIME);
    }
}
