/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static dev.clienttelemetry.pipeline.StallingPipeline.client;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.memory.Heap;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.testing.client.HostilePushes;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that a flood of pushes creates no uncounted state, and takes neither memory nor time from another owner. */
@Tag("extended")
class PushFloodTest {
    private static final int BUFFER_BYTES = 8 << 20;
    private static final int NEIGHBOUR_PUSHES = 20;
    private static final RecordedPush PRODUCER = new RecordedPush("java-4.4.0-producer-1");
    private static final byte[] TINY = HostilePushes.NEW_CLIENT_IDS.payload(0);
    private static final Uuid NEIGHBOUR = new Uuid(0, 0);
    private static final Client ALICE = client("alice", "192.0.2.1", "orders");
    private static final Client MALLORY = client("mallory", "192.0.2.1", "flood");

    private final Queue<OutgoingPush> delivered = new ConcurrentLinkedQueue<>();
    private final StallingPipeline pipeline = new StallingPipeline(
            Map.of("client.telemetry.buffer.max.bytes", String.valueOf(BUFFER_BYTES)), delivered::add);

    /** The clients of a flood by the number of the push, and a client of another owner. */
    private record Flood(IntFunction<Client> clients, Client neighbour) {}

    static Stream<Named<Flood>> floods() {
        return Stream.of(
                Named.of("another principal", new Flood(i -> MALLORY, ALICE)),
                Named.of("another anonymous address", new Flood(i -> anonymous(1), anonymous(2))),
                Named.of("a new anonymous address for each push", new Flood(PushFloodTest::anonymous, ALICE)));
    }

    private static Client anonymous(int host) {
        return client("ANONYMOUS", "2001:db8::" + Integer.toHexString(host), "app");
    }

    @AfterEach
    void close() {
        pipeline.close();
    }

    @Test
    void droppedTerminatingPushesRetainNothing() {
        fillTheBacklog();
        long before = Heap.retainedBytes();

        for (int i = 0; i < 20_000; i++) {
            pipeline.push(new Uuid(3, i), client("mallory", "192.0.2.1", i + "€".repeat(1000)), true, TINY);
        }

        assertThat(Heap.retainedBytes() - before).isLessThan(BUFFER_BYTES / 2);
    }

    @Test
    void aDroppedPushCreatesNoInstance() {
        fillTheBacklog();
        long instances = pipeline.shown.value(Instrument.ACTIVE_INSTANCES);

        pipeline.push(new Uuid(3, 1), MALLORY, false, PRODUCER.push(0));

        assertThat(pipeline.shown.value(Instrument.ACTIVE_INSTANCES)).isEqualTo(instances);
    }

    @Test
    void droppedTerminatingPushesEndAKnownInstanceOnceAfterItsPendingPush() {
        pipeline.stallWorkers();
        pipeline.push(NEIGHBOUR, MALLORY, false, PRODUCER.push(0));
        fillTheBacklog();

        for (int i = 0; i < 3; i++) {
            pipeline.push(NEIGHBOUR, MALLORY, true, PRODUCER.push(1));
        }
        pipeline.drain();
        await().until(() -> neighboursItems().size() > 1);
        pipeline.close();

        assertThat(neighboursItems())
                .extracting(OutgoingPush::kind)
                .containsExactly(ExportItem.Kind.PUSH, ExportItem.Kind.INSTANCE_END);
    }

    @ParameterizedTest
    @MethodSource("floods")
    void anotherOwnerLosesNoPushWhileAFloodWaitsForTheWorkers(Flood flood) {
        pipeline.stallWorkers();
        flood(flood.clients(), PushDropReason.CONVERSION_BACKLOG);

        for (int i = 0; i < NEIGHBOUR_PUSHES; i++) {
            pipeline.push(NEIGHBOUR, flood.neighbour(), false, PRODUCER.push(i));
            flood(flood.clients(), PushDropReason.CONVERSION_BACKLOG);
        }
        pipeline.drain();

        assertThat(neighboursItems()).hasSize(NEIGHBOUR_PUSHES);
    }

    @ParameterizedTest
    @MethodSource("floods")
    void anotherOwnerLosesNoPushWhileAFloodWaitsForTheBackend(Flood flood) {
        pipeline.stallBackend();
        for (int i = 0; i < NEIGHBOUR_PUSHES; i++) {
            pipeline.push(NEIGHBOUR, flood.neighbour(), false, PRODUCER.push(i));
        }

        for (int i = 0; i < NEIGHBOUR_PUSHES; i++) {
            flood(flood.clients(), PushDropReason.BUFFER_FULL);
        }
        pipeline.drain();

        assertThat(neighboursItems()).hasSize(NEIGHBOUR_PUSHES);
    }

    @ParameterizedTest
    @MethodSource("floods")
    void anotherOwnerDoesNotWaitForTheBacklogOfAFlood(Flood flood) {
        pipeline.stallWorkers();
        int pushes = 1000;
        for (int i = 0; i < pushes; i++) {
            // The ids are even, so that all pushes go to the same worker as the neighbour's.
            pipeline.push(new Uuid(2, 2L * i), flood.clients().apply(i), false, TINY);
        }

        pipeline.push(NEIGHBOUR, flood.neighbour(), false, TINY);
        pipeline.drain();

        assertThat(delivered.stream().map(OutgoingPush::source).toList().indexOf(NEIGHBOUR))
                .isBetween(0, pushes / 2);
    }

    @Test
    void inFlightRequestsOfAFloodLeaveRoomForAnotherOwner() {
        pipeline.stallBackend();
        flood(i -> MALLORY, PushDropReason.BUFFER_FULL, HostilePushes.MANY_TOPICS.payload(0));
        flood(i -> MALLORY, PushDropReason.BUFFER_FULL);

        for (int i = 0; i < NEIGHBOUR_PUSHES; i++) {
            pipeline.push(NEIGHBOUR, ALICE, false, PRODUCER.push(i));
        }
        flood(i -> MALLORY, PushDropReason.BUFFER_FULL);
        // The worst case: the flood also holds all the memory of unconverted pushes.
        fillTheBacklog();
        pipeline.drain();

        assertThat(neighboursItems()).hasSize(NEIGHBOUR_PUSHES);
    }

    @Test
    void theLogNamesTheOwnerThatFillsTheBuffer() {
        try (CapturedLog log = new CapturedLog()) {
            pipeline.stallBackend();
            flood(i -> anonymous(7), PushDropReason.BUFFER_FULL);
            await().until(() -> !log.lines("is slower than the clients").isEmpty());

            assertThat(log.lines("is slower than the clients").get(0)).contains("User:ANONYMOUS at 2001:db8::7");
        }
    }

    @Test
    void theLogNamesTheOwnerThatFillsTheBacklog() {
        try (CapturedLog log = new CapturedLog()) {
            fillTheBacklog();
            await().until(() -> !log.lines("faster than they are converted").isEmpty());

            assertThat(log.lines("faster than they are converted").get(0)).contains("User:mallory");
        }
    }

    private void fillTheBacklog() {
        pipeline.stallWorkers();
        flood(i -> MALLORY, PushDropReason.CONVERSION_BACKLOG);
    }

    private void flood(IntFunction<Client> clients, PushDropReason reason) {
        flood(clients, reason, PRODUCER.push(0));
    }

    /** Pushes until ten more pushes are dropped for a reason. */
    private void flood(IntFunction<Client> clients, PushDropReason reason, byte[] payload) {
        long target = pipeline.dropped(reason) + 10;
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1)).until(() -> {
            for (int i = 0; i < 10; i++) {
                int number = (int) pipeline.shown.value(Instrument.PUSHES);
                pipeline.push(new Uuid(2, number), clients.apply(number), false, payload);
            }
            return pipeline.dropped(reason) >= target;
        });
    }

    private List<OutgoingPush> neighboursItems() {
        return delivered.stream()
                .filter(item -> item.source().equals(NEIGHBOUR))
                .toList();
    }
}
