/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.message.StateLog;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Tracks whether an exporter's backend is processing requests, based on their results, and logs each change with the
 * endpoint and the cause. Thread-safe.
 */
public final class Reachability {
    /** The state of the backend according to the latest responses. */
    public enum State {
        /** No request has completed yet. */
        UNKNOWN,
        /** The backend accepts requests, or rejects some only because of their content. */
        REACHABLE,
        /** The backend cannot be connected to, does not respond in time, or returns an error for every request. */
        UNREACHABLE
    }

    /** The failures that have a remedy of their own, and are therefore logged separately from an outage. */
    private static final Set<String> SETUP_ERRORS = Set.of(
            ExportResult.HEADERS_FILE,
            ExportResult.CONNECTION_CLOSED,
            "ClientCreationException",
            "SASL_AUTHENTICATION_FAILED",
            "INVALID_REPLICATION_FACTOR",
            "POLICY_VIOLATION",
            "UNKNOWN_SERVER_ERROR");

    private static final String NEVER_ACCEPTED =
            "; the endpoint has never accepted anything, not even the plugin's own metrics: check its host, port and path";

    /** A push that failed this long ago is no longer being retried, because no back-off lasts this long. */
    private static final long PUSH_GIVEN_UP_NANOS = TimeUnit.MINUTES.toNanos(6);

    /** Shorter failures are normal, for example while the leader of a partition moves. */
    private static final long DOWN_AFTER_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A backend with a rate limit or a broken replica fails many requests, but processes some within this time. */
    private static final long SUSTAINED_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String endpoint;
    private final Logger log;
    private final LongSupplier nanoClock;
    private final StateLog stateLog;

    private volatile State state = State.UNKNOWN;
    private volatile long processed;
    private volatile long lastReachableNanos;
    private volatile BooleanSupplier clientDataPending = () -> true;

    @GuardedBy("this")
    private boolean everAccepted;

    @GuardedBy("this")
    private boolean rejectsOwnMetrics;

    @GuardedBy("this")
    private boolean pushesFail;

    @GuardedBy("this")
    private long pushFailedNanos;

    @GuardedBy("this")
    private long unreachableSinceNanos;

    @GuardedBy("this")
    private boolean timedOut;

    /**
     * Creates the state of an endpoint before the first request.
     *
     * @param endpoint the endpoint for the log, such as {@code OTLP endpoint http://collector:4317}, without secrets
     * @param log receives the changes of state
     * @param nanoClock the monotonic clock
     */
    public Reachability(String endpoint, Logger log, LongSupplier nanoClock) {
        this.endpoint = endpoint;
        this.log = log;
        this.nanoClock = nanoClock;
        this.lastReachableNanos = nanoClock.getAsLong() - SUSTAINED_NANOS;
        this.stateLog = new StateLog(log, nanoClock);
    }

    /**
     * Sets how to find out whether pushes or application metrics are waiting for this backend. Until then, they are
     * assumed to be waiting.
     *
     * @param pending called on any thread; it must not take a lock
     */
    public void watchClientData(BooleanSupplier pending) {
        clientDataPending = pending;
    }

    /** Returns the state now. */
    public State state() {
        return state;
    }

    /** Returns the state for alerts, in which a working backend stays reachable until it has processed nothing for a minute. */
    public State sustainedState() {
        return nanoClock.getAsLong() - lastReachableNanos < SUSTAINED_NANOS ? State.REACHABLE : state;
    }

    /**
     * Returns whether the backend is known to be down, because it has been unreachable for five seconds or a request
     * has timed out.
     */
    public synchronized boolean isDown() {
        return state == State.UNREACHABLE
                && (timedOut || nanoClock.getAsLong() - unreachableSinceNanos >= DOWN_AFTER_NANOS);
    }

    /** Returns how many requests the backend has accepted, or rejected because of their content. */
    public long processed() {
        return processed;
    }

    /**
     * Records the result of a request.
     *
     * @param processedBefore {@link #processed} when the request was sent. If other requests were processed since then,
     *     a failure does not show that the backend is unreachable
     * @param ownMetrics whether the request contained the plugin's own metrics. Such requests are small, so if they are
     *     accepted while pushes are failing and still waiting, the backend still counts as unreachable
     */
    public synchronized void answered(ExportResult result, long processedBefore, boolean ownMetrics) {
        switch (result.outcome()) {
            case ACCEPTED, CONTENT_REJECTED, TOO_LARGE, RECORD_TOO_LARGE -> {
                processed++;
                everAccepted |= result.outcome() == ExportResult.Outcome.ACCEPTED;
                rejectsOwnMetrics = !everAccepted && (rejectsOwnMetrics || ownMetrics);
                if (rejectsOwnMetrics) {
                    // Some backends respond to a wrong path as if the content were malformed.
                    unreachable(result.withOutcome(ExportResult.Outcome.ENDPOINT_REJECTS, NEVER_ACCEPTED));
                } else if (!ownMetrics || ownMetricsEndOutage(result)) {
                    reachable();
                }
            }
            case RETRY, TIMEOUT, ENDPOINT_REJECTS -> {
                if (processed == processedBefore) {
                    if (!ownMetrics) {
                        pushesFail = true;
                        pushFailedNanos = nanoClock.getAsLong();
                    }
                    unreachable(result);
                }
            }
            case STALE_CONNECTION, CANCELLED -> {
                // These outcomes say nothing about the backend.
            }
        }
    }

    @GuardedBy("this")
    private boolean ownMetricsEndOutage(ExportResult result) {
        return !pushesFail
                || nanoClock.getAsLong() - pushFailedNanos >= PUSH_GIVEN_UP_NANOS
                || (result.outcome() == ExportResult.Outcome.ACCEPTED && !clientDataPending.getAsBoolean());
    }

    @GuardedBy("this")
    private void reachable() {
        boolean first = state == State.UNKNOWN;
        state = State.REACHABLE;
        lastReachableNanos = nanoClock.getAsLong();
        pushesFail = false;
        if (first) {
            log.info("{} is reachable", endpoint);
        } else {
            stateLog.recovered(endpoint + " is reachable again");
        }
    }

    @GuardedBy("this")
    private void unreachable(ExportResult result) {
        if (state != State.UNREACHABLE) {
            unreachableSinceNanos = nanoClock.getAsLong();
        }
        timedOut = result.errorType().equals("timeout");
        state = State.UNREACHABLE;
        String consequence = result.outcome() == ExportResult.Outcome.ENDPOINT_REJECTS
                ? "Until the endpoint accepts a request, it is probed with single pushes, which are dropped,"
                        + " and the others wait in the buffer"
                : "Pushes are kept and retried, within the limits of client.telemetry.buffer.max.bytes and"
                        + " client.telemetry.batch.max.age.ms";
        String end = result.detail().endsWith("?") ? " " : ". ";
        stateLog.failed(kind(result), endpoint + ": " + result.detail() + end + consequence);
    }

    /**
     * Groups failures for the log. During a single outage, requests fail in many ways: first connections break, then
     * they are refused, and then the host is unknown.
     */
    private static String kind(ExportResult result) {
        String errorType = result.errorType();
        if (result.outcome() == ExportResult.Outcome.ENDPOINT_REJECTS) {
            return "refuses with " + errorType;
        }
        if (SETUP_ERRORS.contains(errorType)) {
            return errorType;
        }
        if (errorType.startsWith("javax.net.ssl.")) {
            return "TLS";
        }
        boolean answered = !errorType.equals("timeout") && errorType.indexOf('.') < 0;
        return answered ? "busy" : "no answer";
    }

    /**
     * Logs the current state if its last change was suppressed and may be logged now. Call this about once a second.
     */
    public void tick() {
        stateLog.tick();
    }
}
