/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static dev.clienttelemetry.convert.ReferenceLabels.attribute;
import static dev.clienttelemetry.convert.ReferenceLabels.countForged;
import static dev.clienttelemetry.convert.ReferenceLabels.reserved;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.metrics.SequenceRestart;
import dev.clienttelemetry.testing.otlp.DecodedPoints;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.DataPointFlags;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.resource.v1.Resource;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Specifies conversion with decoded objects and maps. It does not coalesce, and ignores speed and memory. */
final class ReferenceConversion {
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1000 * MILLISECOND;
    private static final long DAY = 86_400 * SECOND;

    // These are the counts by reason. If two reasons apply to one point, either may be reported.
    final List<Set<PointDropReason>> dropped = new ArrayList<>();
    final Map<SequenceRestart, Long> restarts = new EnumMap<>(SequenceRestart.class);
    /** The forged attributes of valid points, and those of the whole push. */
    long forged;

    long forgedAnywhere;
    long passedThrough;
    final List<NumberDataPoint> zeros = new ArrayList<>();

    private final ConversionSettings settings;
    private final long pluginStart;
    private final Map<ClientInstance, Instance> instances = new HashMap<>();
    private Long firstNanos;
    private long minute;

    ReferenceConversion(ConversionSettings settings, long pluginStart) {
        this.settings = settings;
        this.pluginStart = pluginStart;
    }

    private record SeriesIdentity(
            ByteString resource,
            ByteString scope,
            String name,
            String unit,
            Metric.DataCase kind,
            boolean monotonic,
            Object attributes) {}

    /** A point and the messages that contain it. */
    private record Point(ResourceMetrics resource, ScopeMetrics scope, Metric metric, Message data, boolean baseline) {
        long start() {
            return DecodedPoints.startTime(data);
        }

        long time() {
            return DecodedPoints.time(data);
        }

        boolean isDeltaSum() {
            return metric.hasSum() && ReferenceAllowList.isDelta(metric);
        }

        /** Returns the length of its interval, or two seconds if that is unknown. */
        long length() {
            return start() == 0 || time() - start() < 0 ? 2 * SECOND : time() - start();
        }

        SeriesIdentity series() {
            return new SeriesIdentity(
                    DecodedPoints.canonical(resource.getResource()).toByteString(),
                    DecodedPoints.canonical(scope.getScope()).toByteString(),
                    metric.getName(),
                    metric.getUnit(),
                    metric.getDataCase(),
                    metric.getSum().getIsMonotonic(),
                    DecodedPoints.Attributes.of(data));
        }
    }

    /** The state of a client instance. */
    private final class Instance {
        final Map<SeriesIdentity, Series> series = new HashMap<>();
        Map<List<Object>, Long> previousContent = Map.of();
        List<BigInteger> previousTimes = List.of();
        /** The latest time in the previous push; null if that push had no point. */
        BigInteger end = BigInteger.ZERO;
        /** No push has been missing since this time. */
        BigInteger unbrokenSince = BigInteger.ZERO;

        BigInteger lostUntil;
        long pushInterval;
        boolean startsInFuture;
        boolean omitsStarts;
        // The timestamps of the current push, of the one before it, and of the last one that had output.
        long time = pluginStart;
        long taken;
        long exported;

        boolean followsPreviousPush(long start) {
            return end == null || unsigned(start).compareTo(end) <= 0;
        }
    }

    private static final class Series {
        long start;
        long last;
        boolean real;
        double realSum;
        long integerSum;
        long seenMinute;
    }

    MetricsData convert(ClientInstance instance, Client client, MetricsData received, long now) {
        firstNanos = firstNanos == null ? now : firstNanos;
        minute = (now - firstNanos) / (60 * SECOND);
        forgedAnywhere += countForged(received);
        Instance state = instances.computeIfAbsent(instance, absent -> new Instance());
        state.taken = state.time;
        state.time = Math.max(now, state.taken + 3 * MILLISECOND);
        state.pushInterval = instance.pushIntervalNanos();
        state.lostUntil = BigInteger.ZERO;
        BigInteger firstStart =
                intervalStarts(received).min(BigInteger::compareTo).orElse(BigInteger.ZERO);
        if (state.end != null && firstStart.compareTo(state.end) > 0) {
            state.unbrokenSince = firstStart;
        }

        MetricsData limited = ReferenceAttributeLimits.apply(received, this::drop);
        MetricsData allowed = new ReferenceAllowList(settings.temporality()).apply(limited, this::drop);
        List<Point> points = points(allowed, ReferenceLabels.labels(settings, instance, client), state);
        List<BigInteger> times = times(received).sorted().toList();
        if (!times.isEmpty()) {
            dropIfRepeated(points, state);
            state.previousTimes = times;
        }
        MetricsData.Builder result = MetricsData.newBuilder();
        state.omitsStarts = state.startsInFuture;
        for (Point point : oneForEachSeries(points)) {
            Metric metric = isConverted(point.metric) ? accumulated(point, state) : passedOn(point, state);
            if (metric != null) {
                result.addResourceMetrics(point.resource.toBuilder()
                        .addScopeMetrics(point.scope.toBuilder().addMetrics(metric)));
            }
        }

        state.exported = result.getResourceMetricsCount() > 0 ? state.time : state.exported;
        state.end = times.isEmpty() ? null : times.get(times.size() - 1);
        state.unbrokenSince = state.unbrokenSince.max(state.lostUntil);
        state.series.values().removeIf(series -> minute - series.seenMinute > 60);
        return result.build();
    }

    void forget(ClientInstance instance) {
        instances.remove(instance);
    }

    /** Keeps the next push from being recognized as a repeat. */
    void forgetPreviousPush(ClientInstance instance) {
        Instance state = instances.computeIfAbsent(instance, absent -> new Instance());
        state.previousContent = Map.of();
        state.previousTimes = List.of();
    }

    int series(ClientInstance instance) {
        return instances.getOrDefault(instance, new Instance()).series.size();
    }

    private void drop(PointDropReason reason) {
        dropped.add(EnumSet.of(reason));
    }

    /** Returns the metrics whose points are read. */
    private static Stream<Metric> readable(MetricsData push) {
        return ConverterFixture.metrics(push).stream().filter(DecodedPoints::isRead);
    }

    private static Stream<BigInteger> times(MetricsData push) {
        return readable(push)
                .flatMap(metric -> DecodedPoints.points(metric).stream())
                .map(point -> unsigned(DecodedPoints.time(point)))
                .filter(time -> time.signum() != 0);
    }

    private static Stream<BigInteger> intervalStarts(MetricsData push) {
        return readable(push)
                .flatMap(metric -> metric.hasSum() && ReferenceAllowList.isDelta(metric)
                        ? metric.getSum().getDataPointsList().stream()
                        : metric.getGauge().getDataPointsList().stream())
                .filter(point -> point.getTimeUnixNano() != 0)
                .map(point -> unsigned(point.getStartTimeUnixNano()))
                .filter(start -> start.signum() != 0);
    }

    private boolean isConverted(Metric metric) {
        return metric.hasSum()
                && ReferenceAllowList.isDelta(metric)
                && (!metric.getSum().getIsMonotonic() || settings.temporality() == Temporality.CUMULATIVE);
    }

    /** Returns the points that are read, with the labels and without forged attributes. */
    private List<Point> points(MetricsData push, List<KeyValue> labels, Instance state) {
        List<Point> points = new ArrayList<>();
        for (ResourceMetrics resource : push.getResourceMetricsList()) {
            Resource.Builder labelled = resource.getResource().toBuilder();
            labelled.clearAttributes()
                    .addAllAttributes(honest(resource.getResource().getAttributesList()));
            labelled.addAllAttributes(labels);
            ResourceMetrics under = resource.toBuilder()
                    .clearScopeMetrics()
                    .setResource(labelled)
                    .build();
            for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                InstrumentationScope.Builder own = scope.getScope().toBuilder();
                own.clearAttributes().addAllAttributes(honest(scope.getScope().getAttributesList()));
                ScopeMetrics with =
                        scope.toBuilder().clearMetrics().setScope(own).build();
                for (Metric metric : scope.getMetricsList()) {
                    for (Message point : read(metric)) {
                        points.add(new Point(under, with, metric, point, isBaseline(metric, point, state)));
                    }
                }
            }
        }
        return points;
    }

    private List<Message> read(Metric metric) {
        Set<PointDropReason> ofMetric = EnumSet.noneOf(PointDropReason.class);
        if (metric.getName().isEmpty()) {
            ofMetric.add(PointDropReason.NO_NAME);
        }
        if (DecodedPoints.dataField(metric) == null) {
            ofMetric.add(PointDropReason.NO_DATA);
            dropped.add(ofMetric);
        } else if (!DecodedPoints.isRead(metric)) {
            ofMetric.add(PointDropReason.UNSPECIFIED_TEMPORALITY);
        }
        List<Message> points = new ArrayList<>();
        for (Message point : DecodedPoints.points(metric)) {
            Set<PointDropReason> reasons = EnumSet.copyOf(ofMetric);
            if (DecodedPoints.time(point) == 0) {
                reasons.add(PointDropReason.NO_TIME);
            }
            if (reasons.isEmpty()) {
                List<KeyValue> honest = honest(DecodedPoints.attributes(point));
                forged += DecodedPoints.attributes(point).size() - honest.size();
                points.add(DecodedPoints.withAttributes(point, honest));
            } else {
                dropped.add(reasons);
            }
        }
        return points;
    }

    private static boolean isBaseline(Metric metric, Message point, Instance state) {
        long start = DecodedPoints.startTime(point);
        List<BigInteger> previous = state.previousTimes;
        boolean inPreviousPush = !previous.isEmpty()
                && unsigned(start).compareTo(previous.get(0)) >= 0
                && unsigned(start).compareTo(previous.get(previous.size() - 1)) <= 0;
        return ReferenceAllowList.isDelta(metric)
                && start != 0
                && DecodedPoints.time(point) - start > DAY
                && !inPreviousPush;
    }

    private void dropIfRepeated(List<Point> points, Instance state) {
        Map<List<Object>, Long> content = points.stream()
                .map(point -> List.<Object>of(point.metric.getName(), point.time(), DecodedPoints.value(point.data)))
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        if (content.equals(state.previousContent)) {
            points.forEach(point -> drop(PointDropReason.REPEAT));
            points.clear();
        }
        state.previousContent = content;
    }

    private List<Point> oneForEachSeries(List<Point> points) {
        Map<Object, Point> kept = new LinkedHashMap<>();
        for (Point point : points) {
            Object key = point.isDeltaSum() && !finite(point.data) ? new Object() : point.series();
            kept.merge(key, point, this::merged);
        }
        return List.copyOf(kept.values());
    }

    private Point merged(Point first, Point second) {
        if (!first.isDeltaSum() || !second.isDeltaSum()) {
            drop(PointDropReason.REPEAT);
            boolean sameTemporality =
                    ReferenceAllowList.isDelta(first.metric) == ReferenceAllowList.isDelta(second.metric);
            return sameTemporality && after(second.time(), first.time()) ? second : first;
        }
        NumberDataPoint one = (NumberDataPoint) first.data;
        NumberDataPoint other = (NumberDataPoint) second.data;
        boolean secondStartsFirst = first.start() == 0 || (second.start() != 0 && after(first.start(), second.start()));
        NumberDataPoint.Builder sum = one.toBuilder()
                .setStartTimeUnixNano(secondStartsFirst ? second.start() : first.start())
                .setTimeUnixNano(after(second.time(), first.time()) ? second.time() : first.time());
        if (one.hasAsInt() && other.hasAsInt() && !overflows(one.getAsInt(), other.getAsInt())) {
            sum.setAsInt(one.getAsInt() + other.getAsInt());
        } else {
            sum.setAsDouble(DecodedPoints.value(one) + DecodedPoints.value(other));
        }
        return new Point(first.resource, first.scope, first.metric, sum.build(), first.baseline || second.baseline);
    }

    /** Returns the metric of a point whose value is not changed, or null if the point is dropped. */
    private Metric passedOn(Point point, Instance state) {
        long start = 0;
        if (ReferenceAllowList.isDelta(point.metric)) {
            start = state.exported != 0 && state.followsPreviousPush(point.start())
                    ? state.exported
                    : Math.max(state.taken, state.time - Math.max(1, point.length() / MILLISECOND) * MILLISECOND);
        } else if (!point.metric.hasGauge()) {
            state.startsInFuture |= after(point.start(), state.time);
            start = state.omitsStarts || after(point.start(), state.time) ? 0 : point.start();
        }
        if (point.baseline) {
            drop(PointDropReason.BASELINE);
        } else if (point.isDeltaSum() && !finite(point.data)) {
            drop(PointDropReason.NON_FINITE);
        } else if (settings.dropNanGauges()
                && point.metric.hasGauge()
                && !Double.isFinite(DecodedPoints.value(point.data))) {
            drop(PointDropReason.NAN_GAUGE);
        } else {
            passedThrough += point.data instanceof NumberDataPoint ? 0 : 1;
            return DecodedPoints.withPoints(
                    point.metric, List.of(DecodedPoints.withTimes(point.data, start, state.time)));
        }
        return null;
    }

    /** Returns the cumulative metric for a delta, or null if the delta is dropped. */
    private Metric accumulated(Point point, Instance state) {
        NumberDataPoint delta = (NumberDataPoint) point.data;
        if (!finite(delta)) {
            return lost(point, state);
        }
        boolean isNew = !state.series.containsKey(point.series());
        Series series = state.series.computeIfAbsent(point.series(), absent -> new Series());
        series.seenMinute = minute;
        if (point.time() == series.last) {
            drop(PointDropReason.REPEAT);
            return null;
        }
        if (Double.isInfinite(series.realSum + delta.getAsDouble())) {
            return lost(point, state);
        }
        if (delta.hasAsDouble() && !series.real) {
            series.real = true;
            series.realSum = series.integerSum;
        }
        SequenceRestart restart = restart(point, series, isNew, state);
        if (restart != null) {
            restarts.merge(restart, 1L, Long::sum);
        }
        List<Message> out = new ArrayList<>();
        if (isNew || restart != null) {
            begin(series, point, state, out);
        }
        if (restart != SequenceRestart.NEGATIVE_DELTA) {
            series.realSum += series.real ? DecodedPoints.value(delta) : 0;
            series.integerSum += delta.getAsInt();
        }
        series.last = point.time();
        out.add(total(delta.toBuilder(), series, state.time));
        Metric.Builder cumulative = DecodedPoints.withPoints(point.metric, out).toBuilder();
        cumulative.getSumBuilder().setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
        return cumulative.build();
    }

    private Metric lost(Point point, Instance state) {
        drop(PointDropReason.NON_FINITE);
        state.lostUntil = state.lostUntil.max(unsigned(point.time()));
        return null;
    }

    private static SequenceRestart restart(Point point, Series series, boolean isNew, Instance state) {
        if (point.metric.getSum().getIsMonotonic() && DecodedPoints.value(point.data) < 0) {
            return SequenceRestart.NEGATIVE_DELTA;
        }
        if (isNew) {
            return null;
        }
        long start = point.start() == 0 ? series.last : point.start();
        if (after(series.last, start)) {
            return SequenceRestart.OVERLAP;
        }
        boolean wasLeftOut =
                unsigned(series.last).compareTo(state.unbrokenSince) >= 0 && state.followsPreviousPush(start);
        if (start != series.last && !wasLeftOut) {
            return SequenceRestart.GAP;
        }
        return !series.real && overflows(series.integerSum, ((NumberDataPoint) point.data).getAsInt())
                ? SequenceRestart.OVERFLOW
                : null;
    }

    private void begin(Series series, Point point, Instance state, List<Message> out) {
        long ageMs = Math.min(Math.min(point.length(), state.pushInterval) / 2, 300 * SECOND) / MILLISECOND;
        series.start = Math.max(state.time - Math.max(ageMs, 2) * MILLISECOND, state.taken + MILLISECOND);
        series.realSum = 0;
        series.integerSum = 0;
        if (!point.baseline) {
            NumberDataPoint zero = total(
                    NumberDataPoint.newBuilder().addAllAttributes(DecodedPoints.attributes(point.data)),
                    series,
                    series.start + MILLISECOND);
            out.add(zero);
            zeros.add(zero);
        }
    }

    private static NumberDataPoint total(NumberDataPoint.Builder point, Series series, long time) {
        point.setStartTimeUnixNano(series.start).setTimeUnixNano(time);
        return (series.real ? point.setAsDouble(series.realSum) : point.setAsInt(series.integerSum)).build();
    }

    private static boolean finite(Message number) {
        NumberDataPoint point = (NumberDataPoint) number;
        boolean noRecordedValue =
                (point.getFlags() & DataPointFlags.DATA_POINT_FLAGS_NO_RECORDED_VALUE_MASK_VALUE) != 0;
        return !noRecordedValue && (point.hasAsInt() || Double.isFinite(point.getAsDouble()) && point.hasAsDouble());
    }

    private static boolean overflows(long one, long other) {
        return BigInteger.valueOf(one).add(BigInteger.valueOf(other)).bitLength() >= 64;
    }

    private static BigInteger unsigned(long time) {
        return new BigInteger(Long.toUnsignedString(time));
    }

    private static boolean after(long a, long b) {
        return Long.compareUnsigned(a, b) > 0;
    }

    private List<KeyValue> honest(List<KeyValue> attributes) {
        List<KeyValue> honest = new ArrayList<>();
        for (KeyValue attribute : attributes) {
            if (!reserved(attribute.getKey())) {
                honest.add(attribute);
            }
        }
        return honest;
    }
}
