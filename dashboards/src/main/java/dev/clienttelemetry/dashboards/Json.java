/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.dashboards;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Creates the parts of Grafana's JSON model that several classes need. */
final class Json {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private Json() {}

    static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    static ObjectNode object(String text) {
        try {
            return MAPPER.readValue(text, ObjectNode.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(text, e);
        }
    }

    /** Returns an override that applies options to the fields that one of Grafana's matchers selects. */
    static ObjectNode override(String matcher, String argument, ObjectNode options) {
        ObjectNode override = object();
        override.putObject("matcher").put("id", matcher).put("options", argument);
        ArrayNode properties = override.putArray("properties");
        options.properties()
                .forEach(option ->
                        properties.addObject().put("id", option.getKey()).set("value", option.getValue()));
        return override;
    }
}
