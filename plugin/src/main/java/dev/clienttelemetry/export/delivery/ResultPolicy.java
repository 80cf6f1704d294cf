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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Applies the result of a request: it completes the batch, schedules a retry, or splits the batch to find the item that
 * the backend rejects. It also holds the batches that are waiting for a retry. Not thread-safe.
 */
final class ResultPolicy {
    /** How long a source is sent in separate requests, which is six pushes at the default push interval. */
    private static final long ISOLATION_NANOS = TimeUnit.MINUTES.toNanos(30);

    /** After this many failures, the content of a batch may be the cause. A lower number would split batches by chance. */
    private static final int SPLIT_FAILURES = 5;

    private final DeliverySettings settings;
    private final Exporter exporter;
    private final SendQueue queue;
    private final ExporterMetrics metrics;
    private final BatchSize batchSize;
    private final BackOff backOff;
    private final CongestionWindow window;
    private final RateLimitedLog log;

    /** The batches that wait to be retried apart from other items, sorted by due time. */
    private final List<BatchDelivery> separate = new ArrayList<>();

    ResultPolicy(
            DeliverySettings settings,
            Exporter exporter,
            SendQueue queue,
            BackOff backOff,
            CongestionWindow window,
            RateLimitedLog log) {
        this.settings = settings;
        this.exporter = exporter;
        this.queue = queue;
        this.metrics = queue.metrics();
        // A batch must be full long before the buffer is. Otherwise items would be evicted while they linger.
        this.batchSize =
                new BatchSize(Math.min(settings.batchMaxBytes(), queue.buffer().maxBytes() / 8));
        this.backOff = backOff;
        this.window = window;
        this.log = log;
    }

    /** Returns the maximum size of a batch in bytes. A backend that is down is probed with single items. */
    long batchBytes(long now) {
        return backOff.isBackendDown() ? 1 : Math.min(batchSize.max(now), window.batchBytes());
    }

    /** Removes the separate batch that has been due longest, if any. It is within {@link #batchBytes}. */
    @Nullable
    BatchDelivery pollSeparate(long now) {
        while (untilSeparateDue(now) == 0) {
            BatchDelivery due = separate.remove(0);
            if (!queue.unpark(due.batch)) {
                continue;
            }
            if (due.batch.itemCount() == 1 || due.batch.size() <= batchBytes(now)) {
                return due;
            }
            // The limits of probes and of the window can grow within a second, but the parts of a split stay small.
            if (batchBytes(now) < batchSize.max(now)) {
                queue.requeue(due.batch, now);
            } else {
                split(due, due.dueNanos, now);
            }
        }
        return null;
    }

    /** Returns the nanoseconds until a separate batch is due; {@code Long.MAX_VALUE} if there is none. */
    long untilSeparateDue(long now) {
        return separate.isEmpty() ? Long.MAX_VALUE : Math.max(0, separate.get(0).dueNanos - now);
    }

    /** Makes every retry due at once, in its present order. */
    void retryAllNow(long now) {
        queue.lingerUntil(now);
        separate.forEach(delivery -> delivery.dueNanos = now + Math.min(0, delivery.dueNanos - now));
    }

    /**
     * Handles a delivery whose request has completed. It logs only after the batch has been handed on, so that a
     * logging failure cannot lose the batch.
     */
    void apply(BatchDelivery delivery, ExportResult result, long now) {
        Batch batch = delivery.batch;
        delivery.reconnected = result.outcome() == Outcome.STALE_CONNECTION && !delivery.reconnected;
        if (delivery.reconnected) {
            retrySeparately(delivery, now);
            return;
        }
        if (result.outcome() == Outcome.ENDPOINT_REJECTS) {
            backOff.rejected(now);
        } else if (!result.outcome().isRetried()) {
            backOff.succeeded();
        }
        if (result.outcome() == Outcome.ACCEPTED
                && delivery.failedSeparately
                && exporter.descriptor().batching()) {
            mergeSeparateBatches(now);
        }
        switch (result.outcome()) {
            case ACCEPTED -> accepted(batch, result, now);
            case RETRY, STALE_CONNECTION, TIMEOUT -> failed(delivery, result, now);
            case CONTENT_REJECTED -> rejected(delivery, result, now);
            case TOO_LARGE -> tooLarge(delivery, result, now);
            case RECORD_TOO_LARGE -> dropTooLarge(batch, PushDropReason.RECORD_TOO_LARGE, result.detail(), now);
            case ENDPOINT_REJECTS -> {
                queue.done(batch, PushDropReason.REJECTED_BY_BACKEND, now);
                log.warn(
                        "endpoint",
                        () -> "Dropped a batch of " + batch.size() + " bytes, because the "
                                + exporter.descriptor().name() + " endpoint rejected it: " + result.detail());
            }
            case CANCELLED -> queue.done(batch, PushDropReason.SHUTDOWN, now);
        }
    }

    /**
     * Returns the items of all separate batches to the queue. The backend has accepted content that it failed before, so
     * their failures were probably not caused by their content either, and small batches would waste a rate limit.
     */
    private void mergeSeparateBatches(long now) {
        while (!separate.isEmpty()) {
            Batch batch = separate.remove(separate.size() - 1).batch;
            if (queue.unpark(batch)) {
                batch.resetRetries();
                queue.requeue(batch, now);
            }
        }
    }

    private void accepted(Batch batch, ExportResult result, long now) {
        batchSize.accepted(batch.size(), now);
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

    /**
     * Handles a retryable failure. The items normally return to the queue, where they are merged with newer ones. A batch
     * that keeps failing is split instead, and its parts wait separately, so that they do not hold up other sources.
     */
    private void failed(BatchDelivery delivery, ExportResult result, long now) {
        Batch batch = delivery.batch;
        long requested = Math.min(
                Math.min(result.retryAfterNanos(), ExportResult.MAX_RETRY_AFTER_NANOS),
                TimeUnit.MILLISECONDS.toNanos(settings.batchMaxAgeMs()));
        backOff.failed(requested, now);
        if (backOff.isBackendDown()) {
            window.reset();
        }
        batchSize.failed(batch.size(), now);
        int failures = batch.countRetry();
        long due = now + backOff.retryDelayNanos(failures);
        boolean keepsFailing = failures - backOff.usualFailures() >= SPLIT_FAILURES;
        boolean single = batch.itemCount() == 1;
        String item = batch.first().describe();
        // The topic's records cannot be merged.
        delivery.separate |= keepsFailing || !exporter.descriptor().batching();
        delivery.failedSeparately = delivery.separate;
        if (keepsFailing && !single) {
            split(delivery, due, now);
        } else if (delivery.separate) {
            retrySeparately(delivery, due);
        } else {
            queue.requeue(batch, now);
            queue.lingerUntil(due);
        }
        if (keepsFailing && single && result.outcome() == Outcome.TIMEOUT && !backOff.isBackendDown()) {
            log.warn(
                    "slow",
                    () -> "Requests with " + item + " time out and are retried: " + result.detail()
                            + ". Check the backend's load, or raise otel.exporter.otlp.metrics.timeout if it is set,"
                            + " and otherwise otel.exporter.otlp.timeout");
        }
        // If the backend is unreachable, that has already been logged.
        if (requested > 0 && exporter.reachability().state() == Reachability.State.REACHABLE) {
            log.warn(
                    "throttled",
                    () -> "Sending is suspended for " + TimeUnit.NANOSECONDS.toMillis(requested)
                            + " ms at the endpoint's request: " + result.detail());
        }
    }

    private void rejected(BatchDelivery delivery, ExportResult result, long now) {
        Batch batch = delivery.batch;
        if (batch.itemCount() > 1) {
            split(delivery, now, now);
            return;
        }
        queue.isolate(batch.first().source(), ISOLATION_NANOS, now);
        queue.done(batch, PushDropReason.REJECTED_BY_BACKEND, now);
        log.warn(
                "refused",
                () -> "Dropped " + batch.first().describe() + ", which the backend rejected: " + result.detail()
                        + ". For 30 minutes, data from this source is sent in separate requests");
    }

    private void tooLarge(BatchDelivery delivery, ExportResult result, long now) {
        Batch batch = delivery.batch;
        if (batch.itemCount() == 1) {
            dropTooLarge(
                    batch, PushDropReason.REJECTED_BY_BACKEND, result.detail() + ". Raise the backend's limit", now);
            return;
        }
        int size = batch.size();
        split(delivery, now, now);
        if (batchSize.rejected(size, now)) {
            log.warn(
                    "too large",
                    () -> "The backend rejected a request of " + size + " bytes as too large: " + result.detail()
                            + ". Requests are limited to " + batchSize.max(now)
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

    /** Retries a batch in two halves. If it has a single source, the later half is requeued to preserve the order. */
    private void split(BatchDelivery whole, long dueNanos, long now) {
        List<Batch> halves = whole.batch.halves();
        for (Batch half : whole.batch.sources() > 1 ? halves : halves.subList(0, 1)) {
            BatchDelivery delivery = new BatchDelivery(half);
            delivery.separate = true;
            retrySeparately(delivery, dueNanos);
        }
        if (whole.batch.sources() == 1) {
            queue.requeue(halves.get(1), now);
        }
    }

    private void retrySeparately(BatchDelivery delivery, long dueNanos) {
        delivery.dueNanos = dueNanos;
        queue.park(delivery.batch);
        separate.add(delivery);
        separate.sort((a, b) -> Long.signum(a.dueNanos - b.dueNanos));
    }
}
