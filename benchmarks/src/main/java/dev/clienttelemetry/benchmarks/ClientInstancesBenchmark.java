/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.memory.StateBudget;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures what it costs a request thread to track the client instance of a push, compared with one lookup in a
 * ConcurrentHashMap. The worker expires instances once a second, as in a broker. Run it with one thread and with
 * several (-t).
 */
@State(Scope.Benchmark)
@BenchmarkMode({Mode.AverageTime, Mode.SampleTime})
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
public class ClientInstancesBenchmark {
    private static final long STATE_BYTES = 28 << 20;
    private static final Client CLIENT =
            new Client("orders", "apache-kafka-java", "4.4.0", "10.0.0.1", "50000", "User:a", "PLAINTEXT", "PLAINTEXT");

    /** The number of instances that push in turn: one, almost as many as fit into the budget, and more than fit. */
    @Param({"1", "16384", "20000"})
    public int pushing;

    private final Map<UUID, Client> map = new ConcurrentHashMap<>();
    private UUID[] ids;
    private ClientInstances instances;
    private ScheduledExecutorService worker;

    /** A thread's position in the list of instances. Threads start at different positions. */
    @State(Scope.Thread)
    public static class Turn {
        private int next;

        /** Starts at an arbitrary position. */
        @Setup(Level.Trial)
        public void start() {
            next = (int) (Thread.currentThread().getId() * 7919);
        }

        int next(int pushing) {
            next++;
            return Math.floorMod(next, pushing);
        }
    }

    /** Pushes once for every instance. */
    @Setup
    public void setUp() {
        TelemetryMetrics metrics = new TelemetryMetrics();
        instances =
                new ClientInstances(new StateBudget(STATE_BYTES, metrics, System::nanoTime), System::nanoTime, metrics);
        ids = new UUID[pushing];
        for (int i = 0; i < pushing; i++) {
            ids[i] = new UUID(i * 0x9e3779b97f4a7c15L, i * 0xc2b2ae3d27d4eb4fL);
            map.put(ids[i], CLIENT);
            instances.pushed(ids[i].getMostSignificantBits(), ids[i].getLeastSignificantBits(), CLIENT, 300_000, false);
        }
        worker = new ScheduledThreadPoolExecutor(1);
        worker.scheduleAtFixedRate(() -> instances.expire(ended -> {}), 1, 1, TimeUnit.SECONDS);
    }

    /** Stops the worker. */
    @TearDown
    public void tearDown() {
        worker.shutdownNow();
    }

    /** Measures the baseline, which is the minimum cost of looking up a client by its id. */
    @Benchmark
    public Client lookUp(Turn turn) {
        return map.get(ids[turn.next(pushing)]);
    }

    /** Measures the work that one push causes. */
    @Benchmark
    public ClientInstance pushed(Turn turn) {
        UUID id = ids[turn.next(pushing)];
        long most = id.getMostSignificantBits();
        long least = id.getLeastSignificantBits();
        ClientInstance known = instances.live(most, least);
        Client client = known == null ? CLIENT : known.client();
        return instances.pushed(most, least, client, 300_000, false);
    }
}
