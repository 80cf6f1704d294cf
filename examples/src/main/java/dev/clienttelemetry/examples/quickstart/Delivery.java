/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import java.io.IOException;
import java.util.List;

/**
 * Counts what has reached the OTLP endpoint.
 *
 * @param points data points
 * @param instances client instances that have pushed
 */
record Delivery(long points, long instances) {
    /** Reads the current counts. */
    interface Source {
        Delivery read() throws IOException, InterruptedException;

        /** Returns lines that show a few of the metrics, or an empty list if they are not known yet or at all. */
        default List<String> samples() {
            return List.of();
        }
    }

    boolean hasAllInstances() {
        return points > 0 && instances >= Shop.INSTANCES;
    }

    @Override
    public String toString() {
        return points + " data points from " + instances + " client instances";
    }
}
