/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.clienttelemetry.core.message.Quoted;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads an {@code ExportMetricsServiceResponse} in JSON, which some backends return regardless of the request's format.
 * Jackson is on the class path of every broker.
 */
final class JsonPartialSuccess {
    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonPartialSuccess() {}

    /** Parses a JSON object, with either spelling of protobuf's field names. */
    static @Nullable PartialSuccess parse(byte[] body) {
        JsonNode response;
        try {
            response = JSON.readTree(body);
        } catch (IOException e) {
            return null;
        }
        if (response == null || !response.isObject()) {
            return null;
        }
        JsonNode partial = either(response, "partialSuccess", "partial_success");
        long rejected =
                either(partial, "rejectedDataPoints", "rejected_data_points").asLong();
        String message = either(partial, "errorMessage", "error_message").asText();
        return new PartialSuccess(Math.max(0, rejected), Quoted.line(message));
    }

    private static JsonNode either(JsonNode object, String name, String otherName) {
        return object.has(name) ? object.path(name) : object.path(otherName);
    }
}
