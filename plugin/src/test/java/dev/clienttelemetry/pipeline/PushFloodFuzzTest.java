/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static dev.clienttelemetry.pipeline.StallingPipeline.client;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.memory.Heap;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.reporter.RandomPushes;
import dev.clienttelemetry.testing.client.HostilePushes;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Floods a pipeline while its workers or its backend are stalled: with terminating pushes, hostile ids and many owners. It
 * checks that the retained heap is within the two budgets, that each push is counted once, and that a neighbour's counter
 * is exact.
 *
 * <p>For a longer search, set {@code -Dfuzz.seed} to the first seed and {@code -Dfuzz.runs} to the number of seeds.
 */
@Tag("extended")
class PushFloodFuzzTest {
    private static final int NEIGHBOUR_PUSHES_PER_ROUND = 10;
    private static final int STATE_BYTES = 4 << 20;
    private static final int BUFFER_BYTES = 16 << 20;
    /** The workers' readers and caches, and the pushes that they have read. */
    private static final int WORKING_BYTES = 6 << 20;

    private static final String SENT = "org.apache.kafka.producer.record.send.total";
    private static final RecordedPush PRODUCER = new RecordedPush("java-4.4.0-producer-2");
    private static final byte[] TINY = HostilePushes.NEW_CLIENT_IDS.payload(0);
    private static final List<String> ID_PARTS = List.of("a", "1", "-1", "€", "-mm2-", "-StreamThread-1", "\n");
    private static final Uuid NEIGHBOUR = new Uuid(1, 1);
    private static final Client ALICE = client("alice", "192.0.2.1", "orders");

    private final List<Double> neighboursTotals = new CopyOnWriteArrayList<>();

    static LongStream seeds() {
        return LongStream.iterate(Long.getLong("fuzz.seed", 1), seed -> seed + 1)
                .limit(Long.getLong("fuzz.runs", 1));
    }

    /** The first round stalls the workers, and the second stalls the backend. */
    @Test
    void aShortFloodStaysWithinTheBudgetsAndDoesNotAffectAnotherOwner() {
        flood(1, 2, 2_500);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aFloodStaysWithinTheBudgetsAndDoesNotAffectAnotherOwner(long seed) {
        flood(seed, 6, 20_000);
    }

    private void flood(long seed, int rounds, int pushesPerRound) {
        Map<String, String> settings = new HashMap<>(HostilePushes.SETTINGS);
        settings.put("client.telemetry.state.max.bytes", String.valueOf(STATE_BYTES));
        settings.put("client.telemetry.buffer.max.bytes", String.valueOf(BUFFER_BYTES));
        Random random = new Random(seed);
        try (CapturedLog log = new CapturedLog();
                StallingPipeline pipeline = new StallingPipeline(settings, this::delivered)) {
            int neighboursPushes = 0;
            pipeline.push(NEIGHBOUR, ALICE, false, PRODUCER.push(neighboursPushes++));
            pipeline.drain();
            long idleHeap = Heap.retainedBytes();

            for (int round = 0; round < rounds; round++) {
                if (round % 3 != 0) {
                    pipeline.stallBackend();
                }
                if (round % 3 != 1) {
                    pipeline.stallWorkers();
                }
                Attack attack = new Attack(random, round);
                for (int i = 0; i < NEIGHBOUR_PUSHES_PER_ROUND; i++) {
                    attack.push(pipeline, pushesPerRound / NEIGHBOUR_PUSHES_PER_ROUND);
                    pipeline.push(NEIGHBOUR, ALICE, false, PRODUCER.push(neighboursPushes++));
                }
                assertThat(Heap.retainedBytes() - idleHeap)
                        .as("retained heap in round %d", round)
                        .isLessThan(STATE_BYTES + BUFFER_BYTES + WORKING_BYTES);
                pipeline.drain();
            }

            await().until(() -> pipeline.shown.value(Instrument.BUFFER_BYTES) == 0);
            assertThat(pipeline.completed()).isEqualTo(pipeline.shown.value(Instrument.PUSHES));
            assertThat(pipeline.dropped(PushDropReason.CONVERSION_BACKLOG)).isPositive();
            assertThat(neighboursTotals).hasSize(neighboursPushes).isSorted().doesNotHaveDuplicates();
            assertThat(neighboursTotals.get(neighboursPushes - 1))
                    .isEqualTo(neighboursPushes * neighboursTotals.get(0));
            assertThat(log.lines()).noneMatch(line -> line.startsWith("ERROR"));
        }
    }

    private void delivered(OutgoingPush push) {
        if (!push.client().equals(ALICE)) {
            return;
        }
        try {
            neighboursTotals.add(ReceivedPoint.of(ExportMetricsServiceRequest.parseFrom(push.bytes())).stream()
                    .filter(point -> point.name().equals(SENT))
                    .mapToDouble(ReceivedPoint::value)
                    .max()
                    .orElse(0));
        } catch (InvalidProtocolBufferException e) {
            neighboursTotals.add(Double.NaN);
        }
    }

    /** The pushes of one round. Each round has its own mixture, because an average one reaches no bound. */
    private static final class Attack {
        private final Random random;
        private final RandomPushes payloads;
        private final int instanceIds;
        private final int addresses;
        private final double terminating;
        private final double large;
        private final List<String> clientIds = new ArrayList<>();

        Attack(Random random, int round) {
            this.random = random;
            this.payloads = new RandomPushes(random);
            this.instanceIds = 1 << random.nextInt(8, 24);
            this.addresses = 1 << random.nextInt(24);
            this.terminating = random.nextDouble();
            this.large = round % 2 == 0 ? 0 : random.nextDouble(0.003);
            int length = 1 << random.nextInt(round < 3 ? 10 : 0, 12);
            ID_PARTS.forEach(part -> clientIds.add(part.repeat(length / part.length())));
        }

        void push(StallingPipeline pipeline, int pushes) {
            for (int i = 0; i < pushes; i++) {
                Uuid id = random.nextInt(100) == 0 ? NEIGHBOUR : new Uuid(2, random.nextInt(instanceIds));
                Client client = client(
                        random.nextInt(4) == 0 ? "mallory" : "ANONYMOUS",
                        "2001:db8::" + random.nextInt(addresses),
                        random.nextInt() + "€" + clientIds.get(random.nextInt(clientIds.size())));
                byte[] payload = random.nextDouble() < large ? payloads.next() : TINY;
                try {
                    pipeline.push(id, client, random.nextDouble() < terminating, payload);
                } catch (InvalidRecordException malformed) {
                    assertThat(payload).isNotSameAs(TINY);
                }
            }
        }
    }
}
