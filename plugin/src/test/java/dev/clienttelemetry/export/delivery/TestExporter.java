/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.queue.ExportItem;

/** The part of an exporter that all test doubles share. By default, it accepts every kind of item. */
public abstract class TestExporter implements Exporter {
    protected final Reachability reachability;
    private final Descriptor descriptor;

    protected TestExporter(Descriptor descriptor, Reachability reachability) {
        this.descriptor = descriptor;
        this.reachability = reachability;
    }

    @Override
    public final Descriptor descriptor() {
        return descriptor;
    }

    @Override
    public boolean accepts(ExportItem.Kind kind) {
        return true;
    }

    @Override
    public final Reachability reachability() {
        return reachability;
    }

    @Override
    public void close() {}
}
