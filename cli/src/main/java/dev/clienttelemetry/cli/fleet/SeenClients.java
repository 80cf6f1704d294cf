/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.cli.fleet.SkippedRecords.Reason;
import dev.clienttelemetry.otlp.MalformedPushException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The client instances of the topic with their last pushes: numbers only, so that ten thousand need little memory. For
 * one thread.
 */
public final class SeenClients {
    /** The most instances. Everyone who may write to the topic can forge any number, with long labels. */
    public static final int MAX = 20_000;

    private static final long MIN_PERIOD_MS = 60_000;
    private static final int SPACED_PUSHES = 6;

    private final SortedMap<String, ClientHistory> clients = new TreeMap<>();
    private final PushReading reading = new PushReading();
    private final SkippedRecords skipped;
    private final long spacingMs;
    private long pushes;

    /**
     * Creates a collection without clients.
     *
     * @param skipped counts the records that are skipped
     * @param period the time that rules look at; pushes of the last minute are remembered in any case
     */
    public SeenClients(SkippedRecords skipped, Duration period) {
        this.skipped = skipped;
        this.spacingMs = Math.max(MIN_PERIOD_MS, period.toMillis()) / SPACED_PUSHES;
    }

    /** Adds a record. Those of brokers are ignored. */
    public void add(TopicRecord record) {
        if (record.isOfBroker()) {
            return;
        }
        ClientHistory client = clients.get(record.key());
        if (client == null && clients.size() >= MAX) {
            skipped.add(Reason.TOO_MANY);
            return;
        }
        if (client != null && record.receivedMs() <= client.lastMs()) {
            skipped.add(Reason.REPEATED);
            return;
        }
        if (!record.isEnd()) {
            try {
                reading.read(record.value());
            } catch (MalformedPushException e) {
                skipped.add(Reason.OTLP);
                return;
            }
            pushes++;
        }
        clients.computeIfAbsent(record.key(), key -> new ClientHistory(record, spacingMs))
                .add(record, record.isEnd() ? null : reading);
    }

    /** Removes the instances that are not active. */
    public void removeEnded(long nowMs) {
        clients.values().removeIf(client -> !client.isActive(nowMs));
    }

    /** Returns the instances, in the order of their ids. */
    public Collection<ClientHistory> all() {
        return Collections.unmodifiableCollection(clients.values());
    }

    /** Returns how many pushes were read. */
    public long pushes() {
        return pushes;
    }
}
