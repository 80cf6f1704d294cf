/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.export.Exporter;
import dev.clienttelemetry.export.ManualClock;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.delivery.TestExporter;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.ShownValues;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Tests how the pipeline reports a backend that has been failing, and what closing sends to it. */
class PipelineCloseTest {
    private static final int OWN_METRICS_INTERVAL_MS = 100;

    private final ManualClock clock = new ManualClock();
    private final Backend failing = new Backend("otlp");
    private final Backend healthy = new Backend("topic");

    @ParameterizedTest
    @CsvSource({"TIMEOUT, timeout, 0", "RETRY, timeout, 0", "RETRY, 503, 5000", "ENDPOINT_REJECTS, 401, 5000"})
    void aBackendThatWasDownAndHasRecoveredGetsThePendingData(Outcome outcome, String errorType, long failingMs) {
        failing.answered(outcome, errorType);
        clock.advanceMillis(failingMs);
        failing.answered(outcome, errorType);

        Pipeline closed = closeWithAPendingPush();

        assertThat(failing.sent).contains(ExportItem.Kind.PUSH, ExportItem.Kind.OWN_METRICS);
        assertThat(closed.metrics().exporter("otlp").pushesDropped().total()).isZero();
    }

    @Test
    void aBackendThatIsStillDownIsTriedOnlyOnce() {
        failing.answered(Outcome.TIMEOUT, "timeout");
        failing.result = ExportResult.of(Outcome.RETRY, "503", "");

        Pipeline closed = closeWithAPendingPush();

        assertThat(failing.sent).containsOnlyOnce(ExportItem.Kind.PUSH);
        assertThat(closed.metrics().exporter("otlp").pushesDropped().total(PushDropReason.SHUTDOWN))
                .isEqualTo(1);
        assertThat(healthy.sent).contains(ExportItem.Kind.PUSH, ExportItem.Kind.OWN_METRICS);
    }

    /** Writes to the topic fail briefly when a stopping broker gives up the leadership of its partitions. */
    @Test
    void aBackendThatHasJustBegunToFailGetsThePendingData() {
        failing.answered(Outcome.TIMEOUT, "timeout");
        clock.advanceMillis(60_000);
        failing.answered(Outcome.ACCEPTED, "");
        failing.answered(Outcome.RETRY, "NOT_LEADER_OR_FOLLOWER");
        clock.advanceMillis(4_999);
        failing.answered(Outcome.RETRY, "NOT_LEADER_OR_FOLLOWER");

        closeWithAPendingPush();

        assertThat(failing.sent).contains(ExportItem.Kind.PUSH, ExportItem.Kind.OWN_METRICS);
    }

    /** Kafka can close the plugin while it starts, and applies a stored retention only afterwards. */
    @ParameterizedTest
    @CsvSource({"UNKNOWN, true", "UNKNOWN, false", "UNREACHABLE, true", "UNREACHABLE, false"})
    void beforeTheFirstPushOnlyAReachableBackendIsTried(Reachability.State state, boolean failingIsFirst) {
        healthy.answered(Outcome.ACCEPTED, "");
        if (state == Reachability.State.UNREACHABLE) {
            failing.answered(Outcome.ACCEPTED, "");
            failing.answered(Outcome.RETRY, "503");
        }

        start(failingIsFirst ? List.of(failing, healthy) : List.of(healthy, failing))
                .close();

        assertThat(failing.sent).isEmpty();
        assertThat(failing.preparedToClose).as("which may probe the backend").isFalse();
        assertThat(healthy.sent).containsExactly(ExportItem.Kind.OWN_METRICS);
        assertThat(healthy.preparedToClose).isTrue();
    }

    @Test
    void beforeTheFirstPushAHangingRequestIsCancelledWhileAReachableBackendIsAwaited() {
        Pipeline pipeline = startWithAHangingRequest();
        healthy.holdsRequests = true;

        CompletableFuture<Void> closed = CompletableFuture.runAsync(pipeline::close);
        await().until(() -> snapshots(pipeline, failing, Instrument.SNAPSHOTS_DROPPED) == 2);
        healthy.acceptTheHeldRequest();
        closed.join();

        assertThat(snapshots(pipeline, healthy, Instrument.SNAPSHOTS_DELIVERED)).isEqualTo(2);
    }

    @Test
    void closingBeforeTheFirstPushLogsNoWarning() {
        Pipeline pipeline = startWithAHangingRequest();

        try (CapturedLog log = new CapturedLog()) {
            pipeline.close();

            assertThat(log.lines()).containsExactly("INFO Client telemetry has stopped; no push was pending");
        }
    }

    @ParameterizedTest
    @EnumSource
    void afterAnyPushABackendThatHasNeverAnsweredIsAwaited(PushKind kind) {
        failing.holdsRequests = true;
        Pipeline pipeline = start(List.of(failing));
        Throwable rejection =
                catchThrowable(() -> pipeline.accept(TestPush.of(new Uuid(1, 1), "orders", false, kind.payload())));
        assertThat(rejection != null).isEqualTo(kind == PushKind.MALFORMED);

        CompletableFuture<Void> closed = CompletableFuture.runAsync(pipeline::close);
        if (kind == PushKind.VALID) {
            failing.acceptTheHeldRequest();
        }
        failing.acceptTheHeldRequest();
        closed.join();

        assertThat(failing.preparedToClose).isTrue();
        assertThat(snapshots(pipeline, failing, Instrument.SNAPSHOTS_DELIVERED)).isEqualTo(1);
    }

    @Test
    void aBackendIsReportedAsUnreachableAMinuteAfterItsLastProcessedRequest() {
        try (Pipeline pipeline =
                Pipeline.create(new ClientTelemetryConfig(Map.of()), false, (ignored, otel) -> List.of(failing))) {
            ShownValues shown = new ShownValues();
            pipeline.metrics().show(shown);
            failing.answered(Outcome.ACCEPTED, "");
            failing.answered(Outcome.RETRY, "429");

            clock.advanceMillis(59_999);
            assertThat(shown.value(Instrument.BACKEND_REACHABLE, "otlp")).isEqualTo(1);
            clock.advanceMillis(1);
            assertThat(shown.value(Instrument.BACKEND_REACHABLE, "otlp")).isZero();
        }
    }

    /** The clients reconnect to other brokers, which count them while the backend still shows this broker's last value. */
    @Test
    void theLastCountOfInstancesIsZero() throws IOException {
        Queue<Double> counts = new ConcurrentLinkedQueue<>();
        try (OtlpReceiver receiver = OtlpReceiver.start(request -> request.points().stream()
                        .filter(point -> point.name().equals("kafka.application.instances"))
                        .forEach(point -> counts.add(point.value())));
                Pipeline pipeline = Pipeline.create(
                        new ClientTelemetryConfig(Map.of(
                                "otel.exporter.otlp.protocol", "http/protobuf",
                                "otel.exporter.otlp.endpoint",
                                        receiver.httpEndpoint().toString(),
                                "client.telemetry.applications.interval.ms", "100",
                                "client.telemetry.batch.linger.ms", "0")),
                        false)) {
            pipeline.start("7", "cluster");
            pipeline.accept(TestPush.of(
                    new Uuid(1, 1), "orders", false, new RecordedPush("librdkafka-2.15-producer-1").push(0)));
            await().until(() -> counts.contains(1.0));
        }

        assertThat(counts).last().isEqualTo(0.0);
    }

    private Pipeline closeWithAPendingPush() {
        ClientTelemetryConfig config = new ClientTelemetryConfig(Map.of("client.telemetry.batch.linger.ms", "60000"));
        try (Pipeline pipeline = Pipeline.create(config, false, (ignored, otel) -> List.of(failing, healthy))) {
            pipeline.start("7", "cluster");
            pipeline.accept(TestPush.of(
                    new Uuid(1, 1), "orders", false, new RecordedPush("librdkafka-2.15-producer-1").push(0)));
            return pipeline;
        }
    }

    /** Starts a pipeline that collects its own metrics only when the test advances the clock, or closes it. */
    private Pipeline start(List<Exporter> backends) {
        Pipeline pipeline = Pipeline.create(
                new ClientTelemetryConfig(
                        Map.of("otel.metric.export.interval", Integer.toString(OWN_METRICS_INTERVAL_MS))),
                false,
                (ignored, otel) -> backends,
                new HostClock(System::currentTimeMillis, clock),
                Math::random);
        pipeline.start("7", "cluster");
        return pipeline;
    }

    /** Lets one backend accept the first own metrics while the other hangs, as during a long log recovery. */
    private Pipeline startWithAHangingRequest() {
        failing.holdsRequests = true;
        Pipeline pipeline = start(List.of(failing, healthy));
        clock.advanceMillis(OWN_METRICS_INTERVAL_MS);
        await().until(() -> !failing.held.isEmpty());
        await().until(() -> snapshots(pipeline, healthy, Instrument.SNAPSHOTS_DELIVERED) == 1);
        healthy.answered(Outcome.ACCEPTED, "");
        return pipeline;
    }

    private static long snapshots(Pipeline pipeline, Backend backend, Instrument outcome) {
        return pipeline.metrics()
                .exporter(backend.descriptor().name())
                .counter(outcome)
                .total();
    }

    private enum PushKind {
        VALID,
        EMPTY,
        MALFORMED;

        byte[] payload() {
            return switch (this) {
                case VALID -> new RecordedPush("librdkafka-2.15-producer-1").push(0);
                case EMPTY -> new byte[0];
                case MALFORMED -> new byte[] {1, 2, 3};
            };
        }
    }

    /** Accepts every request by default, whatever its earlier answers were. */
    private final class Backend extends TestExporter {
        private final List<ExportItem.Kind> sent = new CopyOnWriteArrayList<>();
        private final Queue<Consumer<ExportResult>> held = new ConcurrentLinkedQueue<>();
        private volatile ExportResult result = ExportResult.accepted(0, "");
        private volatile boolean holdsRequests;
        private volatile boolean preparedToClose;

        Backend(String name) {
            super(
                    new Descriptor(name, name, null, true, 0),
                    new Reachability("backend", LoggerFactory.getLogger("test"), clock));
        }

        void answered(Outcome outcome, String errorType) {
            reachability.answered(ExportResult.of(outcome, errorType, ""), reachability.processed(), false);
        }

        void acceptTheHeldRequest() {
            await().until(() -> !held.isEmpty());
            held.remove().accept(ExportResult.accepted(0, ""));
        }

        @Override
        public boolean accepts(ExportItem.Kind kind) {
            return kind == ExportItem.Kind.PUSH || kind == ExportItem.Kind.OWN_METRICS;
        }

        @Override
        public void export(Batch batch, Consumer<ExportResult> onResult) {
            sent.add(batch.first().kind());
            if (holdsRequests) {
                held.add(onResult);
            } else {
                onResult.accept(result);
            }
        }

        @Override
        public void prepareClose() {
            preparedToClose = true;
        }
    }
}
