/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.core.message.KnownSecrets;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.export.ExportResult;

/**
 * The content of an {@code ExportMetricsServiceResponse}: {@code partial_success} (field 1) with {@code
 * rejected_data_points} (1) and {@code error_message} (2).
 *
 * @param rejectedPoints at least 0
 * @param message the backend's message in one line; without a rejected point it is a warning
 */
record PartialSuccess(long rejectedPoints, String message) {
    static PartialSuccess parse(byte[] response) {
        long rejected = 0;
        String message = "";
        ProtoFields fields = new ProtoFields(response);
        while (fields.next()) {
            if (fields.field() == 1 && fields.hasContent()) {
                ProtoFields partial = new ProtoFields(fields.content());
                while (partial.next()) {
                    if (partial.field() == 1) {
                        rejected = partial.number();
                    } else if (partial.field() == 2) {
                        message = partial.text();
                    }
                }
            }
        }
        return new PartialSuccess(Math.max(0, rejected), Quoted.line(message));
    }

    /** Returns the result of a request that the backend accepted with this response. */
    ExportResult answer(KnownSecrets secrets) {
        return ExportResult.accepted(rejectedPoints, secrets.hidden(message));
    }

    /** Returns whether bytes are a valid {@code ExportMetricsServiceResponse}. An empty body is valid. */
    static boolean isResponse(byte[] bytes) {
        ProtoFields fields = new ProtoFields(bytes);
        while (fields.next()) {
            if (fields.field() == 1) {
                if (!fields.hasContent()) {
                    return false;
                }
                ProtoFields partial = new ProtoFields(fields.content());
                while (partial.next()) {
                    // Skip to the end of the message.
                }
                if (!partial.isWellFormed()) {
                    return false;
                }
            }
        }
        return fields.isWellFormed();
    }
}
