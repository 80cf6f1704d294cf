/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import java.nio.LongBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Lets series with equal timestamps share one array, and counts the size of each array only once. This saves memory
 * because nearly all offsets of a cluster are read at the same times.
 *
 * <p>The code that builds the model uses a new instance for each sample. No snapshot refers to one, and the arrays
 * never leave this package. Not thread-safe.
 */
public final class SharedTimes {
    private final Map<LongBuffer, long[]> byContent = new HashMap<>();
    private final Set<long[]> counted = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Returns the first array that had the same content. */
    long[] share(long[] timesMs) {
        return byContent.computeIfAbsent(LongBuffer.wrap(timesMs), LongBuffer::array);
    }

    /** Returns the size of an array in bytes, or 0 if it was already counted. */
    long count(long[] timesMs) {
        return counted.add(timesMs) ? 16 + 8L * timesMs.length : 0;
    }
}
