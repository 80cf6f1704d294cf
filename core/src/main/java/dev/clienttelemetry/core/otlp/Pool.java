/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;

/** A list whose elements are reused from push to push, so that reading allocates nothing. Not thread-safe. */
final class Pool<T> extends AbstractList<T> {
    private static final int RETAINED_ELEMENTS = 2048;

    private final Supplier<T> factory;
    private Object[] elements = {};
    private int size;

    Pool(Supplier<T> factory) {
        this.factory = factory;
    }

    /** Returns the element after the last one. The caller overwrites its fields, then may call {@link #commit}. */
    T spare() {
        if (size == elements.length) {
            grow();
        }
        return at(size);
    }

    /** Returns an element like {@link #get}, but without checking the index against the size. */
    @SuppressWarnings("unchecked")
    T at(int position) {
        return (T) elements[position];
    }

    private void grow() {
        elements = Arrays.copyOf(elements, size + size / 4 + 2);
        for (int i = size; i < elements.length; i++) {
            elements[i] = factory.get();
        }
    }

    /** Appends the spare element and returns its position. */
    int commit() {
        return size++;
    }

    /** Empties the list, and releases memory that only a large push needs. */
    void reset() {
        size = 0;
        if (elements.length > RETAINED_ELEMENTS) {
            elements = new Object[0];
        }
    }

    @Override
    public T get(int index) {
        return at(Objects.checkIndex(index, size));
    }

    @Override
    public int size() {
        return size;
    }
}
