/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.delivery.TestExporter;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.slf4j.helpers.NOPLogger;

/**
 * Simulates steady producers that move between brokers. Each broker has a {@link Pipeline} with the default settings, and all
 * export to one backend, which evaluates queries as Prometheus does. Times are milliseconds since the epoch.
 */
final class MovingFleet {
    private static final int MINUTE = 60_000;
    private static final int STEP = 1000;
    private static final int RATE_WINDOW = 4 * MINUTE;
    private static final int LOOKBACK = 5 * MINUTE;
    private static final int RECORDS_PER_MS = 3;
    private static final String COUNTER = "org.apache.kafka.producer.record.send.total";
    private static final String APPLICATION_COUNTER = "kafka.application." + COUNTER;

    private final Generator random;
    private final double moves;
    private final List<Broker> brokers = new ArrayList<>();
    private final Queue<Producer> producers = new PriorityQueue<>(Comparator.comparingLong(each -> each.nextPush));

    /** The samples by metric name and application, then by broker, and then by time. */
    private final Map<List<String>, Map<String, NavigableMap<Long, Double>>> stored = new HashMap<>();

    private final Map<String, Double> sent = new HashMap<>();
    private final long start;
    private long now = 1_800_000_000_000L;
    private int reportedInterval = MINUTE;
    private long ids;
    private long pushes;

    /**
     * Starts the brokers at different times.
     *
     * @param moves the probability that a push goes to a different broker than the previous one
     */
    MovingFleet(Generator random, int brokerCount, double moves) {
        this.random = random;
        this.moves = moves;
        for (int id = 1; id <= brokerCount; id++) {
            now += random.nextInt(MINUTE);
            brokers.add(new Broker(Integer.toString(id)));
        }
        start = now;
    }

    /** Spreads the brokers' clocks evenly over a range. */
    MovingFleet withClockSkew(int millis) {
        for (int i = 0; i < brokers.size(); i++) {
            brokers.get(i).clockError = millis * i / (brokers.size() - 1);
        }
        return this;
    }

    MovingFleet withoutReportedInterval() {
        reportedInterval = 0;
        return this;
    }

    void start(String application, int count) {
        for (int i = 0; i < count; i++) {
            producers.add(new Producer(application));
        }
    }

    void run(int minutes) {
        for (long end = now + (long) minutes * MINUTE; now < end; ) {
            long next = now + STEP;
            while (!producers.isEmpty() && producers.peek().nextPush <= next) {
                Producer producer = producers.remove();
                now = producer.nextPush;
                producer.push(random.chance(moves), false);
                producers.add(producer);
            }
            now = next;
            brokers.forEach(broker -> broker.pipeline.step());
        }
    }

    /** Closes all producers. Each sends its terminating push to a different broker than its previous push. */
    void closeAll() {
        producers.forEach(producer -> producer.push(true, true));
        producers.clear();
    }

    long pushes() {
        return pushes;
    }

    long skippedPushes() {
        return brokers.stream()
                .mapToLong(broker -> broker.pipeline
                        .metrics()
                        .exporter("otlp")
                        .counter(Instrument.PUSHES_SKIPPED)
                        .total())
                .sum();
    }

    /** Returns the relative error of {@code sum(rate(x[4m]))} in each minute. */
    double[] rateErrors(String application, int count) {
        return minutes()
                .mapToDouble(time -> series(APPLICATION_COUNTER, application).stream()
                        .mapToDouble(samples -> rate(samples, time))
                        .sum())
                .map(rate -> Math.abs(rate / RECORDS_PER_MS / count - 1))
                .toArray();
    }

    /** Returns the mean of {@code sum(instances)}. */
    double meanInstances(String application) {
        return minutes()
                .mapToDouble(time -> series("kafka.application.instances", application).stream()
                        .map(samples -> samples.subMap(time - LOOKBACK, false, time, true))
                        .mapToDouble(recent ->
                                recent.isEmpty() ? 0 : recent.lastEntry().getValue())
                        .sum())
                .average()
                .orElseThrow();
    }

    /** Stops the producers, and checks that the counters have increased by what the producers have pushed. */
    void assertThatTotalsAreExact() {
        producers.clear();
        run(3);
        sent.forEach((application, records) -> assertThat(series(APPLICATION_COUNTER, application).stream()
                        .mapToDouble(samples -> increase(samples.values()))
                        .sum())
                .as("the records of %s", application)
                .isEqualTo(records));
    }

    /** Returns the times of the queries, which leave out the first quarter of an hour. */
    private LongStream minutes() {
        return LongStream.iterate(start + 15 * MINUTE, time -> time < now - MINUTE, time -> time + MINUTE);
    }

    private Collection<NavigableMap<Long, Double>> series(String name, String application) {
        return stored.get(List.of(name, application)).values();
    }

    /**
     * Returns the increase per millisecond. Prometheus extrapolates to the window's edge if the nearest sample is at most 1.1
     * steps away, and otherwise by half a step. It never extrapolates a counter below zero.
     */
    private static double rate(NavigableMap<Long, Double> all, long time) {
        NavigableMap<Long, Double> samples = all.subMap(time - RATE_WINDOW, false, time, true);
        double increase = samples.size() < 2 ? 0 : increase(samples.values());
        if (increase == 0) {
            return 0;
        }
        double span = samples.lastKey() - samples.firstKey();
        double step = span / (samples.size() - 1);
        double head = samples.firstKey() - (time - RATE_WINDOW);
        double tail = time - samples.lastKey();
        head = Math.min(
                head < 1.1 * step ? head : step / 2, span * samples.firstEntry().getValue() / increase);
        tail = tail < 1.1 * step ? tail : step / 2;
        return increase * (head + span + tail) / span / RATE_WINDOW;
    }

    private static double increase(Collection<Double> values) {
        double increase = 0;
        double previous = values.iterator().next();
        for (double value : values) {
            increase += value >= previous ? value - previous : value;
            previous = value;
        }
        return increase;
    }

    private long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(now);
    }

    private final class Producer {
        private final Uuid id = new Uuid(1, ++ids);
        private final Client client;
        private int broker = random.nextInt(brokers.size());
        private long lastPush = now;
        private long nextPush = now + MINUTE / 2 + random.nextInt(MINUTE);

        Producer(String application) {
            client = new Client(application, "apache-kafka-java", "4.4.0", "192.0.2.1", "1", "User:a", "L", "SSL");
        }

        void push(boolean moving, boolean terminating) {
            if (moving) {
                broker = (broker + 1 + random.nextInt(brokers.size() - 1)) % brokers.size();
            }
            double records = RECORDS_PER_MS * (now - lastPush);
            MetricsData.Builder data = MetricsData.newBuilder();
            data.addResourceMetricsBuilder()
                    .addScopeMetricsBuilder()
                    .addMetricsBuilder()
                    .setName(COUNTER)
                    .getSumBuilder()
                    .setIsMonotonic(true)
                    .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA)
                    .addDataPointsBuilder()
                    .setStartTimeUnixNano(TimeUnit.MILLISECONDS.toNanos(lastPush))
                    .setTimeUnixNano(nanos())
                    .setAsDouble(records);
            Pipeline pipeline = brokers.get(broker).pipeline;
            pipeline.accept(new TestPush(
                    id,
                    client,
                    terminating,
                    reportedInterval,
                    ByteBuffer.wrap(data.build().toByteArray())));
            pipeline.step();
            sent.merge(client.clientId(), records, Double::sum);
            pushes++;
            lastPush = now;
            // A client measures its interval from the broker's response.
            nextPush = now + MINUTE + random.nextInt(40);
        }
    }

    private final class Broker extends TestExporter {
        private final Pipeline pipeline;
        private int clockError;

        Broker(String id) {
            super(
                    new Descriptor("otlp", "backend", null, true, 0),
                    new Reachability("backend", NOPLogger.NOP_LOGGER, MovingFleet.this::nanos));
            pipeline = Pipeline.create(
                    new ClientTelemetryConfig(Map.of()),
                    false,
                    (config, otel) -> List.of(this),
                    new HostClock(() -> now + clockError, MovingFleet.this::nanos),
                    () -> 0.5);
            pipeline.assemble(id, "cluster");
        }

        @Override
        public boolean accepts(ExportItem.Kind kind) {
            return kind == ExportItem.Kind.PUSH || kind == ExportItem.Kind.APPLICATION_METRICS;
        }

        @Override
        public void export(Batch batch, Consumer<ExportResult> onResult) {
            try {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                batch.writeTo(bytes);
                ReceivedPoint.of(ExportMetricsServiceRequest.parseFrom(bytes.toByteArray())).stream()
                        .filter(point -> !point.name().equals(COUNTER))
                        .forEach(this::store);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            onResult.accept(ExportResult.accepted(0, ""));
        }

        private void store(ReceivedPoint point) {
            stored.computeIfAbsent(
                            List.of(point.name(), point.resource().get("client_application")), key -> new HashMap<>())
                    .computeIfAbsent(point.resource().get("broker_id"), key -> new TreeMap<>())
                    .put(TimeUnit.NANOSECONDS.toMillis(point.timeUnixNano()), point.value());
        }
    }
}
