/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.metrics.ExporterMetrics;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.testing.client.RecordedPush;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;

/**
 * Measures the plugin's capacity, then offers twice as many pushes. Capacity is the delivered rate if a push is offered
 * whenever the backlog is short. The two phases alternate, so that other load on the machine affects both.
 *
 * <p>{@code java -Xms1g -Xmx1g -XX:+AlwaysPreTouch -cp benchmarks/target/benchmarks.jar dev.clienttelemetry.benchmarks.Overload}
 */
public final class Overload {
    private static final int CLIENTS = 1000;
    private static final int ROUNDS = 5;
    private static final int WARM_UP_PUSHES = 200_000;
    private static final long PHASE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** This many pending pushes fit into the buffer even if none is converted. */
    private static final int SHORT_BACKLOG = 1000;

    private final RecordedPush recorded = new RecordedPush(ConversionBenchmark.CONSUMER);
    private final LoadedPlugin plugin;
    private final ExporterMetrics otlp;
    private ByteBuffer payload = ByteBuffer.allocate(0);
    private long offered;

    private record Rates(double offered, double delivered) {}

    private Overload(LoadedPlugin plugin) {
        this.plugin = plugin;
        this.otlp = plugin.metrics().exporter("otlp");
    }

    /** Prints the rates, and exits with 1 if less than 80 % of the capacity is delivered. */
    public static void main(String[] args) throws IOException {
        double share;
        try (DiscardingReceiver receiver = new DiscardingReceiver();
                LoadedPlugin plugin = new LoadedPlugin(receiver.settings())) {
            share = new Overload(plugin).run();
        }
        System.exit(share >= 0.8 ? 0 : 1);
    }

    private double run() {
        while (offered < WARM_UP_PUSHES) {
            capacity();
        }
        double[] shares = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            double capacity = capacity();
            long before = offered;
            Rates overload = phase(nanos -> offered - before < 2 * capacity * nanos / 1e9);
            shares[round] = overload.delivered() / capacity;
            System.out.printf(
                    "capacity %.0f/s; offered %.0f/s, delivered %.0f/s%n",
                    capacity, overload.offered(), overload.delivered());
        }
        Arrays.sort(shares);
        System.out.printf(
                "delivered %.0f %% of the capacity (median); dropped %d before and %d after conversion%n",
                100 * shares[ROUNDS / 2],
                otlp.pushesDropped().total(PushDropReason.CONVERSION_BACKLOG),
                otlp.pushesDropped().total(PushDropReason.BUFFER_FULL));
        return shares[ROUNDS / 2];
    }

    private double capacity() {
        return phase(nanos -> offered - delivered() - otlp.pushesDropped().total() < SHORT_BACKLOG)
                .delivered();
    }

    private Rates phase(LongPredicate pushIsDue) {
        long offeredBefore = offered;
        long deliveredBefore = delivered();
        long start = System.nanoTime();
        for (long nanos = 0; nanos < PHASE_NANOS; nanos = System.nanoTime() - start) {
            if (pushIsDue.test(nanos)) {
                if (offered % CLIENTS == 0) {
                    payload = ByteBuffer.wrap(recorded.push(offered / CLIENTS));
                }
                plugin.push(offered++ % CLIENTS, payload);
            } else {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        return new Rates((offered - offeredBefore) / seconds, (delivered() - deliveredBefore) / seconds);
    }

    private long delivered() {
        return otlp.counter(Instrument.PUSHES_DELIVERED).total();
    }
}
