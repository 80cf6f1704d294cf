/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.SeenClients;
import dev.clienttelemetry.cli.fleet.SkippedRecords;
import dev.clienttelemetry.cli.fleet.SkippedRecords.Reason;
import dev.clienttelemetry.cli.fleet.TopicRecord;
import dev.clienttelemetry.otlp.MalformedPushException;
import dev.clienttelemetry.otlp.PointReader;
import java.time.Duration;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;

/** Everything that the doctor read: of clients, and of the plugin in the brokers. For one thread. */
public final class Observations {
    /** How many pushes of a client rules need: two are enough for an increase, three for a trend. */
    private static final int RULES_NEED = 3;

    private final SeenClients clients;
    private final SortedMap<String, BrokerHistory> brokers = new TreeMap<>();
    private final PointReader brokerReader = new PointReader();
    private final SkippedRecords skipped;
    private long newestMs;
    private long untilMs;

    /**
     * Creates observations of nothing.
     *
     * @param skipped counts the records that are skipped
     * @param period the time that rules look at
     */
    public Observations(SkippedRecords skipped, Duration period) {
        this.skipped = skipped;
        this.clients = new SeenClients(skipped, period);
    }

    /** Adds a record. */
    public void add(TopicRecord record) {
        newestMs = Math.max(newestMs, record.receivedMs());
        if (record.isOfBroker()) {
            addBroker(record);
        } else {
            clients.add(record);
        }
    }

    private void addBroker(TopicRecord record) {
        BrokerHistory broker = brokers.get(record.key());
        if (broker == null && brokers.size() >= SeenClients.MAX) {
            skipped.add(Reason.TOO_MANY);
            return;
        }
        if (broker != null && record.receivedMs() <= broker.lastMs()) {
            skipped.add(Reason.REPEATED);
            return;
        }
        try {
            brokerReader.read(record.value());
            brokers.computeIfAbsent(record.key(), key -> new BrokerHistory()).add(record.receivedMs(), brokerReader);
        } catch (MalformedPushException e) {
            skipped.add(Reason.OTLP);
        }
    }

    /** Sets the time up to which everything was read, in milliseconds since the epoch by this machine's clock. */
    public void readUntil(long untilMs) {
        this.untilMs = untilMs;
    }

    /** Returns the time up to which everything was read. A clock that is ahead of the brokers' makes no client silent. */
    long nowMs() {
        return Math.min(untilMs, newestMs);
    }

    /** Returns the client instances. */
    public Collection<ClientHistory> clients() {
        return clients.all();
    }

    SortedMap<String, BrokerHistory> brokers() {
        return brokers;
    }

    /** Returns how many pushes of clients were read. */
    public long pushes() {
        return clients.pushes();
    }

    /**
     * Returns whether to wait for pushes: whether there is no client yet, or one that has not pushed as often as rules need, but
     * will have done so in time.
     *
     * @param nowMs the time, in milliseconds since the epoch
     * @param untilMs how long to wait at most
     */
    public boolean isWaitingOfUse(long nowMs, long untilMs) {
        return clients().isEmpty()
                || clients().stream()
                        .anyMatch(client -> !client.ended()
                                && !client.isOverdue(nowMs)
                                && client.pushes().size() < RULES_NEED
                                && client.lastMs() + missingPushes(client) * client.pushIntervalMs() <= untilMs);
    }

    private static long missingPushes(ClientHistory client) {
        return RULES_NEED - client.pushes().size();
    }
}
