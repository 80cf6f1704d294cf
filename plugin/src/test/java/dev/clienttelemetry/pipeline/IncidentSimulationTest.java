/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.convert.Temporality;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.delivery.TestExporter;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.junit.Property;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import dev.clienttelemetry.testing.receiver.StrictBackend;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.slf4j.helpers.NOPLogger;

/**
 * Runs an honest fleet on two brokers for six simulated hours. Clients lose their network for up to an hour, the backend
 * fails for up to 40 minutes, clocks step, and brokers restart. Afterwards, the backend's application counters must
 * equal the deltas that the brokers accepted. Times are seconds since the start of the simulation.
 */
class IncidentSimulationTest {
    private static final int MINUTE = 60;
    private static final int HOUR = 60 * MINUTE;
    private static final int LAST_INCIDENT = 5 * HOUR;
    private static final int LAST_PUSH = 6 * HOUR;
    private static final long EPOCH_SECONDS = 1_800_000_000;
    private static final String COUNTER = "org.apache.kafka.producer.record.error.total";

    @Property(runs = 2)
    void cumulativeApplicationCountersEqualTheAcceptedDeltas(Generator random) {
        new Simulation(random, Temporality.CUMULATIVE).runAndCheck();
    }

    @Property(runs = 1)
    @Tag("extended")
    void applicationDeltasAddUpToTheAcceptedDeltas(Generator random) {
        new Simulation(random, Temporality.DELTA).runAndCheck();
    }

    private static final class Simulation {
        private final Generator random;
        private final Temporality temporality;
        private final List<Broker> brokers = new ArrayList<>();
        private final List<Producer> producers = new ArrayList<>();
        private final Map<String, Double> accepted = new TreeMap<>();
        private final Map<List<Object>, SortedMap<Long, ReceivedPoint>> stored = new HashMap<>();
        private final Set<List<Object>> seriesWithTooOldPoints = new HashSet<>();
        private final StrictBackend strict;
        private int now;
        private int backendDownUntil = -HOUR;
        private int nextBackendOutage;
        private long nextId;
        private long evictedPushes;

        Simulation(Generator random, Temporality temporality) {
            this.random = random;
            this.temporality = temporality;
            this.strict = new StrictBackend(temporality != Temporality.CUMULATIVE);
            this.nextBackendOutage = random.between(10 * MINUTE, HOUR);
        }

        void runAndCheck() {
            brokers.addAll(List.of(new Broker("1"), new Broker("2")));
            for (int i = 0; i < 40; i++) {
                producers.add(new Producer("service" + i % 4, LAST_PUSH));
            }
            for (; now < LAST_PUSH + 5 * MINUTE; now++) {
                if (now < LAST_INCIDENT) {
                    startIncidents();
                }
                producers.removeIf(producer -> !producer.tick());
                brokers.forEach(Broker::tick);
            }
            brokers.forEach(Broker::stop);

            assertThat(increases("kafka.application." + COUNTER)).isEqualTo(accepted);
            // Evicted pushes can lose increments of the per-instance series, but nothing may be counted twice.
            increases(COUNTER)
                    .forEach((name, increase) -> assertThat(increase).as(name).isLessThanOrEqualTo(accepted.get(name)));
            assertThat(evictedPushes).as("pushes that an outage evicted").isPositive();
        }

        private void startIncidents() {
            if (now == nextBackendOutage) {
                // The first outage is the longest that the plugin is documented to survive.
                backendDownUntil = now + (backendDownUntil < 0 ? 40 * MINUTE : random.between(1, 40 * MINUTE));
                nextBackendOutage = backendDownUntil + random.between(10 * MINUTE, HOUR);
            }
            if (aboutEvery(20 * MINUTE)) {
                producers.add(new Producer("job" + now, now + random.between(5, 5 * MINUTE)));
            }
            if (aboutEvery(5 * MINUTE)) {
                random.oneOf(producers).cutOffUntil = now + random.between(MINUTE, HOUR);
            }
            if (aboutEvery(5 * MINUTE)) {
                random.oneOf(producers).clockErrorSeconds = clientClockError();
            }
            brokers.forEach(Broker::startIncident);
        }

        private boolean aboutEvery(int seconds) {
            return random.nextInt(seconds) == 0;
        }

        private int clientClockError() {
            return random.oneOf(0, 0, -5, 604, -HOUR, 3 * HOUR);
        }

        private long epochNanos(int errorSeconds) {
            return TimeUnit.SECONDS.toNanos(EPOCH_SECONDS + now + errorSeconds);
        }

        /** Returns the increase of a metric by application, as a backend computes it from the stored points. */
        private Map<String, Double> increases(String name) {
            Map<String, Double> increases = new TreeMap<>();
            stored.forEach((series, points) -> {
                // Prometheus does not count a first value. A broker whose clock is hours behind can lose the zero
                // before it.
                double previous = seriesWithTooOldPoints.contains(series)
                        ? 0
                        : points.get(points.firstKey()).value();
                for (ReceivedPoint point : series.get(0).equals(name) ? points.values() : List.<ReceivedPoint>of()) {
                    boolean startsAtZero = temporality == Temporality.DELTA || point.value() < previous;
                    increases.merge(
                            point.resource().get("client_application"),
                            point.value() - (startsAtZero ? 0 : previous),
                            Double::sum);
                    previous = point.value();
                }
            });
            return increases;
        }

        /** A Java producer whose counter rises by a random amount every second. */
        private final class Producer {
            private final long id = ++nextId;
            private final Client client;
            private final int end;
            private final int interval = random.oneOf(30, 60, 60, 60, 300, 11 * MINUTE);
            private Broker broker = random.oneOf(brokers);
            private int nextPush = now + random.between(1, interval);
            private int cutOffUntil;
            private int clockErrorSeconds = clientClockError();
            private long deltaStartNanos = epochNanos(clockErrorSeconds);
            private double delta;

            Producer(String application, int end) {
                String principal = random.oneOf("User:ANONYMOUS", "User:" + application);
                this.client = new Client(
                        application, "apache-kafka-java", "4.4.0", "192.0.2." + id, "1", principal, "L", "SSL");
                this.end = end;
            }

            /** Lets a second pass, and returns whether the producer is still running. */
            boolean tick() {
                delta += random.nextInt(3);
                if (broker.plugin == null) {
                    broker = random.oneOf(brokers);
                }
                boolean terminating = now >= end;
                if (now < cutOffUntil || broker.plugin == null || (now < nextPush && !terminating)) {
                    return true;
                }
                // If a push is lost in transit, its delta is lost too.
                if (!random.chance(0.01)) {
                    broker.plugin.accept(id, client, Math.min(interval, 300) * 1000, terminating, payload());
                    accepted.merge(client.clientId(), delta, Double::sum);
                }
                delta = 0;
                deltaStartNanos = epochNanos(clockErrorSeconds);
                nextPush = now + interval;
                return !terminating;
            }

            private byte[] payload() {
                MetricsData.Builder data = MetricsData.newBuilder();
                ScopeMetrics.Builder scope = data.addResourceMetricsBuilder().addScopeMetricsBuilder();
                scope.addMetricsBuilder()
                        .setName(COUNTER)
                        .getSumBuilder()
                        .setIsMonotonic(true)
                        .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA)
                        .addDataPointsBuilder()
                        .setStartTimeUnixNano(deltaStartNanos)
                        .setTimeUnixNano(epochNanos(clockErrorSeconds))
                        .setAsDouble(delta);
                scope.addMetricsBuilder()
                        .setName("org.apache.kafka.producer.request.latency.max")
                        .setDescription("A long description makes this push as large as a real one. ".repeat(16))
                        .getGaugeBuilder()
                        .addDataPointsBuilder()
                        .setTimeUnixNano(epochNanos(clockErrorSeconds))
                        .setAsDouble(random.nextInt(1000));
                return data.build().toByteArray();
            }
        }

        /** A broker across its restarts, and its connection to the backend. It has one incident at a time. */
        private final class Broker extends TestExporter {
            private final String nodeId;
            /** The seconds in which its clock was wrong by hours. */
            private final BitSet wrongClock = new BitSet();

            private SimulatedBroker plugin;
            private int clockErrorSeconds;
            private int incidentEnd;

            Broker(String nodeId) {
                super(
                        new Descriptor("otlp", "backend", null, true, 0),
                        new Reachability("backend", NOPLogger.NOP_LOGGER, () -> TimeUnit.SECONDS.toNanos(now)));
                this.nodeId = nodeId;
                tick();
            }

            void startIncident() {
                // After a small step back, the plugin's clock needs up to eight minutes to return to the wall clock.
                if (now < incidentEnd + 10 * MINUTE || !aboutEvery(10 * MINUTE)) {
                    return;
                }
                incidentEnd = now + random.between(10, 3 * MINUTE);
                if (now > backendDownUntil + MINUTE && random.nextBoolean()) {
                    stop();
                } else {
                    clockErrorSeconds = random.oneOf(2 * HOUR, -2 * HOUR, 4 * MINUTE, -4 * MINUTE);
                }
            }

            void tick() {
                if (plugin == null && now >= incidentEnd) {
                    plugin = new SimulatedBroker(
                            nodeId,
                            temporality,
                            () -> TimeUnit.NANOSECONDS.toMillis(epochNanos(clockErrorSeconds)),
                            this::nanos,
                            this);
                }
                wrongClock.set(now, Math.abs(clockErrorSeconds) > HOUR);
                if (plugin != null) {
                    plugin.tick();
                }
                if (now >= incidentEnd) {
                    clockErrorSeconds = 0;
                }
            }

            void stop() {
                plugin.stop();
                evictedPushes += plugin.evictedPushes();
                plugin = null;
            }

            private long nanos() {
                return TimeUnit.SECONDS.toNanos(now);
            }

            @Override
            public void export(Batch batch, Consumer<ExportResult> onResult) {
                if (now < backendDownUntil) {
                    onResult.accept(ExportResult.of(ExportResult.Outcome.RETRY, "503", "HTTP 503"));
                    return;
                }
                ExportMetricsServiceRequest request = parse(batch);
                Optional<String> rejection = strict.rejection(request, epochNanos(0));
                if (rejection.isEmpty()) {
                    ReceivedPoint.of(request).forEach(this::store);
                    onResult.accept(ExportResult.accepted(0, ""));
                    return;
                }
                // The plugin splits a rejected batch until it has found the item.
                if (batch.itemCount() == 1) {
                    rejected(batch.first(), request, rejection.get());
                }
                onResult.accept(ExportResult.of(ExportResult.Outcome.CONTENT_REJECTED, "400", rejection.get()));
            }

            private void rejected(ExportItem item, ExportMetricsServiceRequest request, String reason) {
                int created = (int) TimeUnit.NANOSECONDS.toSeconds(item.createdNanos());
                assertThat(wrongClock.get(created))
                        .as("the clock was wrong at %d, because %s", created, reason)
                        .isTrue();
                for (ReceivedPoint point : ReceivedPoint.of(request)) {
                    if (temporality == Temporality.DELTA) {
                        // No later point repeats a rejected delta, so these are the permitted exception.
                        store(point);
                    } else if (point.timeUnixNano() < epochNanos(0)) {
                        seriesWithTooOldPoints.add(series(point));
                    }
                }
            }

            private void store(ReceivedPoint point) {
                assertThat(point.startTimeUnixNano()).isLessThanOrEqualTo(point.timeUnixNano());
                // A rejected delta can have the time of an accepted point, so deltas are stored in the order of
                // arrival.
                SortedMap<Long, ReceivedPoint> points =
                        stored.computeIfAbsent(series(point), absent -> new TreeMap<>());
                points.put(temporality == Temporality.DELTA ? points.size() : point.timeUnixNano(), point);
            }
        }
    }

    private static List<Object> series(ReceivedPoint point) {
        return List.of(point.name(), point.resource(), point.attributes());
    }

    private static ExportMetricsServiceRequest parse(Batch batch) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            batch.writeTo(bytes);
            return ExportMetricsServiceRequest.parseFrom(bytes.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
