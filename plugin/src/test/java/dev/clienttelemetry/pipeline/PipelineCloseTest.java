/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.export.ManualClock;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.delivery.TestExporter;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.ShownValues;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Tests how the pipeline reports a backend that has been failing, and what closing sends to it. */
class PipelineCloseTest {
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

    /** Accepts every request by default, whatever its earlier answers were. */
    private final class Backend extends TestExporter {
        private final List<ExportItem.Kind> sent = new CopyOnWriteArrayList<>();
        private volatile ExportResult result = ExportResult.accepted(0, "");

        Backend(String name) {
            super(
                    new Descriptor(name, name, null, true, 0),
                    new Reachability("backend", LoggerFactory.getLogger("test"), clock));
        }

        void answered(Outcome outcome, String errorType) {
            reachability.answered(ExportResult.of(outcome, errorType, ""), reachability.processed(), false);
        }

        @Override
        public boolean accepts(ExportItem.Kind kind) {
            return kind == ExportItem.Kind.PUSH || kind == ExportItem.Kind.OWN_METRICS;
        }

        @Override
        public void export(Batch batch, Consumer<ExportResult> onResult) {
            sent.add(batch.first().kind());
            onResult.accept(result);
        }
    }
}
