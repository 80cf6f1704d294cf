/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import dev.clienttelemetry.memory.MemoryPurpose;
import dev.clienttelemetry.memory.Owner;

/** The unit that is queued, retried and dropped. The concatenated bytes of several items form one OTLP request. */
public sealed interface ExportItem permits OutgoingPush, MetricsSnapshot {
    /** The content of an item. Exporters choose their items by it. */
    enum Kind {
        /** A push of an instance that {@code client.telemetry.instances.export} selects and the churn limit admits. */
        PUSH,
        /** A push of any other instance. */
        UNSELECTED_PUSH,
        /**
         * Marks the end of an instance that has no terminating push to export. It has no bytes, and no metric counts
         * it.
         */
        INSTANCE_END,
        /** The metrics of one application at the end of an interval. */
        APPLICATION_METRICS,
        /** One collection of the plugin's own metrics. */
        OWN_METRICS;

        boolean isPush() {
            return this == PUSH || this == UNSELECTED_PUSH;
        }

        MemoryPurpose purpose() {
            return this == APPLICATION_METRICS ? MemoryPurpose.APPLICATIONS : MemoryPurpose.INSTANCES;
        }
    }

    /** Returns the kind of content. */
    Kind kind();

    /** Returns the item's source. Items with equal sources are delivered in order. */
    Object source();

    /** Returns the owner that is charged for the item's memory. */
    Owner owner();

    /** Returns OTLP {@code MetricsData}, which must not be changed. */
    byte[] bytes();

    /** Returns how many data points about clients the item contains. */
    int points();

    /** Returns when the item was received or collected, by the monotonic clock. */
    long createdNanos();

    /** Returns the heap that the item retains, in bytes. */
    long cost();

    /** Describes the item for the log, quoting any text that came from a client. */
    String describe();

    /** Returns the length of {@link #bytes}. */
    default int size() {
        return bytes().length;
    }
}
