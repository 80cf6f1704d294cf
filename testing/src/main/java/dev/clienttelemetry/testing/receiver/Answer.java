/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.receiver;

import io.grpc.Status;
import java.time.Duration;
import java.util.Map;

/** The receiver's response to a request. */
public sealed interface Answer {

    /** A collector's normal success response. */
    Answer ACCEPT = new PartialSuccess(0, "");

    /**
     * A success response that rejects some points.
     *
     * @param rejectedDataPoints the number of rejected points; in OTLP, 0 with a message is a warning
     * @param message the reason for the rejection
     */
    record PartialSuccess(long rejectedDataPoints, String message) implements Answer {}

    /**
     * An HTTP status; a request over gRPC gets UNKNOWN instead.
     *
     * @param code the status code
     * @param headers headers to add, such as {@code Retry-After}
     * @param body the body, as plain text
     */
    record Http(int code, Map<String, String> headers, String body) implements Answer {}

    /**
     * A gRPC status; a request over HTTP gets 500 instead.
     *
     * @param status code and description
     * @param retryDelay the delay of a {@code google.rpc.RetryInfo} in the status' details, or null for none
     */
    record Grpc(Status status, Duration retryDelay) implements Answer {}

    /**
     * No response at all until the receiver is closed.
     *
     * @param withinBody over HTTP: whether status 200 and the start of a body come before the stall
     */
    record Stall(boolean withinBody) implements Answer {}
}
