/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

/**
 * Computes the 128-bit identities of the series of one push, from the labels, the resource, the scope, the metric (name,
 * unit, kind, monotonicity) and the point's attributes. The order of attributes does not matter. If points come in the
 * order of {@link Push#metrics}, each byte is hashed at most once. Not thread-safe.
 */
public final class SeriesIdentity {
    private static final long ATTRIBUTE_DOMAIN = 2;

    private final Push push;
    private final LabelBlock labels;
    private final KeyedHash resourceHash = new KeyedHash();
    private final KeyedHash scopeHash = new KeyedHash();
    private final KeyedHash metricHash = new KeyedHash();
    private final KeyedHash pointHash = new KeyedHash();
    private int resource = -1;
    private int scope = -1;
    private int metric = -1;
    private long high;
    private long low;

    /**
     * Creates the instance for one push. Each point caches its identity, so its labels and attributes must not change
     * once it has been identified.
     */
    public SeriesIdentity(Push push, LabelBlock labels) {
        this.push = push;
        this.labels = labels;
    }

    /** Computes the identity of a point's series, which {@link #high} and {@link #low} then return. */
    public void identify(PushedPoint point) {
        if (!point.identified) {
            if (metric != point.metric) {
                metric = point.metric;
                identifyMetric(push.metrics.at(metric));
            }
            chain(pointHash, metricHash.high, metricHash.low, point, point.attributesStart, point.tailStart);
            point.identityHigh = pointHash.high;
            point.identityLow = pointHash.low;
            point.identified = true;
        }
        high = point.identityHigh;
        low = point.identityLow;
    }

    /** Returns the upper half of the identity. */
    public long high() {
        return high;
    }

    /** Returns the lower half of the identity. */
    public long low() {
        return low;
    }

    private void identifyMetric(PushedMetric next) {
        if (resource != next.resource) {
            resource = next.resource;
            Container message = next.resource();
            chain(resourceHash, labels.hashHigh, labels.hashLow, message, message.start, message.end);
        }
        if (scope != next.scope) {
            scope = next.scope;
            Container message = push.scopes.at(scope);
            // The swapped halves distinguish an attribute of the scope from the same attribute of the resource.
            chain(scopeHash, resourceHash.low, resourceHash.high, message, message.start, message.end);
        }
        metricHash.hash(
                scopeHash.high,
                scopeHash.low,
                next.dataTag,
                next.monotonic ? 1 : 0,
                push.bytes,
                next.start,
                next.name.end,
                next.unitStart,
                next.unitEnd);
    }

    /**
     * Hashes a range of a message, using its parent's identity as the key. An empty range yields the parent's identity.
     */
    private void chain(
            KeyedHash hash, long parentHigh, long parentLow, MessageWithAttributes message, int start, int end) {
        if (start == message.attributesEnd && end == message.tailStart) {
            hash.high = parentHigh;
            hash.low = parentLow;
            return;
        }
        byte[] b = push.bytes;
        long highSum = 0;
        long lowSum = 0;
        for (int at = message.attributesStart; at < message.attributesEnd; ) {
            int content = Wire.content(b, at + 1);
            at = Wire.fieldEnd(b, at + 1);
            hash.hash(ATTRIBUTE_DOMAIN, b, content, at);
            highSum += hash.high;
            lowSum += hash.low;
        }
        hash.hash(parentHigh, parentLow, highSum, lowSum, b, start, message.attributesStart, message.tailStart, end);
    }
}
