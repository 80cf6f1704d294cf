/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import com.sun.management.ThreadMXBean;
import dev.clienttelemetry.application.ApplicationInput;
import dev.clienttelemetry.application.ApplicationMetrics;
import dev.clienttelemetry.application.ApplicationSettings;
import dev.clienttelemetry.application.InstanceExport;
import dev.clienttelemetry.convert.PushConverter;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.testing.client.RecordedPush;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What application metrics cost: CPU for a push that only counts into its application, beside the conversion of the same push;
 * heap for an application, and for an instance.
 *
 * <p>{@code java -Xmx1g -cp benchmarks/target/benchmarks.jar dev.clienttelemetry.benchmarks.ApplicationCost}
 */
public final class ApplicationCost {
    private static final int APPLICATIONS = 50;
    private static final int CLIENTS = 1000;
    private static final int ROUNDS = 21;
    private static final int WARM_UP_ROUNDS = 10;
    private static final int MILLION = 1_000_000;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private ApplicationCost() {}

    /** Runs for about a minute; with the argument {@code heap} it measures heap alone. */
    public static void main(String[] args) {
        if (args.length == 0) {
            cpu(ConversionBenchmark.CONSUMER);
            cpu(ConversionBenchmark.PRODUCER);
        }
        heapOfApplications();
        heapOfInstances();
    }

    private static void cpu(String payload) {
        RecordedPush source = new RecordedPush(payload);
        PushConverter converter = new PushConverter(Host.SETTINGS, new TelemetryMetrics());
        ApplicationInput input = input(applications());
        ClientInstances registry = new ClientInstances(System::nanoTime);
        ClientInstance[] instances = new ClientInstance[CLIENTS];
        for (int i = 0; i < CLIENTS; i++) {
            instances[i] = registry.pushed(1, i, client("app-" + i % APPLICATIONS, i), 2000, false);
        }
        double[][] micros = new double[2][ROUNDS];
        byte[][] pushes = new byte[CLIENTS][];
        long allocated = 0;
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            long number = round + WARM_UP_ROUNDS;
            for (int i = 0; i < CLIENTS; i++) {
                pushes[i] = source.push(number);
            }
            long start = THREADS.getCurrentThreadCpuTime();
            long before = THREADS.getThreadAllocatedBytes(Thread.currentThread().getId());
            for (int i = 0; i < CLIENTS; i++) {
                input.add(instances[i], instances[i].client(), pushes[i]);
            }
            allocated = THREADS.getThreadAllocatedBytes(Thread.currentThread().getId()) - before;
            long middle = THREADS.getCurrentThreadCpuTime();
            for (int i = 0; i < CLIENTS; i++) {
                converter.convert(instances[i], instances[i].client(), pushes[i], number * RecordedPush.INTERVAL_NANOS);
            }
            long end = THREADS.getCurrentThreadCpuTime();
            if (round >= 0) {
                micros[0][round] = (middle - start) / 1e3 / CLIENTS;
                micros[1][round] = (end - middle) / 1e3 / CLIENTS;
            }
        }
        double added = median(micros[0]);
        double converted = median(micros[1]);
        System.out.printf(
                "%s: added to its application %.1f us and %d bytes allocated; converted for itself %.1f us; ratio"
                        + " %.2f%n",
                payload, added, allocated / CLIENTS, converted, added / converted);
    }

    private static void heapOfApplications() {
        byte[] push = new RecordedPush(ConversionBenchmark.CONSUMER).push(0);
        ApplicationMetrics applications = applications();
        ApplicationInput input = input(applications);
        ClientInstances registry = new ClientInstances(System::nanoTime);
        input.add(registry.pushed(1, 0, client("first", 0), 2000, false), client("first", 0), push);
        long before = usedHeap();
        int seriesBefore = applications.series();
        for (int i = 1; i <= CLIENTS; i++) {
            Client client = client("app-" + i, i);
            input.add(registry.pushed(1, i, client, 2000, false), client, push);
        }
        long bytes = usedHeap() - before;
        System.out.printf(
                "heap for an application with %d series and one instance: %,d bytes%n",
                (applications.series() - seriesBefore) / CLIENTS, bytes / CLIENTS);
        keep(applications, input, registry);
    }

    private static void heapOfInstances() {
        byte[] push = new RecordedPush(ConversionBenchmark.LIBRDKAFKA).push(0);
        ApplicationMetrics applications = applications();
        ApplicationInput input = input(applications);
        ClientInstances registry = new ClientInstances(System::nanoTime);
        for (int i = 0; i < APPLICATIONS; i++) {
            Client client = client("app-" + i, i);
            input.add(registry.pushed(2, i, client, 2000, true), client, push);
        }
        long before = usedHeap();
        for (int i = 0; i < MILLION; i++) {
            Client client = client("app-" + i % APPLICATIONS, i);
            input.add(registry.pushed(i, ~i, client, 2000, false), client, push);
        }
        System.out.printf(
                "heap for an instance that is not exported by itself, of a million: %,d bytes%n",
                (usedHeap() - before) / MILLION);
        keep(applications, input, registry);
    }

    private static ApplicationMetrics applications() {
        return new ApplicationMetrics(
                new ApplicationSettings(
                        new LinkedHashSet<>(List.of(
                                Label.CLIENT_ID,
                                Label.PRINCIPAL,
                                Label.CLIENT_SOFTWARE_NAME,
                                Label.CLIENT_SOFTWARE_VERSION)),
                        "client_id",
                        List.of("group_id", "topic"),
                        List.of(),
                        List.of(),
                        2 * CLIENTS,
                        5000,
                        60_000),
                Host.SETTINGS,
                "1",
                false,
                new TelemetryMetrics(),
                System::nanoTime,
                () -> TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
    }

    private static ApplicationInput input(ApplicationMetrics applications) {
        return new ApplicationInput(applications, InstanceExport.NONE);
    }

    /** Every string is an object of its own, as a broker makes them for each request. */
    private static Client client(String clientId, int number) {
        return new Client(
                new String(clientId),
                new String("apache-kafka-java"),
                new String("4.4.0"),
                "10." + (number >> 16 & 255) + "." + (number >> 8 & 255) + "." + (number & 255),
                Integer.toString(1024 + number % 60_000),
                new String("User:alice"),
                new String("EXTERNAL"),
                new String("SASL_SSL"));
    }

    private static double median(double[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }

    private static long usedHeap() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static void keep(Object... objects) {
        if (Arrays.hashCode(objects) == 0) {
            System.out.println();
        }
    }
}
