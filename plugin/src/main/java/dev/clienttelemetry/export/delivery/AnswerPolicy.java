/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.export.Answer;
import dev.clienttelemetry.export.BackOff;
import dev.clienttelemetry.export.DeliverySettings;
import dev.clienttelemetry.export.Destination;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.SendQueue;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;

/**
 * Decides what follows from an answer: the batch is delivered, retried, divided to find the push that the backend
 * refuses, or dropped. Not thread-safe.
 */
final class AnswerPolicy {
    /** Six pushes at the default push interval: enough to see that a client's pushes are accepted again. */
    static final long ISOLATION_NANOS = TimeUnit.MINUTES.toNanos(30);

    private final DeliverySettings settings;
    private final String name;
    private final SendQueue queue;
    private final Deliveries deliveries;
    private final Reachability reachability;
    private final ExporterMetrics metrics;
    private final BackOff backOff;
    private final BatchBound bound;
    private final RateLimitedLog log;

    private long accepted;
    /** The endpoint asked for silence until then. */
    private long silentUntilNanos;

    AnswerPolicy(
            DeliverySettings settings,
            Destination destination,
            SendQueue queue,
            Deliveries deliveries,
            BackOff backOff,
            BatchBound bound,
            RateLimitedLog log,
            long nowNanos) {
        this.settings = settings;
        this.name = destination.name();
        this.queue = queue;
        this.deliveries = deliveries;
        this.reachability = destination.reachability();
        this.metrics = queue.metrics();
        this.backOff = backOff;
        this.bound = bound;
        this.log = log;
        this.silentUntilNanos = nowNanos;
    }

    /** Returns until when sending pauses because the endpoint asked for it. */
    long silentUntilNanos() {
        return silentUntilNanos;
    }

    /** Notes that an attempt begins. */
    void begin(Delivery delivery, long now) {
        delivery.startNanos = now;
        delivery.acceptedAtStart = accepted;
    }

    /**
     * Applies the answer to the current delivery, which then has another owner.
     *
     * @param inFlight how many other requests are in flight
     */
    void answered(Answer answer, int inFlight, long now) {
        Delivery delivery = deliveries.current();
        long took = now - delivery.startNanos;
        if (answer.outcome() == Answer.Outcome.ACCEPTED) {
            metrics.requestTime().record(took);
        } else if (answer.outcome() != Answer.Outcome.CANCELLED) {
            metrics.requestErrors().of(answer.errorType()).record(took);
            metrics.attemptFailed(answer.errorType());
            delivery.batch.failed(answer.errorType());
        }
        boolean fresh = delivery.freshConnection;
        delivery.freshConnection = false;
        switch (answer.outcome()) {
            case ACCEPTED -> accepted(delivery.batch, answer, now);
            case STALE_CONNECTION -> {
                if (fresh) {
                    retry(delivery, answer, now);
                } else {
                    delivery.freshConnection = true;
                    deliveries.retryAt(now);
                }
            }
            case RETRY -> retry(delivery, answer, now);
            case TIMEOUT -> timedOut(delivery, answer, inFlight, now);
            case CONTENT_REFUSED -> blame(delivery, answer, now);
            case TOO_LARGE -> tooLarge(delivery, answer, now);
            case RECORD_TOO_LARGE -> dropTooLarge(delivery.batch, PushDropReason.RECORD_TOO_LARGE, answer, now);
            case ENDPOINT_REFUSES -> {
                int pushes = delivery.batch.pushCount();
                deliveries.done(PushDropReason.REFUSED_BY_BACKEND, now);
                log.warn(
                        "endpoint",
                        () -> "Dropped a batch of " + pushes + " pushes, because the " + name
                                + " endpoint refuses every request: " + answer.detail());
            }
            case CANCELLED -> deliveries.done(PushDropReason.SHUTDOWN, now);
        }
    }

    private void accepted(Batch batch, Answer answer, long now) {
        accepted++;
        long points = batch.points();
        long rejected = Math.min(answer.rejectedPoints(), points);
        metrics.counter(Instrument.POINTS_SENT).add(points - rejected);
        metrics.counter(Instrument.POINTS_REJECTED).add(rejected);
        long took = now - batch.firstAttemptNanos();
        if (rejected > 0) {
            metrics.deliveryErrors().of(Instrument.REJECTED).record(took);
        } else {
            metrics.deliveryTime().record(took);
        }
        deliveries.done(null, now);
        if (rejected > 0) {
            log.warn(
                    "partial",
                    () -> "The backend rejected " + rejected + " of " + points + " data points of a request: "
                            + (answer.detail().isEmpty() ? "it did not say why" : answer.detail()));
        } else if (!answer.detail().isEmpty()) {
            log.warn("warning", () -> "The backend accepted a request with a warning: " + answer.detail());
        }
    }

    private void retry(Delivery delivery, Answer answer, long now) {
        delivery.attempts++;
        long wait = backOff.nanos(delivery.attempts);
        if (answer.retryAfterNanos() > 0) {
            wait = Math.min(
                    Math.min(answer.retryAfterNanos(), Answer.MAX_SILENCE_NANOS),
                    TimeUnit.MILLISECONDS.toNanos(settings.batchMaxAgeMs()));
        }
        deliveries.retryAt(now + wait);
        if (answer.retryAfterNanos() > 0 && now + wait - silentUntilNanos > 0) {
            silentUntilNanos = now + wait;
            if (reachability.state() == Reachability.State.REACHABLE) {
                // Other requests succeeded, so the state of the endpoint does not show it.
                long millis = TimeUnit.NANOSECONDS.toMillis(wait);
                log.warn(
                        "silence",
                        () -> "Nothing is sent for " + millis + " ms, because the endpoint asks for it: "
                                + answer.detail());
            }
        }
    }

    /**
     * Blames a batch that timed out twice while others were accepted. If none was, the batch may contain the pushes of
     * all clients, or it may be more than the endpoint can process in time: it is divided, so that the parts are tried
     * separately, but into no more parts than there may be requests, because the endpoint may also be down.
     */
    private void timedOut(Delivery delivery, Answer answer, int inFlight, long now) {
        boolean again = delivery.timedOut;
        if (again && accepted > delivery.acceptedAtTimeout) {
            blame(delivery, answer, now);
            return;
        }
        delivery.timedOut = true;
        delivery.acceptedAtTimeout = delivery.acceptedAtStart;
        int others = deliveries.retries() + inFlight;
        boolean mayBeTwo = others == 0 || others + 2 <= settings.requestsInFlightMax();
        if (again && mayBeTwo && delivery.batch.instances() > 1) {
            int attempts = delivery.attempts + 1;
            split(delivery, true, attempts, now + backOff.nanos(attempts));
        } else {
            retry(delivery, answer, now);
        }
    }

    /** Searches the push for which a batch is refused. */
    private void blame(Delivery delivery, Answer answer, long now) {
        Batch batch = delivery.batch;
        if (batch.instances() > 1) {
            split(delivery, answer.outcome() == Answer.Outcome.TIMEOUT, 0, now);
            return;
        }
        ClientInstance instance = batch.firstInstance();
        queue.isolate(instance, ISOLATION_NANOS, now);
        if (batch.pushCount() > 1) {
            deliveries.giveBack(now);
            return;
        }
        int size = batch.size();
        deliveries.done(PushDropReason.REFUSED_BY_BACKEND, now);
        log.warn(
                "refused",
                () -> "Dropped a push of " + size + " bytes of client instance " + name(instance)
                        + ", which the backend refuses: " + answer.detail()
                        + ". The instance's pushes are sent alone for 30 minutes");
    }

    /** Divides a batch that is too large, and sends smaller ones for a while. */
    private void tooLarge(Delivery delivery, Answer answer, long now) {
        Batch batch = delivery.batch;
        int size = batch.size();
        if (batch.pushCount() == 1) {
            dropTooLarge(
                    batch,
                    PushDropReason.REFUSED_BY_BACKEND,
                    answer.withDetail(answer.detail() + ". Raise the backend's limit"),
                    now);
            return;
        }
        boolean lowered = bound.refused(size, now);
        if (batch.instances() > 1) {
            split(delivery, false, 0, now);
        } else {
            deliveries.giveBack(now);
        }
        if (lowered) {
            long bytes = bound.bytes(now);
            log.warn(
                    "too large",
                    () -> "The backend refused a request of " + size + " bytes as too large: " + answer.detail()
                            + ". Requests are limited to " + bytes
                            + " bytes for now. Set client.telemetry.batch.max.bytes"
                            + " to the backend's limit");
        }
    }

    private void dropTooLarge(Batch batch, PushDropReason reason, Answer answer, long now) {
        int size = batch.size();
        ClientInstance instance = batch.firstInstance();
        deliveries.done(reason, now);
        log.warn(
                "push too large",
                () -> "Dropped a push of " + size + " bytes of client instance " + name(instance)
                        + ", which is too large for the backend: " + answer.detail()
                        + ", or subscribe its client to fewer metrics");
    }

    private void split(Delivery delivery, boolean timedOut, int attempts, long dueNanos) {
        List<Delivery> halves = delivery.halves();
        for (Delivery half : halves) {
            half.attempts = attempts;
            if (timedOut && half.batch.instances() > 1) {
                // The batch has timed out already; a single client instance gets two attempts.
                half.timedOut = true;
                half.acceptedAtTimeout = accepted;
            }
        }
        deliveries.split(halves, dueNanos);
    }

    private static String name(ClientInstance instance) {
        String clientId = instance.client().clientId();
        String id = new Uuid(instance.idMostSignificantBits(), instance.idLeastSignificantBits()).toString();
        return clientId == null ? id : id + " (client id " + Quoted.line(clientId) + ")";
    }
}
