/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Resets saved timestamps that lie in the future to the present. Such timestamps come from a clock that was ahead, and
 * would otherwise suspend every measurement until the clock had caught up. Timestamps are recognized by their JSON
 * names, so new properties are covered automatically. Not thread-safe.
 */
public final class FutureTimes {
    private final long nowMs;
    private long latestMs;

    /** Creates an instance for the given current time, in milliseconds since the epoch. */
    public FutureTimes(long nowMs) {
        this.nowMs = nowMs;
        this.latestMs = nowMs;
    }

    /** Returns a copy of the state in which every future timestamp is replaced by the current time. */
    public SavedState correct(SavedState state) {
        Map<String, SavedConsumer> consumers = new TreeMap<>();
        state.consumers().forEach((id, consumer) -> consumers.put(id, correct(consumer, SavedConsumer.class)));
        return new SavedState(
                state.clusterId(),
                consumers,
                state.open().stream()
                        .map(open -> correct(open, SavedFinding.Open.class))
                        .toList(),
                state.resolved().stream()
                        .map(finding -> correct(finding, SavedFinding.class))
                        .toList());
    }

    /** Returns how many milliseconds the latest corrected timestamp was ahead, or 0 if nothing was corrected. */
    public long aheadMs() {
        return latestMs - nowMs;
    }

    private <T> T correct(T entry, Class<T> type) {
        return StateFormat.MAPPER.convertValue(correct("", StateFormat.MAPPER.valueToTree(entry)), type);
    }

    private JsonNode correct(String name, JsonNode value) {
        if (value instanceof ObjectNode object) {
            object.properties().forEach(each -> each.setValue(correct(each.getKey(), each.getValue())));
        } else if (value instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, correct(name, array.get(i)));
            }
        } else if (name.endsWith("Ms") && isAhead(value.asLong())) {
            // Durations have the same suffix, but none is as long as the time since the epoch.
            return LongNode.valueOf(nowMs);
        } else if (SavedFinding.TIMES.contains(name)
                && value.isTextual()
                && isAhead(Instant.parse(value.asText()).toEpochMilli())) {
            return TextNode.valueOf(Instant.ofEpochSecond(nowMs / 1000).toString());
        }
        return value;
    }

    private boolean isAhead(long timeMs) {
        latestMs = Math.max(latestMs, timeMs);
        return timeMs > nowMs;
    }
}
