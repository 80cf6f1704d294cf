/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.clienttelemetry.pipeline.RestartingFleet.Metrics;
import dev.clienttelemetry.pipeline.RestartingFleet.Schedule;
import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Evaluates the shipped alerts with promtool on what the plugin exports for different kinds of clients. The handwritten series
 * in {@code rules.test.yaml} cannot show that a change of the plugin has broken an alert.
 */
@Tag("extended")
class ClientAlertsTest {
    private static final Duration DURATION = Duration.ofHours(2);

    /** An alert can depend on where a client's pushes fall in the brokers' interval, so each kind has several applications. */
    private static final int APPLICATIONS = 5;

    private static final String STORM = "KafkaConsumerRebalanceStorm";
    private static final String LAG = "KafkaConsumerLagGrowing";
    private static final String ERRORS = "KafkaProducerRecordErrors";
    private static final String BUFFER = "KafkaProducerBufferExhausted";
    private static final String THROTTLED = "KafkaClientThrottled";

    private static final Schedule MOVING = new Schedule(DURATION, DURATION, DURATION, false, 0.1);
    private static final Metrics HEALTHY_CONSUMER = consumer(age -> 0);
    private static final Metrics HEALTHY_PRODUCER = producer(0, 0, 0);

    /** A consumer that closes cleanly and returns at once is left out, because it may be a job or a storm. */
    private static final List<Kind> KINDS = List.of(
            new Kind("consumer-killed-every-3m", killedEvery(ofMinutes(3)), HEALTHY_CONSUMER, STORM),
            new Kind("consumer-killed-every-7m", killedEvery(ofMinutes(7)), HEALTHY_CONSUMER, STORM),
            new Kind("consumer-killed-every-30m", killedEvery(ofMinutes(30)), HEALTHY_CONSUMER),
            new Kind("consumer-job", job(ofMinutes(3), ofMinutes(2)), HEALTHY_CONSUMER),
            new Kind("consumer-job-with-one-push", job(ofSeconds(20), ofMinutes(2)), HEALTHY_CONSUMER),
            new Kind("consumer-job-with-backlog", job(ofMinutes(5), ofMinutes(12)), consumer(age -> 100 * (300 - age))),
            new Kind("consumer-with-steady-lag", MOVING, consumer(age -> 20_000)),
            new Kind("consumer-with-growing-lag", MOVING, consumer(age -> 10 * age), LAG),
            new Kind("producer-moving", MOVING, HEALTHY_PRODUCER),
            new Kind("producer-killed", killedEvery(ofMinutes(3)), HEALTHY_PRODUCER),
            new Kind("producer-with-one-push", job(ofSeconds(20), DURATION), HEALTHY_PRODUCER),
            new Kind("producer-failing-with-one-push", job(ofSeconds(20), DURATION), producer(1, 0, 0), ERRORS),
            new Kind("producer-killed-with-full-buffer", killedOnce(ofMinutes(2)), producer(1, 1, 0), ERRORS, BUFFER),
            new Kind("producer-throttled", MOVING, producer(0, 0, 200), THROTTLED),
            new Kind("producer-throttled-and-killed", killedOnce(ofMinutes(4)), producer(0, 0, 200)),
            new Kind("producer-throttled-job", job(ofMinutes(3), ofMinutes(10)), producer(0, 0, 200)));

    /** A kind of client, with the alerts that must fire for each of its applications. No other alert may ever fire. */
    private record Kind(String name, Schedule schedule, Metrics metrics, String... alerts) {}

    @Test
    void eachKindOfClientFiresItsAlertsAndNoOthers(@TempDir Path directory) throws Exception {
        assumeTrue(Prometheus.binaries() != null, "needs promtool: run .ci/run, or set PROMETHEUS as it does");
        RestartingFleet fleet = new RestartingFleet(new Random(1));
        for (Kind kind : KINDS) {
            for (int i = 0; i < APPLICATIONS; i++) {
                fleet.add(kind.name(), "app" + (char) ('a' + i), kind.schedule(), kind.metrics());
            }
        }

        List<ReceivedPoint> points = fleet.run(DURATION);

        Promtool.assertRules(
                directory,
                ofSeconds(1),
                inputSeries(points),
                KINDS.stream().map(ClientAlertsTest::expectation).toList());
    }

    /** The client is back within 30 s. */
    private static Schedule killedEvery(Duration run) {
        return new Schedule(run, ofSeconds(1), ofSeconds(30), false, 0);
    }

    private static Schedule killedOnce(Duration run) {
        return new Schedule(run, DURATION, DURATION, false, 0);
    }

    private static Schedule job(Duration run, Duration pause) {
        return new Schedule(run, pause, pause, true, 0);
    }

    /** A consumer connects and joins its group when it starts. */
    private static Metrics consumer(IntUnaryOperator lagByAge) {
        return (first, age) -> Map.of(
                "consumer.connection.creation.total", first ? 3 : 0,
                "consumer.coordinator.rebalance.total", first ? 1 : 0,
                "consumer.coordinator.rebalance.latency.total", first ? 3000 : 0,
                "consumer.fetch.manager.fetch.throttle.time.avg", 0,
                "consumer.fetch.manager.records.lag", lagByAge.applyAsInt(age));
    }

    private static Metrics producer(int errorsPerPush, int exhaustedPerPush, int throttleMs) {
        return (first, age) -> Map.of(
                "producer.record.error.total", errorsPerPush,
                "producer.buffer.exhausted.total", exhaustedPerPush,
                "producer.produce.throttle.time.avg", throttleMs);
    }

    /** Counts the applications for which each alert has fired at any time. The name of a kind is its principal. */
    private static Map<String, ?> expectation(Kind kind) {
        String query = "count by (alertname) (last_over_time(ALERTS{alertstate='firing',principal='%s'}[1d]))";
        return Map.of(
                "expr", query.formatted(kind.name()),
                "eval_time", DURATION.toMinutes() + "m",
                "exp_samples",
                        Stream.of(kind.alerts())
                                .map(alert -> Map.of("labels", "{alertname='" + alert + "'}", "value", APPLICATIONS))
                                .toList());
    }

    private static List<Map<String, String>> inputSeries(List<ReceivedPoint> points) {
        return points.stream().collect(Collectors.groupingBy(Promtool::series)).entrySet().stream()
                .map(series -> Map.of("series", series.getKey(), "values", values(series.getValue())))
                .toList();
    }

    /** Returns one value for each second, where {@code _xN} stands for N seconds without a sample. */
    private static String values(List<ReceivedPoint> points) {
        StringBuilder values = new StringBuilder();
        long next = RestartingFleet.START_EPOCH_SECONDS;
        for (ReceivedPoint point : points) {
            long second = TimeUnit.NANOSECONDS.toSeconds(point.timeUnixNano());
            values.append(" _x").append(second - next).append(' ').append(point.value());
            next = second + 1;
        }
        return values.toString().strip();
    }
}
