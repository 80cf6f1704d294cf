/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.client.SimulatedClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.protocol.Errors;

/** Simulates many clients, each with its own connection, whose pushes are spread over the push interval. */
final class SimulatedClients implements AutoCloseable {
    private static final int THREADS = 16;
    private static final int CLIENTS_OF_AN_APPLICATION = 20;
    private static final int END_SECONDS = 10;

    private final List<SimulatedClient> clients;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();
    private volatile boolean closed;

    private SimulatedClients(List<SimulatedClient> clients) {
        this.clients = clients;
    }

    /** Connects all clients. Two thirds of them push a consumer's metrics, and the rest push a producer's. */
    static SimulatedClients connect(String bootstrapServer, int number) throws IOException {
        RecordedPush consumer = new RecordedPush(ConversionBenchmark.CONSUMER);
        RecordedPush producer = new RecordedPush(ConversionBenchmark.PRODUCER);
        List<SimulatedClient> clients = new ArrayList<>();
        for (int i = 0; i < number; i++) {
            boolean consumes = i % 3 != 0;
            String clientId = (consumes ? "load-reader-" : "load-writer-") + i / CLIENTS_OF_AN_APPLICATION;
            RawClient connection = new RawClient(bootstrapServer, clientId, "apache-kafka-java", "4.4.0");
            clients.add(new SimulatedClient(connection, consumes ? consumer : producer));
        }
        return new SimulatedClients(clients);
    }

    /** Returns the push interval of the cluster's subscription. */
    Duration pushInterval() {
        return Duration.ofMillis(clients.get(0).pushIntervalMillis());
    }

    /** Starts all clients, which push until they are closed. */
    void start() {
        long start = System.nanoTime();
        for (int thread = 0; thread < Math.min(THREADS, clients.size()); thread++) {
            int first = thread;
            threads.execute(() -> pushInTurn(first, start));
        }
    }

    private void pushInTurn(int first, long start) {
        // A broker rejects a push that arrives before the interval has elapsed, even if the previous push was late.
        long interval = pushInterval().toNanos() / 100 * 105;
        for (long round = 0; !closed; round++) {
            for (int i = first; i < clients.size(); i += THREADS) {
                long due = start + round * interval + interval / clients.size() * i;
                for (long now = System.nanoTime(); now < due && !closed; now = System.nanoTime()) {
                    LockSupport.parkNanos(due - now);
                }
                if (closed) {
                    return;
                }
                push(clients.get(i));
            }
        }
    }

    private void push(SimulatedClient client) {
        try {
            (client.push() == Errors.NONE ? accepted : refused).incrementAndGet();
        } catch (IOException e) {
            refused.incrementAndGet();
        }
    }

    long accepted() {
        return accepted.get();
    }

    /** Returns the number of pushes that the broker rejected or did not answer. */
    long refused() {
        return refused.get();
    }

    @Override
    public void close() throws IOException {
        closed = true;
        // Wakes the threads that are waiting for their next push.
        threads.shutdownNow();
        try {
            threads.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (SimulatedClient client : clients) {
            client.close();
        }
    }
}
