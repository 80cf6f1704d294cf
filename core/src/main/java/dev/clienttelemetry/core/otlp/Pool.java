/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Objects;
import java.util.function.Supplier;

/** A list whose elements are reused from push to push, so that reading allocates nothing. Not thread-safe. */
final class Pool<T> extends AbstractList<T> {
    private static final int RETAINED_ELEMENTS = 2048;

    private final Supplier<T> factory;
    private final ArrayList<T> elements = new ArrayList<>();
    private int size;

    Pool(Supplier<T> factory) {
        this.factory = factory;
    }

    /** Returns the element after the last one. The caller overwrites its fields, then may call {@link #commit}. */
    T spare() {
        if (size == elements.size()) {
            elements.add(factory.get());
        }
        return elements.get(size);
    }

    /** Appends the spare element and returns its position. */
    int commit() {
        return size++;
    }

    /** Empties the list, and releases memory that only a large push needs. */
    void reset() {
        size = 0;
        if (elements.size() > RETAINED_ELEMENTS) {
            elements.clear();
            elements.trimToSize();
        }
    }

    @Override
    public T get(int index) {
        return elements.get(Objects.checkIndex(index, size));
    }

    @Override
    public int size() {
        return size;
    }
}
