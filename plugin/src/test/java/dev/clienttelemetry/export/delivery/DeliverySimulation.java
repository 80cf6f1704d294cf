/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.export.ManualClock;
import dev.clienttelemetry.export.Pushes;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.OneExporter;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.slf4j.helpers.NOPLogger;

/**
 * Runs the delivery of one broker on a simulated clock. Each client pushes 10 KB a minute, and a round trip takes 150 to
 * 300 ms. The simulation fails if a client's pushes are acknowledged out of order or twice.
 */
final class DeliverySimulation {
    static final int PUSH_BYTES = 10_000;
    static final ExportResult ACCEPTED = ExportResult.accepted(0, "");
    static final ExportResult TIMEOUT = ExportResult.of(Outcome.TIMEOUT, "timeout", "no response");

    private static final int STEP_MS = 25;
    private static final int MINUTE_MS = 60_000;

    record Push(int client, long createdMs, byte[] bytes) {}

    /** A request, with a random number from 0 to 1 for backends that fail by chance. */
    record Request(List<Push> pushes, long sentMs, double chance) {
        int bytes() {
            return pushes.size() * PUSH_BYTES;
        }
    }

    /** Decides the result of a request when it is sent. */
    interface Backend extends Function<Request, ExportResult> {
        /** Returns how long the backend takes for the request that it has just accepted. This can exceed the timeout. */
        default long responseMs(Request request) {
            return 0;
        }

        default Backend taking(ToLongFunction<Request> millis) {
            return new Backend() {
                @Override
                public ExportResult apply(Request request) {
                    return Backend.this.apply(request);
                }

                @Override
                public long responseMs(Request request) {
                    return millis.applyAsLong(request);
                }
            };
        }
    }

    /** What was sent in a period, including the requests that failed. */
    record Traffic(int requests, int pushes) {}

    private record Response(Request request, long dueMs, ExportResult result, Consumer<ExportResult> onResult) {}

    private final ManualClock clock = new ManualClock();
    private final Pushes instances = new Pushes(clock);
    private final OneExporter buffer;
    private final List<Response> responses = new ArrayList<>();
    private final List<Duration> delays = new ArrayList<>();

    /** The arrays of delivered pushes are reused, because allocating them would take much of the run time. */
    private final ArrayDeque<byte[]> spareArrays = new ArrayDeque<>();

    private final int clients;
    private final int timeoutMs;
    private final int[] delivered;
    private final long[] latestCreatedMs;
    private final Random random;
    private final DeliveryLoop loop;

    private Backend backend = request -> ACCEPTED;
    private Traffic traffic = new Traffic(0, 0);
    private long nowMs;
    private long pushed;
    private long acceptedTooLate;

    DeliverySimulation(int clients, DeliverySettings settings, boolean batching, long seed) {
        // The topic's producer has a longer timeout.
        this(clients, settings, batching, batching ? 10_000 : 15_000, seed);
    }

    DeliverySimulation(int clients, DeliverySettings settings, boolean batching, int timeoutMs, long seed) {
        this.clients = clients;
        this.timeoutMs = timeoutMs;
        // The topic's producer takes a quarter of the buffer.
        this.buffer = new OneExporter((batching ? 64 : 48) << 20, new TelemetryMetrics(), clock);
        this.delivered = new int[clients];
        this.latestCreatedMs = new long[clients];
        this.random = new Random(seed);
        this.loop = new DeliveryLoop(
                settings, buffer.queue, new Network(batching), clock, random::nextDouble, NOPLogger.NOP_LOGGER);
        Arrays.fill(latestCreatedMs, -1);
    }

    /** Lets every client push once, and returns the traffic of that minute. */
    Traffic runMinute(Backend current) {
        runMinute(List.of(this), current);
        return traffic;
    }

    /** Runs a minute of several brokers that share a backend. */
    static void runMinute(List<DeliverySimulation> brokers, Backend shared) {
        for (DeliverySimulation broker : brokers) {
            broker.backend = shared;
            broker.traffic = new Traffic(0, 0);
        }
        for (int i = 0; i < MINUTE_MS / STEP_MS; i++) {
            brokers.forEach(DeliverySimulation::pushAndStep);
        }
    }

    private void pushAndStep() {
        while (pushed * MINUTE_MS / clients < nowMs + STEP_MS) {
            push((int) (pushed++ % clients));
        }
        step();
    }

    /** Runs for a minute without new pushes. */
    void drain() {
        for (int i = 0; i < MINUTE_MS / STEP_MS; i++) {
            step();
        }
    }

    Duration oldestAge() {
        return Duration.ofNanos(loop.oldestAgeNanos());
    }

    /** Returns the percentage of the given clients' pushes that the backend has not accepted. */
    double missingPercent(IntPredicate selected) {
        long each = pushed / clients;
        return IntStream.range(0, clients)
                .filter(selected)
                .mapToDouble(client -> 100.0 * (each - delivered[client]) / each)
                .average()
                .orElseThrow();
    }

    /** Returns the pushes that the backend stored after their request had timed out, as a percentage of all pushes. */
    double duplicatesPercent() {
        return 100.0 * acceptedTooLate / pushed;
    }

    /** Returns the time within which 99 % of the pushes that have been delivered so far arrived. */
    Duration delayP99() {
        return delays.stream().sorted().toList().get(delays.size() * 99 / 100);
    }

    private void push(int client) {
        byte[] bytes = spareArrays.isEmpty() ? new byte[PUSH_BYTES] : spareArrays.pop();
        ByteBuffer.wrap(bytes).putInt(client).putLong(nowMs);
        buffer.memory.add(Pushes.of(instances.instance(client), bytes, 1, clock.getAsLong()), clock.getAsLong());
    }

    private void step() {
        for (Response response : responses) {
            if (response.dueMs() <= nowMs) {
                if (response.result().equals(ACCEPTED)) {
                    response.request().pushes().forEach(this::arrived);
                }
                response.onResult().accept(response.result());
            }
        }
        responses.removeIf(response -> response.dueMs() <= nowMs);
        loop.step();
        clock.advanceMillis(STEP_MS);
        nowMs += STEP_MS;
    }

    private void arrived(Push push) {
        if (push.createdMs() <= latestCreatedMs[push.client()]) {
            throw new AssertionError(push + " arrived out of order or twice");
        }
        latestCreatedMs[push.client()] = push.createdMs();
        delivered[push.client()]++;
        spareArrays.push(push.bytes());
        delays.add(Duration.ofMillis(nowMs - push.createdMs()));
    }

    private final class Network extends TestExporter {
        Network(boolean batching) {
            super(
                    new Descriptor("otlp", "backend", null, batching, 0),
                    new Reachability("backend", NOPLogger.NOP_LOGGER, clock));
        }

        @Override
        public Optional<Duration> requestTimeout() {
            return descriptor().batching() ? Optional.of(Duration.ofMillis(timeoutMs)) : Optional.empty();
        }

        @Override
        public void export(Batch batch, Consumer<ExportResult> onResult) {
            List<Push> content = new ArrayList<>();
            try {
                batch.writeTo(new ByteArrayOutputStream() {
                    @Override
                    public void write(byte[] item) {
                        ByteBuffer bytes = ByteBuffer.wrap(item);
                        content.add(new Push(bytes.getInt(), bytes.getLong(), item));
                    }
                });
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            Request request = new Request(content, nowMs, random.nextDouble());
            ExportResult result = backend.apply(request);
            long durationMs = result.equals(TIMEOUT) ? timeoutMs : random.nextInt(150, 301);
            if (result.equals(ACCEPTED)) {
                durationMs += backend.responseMs(request);
            }
            if (durationMs > timeoutMs) {
                acceptedTooLate += content.size();
                durationMs = timeoutMs;
                result = TIMEOUT;
            }
            responses.add(new Response(request, nowMs + durationMs, result, onResult));
            traffic = new Traffic(traffic.requests() + 1, traffic.pushes() + content.size());
        }
    }
}
