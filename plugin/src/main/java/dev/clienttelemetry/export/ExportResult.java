/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.metrics.ErrorTypes;
import java.util.concurrent.TimeUnit;

/**
 * The result of one request.
 *
 * @param outcome the result, which decides what to do with the content
 * @param errorType {@code error.type} of OpenTelemetry's semantic conventions; empty for a success
 * @param detail the cause in one line for the log, without secrets; empty for a plain success
 * @param retryAfterNanos how long the endpoint asked to wait before anything more is sent to it, or -1
 * @param rejectedPoints data points that the backend rejected in a partial success
 */
public record ExportResult(
        Outcome outcome, String errorType, String detail, long retryAfterNanos, long rejectedPoints) {
    /** What a result means for the content of its request. */
    public enum Outcome {
        /** The backend accepted it, except for {@link ExportResult#rejectedPoints}. */
        ACCEPTED,
        /** The endpoint cannot be reached or cannot accept it now. To be retried later. */
        RETRY,
        /** No answer in time, possibly because of the content. To be retried later. */
        TIMEOUT,
        /** The endpoint closed a connection that was kept from an earlier request. To be retried at once. */
        STALE_CONNECTION,
        /** The backend will never take this content. */
        CONTENT_REFUSED,
        /** The backend will never take a request of this size. */
        TOO_LARGE,
        /** The backend will never take this push, because it is too large. */
        RECORD_TOO_LARGE,
        /** The backend has reached a limit, possibly because of the content. To be retried like a timeout. */
        OVER_LIMIT,
        /** The endpoint refuses any content: credentials, address or protocol are wrong. */
        ENDPOINT_REFUSES,
        /** Cancelled, because the plugin stops. */
        CANCELLED
    }

    /** The endpoint asked for no pause. */
    public static final long NO_RETRY_AFTER = -1;

    /** The {@code error.type} of an answer with a success status and a body that is not an OTLP response. */
    public static final String INVALID_RESPONSE = "invalid_response";

    /**
     * The longest pause that an endpoint gets if it asks for one: the default push interval. An endpoint that asks for
     * an hour may recover in a minute, and a request every five minutes costs it little.
     */
    public static final long MAX_RETRY_AFTER_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** The result if the failure cannot be described; {@code _OTHER} is the {@code error.type} for unknown errors. */
    private static final ExportResult UNEXPECTED = of(Outcome.RETRY, "_OTHER", "a request failed unexpectedly");

    /** Returns the result for an unexpected exception. Never throws. */
    public static ExportResult unexpected(Throwable failure) {
        try {
            String type = ErrorTypes.of(failure);
            return of(Outcome.RETRY, type, type + ": " + Quoted.line(failure.getMessage()));
        } catch (RuntimeException | Error e) {
            return UNEXPECTED;
        }
    }

    /** Returns a result that asks for no pause. */
    public static ExportResult of(Outcome outcome, String errorType, String detail) {
        return new ExportResult(outcome, errorType, detail, NO_RETRY_AFTER, 0);
    }

    /**
     * Returns the result of a request that was accepted.
     *
     * @param rejectedPoints data points that the backend rejected, at least 0
     * @param message the backend's warning in one line, or empty
     */
    public static ExportResult accepted(long rejectedPoints, String message) {
        return new ExportResult(Outcome.ACCEPTED, "", message, NO_RETRY_AFTER, rejectedPoints);
    }

    /** Returns the same result with another detail. */
    public ExportResult withDetail(String other) {
        return new ExportResult(outcome, errorType, other, retryAfterNanos, rejectedPoints);
    }

    /** Returns the same result with another outcome and an addition to the detail. */
    public ExportResult withOutcome(Outcome other, String addition) {
        return new ExportResult(other, errorType, detail + addition, retryAfterNanos, rejectedPoints);
    }
}
