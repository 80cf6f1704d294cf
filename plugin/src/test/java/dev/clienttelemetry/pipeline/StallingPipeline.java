/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.delivery.TestExporter;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.ShownValues;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.slf4j.LoggerFactory;

/**
 * A running pipeline whose workers and backend can be stalled. Its exporter accepts pushes and the ends of instances.
 */
final class StallingPipeline implements AutoCloseable {
    private static final String EXPORTER = "topic";

    final ShownValues shown = new ShownValues();
    private final Pipeline pipeline;
    private volatile CompletableFuture<Void> workersRun = CompletableFuture.completedFuture(null);
    private volatile CompletableFuture<Void> backendAnswers = CompletableFuture.completedFuture(null);

    StallingPipeline(Map<String, String> settings, Consumer<OutgoingPush> delivered) {
        Map<String, String> withoutLinger = new HashMap<>(settings);
        withoutLinger.put("client.telemetry.batch.linger.ms", "0");
        pipeline = Pipeline.create(
                new ClientTelemetryConfig(withoutLinger), false, (config, otel) -> List.of(new Backend(delivered)));
        pipeline.metrics().show(shown);
        pipeline.start("1", "cluster");
    }

    static Client client(String principal, String address, String clientId) {
        return new Client(clientId, "apache-kafka-java", "4.4.0", address, "5000", "User:" + principal, "L", "SSL");
    }

    void push(Uuid id, Client client, boolean terminating, byte[] payload) {
        pipeline.accept(new TestPush(id, client, terminating, 3_600_000, ByteBuffer.wrap(payload)));
    }

    /** Each worker stops in the middle of its next push. */
    void stallWorkers() {
        if (workersRun.isDone()) {
            workersRun = new CompletableFuture<>();
        }
    }

    void stallBackend() {
        backendAnswers = new CompletableFuture<>();
    }

    /** Ends all stalls, and waits until no push is pending. */
    void drain() {
        workersRun.complete(null);
        backendAnswers.complete(null);
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(2))
                .until(() -> shown.value(Instrument.PUSHES_PENDING, EXPORTER) == 0);
    }

    long dropped(PushDropReason reason) {
        return pipeline.metrics().exporter(EXPORTER).pushesDropped().total(reason);
    }

    /** Returns how many pushes are delivered, dropped or empty. */
    long completed() {
        return shown.value(Instrument.PUSHES_DELIVERED, EXPORTER)
                + shown.value(Instrument.PUSHES_DROPPED, EXPORTER)
                + shown.value(Instrument.PUSHES_EMPTY);
    }

    @Override
    public void close() {
        workersRun.complete(null);
        backendAnswers.complete(null);
        pipeline.close();
    }

    private final class Backend extends TestExporter {
        private final Consumer<OutgoingPush> delivered;

        Backend(Consumer<OutgoingPush> delivered) {
            super(
                    new Descriptor(EXPORTER, "a test", null, false, 0),
                    new Reachability("test", LoggerFactory.getLogger("test"), System::nanoTime));
            this.delivered = delivered;
        }

        /** A worker asks this before it converts a push, and holds no lock then. */
        @Override
        public boolean accepts(ExportItem.Kind kind) {
            if (!workersRun.isDone() && isCalledBy(PushProcessor.class)) {
                workersRun.join();
            }
            return kind == ExportItem.Kind.PUSH
                    || kind == ExportItem.Kind.UNSELECTED_PUSH
                    || kind == ExportItem.Kind.INSTANCE_END;
        }

        private static boolean isCalledBy(Class<?> caller) {
            return Thread.currentThread().getName().startsWith("client-telemetry-worker")
                    && StackWalker.getInstance()
                            .walk(frames -> frames.anyMatch(
                                    frame -> frame.getClassName().equals(caller.getName())));
        }

        @Override
        public void export(Batch batch, Consumer<ExportResult> onResult) {
            backendAnswers.thenRun(() -> {
                delivered.accept((OutgoingPush) batch.first());
                onResult.accept(ExportResult.accepted(0, ""));
            });
        }
    }
}
