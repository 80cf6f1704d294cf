/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.List;
import org.openjdk.jol.info.GraphStats;

/** Measures the heap of the test's JVM, which must use G1, as Kafka does by default. */
public final class Heap {
    private Heap() {}

    /**
     * Returns the bytes of the objects that are reachable from one object. Unlike a difference of {@link #retainedBytes}, the result does
     * not change when the connections of earlier tests time out and release their buffers.
     */
    public static long reachableBytes(Object root) {
        // JOL needs the first property for records and lambdas. The others keep it from attaching an agent.
        for (String name : List.of("magicFieldOffset", "skipHotspotSAAttach", "skipDynamicAttach")) {
            System.setProperty("jol." + name, "true");
        }
        return GraphStats.parseInstance(root).totalSize();
    }

    /** Returns the bytes of reachable objects. A humongous object counts with all its regions. */
    public static long retainedBytes() {
        List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .toList();
        assertThat(pools).extracting(MemoryPoolMXBean::getName).contains("G1 Old Gen");
        // Objects that wait for a cleaner or a finalizer survive until its thread has run, which can take several
        // collections on a busy machine.
        long before;
        long after = Long.MAX_VALUE;
        do {
            before = after;
            System.gc();
            System.runFinalization();
            after = pools.stream()
                    .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                    .sum();
        } while (before - after > 1024);
        return after;
    }
}
