/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.simulation;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;

/** Simulates the clock, in milliseconds since the epoch, and runs scheduled actions when they are due. */
final class Timeline {
    static final long SECOND = 1000;
    static final long MINUTE = 60 * SECOND;
    static final long HOUR = 60 * MINUTE;
    static final long DAY = 24 * HOUR;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::timeMs).thenComparingLong(Event::number));
    private long nowMs;
    private long scheduled;

    private record Event(long timeMs, long number, Runnable action) {}

    Timeline(long startMs) {
        nowMs = startMs;
    }

    long nowMs() {
        return nowMs;
    }

    void after(long delayMs, Runnable action) {
        events.add(new Event(nowMs + delayMs, scheduled++, action));
    }

    void every(LongSupplier periodMs, Runnable action) {
        after(periodMs.getAsLong(), () -> {
            action.run();
            every(periodMs, action);
        });
    }

    void advance(long durationMs) {
        long untilMs = nowMs + durationMs;
        while (!events.isEmpty() && events.peek().timeMs() <= untilMs) {
            Event event = events.remove();
            nowMs = event.timeMs();
            event.action().run();
        }
        nowMs = untilMs;
    }
}
