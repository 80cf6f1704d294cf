/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.ReasonCounter;
import dev.clienttelemetry.testing.client.RecordedPush;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the plugin in a fresh process. It reports the duration of the first call of {@code exportMetrics}, and then,
 * for each second at the given rate, the cost of a push and the number of dropped pushes. The receiver decodes nothing,
 * so that nearly all CPU time is the plugin's. If the rate is too high, it shows the cost of a push under overload.
 *
 * <p>{@code java -cp benchmarks/target/benchmarks.jar dev.clienttelemetry.benchmarks.ColdStart
 * SECONDS_BEFORE_THE_FIRST_PUSH PUSHES_PER_SECOND SECONDS}
 */
public final class ColdStart {
    private static final int CLIENTS = 1000;

    private ColdStart() {}

    /** Runs once, prints the results, and exits with 1 if a push was dropped. */
    public static void main(String[] args) throws IOException {
        int idleSeconds = Integer.parseInt(args[0]);
        int perSecond = Integer.parseInt(args[1]);
        int seconds = Integer.parseInt(args[2]);
        RecordedPush pushes = new RecordedPush(ConversionBenchmark.CONSUMER);

        long dropped;
        long beforeStart = System.nanoTime();
        try (DiscardingReceiver receiver = new DiscardingReceiver();
                LoadedPlugin plugin = new LoadedPlugin(receiver.settings())) {
            System.out.printf("start: %.0f ms%n", (System.nanoTime() - beforeStart) / 1e6);
            long cpuBefore = ProcessCpu.nanos();
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(idleSeconds));
            System.out.printf(
                    "%d s without a push: %.2f s of CPU%n", idleSeconds, (ProcessCpu.nanos() - cpuBefore) / 1e9);
            PushRate rate = new PushRate(plugin, pushes, CLIENTS);
            rate.drive(1, 1);
            System.out.printf("first call: %.2f ms%n", rate.micros(0) / 1e3);
            dropped = drive(plugin, rate, perSecond, seconds);
        }

        System.exit(dropped == 0 ? 0 : 1);
    }

    private static long drive(LoadedPlugin plugin, PushRate rate, int perSecond, int seconds) {
        ReasonCounter<PushDropReason> dropped =
                plugin.metrics().exporter("otlp").pushesDropped();
        long droppedBefore = 0;
        for (int second = 1; second <= seconds; second++) {
            long cpuBefore = ProcessCpu.nanos();
            double took = rate.drive(perSecond, 1);
            long droppedNow = dropped.total();
            System.out.printf(
                    "second %d: %.2f s, %.0f us of CPU for each push, exportMetrics %.1f us in the median and %.1f us"
                            + " at most, %d dropped%n",
                    second,
                    took,
                    (ProcessCpu.nanos() - cpuBefore) / 1e3 / perSecond,
                    rate.micros(0.5),
                    rate.micros(1),
                    droppedNow - droppedBefore);
            droppedBefore = droppedNow;
        }
        System.out.printf(
                "%d pushes, %d dropped, %d of them unconverted%n",
                rate.pushed(), dropped.total(), dropped.total(PushDropReason.CONVERSION_BACKLOG));
        return dropped.total();
    }
}
