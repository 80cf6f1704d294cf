/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import java.util.HashSet;
import java.util.Set;

/** Counts the data points of client instances at the built-in OTLP receiver. Thread-safe. */
final class ReceivedPoints implements Delivery.Source {
    @GuardedBy("this")
    private final Set<String> instances = new HashSet<>();

    @GuardedBy("this")
    private long points;

    synchronized void add(ReceivedRequest request) {
        for (ReceivedPoint point : request.points()) {
            // Application metrics and the plugin's own metrics have no instance.
            String instance = point.resource().get("client_instance_id");
            if (instance != null) {
                instances.add(instance);
                points++;
            }
        }
    }

    @Override
    public synchronized Delivery read() {
        return new Delivery(points, instances.size());
    }
}
