/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Exporter.Descriptor;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.delivery.TestExporter;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.export.queue.MetricsSnapshot;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.metrics.CollectingReader;
import dev.clienttelemetry.metrics.OpenTelemetryExposition;
import dev.clienttelemetry.metrics.ServiceIdentity;
import dev.clienttelemetry.testing.backend.Prometheus;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

/** Evaluates the alert on partial successes with promtool, on the plugin's own metrics from one simulated broker per scenario. */
@Tag("extended")
class RejectedPointsAlertTest {
    private static final String FIRING =
            "ALERTS{alertname='ClientTelemetryBackendRejectingPoints',alertstate='firing'}";
    private static final Client CLIENT =
            new Client("app", "apache-kafka-java", "4.4.0", "192.0.2.1", "1", "User:app", "L", "SSL");
    private static final int POINTS_PER_PUSH = 200;
    private static final int TICK_SECONDS = 20;

    // These times are minutes since the start.
    private static final int FAULT_START = 10;
    private static final int FAULT_END = 50;
    private static final int END = 65;

    private static final List<Scenario> ALERTING = List.of(
            new Scenario("all-points", rejecting(1), FAULT_END),
            // This share would be below the threshold if the topic's points counted.
            new Scenario("just-above-the-threshold", rejecting(0.015), FAULT_END),
            new Scenario(
                    "only-applications",
                    rejecting(0.5),
                    FAULT_END,
                    60,
                    Map.of("client.telemetry.instances.export", "none")),
            new Scenario("rare-pushes", rejecting(0.1), FAULT_END, 300, Map.of()));

    private static final List<Scenario> SILENT = List.of(
            new Scenario("healthy", rejecting(0), FAULT_END),
            new Scenario("small-share", rejecting(0.005), FAULT_END),
            new Scenario("short-episode", rejecting(1), FAULT_START + 9),
            new Scenario(
                    "failed-requests",
                    points -> ExportResult.of(ExportResult.Outcome.CONTENT_REJECTED, "400", ""),
                    FAULT_END));

    /**
     * Describes a broker with one client, and the fault of its OTLP backend.
     *
     * @param name the broker's node id
     * @param fault the response to a request with the given number of points, from {@link #FAULT_START} until {@code faultEnd}
     */
    private record Scenario(
            String name,
            LongFunction<ExportResult> fault,
            int faultEnd,
            int pushSeconds,
            Map<String, String> settings) {
        Scenario(String name, LongFunction<ExportResult> fault, int faultEnd) {
            this(name, fault, faultEnd, 60, Map.of());
        }

        ExportResult respond(long points, int minute) {
            return minute >= FAULT_START && minute < faultEnd ? fault.apply(points) : ExportResult.accepted(0, "");
        }
    }

    private int second;

    @Test
    void theAlertFiresOnlyWhileTheBackendKeepsRejectingMoreThanASmallShare(@TempDir Path directory) throws Exception {
        assumeTrue(Prometheus.binaries() != null, "needs promtool: run .ci/run, or set PROMETHEUS as it does");
        List<ReceivedPoint> points = new ArrayList<>();

        for (Scenario scenario :
                Stream.concat(ALERTING.stream(), SILENT.stream()).toList()) {
            points.addAll(run(scenario));
        }

        String everFired = "last_over_time(" + FIRING + "[1d])";
        Promtool.assertRules(
                directory,
                ofMinutes(1),
                inputSeries(points),
                List.of(
                        expect(everFired, FAULT_START + 20, List.of()),
                        expect(FIRING, FAULT_START + 30, ALERTING),
                        expect(FIRING, FAULT_END, ALERTING),
                        expect(FIRING, FAULT_END + 10, List.of()),
                        expect(everFired, END, ALERTING)));
    }

    private static LongFunction<ExportResult> rejecting(double share) {
        return points -> ExportResult.accepted(Math.round(share * points), "");
    }

    /** Returns the plugin's own metrics of each minute. They are collected here, because a pipeline without threads does not send them. */
    private List<ReceivedPoint> run(Scenario scenario) throws IOException {
        second = 0;
        SimulatedBroker broker = new SimulatedBroker(
                scenario.name(),
                scenario.settings(),
                new HostClock(() -> TimeUnit.NANOSECONDS.toMillis(epochNanos()), this::epochNanos),
                List.of(
                        backend("otlp", points -> scenario.respond(points, second / 60)),
                        backend("topic", rejecting(0))));
        CollectingReader reader = new CollectingReader("cumulative");
        ServiceIdentity identity = new ServiceIdentity("cluster", scenario.name(), "1", Map.of(), Map.of());
        OpenTelemetryExposition exposition = new OpenTelemetryExposition(broker.metrics(), reader, List.of(), identity);
        List<ReceivedPoint> exported = new ArrayList<>();
        for (; second <= 60 * END; second += TICK_SECONDS) {
            if (second % 60 == 0) {
                byte[] request =
                        MetricsSnapshot.ofOwnMetrics(reader.collect(), 0, 0).bytes();
                exported.addAll(ReceivedPoint.of(ExportMetricsServiceRequest.parseFrom(request)));
            }
            if (second % scenario.pushSeconds() == 0) {
                broker.accept(1, CLIENT, 1000 * scenario.pushSeconds(), false, payload());
            }
            broker.tick();
        }
        exposition.close();
        return exported;
    }

    private TestExporter backend(String name, LongFunction<ExportResult> response) {
        return new TestExporter(
                new Descriptor(name, name, null, true, 0),
                new Reachability(name, NOPLogger.NOP_LOGGER, this::epochNanos)) {
            @Override
            public boolean accepts(ExportItem.Kind kind) {
                return kind == ExportItem.Kind.PUSH || kind == ExportItem.Kind.APPLICATION_METRICS;
            }

            @Override
            public void export(Batch batch, Consumer<ExportResult> onResult) {
                onResult.accept(response.apply(batch.points()));
            }
        };
    }

    private byte[] payload() {
        MetricsData.Builder data = MetricsData.newBuilder();
        Gauge.Builder lag = data.addResourceMetricsBuilder()
                .addScopeMetricsBuilder()
                .addMetricsBuilder()
                .setName("org.apache.kafka.consumer.fetch.manager.records.lag")
                .getGaugeBuilder();
        for (int partition = 0; partition < POINTS_PER_PUSH; partition++) {
            lag.addDataPointsBuilder()
                    .setTimeUnixNano(epochNanos())
                    .setAsDouble(1)
                    .addAttributesBuilder()
                    .setKey("partition")
                    .getValueBuilder()
                    .setStringValue(Integer.toString(partition));
        }
        return data.build().toByteArray();
    }

    private long epochNanos() {
        return TimeUnit.SECONDS.toNanos(RestartingFleet.START_EPOCH_SECONDS + second);
    }

    private static List<Map<String, String>> inputSeries(List<ReceivedPoint> points) {
        return points.stream()
                .filter(point -> point.name().startsWith("otel.sdk."))
                .collect(Collectors.groupingBy(Promtool::series))
                .entrySet()
                .stream()
                .map(series -> Map.of("series", series.getKey(), "values", values(series.getValue())))
                .toList();
    }

    /** Returns one value for each minute. The SDK stamps points with the real time, but every series lasts until the end. */
    private static String values(List<ReceivedPoint> points) {
        return "_ ".repeat(END + 1 - points.size())
                + points.stream().map(point -> Double.toString(point.value())).collect(Collectors.joining(" "));
    }

    private static Map<String, ?> expect(String alerts, int minute, List<Scenario> scenarios) {
        return Map.of(
                "expr", "count by (kafka_node_id) (" + alerts + ")",
                "eval_time", minute + "m",
                "exp_samples",
                        scenarios.stream()
                                .map(scenario ->
                                        Map.of("labels", "{kafka_node_id='" + scenario.name() + "'}", "value", 1))
                                .toList());
    }
}
