/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import com.sun.net.httpserver.HttpServer;
import dev.clienttelemetry.testing.client.RecordedPush;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Runs the plugin against a receiver that responds, then hangs, and then responds again. The heap must stay flat, the
 * cost of a push for its caller must not rise, and in the end every push must be either delivered or counted as
 * dropped. The pushes, the receiver and the plugin share this process, so its heap has to hold all three.
 *
 * <p>{@code java -Xmx256m -cp benchmarks/target/benchmarks.jar dev.clienttelemetry.benchmarks.SilentReceiver
 * PUSHES_PER_SECOND SECONDS}
 */
public final class SilentReceiver {
    private static final int CLIENTS = 1000;
    private static final int STEP_SECONDS = 10;

    private SilentReceiver() {}

    /** Runs once, prints the results, and exits with 1 if a push is unaccounted for. */
    public static void main(String[] args) throws IOException, JMException {
        int perSecond = Integer.parseInt(args[0]);
        int seconds = Integer.parseInt(args[1]);
        AtomicBoolean silent = new AtomicBoolean();
        CountDownLatch end = new CountDownLatch(1);
        LongAdder delivered = new LongAdder();
        ExecutorService threads = Executors.newCachedThreadPool();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        server.setExecutor(threads);
        server.createContext("/v1/metrics", exchange -> {
            try (exchange) {
                if (silent.get()) {
                    exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                    end.await();
                    return;
                }
                int pushes = pushes(exchange.getRequestBody().readAllBytes());
                exchange.sendResponseHeaders(200, -1);
                delivered.add(pushes);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
        long unaccounted;
        try (LoadedPlugin plugin = new LoadedPlugin(Map.of(
                "otel.exporter.otlp.protocol",
                "http/protobuf",
                "otel.exporter.otlp.endpoint",
                "http://127.0.0.1:" + server.getAddress().getPort()))) {
            PushRate rate = new PushRate(plugin, new RecordedPush(ConversionBenchmark.CONSUMER), CLIENTS);
            rate.drive(perSecond, STEP_SECONDS);
            run("answers", rate, perSecond, seconds);
            silent.set(true);
            run("is silent", rate, perSecond, seconds);
            silent.set(false);
            end.countDown();
            long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
            do {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
                unaccounted = rate.pushed() - delivered.sum() - dropped();
            } while (unaccounted != 0 && System.nanoTime() < deadline);
            System.out.printf(
                    "pushes: %d; delivered: %d; dropped: %d; unaccounted for: %d%n",
                    rate.pushed(), delivered.sum(), dropped(), unaccounted);
        }
        server.stop(0);
        threads.shutdownNow();
        System.exit(unaccounted == 0 ? 0 : 1);
    }

    private static void run(String receiver, PushRate rate, int perSecond, int seconds) throws JMException {
        for (int done = STEP_SECONDS; done <= seconds; done += STEP_SECONDS) {
            rate.drive(perSecond, STEP_SECONDS);
            System.out.printf(
                    "receiver %s, %d s: exportMetrics %.1f us in the median, %.1f us at 99 %%; heap after collection"
                            + " %d MiB; pushes dropped so far %d%n",
                    receiver, done, rate.micros(0.5), rate.micros(0.99), heapAfterCollection() >> 20, dropped());
        }
    }

    /** Reads the plugin's own count of dropped pushes in the same way as an operator. */
    private static long dropped() throws JMException {
        return ((Number) ManagementFactory.getPlatformMBeanServer()
                        .getAttribute(
                                new ObjectName(
                                        "kafka.server:type=ClientMetrics,name=ClientMetricsPushDroppedCount,exporter=otlp"),
                                "Value"))
                .longValue();
    }

    private static long heapAfterCollection() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** Counts the pushes in a request: each is one resource with the instance's label. */
    private static int pushes(byte[] request) throws IOException {
        int pushes = 0;
        for (ResourceMetrics resource : MetricsData.parseFrom(request).getResourceMetricsList()) {
            for (KeyValue attribute : resource.getResource().getAttributesList()) {
                pushes += attribute.getKey().equals("client_instance_id") ? 1 : 0;
            }
        }
        return pushes;
    }
}
