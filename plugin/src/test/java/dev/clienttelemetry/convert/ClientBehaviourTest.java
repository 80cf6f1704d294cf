/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static dev.clienttelemetry.convert.ConverterFixture.MS;
import static dev.clienttelemetry.convert.ConverterFixture.attribute;
import static dev.clienttelemetry.convert.ConverterFixture.gauge;
import static dev.clienttelemetry.convert.ConverterFixture.resource;
import static dev.clienttelemetry.convert.ConverterFixture.sum;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.metrics.SequenceRestart;
import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.junit.Property;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that, for each kind of client, a counter in the backend increases by the deltas that arrived, and that a
 * sequence restarts only if data is missing.
 */
class ClientBehaviourTest {
    private static final int COUNTERS = 3;
    private static final int MAX_PUSHES = 30;

    /** The ways in which clients push. */
    enum Behaviour {
        /** Sends every counter in every push. Gauges have no start time. */
        JAVA(true, true, false, true),
        /** Sends every counter and a gauge in every push, all with a start time. */
        LIBRDKAFKA(true, true, true, true),
        /**
         * Omits the start time in the first push, and sends counters only if they increased. Gauges have a start time.
         */
        FRANZ_GO(false, false, true, true),
        /** The same for a client without gauges, whose pushes may contain no metric. */
        FRANZ_GO_WITHOUT_GAUGES(false, false, false, true),
        /** Up to 1.21.3, franz-go does not mark its counters as monotonic. */
        FRANZ_GO_1_21(false, false, true, false);

        private final boolean firstStart;
        private final boolean zeros;
        private final boolean gaugeStart;
        private final boolean monotonic;

        Behaviour(boolean firstStart, boolean zeros, boolean gaugeStart, boolean monotonic) {
            this.firstStart = firstStart;
            this.zeros = zeros;
            this.gaugeStart = gaugeStart;
            this.monotonic = monotonic;
        }

        MetricsData push(long previous, long time, boolean first, List<Integer> deltas) {
            List<Metric> metrics = new ArrayList<>();
            for (int i = 0; i < COUNTERS; i++) {
                int delta = deltas.get(i);
                if (zeros || delta > 0) {
                    NumberDataPoint.Builder point = NumberDataPoint.newBuilder()
                            .setTimeUnixNano(time * MS)
                            .setAsInt(delta)
                            .addAttributes(attribute("topic", "t" + i));
                    if (firstStart || !first) {
                        point.setStartTimeUnixNano(previous * MS);
                    }
                    metrics.add(sum(
                            "sent.total",
                            monotonic,
                            AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA,
                            point.build()));
                }
            }
            if (this != FRANZ_GO_WITHOUT_GAUGES) {
                NumberDataPoint.Builder point =
                        NumberDataPoint.newBuilder().setTimeUnixNano(time * MS).setAsDouble(1);
                if (gaugeStart && !first) {
                    point.setStartTimeUnixNano(previous * MS);
                }
                metrics.add(gauge("rate", point.build()));
            }
            return ConverterFixture.push(metrics.toArray(Metric[]::new));
        }
    }

    @Property
    void sequencesContinueIfEveryPushArrives(Generator random) {
        Behaviour behaviour = random.oneOf(Behaviour.values());
        List<List<Integer>> pushes = deltas(random, 3);
        ConverterFixture fixture = new ConverterFixture();
        Increase increase = new Increase("sent.total");
        long time = 100_000;
        long sum = 0;
        for (int i = 0; i < pushes.size(); i++) {
            long previous = time;
            time += 2000 + i;
            increase.add(fixture.convert(behaviour.push(previous, time, i == 0, pushes.get(i))));
            sum += pushes.get(i).stream().mapToInt(Integer::intValue).sum();
        }

        assertThat(increase.total()).isEqualTo(sum);
        assertThat(fixture.metrics.sequenceRestarts().total()).isZero();
    }

    /** The deltas of a lost push are lost, but all other deltas are counted. */
    @Property
    void receivedDeltasCountOnceHoweverManyPushesAreLost(Generator random) {
        Behaviour behaviour = random.oneOf(Behaviour.values());
        List<List<Integer>> pushes = deltas(random, 2);
        List<Boolean> lost = random.list(MAX_PUSHES, MAX_PUSHES, () -> random.chance(0.25));
        ConverterFixture fixture = new ConverterFixture();
        Increase increase = new Increase("sent.total");
        long time = 100_000;
        long sum = 0;
        boolean anyLost = false;
        for (int i = 0; i < pushes.size(); i++) {
            long previous = time;
            time += 2000 + i;
            if (i > 0 && lost.get(i)) {
                anyLost = true;
                continue;
            }
            MetricsData push = behaviour.push(previous, time, i == 0, pushes.get(i));
            long restartsBefore = fixture.metrics.sequenceRestarts().total(SequenceRestart.GAP);
            increase.add(fixture.convert(push));
            sum += pushes.get(i).stream().mapToInt(Integer::intValue).sum();
            if (!anyLost) {
                assertThat(fixture.metrics.sequenceRestarts().total()).isZero();
            }
            if (behaviour.zeros && i > 1 && lost.get(i - 1)) {
                assertThat(fixture.metrics.sequenceRestarts().total(SequenceRestart.GAP) - restartsBefore)
                        .as("each counter restarts after a lost push")
                        .isEqualTo(COUNTERS);
            }
        }

        assertThat(increase.total()).isEqualTo(sum);
        assertThat(fixture.metrics.sequenceRestarts().total())
                .isEqualTo(fixture.metrics.sequenceRestarts().total(SequenceRestart.GAP));
    }

    /** An event that affects a push. */
    enum Event {
        NONE,
        LOST,
        BROKER_RESTARTED,
        GROUP_REJOINED
    }

    @Property
    void receivedDeltasCountOnceAcrossRestartsAndRejoins(Generator random) {
        Behaviour behaviour = random.oneOf(Behaviour.values());
        List<List<Integer>> pushes = deltas(random, 2);
        List<Event> events = random.list(MAX_PUSHES, MAX_PUSHES, () -> random.oneOf(Event.values()));
        ConverterFixture fixture = new ConverterFixture();
        Increase increase = new Increase("sent.total");
        long time = 100_000;
        long arrived = 0;
        int member = 0;
        for (int i = 0; i < pushes.size(); i++) {
            long previous = time;
            time += 1000 + i;
            fixture.pass(1, TimeUnit.SECONDS);
            switch (events.get(i)) {
                case NONE -> {}
                case LOST -> {
                    continue;
                }
                case BROKER_RESTARTED -> fixture.restart();
                case GROUP_REJOINED -> member++;
                default -> throw new AssertionError(events.get(i));
            }
            MetricsData.Builder push = behaviour.push(previous, time, i == 0, pushes.get(i)).toBuilder();
            push.getResourceMetricsBuilder(0).setResource(resource(attribute("group_member_id", "member-" + member)));
            increase.add(fixture.convert(push.build()));
            arrived += pushes.get(i).stream().mapToInt(Integer::intValue).sum();
        }

        assertThat(increase.total()).isEqualTo(arrived);
    }

    /** A franz-go counter restarts if it was omitted while a push was lost. Otherwise it continues. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void aCounterOmittedAroundALostPushRestarts(int leftOut) {
        ConverterFixture fixture = new ConverterFixture();
        Behaviour client = Behaviour.FRANZ_GO;
        fixture.convert(client.push(0, 10_000, true, List.of(1, 1, 1)));
        fixture.convert(client.push(10_000, 12_000, false, List.of(1, 1, 1)));
        // The push at 14,000 is lost.
        long time = 14_000;
        for (int i = 0; i < leftOut; i++) {
            fixture.convert(client.push(time, time + 2000, false, List.of(1, 0, 0)));
            time += 2000;
        }
        long before = fixture.metrics.sequenceRestarts().total();
        assertThat(before).isEqualTo(leftOut > 0 ? 1 : 0);
        fixture.convert(client.push(time, time + 2000, false, List.of(1, 1, 0)));
        assertThat(fixture.metrics.sequenceRestarts().total(SequenceRestart.GAP))
                .isEqualTo(2);
        fixture.convert(client.push(time + 2000, time + 4000, false, List.of(1, 0, 0)));
        fixture.convert(client.push(time + 4000, time + 6000, false, List.of(1, 1, 0)));
        assertThat(fixture.metrics.sequenceRestarts().total()).isEqualTo(2);
    }

    /** Returns the delta of each counter in each push. */
    private static List<List<Integer>> deltas(Generator random, int max) {
        return random.list(1, MAX_PUSHES, () -> random.list(COUNTERS, COUNTERS, () -> random.between(0, max)));
    }
}
