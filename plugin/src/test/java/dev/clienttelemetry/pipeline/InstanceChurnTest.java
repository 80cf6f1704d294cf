/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.delivery.TestExporter;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/** Runs the pipeline on a simulated clock, with applications that create many client instances. */
class InstanceChurnTest {
    private static final int ALLOWED = 20;
    private static final int INTERVAL_SECONDS = 60;
    private static final Client SHOP = client("shop", "User:a");

    private final Backend otlp = new Backend("otlp");
    private final Backend topic = new Backend("topic");
    private long millis = 1_800_000_000_000L;
    private long nextId;
    private int pushes;
    private Pipeline pipeline = start(Map.of());

    @Test
    void aProducerForEachRequestAddsFewInstancesAndLosesNothingElse() {
        producersForOneRequest(400);
        pass(3 * INTERVAL_SECONDS);

        assertThat(otlp.pushes).hasSize(ALLOWED);
        assertThat(pipeline.metrics()
                        .exporter("otlp")
                        .counter(Instrument.PUSHES_SKIPPED)
                        .total())
                .isEqualTo(400 - ALLOWED);
        assertThat(topic.pushes).hasSize(400);
        assertThat(otlp.applicationTotal).isEqualTo(400);
    }

    @Test
    void theWarningNeedsMoreSkippedPushesThanADeploymentCauses() {
        try (CapturedLog log = new CapturedLog()) {
            producersForOneRequest(ALLOWED + 500);
            assertThat(log.lines("short-lived")).isEmpty();

            producersForOneRequest(100);
            assertThat(log.lines("short-lived")).singleElement().asString().contains("shop", "User:a");
        }
    }

    @Test
    void steadyChurnAddsInstancesOnlyAtTheAllowedRate() {
        for (int minute = 0; minute <= 120; minute++) {
            producersForOneRequest(5);
            pass(INTERVAL_SECONDS);
        }

        assertThat(otlp.pushes).hasSize(3 * ALLOWED);
    }

    /** To one broker, these clients look like busy producers that arrive from other brokers and leave again. */
    @ParameterizedTest
    @CsvSource({"2, true", "5, true", "1, false", "5, false"})
    void clientsWithARegularPushAreNotLimited(int pushesOfEach, boolean closes) {
        Deque<List<Long>> running = new ArrayDeque<>();
        for (int minute = 0; minute < 30; minute++) {
            running.addLast(newIds(5));
            if (running.size() == pushesOfEach) {
                push(running.removeFirst(), SHOP, closes);
            }
            running.forEach(ids -> push(ids, SHOP, false));
            pass(INTERVAL_SECONDS);
        }
        producersForOneRequest(ALLOWED);
        pass(INTERVAL_SECONDS);

        assertThat(otlp.pushes.values().stream().mapToInt(count -> count).sum()).isEqualTo(pushes);
    }

    /** After a broker's restart, all instances are new, as in the first of these deployments. */
    @ParameterizedTest
    @Tag("extended")
    @CsvSource({"500, true", "500, false", "2000, true"})
    void repeatedDeploymentsLoseNoPush(int instances, boolean closes) {
        for (int deployment = 0; deployment < 3; deployment++) {
            List<Long> ids = newIds(instances);
            run(ids, SHOP, 5);
            push(ids, SHOP, closes);
        }
        pass(INTERVAL_SECONDS);

        assertThat(otlp.pushes.values().stream().mapToInt(count -> count).sum()).isEqualTo(pushes);
    }

    @Test
    void churnAffectsNeitherRunningInstancesNorOtherApplications() {
        List<Long> ids = newIds(3);
        producersForOneRequest(100);

        run(ids.subList(0, 1), SHOP, 1);
        push(ids.subList(0, 1), SHOP, true);
        push(ids.subList(1, 2), client("billing", "User:a"), true);
        push(ids.subList(2, 3), client("shop", "User:b"), true);
        pass(INTERVAL_SECONDS);

        assertThat(ids).map(otlp.pushes::get).containsExactly(2, 1, 1);
    }

    @Test
    void aJobThatStaysWithinTheRateIsAlwaysExportedEvenAfterABurst() {
        producersForOneRequest(400);
        for (int run = 0; run < 50; run++) {
            pass(3600 / ALLOWED);
            producersForOneRequest(1);
        }
        pass(INTERVAL_SECONDS);

        assertThat(otlp.pushes).hasSize(ALLOWED + 50);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 300, Integer.MAX_VALUE})
    void theLimitIsConfigurable(int limit) {
        pipeline = start(Map.of("client.telemetry.instances.churn.max", limit));

        producersForOneRequest(400);
        pass(INTERVAL_SECONDS);

        assertThat(otlp.pushes).hasSize(Math.min(limit, 400));
    }

    private Pipeline start(Map<String, ?> settings) {
        HostClock clock = new HostClock(() -> millis, this::nanos);
        Pipeline created = Pipeline.create(
                new ClientTelemetryConfig(settings), false, (config, otel) -> List.of(otlp, topic), clock, () -> 0.5);
        created.assemble("1", "cluster");
        return created;
    }

    private long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private static Client client(String id, String principal) {
        return new Client(id, "apache-kafka-java", "4.4.0", "192.0.2.1", "1", principal, "CLIENTS", "SSL");
    }

    private List<Long> newIds(int count) {
        return Stream.generate(() -> nextId++).limit(count).toList();
    }

    private void producersForOneRequest(int count) {
        push(newIds(count), SHOP, true);
    }

    private void run(List<Long> ids, Client client, int intervals) {
        for (int i = 0; i < intervals; i++) {
            push(ids, client, false);
            pass(INTERVAL_SECONDS);
        }
    }

    /** Lets each instance report one record. */
    private void push(List<Long> ids, Client client, boolean terminating) {
        MetricsData.Builder data = MetricsData.newBuilder();
        data.addResourceMetricsBuilder()
                .addScopeMetricsBuilder()
                .addMetricsBuilder()
                .setName("org.apache.kafka.producer.topic.record.send.total")
                .getSumBuilder()
                .setIsMonotonic(true)
                .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA)
                .addDataPointsBuilder()
                .setStartTimeUnixNano(nanos() - TimeUnit.SECONDS.toNanos(INTERVAL_SECONDS))
                .setTimeUnixNano(nanos())
                .setAsInt(1);
        byte[] payload = data.build().toByteArray();
        for (long id : ids) {
            pipeline.accept(new TestPush(
                    new Uuid(1, id), client, terminating, INTERVAL_SECONDS * 1000, ByteBuffer.wrap(payload)));
            pipeline.step();
            pushes++;
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            millis += 1000;
            pipeline.step();
        }
    }

    private static final class Backend extends TestExporter {
        /** The number of pushes by instance. */
        final Map<Long, Integer> pushes = new HashMap<>();

        double applicationTotal;

        Backend(String name) {
            super(new Descriptor(name, name, null, false, 0), new Reachability(name, NOPLogger.NOP_LOGGER, () -> 0));
        }

        @Override
        public boolean accepts(ExportItem.Kind kind) {
            return kind != ExportItem.Kind.INSTANCE_END
                    && (kind != ExportItem.Kind.UNSELECTED_PUSH
                            || descriptor().name().equals("topic"));
        }

        @Override
        public void export(Batch batch, Consumer<ExportResult> onResult) {
            if (batch.first() instanceof OutgoingPush push) {
                pushes.merge(push.instance().idLeastSignificantBits(), 1, Integer::sum);
            } else {
                try {
                    ReceivedPoint.of(ExportMetricsServiceRequest.parseFrom(
                                    batch.first().bytes()))
                            .stream()
                            .filter(point -> point.name().endsWith("record.send.total"))
                            .forEach(point -> applicationTotal = point.value());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            onResult.accept(ExportResult.accepted(0, ""));
        }
    }
}
