/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

/** A resource, which contains scopes, or a scope, which contains metrics. */
class Container extends MessageWithAttributes {
    /** The fields after the contained scopes or metrics: the schema URL. */
    int suffixStart;

    int suffixEnd;

    /**
     * The index after this container's last scope or metric. Its first child follows the children of the previous
     * container.
     */
    int childrenEnd;

    /** The size that {@link PushWriter} has computed; 0 if no point is left. */
    int outputSize;

    Container(Push push) {
        super(push);
    }

    final boolean hasSameBytes(Container other) {
        return push.equal(start, end, other.start, other.end)
                && push.equal(suffixStart, suffixEnd, other.suffixStart, other.suffixEnd);
    }
}
