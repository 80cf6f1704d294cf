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
import dev.clienttelemetry.export.otlp.Statuses;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.ReasonCounter;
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
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.slf4j.helpers.NOPLogger;

/**
 * Runs an honest fleet on two brokers for six simulated hours. Clients lose their network for up to an hour, the backend
 * fails for up to 40 minutes and then limits the rate of requests, clocks step, and brokers restart. Afterwards, the
 * backend's application counters must equal the deltas that the brokers accepted, and the counter of each client
 * instance may lack only what was counted as dropped. Times are seconds since the start of the simulation.
 */
@Tag("extended")
class IncidentSimulationTest {
    private static final int MINUTE = 60;
    private static final int HOUR = 60 * MINUTE;
    private static final int LAST_INCIDENT = 5 * HOUR;
    private static final int LAST_PUSH = 6 * HOUR;
    private static final int RATE_LIMITED = 5 * MINUTE;
    private static final int REQUESTS_PER_SECOND = 2;
    private static final long EPOCH_SECONDS = 1_800_000_000;
    private static final String COUNTER = "org.apache.kafka.producer.record.error.total";

    /** The value of this gauge is the number of the push. */
    private static final String GAUGE = "org.apache.kafka.producer.request.latency.max";

    @Property(runs = 2)
    void cumulativeApplicationCountersEqualTheAcceptedDeltas(Generator random) {
        new Simulation(random, Temporality.CUMULATIVE).runAndCheck();
    }

    @Property(runs = 1)
    void applicationDeltasAddUpToTheAcceptedDeltas(Generator random) {
        new Simulation(random, Temporality.DELTA).runAndCheck();
    }

    /** A push that a broker has accepted. */
    private record Push(int number, double delta) {}

    private static final class Simulation {
        private final Generator random;
        private final Temporality temporality;
        private final List<Broker> brokers = new ArrayList<>();
        private final List<Producer> producers = new ArrayList<>();
        private final Map<String, Double> accepted = new TreeMap<>();
        private final Map<List<Object>, SortedMap<Long, ReceivedPoint>> stored = new HashMap<>();
        private final Set<List<Object>> seriesWithTooOldPoints = new HashSet<>();
        private final Map<String, List<Push>> pushesByInstance = new TreeMap<>();
        private final BitSet storedPushes = new BitSet();
        /** An assertion cannot fail within the exporter, because the pipeline would catch the error. */
        private final List<String> violations = new ArrayList<>();

        private final StrictBackend strict;
        private int now;
        private int backendDownUntil = -HOUR;
        private int nextBackendOutage;
        private long nextId;
        private int pushes;
        private int requestsInThisSecond;
        private int rateLimitedRequests;
        private long evictedPushes;
        private long droppedPushes;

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
                requestsInThisSecond = 0;
                producers.removeIf(producer -> !producer.tick());
                brokers.forEach(Broker::tick);
            }
            brokers.forEach(Broker::stop);

            assertThat(violations).isEmpty();
            assertThat(increases("kafka.application." + COUNTER, "client_application"))
                    .isEqualTo(accepted);
            checkInstances();
            assertThat(pushes - storedPushes.cardinality()).as("missing pushes").isEqualTo(droppedPushes);
            assertThat(rateLimitedRequests).as("requests over the rate limit").isPositive();
            assertThat(evictedPushes).as("pushes that an outage evicted").isPositive();
        }

        /**
         * Checks each instance's counter. It includes the delta of every stored push, except that a cumulative counter
         * may have lost its zero with the previous push. It can also include the deltas of dropped pushes.
         */
        private void checkInstances() {
            Map<String, Double> increases = increases(COUNTER, "client_instance_id");
            double certain = 0;
            double all = 0;
            for (Map.Entry<String, List<Push>> instance : pushesByInstance.entrySet()) {
                double least = 0;
                double most = 0;
                boolean previousIsStored = true;
                for (Push push : instance.getValue()) {
                    boolean isStored = storedPushes.get(push.number());
                    boolean delta = temporality == Temporality.DELTA;
                    least += isStored && (delta || previousIsStored) ? push.delta() : 0;
                    most += isStored || !delta ? push.delta() : 0;
                    all += push.delta();
                    previousIsStored = isStored;
                }
                assertThat(increases.getOrDefault(instance.getKey(), 0.0))
                        .as("the increase of instance %s", instance.getKey())
                        .isBetween(least, most);
                certain += least;
            }
            assertThat(certain / all).as("the share that must have arrived").isGreaterThan(0.6);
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

        /** Returns the increase of a metric by the values of a label, as a backend computes it from the stored points. */
        private Map<String, Double> increases(String name, String label) {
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
                            point.resource().get(label), point.value() - (startsAtZero ? 0 : previous), Double::sum);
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
                    pushesByInstance
                            .computeIfAbsent(new Uuid(1, id).toString(), absent -> new ArrayList<>())
                            .add(new Push(pushes++, delta));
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
                        .setName(GAUGE)
                        .setDescription("A long description makes this push as large as a real one. ".repeat(16))
                        .getGaugeBuilder()
                        .addDataPointsBuilder()
                        .setTimeUnixNano(epochNanos(clockErrorSeconds))
                        .setAsDouble(pushes);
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
                if (now > backendDownUntil + RATE_LIMITED + MINUTE && random.nextBoolean()) {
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
                            new HostClock(
                                    () -> TimeUnit.NANOSECONDS.toMillis(epochNanos(clockErrorSeconds)), this::nanos),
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
                ReasonCounter<PushDropReason> dropped = plugin.stop().pushesDropped();
                evictedPushes += dropped.total(PushDropReason.BUFFER_FULL);
                droppedPushes +=
                        dropped.total(PushDropReason.BUFFER_FULL) + dropped.total(PushDropReason.REJECTED_BY_BACKEND);
                plugin = null;
            }

            private long nanos() {
                return TimeUnit.SECONDS.toNanos(now);
            }

            @Override
            public boolean accepts(ExportItem.Kind kind) {
                return kind == ExportItem.Kind.PUSH || kind == ExportItem.Kind.APPLICATION_METRICS;
            }

            @Override
            public void export(Batch batch, Consumer<ExportResult> onResult) {
                if (now < backendDownUntil) {
                    onResult.accept(Statuses.result("HTTP 503"));
                    return;
                }
                if (now < backendDownUntil + RATE_LIMITED && ++requestsInThisSecond > REQUESTS_PER_SECOND) {
                    rateLimitedRequests++;
                    onResult.accept(Statuses.result(backendDownUntil % 2 == 0 ? "HTTP 504" : "gRPC 8"));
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
                if (!wrongClock.get(created)) {
                    violations.add("the clock was right at " + created + ", but " + reason);
                }
                for (ReceivedPoint point : ReceivedPoint.of(request)) {
                    if (temporality == Temporality.DELTA && item.kind() == ExportItem.Kind.APPLICATION_METRICS) {
                        // No later point repeats a rejected delta, so these are the permitted exception.
                        store(point);
                    } else if (point.timeUnixNano() < epochNanos(0)) {
                        seriesWithTooOldPoints.add(series(point));
                    }
                }
            }

            private void store(ReceivedPoint point) {
                if (point.startTimeUnixNano() > point.timeUnixNano()) {
                    violations.add("starts after its time: " + point);
                }
                if (point.name().equals(GAUGE)) {
                    storedPushes.set((int) point.value());
                }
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
