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
        /** The backend accepted the request, except for {@link ExportResult#rejectedPoints}. */
        ACCEPTED,
        /** The endpoint is unreachable, overloaded or temporarily unavailable. The request is retried later. */
        RETRY,
        /** The plugin's own timeout expired, possibly because of the content. The request is retried later. */
        TIMEOUT,
        /** The endpoint closed a connection that was reused from an earlier request. The request is retried at once. */
        STALE_CONNECTION,
        /** The backend permanently rejects this content. */
        CONTENT_REJECTED,
        /** The backend permanently rejects requests of this size. */
        TOO_LARGE,
        /** The backend permanently rejects this push because it is too large. */
        RECORD_TOO_LARGE,
        /** The request must not be retried, and later ones may fail too, as with wrong credentials or an internal error. */
        ENDPOINT_REJECTS,
        /** The request was cancelled because the plugin is shutting down. */
        CANCELLED;

        /** Returns whether the same request may succeed later. */
        public boolean isRetried() {
            return this == RETRY || this == TIMEOUT || this == STALE_CONNECTION;
        }
    }

    /** The value of {@link #retryAfterNanos} if the endpoint did not ask for a delay. */
    public static final long NO_RETRY_AFTER = -1;

    /** The {@code error.type} of a response with a success status and a body that is not an OTLP response. */
    public static final String INVALID_RESPONSE = "invalid_response";

    /** The {@code error.type} of a new connection that broke before its first response, as after a wrong protocol. */
    public static final String CONNECTION_CLOSED = "connection_closed";

    /** The {@code error.type} of a request that was not sent, because the file with its headers has never been valid. */
    public static final String HEADERS_FILE = "headers_file";

    /**
     * The longest delay that an endpoint can request, which equals the default push interval. An endpoint that asks for
     * an hour may recover within a minute, and one request every five minutes is little load.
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

    /** Returns a result without a retry delay. */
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

    /** Returns a copy of this result with a different detail. */
    public ExportResult withDetail(String other) {
        return new ExportResult(outcome, errorType, other, retryAfterNanos, rejectedPoints);
    }

    /** Returns a copy of this result with a different outcome and with text appended to the detail. */
    public ExportResult withOutcome(Outcome other, String addition) {
        return new ExportResult(other, errorType, detail + addition, retryAfterNanos, rejectedPoints);
    }
}
