/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.queue.SendQueue;
import java.util.function.LongSupplier;
import org.slf4j.helpers.NOPLogger;

/** Lets tests of other packages run a delivery loop without its thread. */
public final class SteppedLoop {
    private final DeliveryLoop loop;

    /** Creates a loop without jitter and without a log. */
    public SteppedLoop(DeliverySettings settings, SendQueue queue, Exporter exporter, LongSupplier nanoClock) {
        loop = new DeliveryLoop(settings, queue, exporter, nanoClock, () -> 0.5, NOPLogger.NOP_LOGGER);
    }

    /** Sends until nothing more is due. The exporter must answer at once. */
    public void run() {
        do {
            loop.step();
        } while (loop.requestsInFlight() > 0);
    }
}
