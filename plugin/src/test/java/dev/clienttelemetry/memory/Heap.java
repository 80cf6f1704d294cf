/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/** Measures the heap of the test's JVM. */
public final class Heap {
    private Heap() {}

    /** Returns the bytes of reachable objects. */
    public static long retainedBytes() {
        long least = Long.MAX_VALUE;
        // The serial collector leaves some garbage in place in three of four full collections.
        for (int i = 0; i < 4; i++) {
            System.gc();
            long bytes = ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getType() == MemoryType.HEAP)
                    .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                    .sum();
            least = Math.min(least, bytes);
        }
        return least;
    }
}
