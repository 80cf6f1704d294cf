/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.util.function.Predicate;

/**
 * A message with attributes, represented by positions in the bytes of a {@link Push}. It consists of a head, the
 * attributes, and a tail. Removing attributes leaves a gap before the tail.
 */
abstract class MessageWithAttributes {
    final Push push;
    int start;
    int attributesStart;
    int attributesEnd;
    int tailStart;
    int end;

    /** Whether a key that is not reserved has no ASCII letter or digit. */
    boolean hasInvalidKey;

    MessageWithAttributes(Push push) {
        this.push = push;
    }

    /** Removes the attributes whose keys match, and returns their number. */
    public int removeAttributes(Predicate<Utf8> keys) {
        int removed = 0;
        int previousEnd = attributesEnd;
        attributesEnd = attributesStart;
        for (int at = attributesStart; at < previousEnd; ) {
            int next = Wire.fieldEnd(push.bytes, at + 1);
            if (keys.test(push.key.setToKey(Wire.content(push.bytes, at + 1), next))) {
                removed++;
                resized();
            } else {
                push.move(at, attributesEnd, next - at);
                attributesEnd += next - at;
            }
            at = next;
        }
        return removed;
    }

    /** Records that the message's size now differs from its size in the payload. */
    void resized() {}

    /** Returns the encoded size, without tag and length. */
    final int size() {
        return attributesEnd - start + end - tailStart;
    }
}
