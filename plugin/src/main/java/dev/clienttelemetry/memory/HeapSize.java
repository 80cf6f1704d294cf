/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.clienttelemetry.core.client.Client;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.Nullable;

/** Estimates retained heap in bytes. The estimates are upper bounds on a JVM with compressed references. Thread-safe. */
public final class HeapSize {
    /** The heap size of a String object, its array header and padding. */
    private static final int STRING_BYTES = 48;

    private static final int CLIENT_BYTES = 56;

    /** The header of an array, and padding. */
    private static final int ARRAY_BYTES = 24;

    /** The size of a G1 region, which depends on the heap size, or 0 with any other collector. */
    private static final long REGION_BYTES = regionBytes();

    private HeapSize() {}

    /**
     * Returns the heap to charge for the elements of an array whose length a client can influence. G1, Kafka's default
     * collector, never lets an array cross the end of a region unless the array occupies those regions exclusively. A
     * large array is therefore charged its share of a region, or whole regions, which can be twice its size.
     *
     * @param bytes the size of all elements, at least 0
     * @return at least {@code bytes}, and exactly that for an array below a sixteenth of a region
     */
    public static long ofArray(long bytes) {
        if (REGION_BYTES == 0 || bytes < REGION_BYTES / 16) {
            return bytes;
        }
        long size = ARRAY_BYTES + bytes;
        if (size > REGION_BYTES) {
            return (size + REGION_BYTES - 1) / REGION_BYTES * REGION_BYTES;
        }
        long arraysPerRegion = REGION_BYTES / size;
        return REGION_BYTES / arraysPerRegion;
    }

    /**
     * Returns the heap size of a string. It assumes two bytes per character, because a single character outside Latin-1
     * makes the JVM store the whole string that way.
     */
    public static long of(@Nullable String text) {
        return text == null ? 0 : STRING_BYTES + ofArray(2L * text.length());
    }

    /** Returns the size of a client with its strings. */
    public static long of(Client client) {
        return CLIENT_BYTES
                + of(client.clientId())
                + of(client.softwareName())
                + of(client.softwareVersion())
                + of(client.sourceAddress())
                + of(client.sourcePort())
                + of(client.principal())
                + of(client.listenerName())
                + of(client.securityProtocol());
    }

    private static long regionBytes() {
        try {
            HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return Boolean.parseBoolean(jvm.getVMOption("UseG1GC").getValue())
                    ? Long.parseLong(jvm.getVMOption("G1HeapRegionSize").getValue())
                    : 0;
        } catch (RuntimeException | LinkageError unavailable) {
            // The JVM is not HotSpot, or lacks the jdk.management module.
            return 0;
        }
    }
}
