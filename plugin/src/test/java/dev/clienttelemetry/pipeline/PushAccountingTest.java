/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.convert.Codec;
import dev.clienttelemetry.export.otlp.OtlpExporter;
import dev.clienttelemetry.export.topic.MockTopic;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.ShownValues;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.Answer;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that the push counters balance for every outcome. Received pushes must equal the sum of delivered, dropped,
 * empty and pending pushes, and calls must equal the sum of received and rejected pushes. The test uses the real stages
 * and a receiver that gives every kind of response.
 */
@Timeout(120)
@Tag("extended")
class PushAccountingTest {
    private static final int MAX_PAYLOAD_BYTES = 100_000;
    private static final List<String> EXPORTERS = List.of("otlp", "topic");
    private static final byte[] CONSUMER = new RecordedPush("java-4.4.0-consumer-1").push(0);
    private static final byte[] PRODUCER = new RecordedPush("java-4.4.0-producer-1").push(0);
    private static final byte[] LIBRDKAFKA = new RecordedPush("librdkafka-2.15-producer-1").push(0);

    private static final byte[] NOT_MEASURED = MetricsData.newBuilder()
            .addResourceMetrics(ResourceMetrics.newBuilder()
                    .addScopeMetrics(ScopeMetrics.newBuilder()
                            .addMetrics(Metric.newBuilder()
                                    .setName("org.apache.kafka.gauge")
                                    .setGauge(Gauge.newBuilder()
                                            .addDataPoints(NumberDataPoint.newBuilder()
                                                    .setTimeUnixNano(
                                                            TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()))
                                                    .setAsDouble(Double.NaN))))))
            .build()
            .toByteArray();

    /** The kinds of pushes, and how many of each were sent. */
    private enum Kind {
        CONSUMERS,
        PRODUCERS,
        LIBRDKAFKAS,
        COMPRESSED,
        NOTHING,
        NOT_MEASURED,
        MALFORMED,
        TOO_LARGE,
        OUR_FAULT;

        private final AtomicInteger pushes = new AtomicInteger();
    }

    private final ShownValues shown = new ShownValues();
    /** Whether the topic accepts records, or never answers. */
    private boolean topicAnswers = true;

    /** The client instances whose pushes the receiver accepted. Each instance pushes once. */
    private final Set<String> taken = ConcurrentHashMap.newKeySet();

    private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
    private final CapturedLog log = new CapturedLog();

    private byte[] compressed;
    private byte[] tooLarge;
    private volatile Answer usualAnswer = Answer.ACCEPT;
    private OtlpReceiver receiver;
    private Pipeline pipeline;

    @BeforeEach
    void prepare() throws IOException {
        for (Kind kind : Kind.values()) {
            kind.pushes.set(0);
        }
        compressed = PushPayloadTest.compress(Codec.GZIP, PRODUCER);
        tooLarge = PushPayloadTest.compress(Codec.GZIP, new byte[MAX_PAYLOAD_BYTES + 1]);
        receiver = OtlpReceiver.start(request -> {});
        receiver.answerWith(this::answer);
    }

    private void start(int bufferBytes) {
        MockTopic topic = new MockTopic(topicAnswers);
        pipeline = Pipeline.create(
                new ClientTelemetryConfig(Map.of(
                        "otel.exporter.otlp.protocol",
                        "http/protobuf",
                        "otel.exporter.otlp.endpoint",
                        "http://127.0.0.1:" + receiver.httpPort(),
                        "otel.exporter.otlp.timeout",
                        "60s",
                        "client.telemetry.instances.churn.max",
                        "1000000",
                        "client.telemetry.batch.linger.ms",
                        "0",
                        "client.telemetry.batch.max.bytes",
                        "65536",
                        "client.telemetry.buffer.max.bytes",
                        String.valueOf(bufferBytes),
                        "telemetry.max.bytes",
                        String.valueOf(MAX_PAYLOAD_BYTES))),
                true,
                (settings, otel) -> List.of(OtlpExporter.open(otel), topic.exporter));
        pipeline.metrics().show(shown);

        pipeline.start("7", "cluster-1");
    }

    @AfterEach
    void stop() {
        pipeline.close();
        receiver.close();
        log.close();
    }

    private Answer answer(ReceivedRequest request) {
        List<String> instances = request.points().stream()
                .map(point -> point.resource().getOrDefault("client_instance_id", ""))
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
        if (instances.isEmpty()) {
            return Answer.ACCEPT;
        }
        Answer next = answers.poll();
        Answer answer = next == null ? usualAnswer : next;
        if (answer instanceof Answer.PartialSuccess) {
            taken.addAll(instances);
        }
        return answer;
    }

    @Test
    void theCountersBalanceForEveryOutcomeOfAPush() throws Exception {
        start(16 << 20);
        List<Answer> ways = List.of(
                Answer.ACCEPT,
                new Answer.PartialSuccess(1, "a point"),
                new Answer.PartialSuccess(Long.MAX_VALUE, "everything"),
                http(400),
                http(400),
                http(401),
                http(503));
        for (int i = 0; i < 6; i++) {
            answers.addAll(ways);
        }
        List<Thread> clients = new ArrayList<>();
        for (int client = 0; client < 3; client++) {
            Random random = new Random(client);
            clients.add(new Thread(() -> pushAny(random, 150)));
        }
        clients.forEach(Thread::start);
        for (Thread client : clients) {
            client.join();
        }
        await().atMost(Duration.ofSeconds(60)).until(() -> answers.isEmpty() || value(Instrument.PUSHES_PENDING) == 0);
        answers.clear();
        awaitNothingPending();
        // Only a push that is rejected alone is dropped. A push in a rejected batch may still be accepted after the
        // split.
        usualAnswer = http(400);
        push(Kind.PRODUCERS, false);
        awaitNothingPending();

        assertTheEquation();
        assertThat(value(Instrument.PLUGIN_ERRORS)).isEqualTo(of(Kind.MALFORMED));
        assertThat(value(Instrument.PUSHES_EMPTY)).isEqualTo(of(Kind.NOTHING) + of(Kind.NOT_MEASURED));
        assertThat(dropped(PushDropReason.TOO_LARGE)).isEqualTo(of(Kind.TOO_LARGE));
        assertThat(dropped(PushDropReason.INTERNAL_ERROR)).isEqualTo(of(Kind.OUR_FAULT));
        assertThat(dropped(PushDropReason.REJECTED_BY_BACKEND)).isPositive();
        assertThat(value(Instrument.PUSHES_DELIVERED)).isPositive().isEqualTo(taken.size());
        assertThat(shown.value(Instrument.PUSHES_DELIVERED, "topic"))
                .as("a push that one backend rejects still reaches the other")
                .isEqualTo(value(Instrument.PUSHES)
                        - value(Instrument.PUSHES_EMPTY)
                        - of(Kind.TOO_LARGE)
                        - of(Kind.OUR_FAULT));
        assertThat(value(Instrument.POINTS_IN_FLIGHT)).isZero();
    }

    @Test
    void theCountersBalanceIfThePluginIsClosedDuringABufferOverflow() throws Exception {
        topicAnswers = false;
        start(1 << 20);
        usualAnswer = http(503);
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(2))
                .until(() -> {
                    push(Kind.CONSUMERS, false);
                    return dropped(PushDropReason.BUFFER_FULL) > 100;
                });
        assertThat(value(Instrument.PUSHES_PENDING)).isPositive();
        await("the topic's requests leave otlp its share")
                .atMost(Duration.ofSeconds(60))
                .until(() -> value(Instrument.PUSHES_PENDING) > 10);
        assertThat(value(Instrument.PUSHES_DELIVERED)).isZero();

        AtomicBoolean stopped = new AtomicBoolean();
        List<Thread> clients = new ArrayList<>();
        for (int client = 0; client < 3; client++) {
            Random random = new Random(client);
            clients.add(new Thread(() -> {
                while (!stopped.get()) {
                    pushAny(random, 1);
                }
            }));
        }
        clients.forEach(Thread::start);
        pipeline.close();
        stopped.set(true);
        for (Thread client : clients) {
            client.join();
        }
        pushAny(new Random(7), 50);

        // The sender thread may finish after the close timeout.
        awaitNothingPending();
        assertTheEquation();
        assertThat(dropped(PushDropReason.SHUTDOWN)).isPositive();
        assertThat(pipeline.metrics().exporter("topic").pushesDropped().total(PushDropReason.SHUTDOWN))
                .isPositive();
        assertThat(value(Instrument.POINTS_IN_FLIGHT)).isZero();
    }

    private void awaitNothingPending() {
        for (String exporter : EXPORTERS) {
            await().atMost(Duration.ofSeconds(60)).until(() -> shown.value(Instrument.PUSHES_PENDING, exporter) == 0);
        }
    }

    private void assertTheEquation() {
        int driven = Arrays.stream(Kind.values()).mapToInt(this::of).sum();
        assertThat(value(Instrument.PLUGIN_EXPORTS)).isEqualTo(driven);
        assertThat(value(Instrument.PUSHES) + value(Instrument.PLUGIN_ERRORS)).isEqualTo(driven);
        for (String exporter : EXPORTERS) {
            assertThat(shown.value(Instrument.PUSHES_DELIVERED, exporter)
                            + shown.value(Instrument.PUSHES_DROPPED, exporter)
                            + value(Instrument.PUSHES_EMPTY)
                            + shown.value(Instrument.PUSHES_PENDING, exporter))
                    .as(exporter)
                    .isEqualTo(value(Instrument.PUSHES));
        }
    }

    private void pushAny(Random random, int count) {
        for (int i = 0; i < count; i++) {
            push(Kind.values()[random.nextInt(Kind.values().length)], random.nextInt(4) == 0);
        }
    }

    private void push(Kind kind, boolean terminating) {
        kind.pushes.incrementAndGet();
        byte[] bytes =
                switch (kind) {
                    case CONSUMERS -> CONSUMER;
                    case PRODUCERS, OUR_FAULT -> PRODUCER;
                    case LIBRDKAFKAS -> LIBRDKAFKA;
                    case COMPRESSED -> compressed;
                    case NOTHING -> new byte[0];
                    case NOT_MEASURED -> NOT_MEASURED;
                    case MALFORMED -> Arrays.copyOf(PRODUCER, PRODUCER.length - 1);
                    case TOO_LARGE -> tooLarge;
                };
        // A missing id from the host makes the plugin itself fail.
        Uuid id = kind == Kind.OUR_FAULT ? null : Uuid.randomUuid();
        try {
            pipeline.accept(TestPush.of(id, "app", terminating, bytes));
        } catch (InvalidRecordException refused) {
            assertThat(kind).isEqualTo(Kind.MALFORMED);
        }
    }

    private int of(Kind kind) {
        return kind.pushes.get();
    }

    private long dropped(PushDropReason reason) {
        return pipeline.metrics().exporter("otlp").pushesDropped().total(reason);
    }

    /** Returns a value of the plugin, or of the exporter otlp. */
    private long value(Instrument instrument) {
        return shown.value(instrument, instrument.isOfExporter() ? "otlp" : null);
    }

    private static Answer http(int status) {
        return new Answer.Http(status, Map.of(), "");
    }
}
