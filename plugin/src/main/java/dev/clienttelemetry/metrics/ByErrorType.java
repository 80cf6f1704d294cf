/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Counts failures by {@code error.type} of OpenTelemetry's semantic conventions: an HTTP status ({@code 503}), the name
 * of a gRPC status ({@code UNAVAILABLE}), {@code timeout}, or the name of an exception's class. Backends control the
 * error types, so their number is limited: the first 32 are counted separately, and any others are counted together as
 * {@code _OTHER}. Thread-safe.
 *
 * @param <T> the counter of one error type
 */
public final class ByErrorType<T> {
    private static final String OTHER = "_OTHER";
    private static final int MAX_ERROR_TYPES = 32;

    private final ConcurrentMap<String, T> counters = new ConcurrentHashMap<>();
    private final Supplier<T> newCounter;
    private final ToLongFunction<T> total;
    private final BiConsumer<String, T> onNewErrorType;

    /**
     * Creates an empty set of counters.
     *
     * @param newCounter creates the counter of one error type
     * @param total reads a counter
     * @param onNewErrorType called for each error type when it first occurs
     */
    ByErrorType(Supplier<T> newCounter, ToLongFunction<T> total, BiConsumer<String, T> onNewErrorType) {
        this.newCounter = newCounter;
        this.total = total;
        this.onNewErrorType = onNewErrorType;
    }

    /** Returns the counter of an error type. */
    public T of(String errorType) {
        T known = counters.get(errorType);
        return known == null ? firstOf(errorType) : known;
    }

    /** Returns the total over all error types since startup. */
    public long total() {
        return counters.values().stream().mapToLong(total).sum();
    }

    private synchronized T firstOf(String errorType) {
        String bounded = counters.containsKey(errorType) || counters.size() < MAX_ERROR_TYPES ? errorType : OTHER;
        return counters.computeIfAbsent(bounded, type -> {
            T created = newCounter.get();
            onNewErrorType.accept(type, created);
            return created;
        });
    }
}
