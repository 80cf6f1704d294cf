/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.util.function.Predicate;

/**
 * A message with attributes, as positions in the bytes of a {@link Push}: a head, the attributes, and a tail. Removing
 * attributes leaves a gap before the tail.
 */
abstract class Attributed {
    final Push push;
    int start;
    int attributesStart;
    int attributesEnd;
    int tailStart;
    int end;

    Attributed(Push push) {
        this.push = push;
    }

    /** Removes the attributes whose keys match, and returns their number. */
    public int removeAttributes(Predicate<Utf8> keys) {
        if (attributesStart == attributesEnd) {
            return 0;
        }
        AttributeReader attributes = push.pointAttributes.of(this);
        int removed = 0;
        attributesEnd = attributesStart;
        for (int at = attributesStart; attributes.next(); at = attributes.position()) {
            if (keys.test(attributes.key())) {
                removed++;
                continue;
            }
            int length = attributes.position() - at;
            if (removed > 0) {
                push.move(at, attributesEnd, length);
            }
            attributesEnd += length;
        }
        return removed;
    }

    /** Returns the encoded size, without tag and length. */
    final int size() {
        return attributesEnd - start + end - tailStart;
    }
}
