/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import dev.clienttelemetry.core.otlp.Push.Omission;
import org.jspecify.annotations.Nullable;

/**
 * Drops the points whose own attributes, or those of their scope or resource, would harm a backend. A key that occurs
 * twice makes Prometheus reject the whole request, and large attributes exhaust its memory, because it copies them into
 * every series. Removing only the offending attributes would merge series that the client reports separately. Not
 * thread-safe.
 */
public final class AttributeLimits {
    private static final int MAX_ATTRIBUTES = 32;
    private static final int MAX_KEY_BYTES = 128;

    /** Large enough for the five resource attributes of KIP-714, each with a value of the maximum length. */
    private static final int MAX_TOTAL_BYTES = 6 * 1024;

    /**
     * Large enough for the longest string. Only an array or a key-value list, which is not truncated, can exceed it.
     */
    private static final int MAX_VALUE_FIELD_BYTES =
            1 + Wire.varintSize(PushReader.MAX_STRING_FIELD) + PushReader.MAX_STRING_FIELD;

    private final int[] keyStarts = new int[MAX_ATTRIBUTES];
    private final int[] keyEnds = new int[MAX_ATTRIBUTES];

    /** Drops the points that violate a limit, and counts them as {@linkplain Push#omitted omitted}. */
    public void apply(Push push) {
        int resource = -1;
        int scope = -1;
        Omission ofResource = null;
        Omission ofScope = null;
        for (int i = 0; i < push.metrics.size(); i++) {
            PushedMetric metric = push.metrics.at(i);
            if (metric.resource != resource) {
                resource = metric.resource;
                ofResource = violation(metric.resource());
            }
            if (metric.scope != scope) {
                scope = metric.scope;
                ofScope = ofResource != null ? ofResource : violation(push.scopes.at(scope));
            }
            for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
                Omission violation = ofScope != null ? ofScope : violation(point);
                if (violation != null) {
                    point.drop();
                    push.omit(violation);
                }
            }
        }
    }

    private @Nullable Omission violation(MessageWithAttributes message) {
        if (message.attributesEnd - message.attributesStart > MAX_TOTAL_BYTES) {
            return Omission.ATTRIBUTES_TOO_LARGE;
        }
        Push push = message.push;
        boolean duplicate = false;
        for (int at = message.attributesStart, count = 0; at < message.attributesEnd; count++) {
            int content = Wire.content(push.bytes, at + 1);
            at = Wire.fieldEnd(push.bytes, at + 1);
            Utf8 key = push.key.setToKey(content, at);
            if (count == MAX_ATTRIBUTES || key.length() > MAX_KEY_BYTES || at - key.end > MAX_VALUE_FIELD_BYTES) {
                return Omission.ATTRIBUTES_TOO_LARGE;
            }
            for (int i = 0; i < count; i++) {
                duplicate |= push.equal(keyStarts[i], keyEnds[i], key.start, key.end);
            }
            keyStarts[count] = key.start;
            keyEnds[count] = key.end;
        }
        return duplicate ? Omission.DUPLICATE_KEY : null;
    }
}
