/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/** Measures the heap of the test's JVM. */
public final class Heap {
    /** The other full collections leave some garbage in place. */
    private static final int COLLECTIONS_PER_COMPACTION =
            Integer.parseInt(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption("MarkSweepAlwaysCompactCount")
                    .getValue());

    private Heap() {}

    /** Returns the bytes of reachable objects. */
    public static long retainedBytes() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < COLLECTIONS_PER_COMPACTION; i++) {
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
