/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.otlp.RandomPushes;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Generates the pushes of a client as its broker sees them: contiguous intervals, and every event that interrupts them.
 */
final class PushSequences {
    private static final long SECOND = RandomPushes.SECOND;
    static final int SERIES = 4;

    private static final List<Interval> ANY = List.of(Interval.values());
    private static final List<Interval> CALM = List.of(Interval.JOINED, Interval.JOINED, Interval.SHORT);
    private static final List<Interval> BACKWARDS = List.of(
            Interval.CLOCK_BACK,
            Interval.CLOCK_BACK,
            Interval.CLOCK_A_LITTLE_BACK,
            Interval.CLOCK_BACK_AND_STARTED,
            Interval.CLOCK_FAR_BACK,
            Interval.JOINED,
            Interval.SHORT,
            Interval.START_OMITTED);
    private static final List<Interval> RIGHT_AGAIN =
            List.of(Interval.CLOCK_RIGHT_AGAIN, Interval.CLOCK_RIGHT_AGAIN_AFTER_GAP, Interval.OVERLAP);
    private static final List<Interval> JOINED_OR_BACK = List.of(Interval.JOINED, Interval.CLOCK_BACK);
    private static final List<Event> ENDS =
            List.of(Event.REJOINED, Event.EXPIRED, Event.TERMINATING, Event.OTHER_CLIENT);
    private static final List<NumberDataPoint> ODD_DELTAS = List.of(
            NumberDataPoint.newBuilder().setAsDouble(Double.NaN).build(),
            NumberDataPoint.newBuilder().setAsDouble(Double.NEGATIVE_INFINITY).build(),
            NumberDataPoint.getDefaultInstance(),
            NumberDataPoint.newBuilder().setAsDouble(-3).build(),
            NumberDataPoint.newBuilder().setAsDouble(-0.0).build(),
            NumberDataPoint.newBuilder().setAsDouble(Double.MAX_VALUE).build(),
            NumberDataPoint.newBuilder().setAsInt(-3).build(),
            NumberDataPoint.newBuilder().setAsInt(Long.MAX_VALUE).build(),
            NumberDataPoint.newBuilder().setAsInt(Long.MIN_VALUE).build());

    private PushSequences() {}

    /** An event of one series between two pushes. */
    enum Interval {
        JOINED,
        SHORT,
        GAP,
        REPEAT,
        OVERLAP,
        CLOCK_BACK,
        CLOCK_A_LITTLE_BACK,
        CLOCK_BACK_AND_STARTED,
        CLOCK_FAR_BACK,
        CLOCK_RIGHT_AGAIN,
        CLOCK_RIGHT_AGAIN_AFTER_GAP,
        START_OMITTED,
        ABSENT,
        LOST
    }

    /** An event of the client before a push. */
    enum Event {
        NONE,
        FIVE_MINUTES,
        REJOINED,
        OTHER_CLIENT,
        OTHER_CONNECTION,
        EXPIRED,
        TERMINATING
    }

    /** One point of one series, with the position and length of its interval and its delta. */
    record Step(Interval interval, int milliseconds, NumberDataPoint delta) {}

    /** One push. */
    record Push(Event event, List<Step> steps, boolean grouped) {}

    /** Generates the pushes of a client with occasional events. */
    static List<Push> steadyPushes(Generator random) {
        Supplier<Interval> intervals = () -> random.chance(0.05) ? random.oneOf(ANY) : Interval.JOINED;
        return random.list(1, 20, () -> push(random, event(random, 0.06), intervals, 0.05));
    }

    /**
     * Generates the pushes of a client in phases, so that disruptive events come in bursts. For example, setting a
     * clock back twice before a series' first point is sent takes three consecutive pushes, which independent draws
     * almost never produce.
     */
    static List<Push> hostilePushes(Generator random) {
        return random.list(1, 8, () -> phase(random)).stream()
                .flatMap(List::stream)
                .toList();
    }

    private static List<Push> phase(Generator random) {
        return switch (random.weighted(3, 3, 4, 1, 2, 1, 2, 1)) {
            case 0 -> random.list(1, 4, () -> hostilePush(random, event(random, 0.2), CALM));
            case 1 -> random.list(1, 4, () -> hostilePush(random, event(random, 0.2), ANY));
            case 2 -> random.list(1, 4, () -> hostilePush(random, Event.NONE, BACKWARDS));
            case 3 ->
                random.list(1, 4, () -> hostilePush(random, random.oneOf(Event.NONE, Event.FIVE_MINUTES), BACKWARDS));
            case 4 -> random.list(1, 4, () -> hostilePush(random, Event.NONE, RIGHT_AGAIN));
            case 5 -> random.list(1, 4, () -> push(random, Event.NONE, () -> random.oneOf(JOINED_OR_BACK), 1));
            case 6 -> List.of(hostilePush(random, random.oneOf(ENDS), CALM));
            default -> List.of(hostilePush(random, random.oneOf(ENDS), BACKWARDS));
        };
    }

    private static Event event(Generator random, double probability) {
        return random.chance(probability) ? random.oneOf(Event.values()) : Event.NONE;
    }

    private static Push hostilePush(Generator random, Event event, List<Interval> intervals) {
        return push(random, event, () -> random.oneOf(intervals), 0.15);
    }

    private static Push push(Generator random, Event event, Supplier<Interval> intervals, double oddDeltaShare) {
        List<Step> steps = random.list(
                SERIES, SERIES, () -> new Step(intervals.get(), random.between(2, 5000), delta(random, oddDeltaShare)));
        return new Push(event, steps, random.nextBoolean());
    }

    private static NumberDataPoint delta(Generator random, double oddShare) {
        if (random.chance(oddShare)) {
            return random.oneOf(ODD_DELTAS);
        }
        int value = random.between(0, 1000);
        NumberDataPoint.Builder point = NumberDataPoint.newBuilder();
        return (random.nextBoolean() ? point.setAsDouble(value / 8.0) : point.setAsInt(value)).build();
    }

    /** The state of a client across its pushes. */
    static final class Life {
        private final long[] last = new long[SERIES];
        private final long[] previousStart = new long[SERIES];
        private final long[] furthest = new long[SERIES];
        private int member;

        Life() {
            for (int i = 0; i < SERIES; i++) {
                last[i] = RandomPushes.EPOCH;
                previousStart[i] = last[i] - SECOND;
                furthest[i] = last[i];
            }
        }

        void rejoin() {
            member++;
        }

        MetricsData push(Push push) {
            MetricsData.Builder data = MetricsData.newBuilder();
            List<NumberDataPoint> points = new ArrayList<>();
            for (int i = 0; i < SERIES; i++) {
                points.add(point(i, push.steps().get(i)));
            }
            for (int i = 0; i < SERIES; i++) {
                if (points.get(i) == null) {
                    continue;
                }
                ResourceMetrics.Builder resource = push.grouped() && data.getResourceMetricsCount() > 0
                        ? data.getResourceMetricsBuilder(0)
                        : data.addResourceMetricsBuilder();
                if (resource.getScopeMetricsCount() == 0) {
                    resource.getResourceBuilder().addAttributes(attribute("group_member_id", "member-" + member));
                    resource.addScopeMetricsBuilder();
                }
                resource.getScopeMetricsBuilder(0).addMetrics(metric(i, points.get(i)));
            }
            return data.build();
        }

        // There are two series of one metric with different attributes, one series of another metric, and one that is
        // not monotonic.
        private static Metric metric(int series, NumberDataPoint point) {
            Metric.Builder metric = Metric.newBuilder()
                    .setName(series < 2 ? "record.send.total" : series == 2 ? "byte.total" : "queue.size");
            metric.getSumBuilder()
                    .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA)
                    .setIsMonotonic(series < 3)
                    .addDataPoints(
                            series < 2
                                    ? point.toBuilder().addAttributes(attribute("topic", "topic-" + series))
                                    : point.toBuilder());
            return metric.build();
        }

        private NumberDataPoint point(int series, Step step) {
            long length = step.milliseconds() * (SECOND / 1000);
            long start = last[series];
            long time = start + length;
            switch (step.interval()) {
                case JOINED, START_OMITTED -> {}
                case SHORT -> time = start + 1 + step.milliseconds() * 300L;
                case GAP -> {
                    start += SECOND;
                    time += SECOND;
                }
                case REPEAT -> {
                    start = previousStart[series];
                    time = last[series];
                }
                case OVERLAP -> start -= length / 2;
                case CLOCK_BACK -> time = start - length;
                case CLOCK_A_LITTLE_BACK -> time = start - 1 - step.milliseconds() * 300L;
                case CLOCK_BACK_AND_STARTED -> {
                    start -= 2 * length;
                    time -= 2 * length;
                }
                case CLOCK_FAR_BACK -> time = start - 3600 * SECOND;
                case CLOCK_RIGHT_AGAIN -> time = furthest[series] + length;
                case CLOCK_RIGHT_AGAIN_AFTER_GAP -> {
                    start = furthest[series] + 1;
                    time = furthest[series] + length;
                }
                case ABSENT -> {
                    return null;
                }
                case LOST -> {
                    previousStart[series] = start;
                    last[series] = time;
                    return null;
                }
                default -> throw new AssertionError(step);
            }
            previousStart[series] = start;
            last[series] = time;
            furthest[series] = Math.max(furthest[series], time);
            NumberDataPoint.Builder point = step.delta().toBuilder().setTimeUnixNano(time);
            return step.interval() == Interval.START_OMITTED
                    ? point.build()
                    : point.setStartTimeUnixNano(start).build();
        }

        private static KeyValue attribute(String key, String value) {
            return KeyValue.newBuilder()
                    .setKey(key)
                    .setValue(AnyValue.newBuilder().setStringValue(value))
                    .build();
        }
    }
}
