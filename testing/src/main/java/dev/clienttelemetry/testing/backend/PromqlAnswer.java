/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.backend;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The response to a query of Prometheus' API.
 *
 * @param series the values of each series, keyed by its labels including the metric name, and then by time in seconds
 *     since the epoch. An instant query has one value for each series
 */
public record PromqlAnswer(Map<Map<String, String>, NavigableMap<Long, Double>> series) {
    /** Parses the JSON response to an instant query or a range query. */
    public static PromqlAnswer of(String json) throws JsonProcessingException {
        Map<Map<String, String>, NavigableMap<Long, Double>> all = new HashMap<>();
        for (JsonNode series : new ObjectMapper().readTree(json).get("data").get("result")) {
            Map<String, String> labels = new TreeMap<>();
            for (Map.Entry<String, JsonNode> label : series.get("metric").properties()) {
                labels.put(label.getKey(), label.getValue().asText());
            }
            NavigableMap<Long, Double> values = new TreeMap<>();
            if (series.has("value")) {
                add(values, series.get("value"));
            } else {
                series.get("values").forEach(value -> add(values, value));
            }
            all.put(labels, values);
        }
        return new PromqlAnswer(all);
    }

    private static void add(Map<Long, Double> values, JsonNode timeAndValue) {
        values.put(
                timeAndValue.get(0).asLong(),
                Double.valueOf(timeAndValue.get(1).asText().replace("Inf", "Infinity")));
    }

    /** Returns the last value of each series, keyed by its labels including the metric name. */
    public Map<Map<String, String>, Double> values() {
        Map<Map<String, String>, Double> last = new HashMap<>();
        series.forEach((labels, values) -> last.put(labels, values.lastEntry().getValue()));
        return last;
    }
}
