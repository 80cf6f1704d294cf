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
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.DataPointFlags;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.resource.v1.Resource;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Specifies conversion with decoded objects and maps. It does not merge, and ignores speed and memory. */
final class ReferenceConversion {
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000_000_000;

    private final ConversionSettings settings;
    private final Map<ClientInstance, Map<SeriesIdentity, Series>> state = new HashMap<>();
    private final Map<ClientInstance, Pushes> pushes = new HashMap<>();
    private final Map<ClientInstance, ReferenceAllowList> allowLists = new HashMap<>();
    private final Map<ClientInstance, Long> exportedUntil = new HashMap<>();
    private final Set<List<Object>> inThisPush = new HashSet<>();
    private ReferenceAllowList allowList;
    private long exportedBefore;
    private Pushes before;
    private ClientInstance pushing;
    private long nowNanos;
    private Long firstNanos;
    private BigInteger overflowedUntil;

    // What was counted. Where two reasons hold for one point, either may be given.
    final List<Set<PointDropReason>> dropped = new ArrayList<>();
    final Map<SequenceRestart, Long> restarts = new EnumMap<>(SequenceRestart.class);
    /** The forged attributes of valid points, and those of the whole push. */
    long forged;

    long forgedAnywhere;
    long zeroLeftOut;
    long passedThrough;
    final List<NumberDataPoint> zeros = new ArrayList<>();
    final List<NumberDataPoint> sums = new ArrayList<>();

    ReferenceConversion(ConversionSettings settings) {
        this.settings = settings;
    }

    private record SeriesIdentity(
            ByteString resource,
            ByteString scope,
            String name,
            String unit,
            Metric.DataCase kind,
            boolean monotonic,
            Object attributes) {}

    /**
     * What is known of an instance's pushes.
     *
     * @param end the latest time in the last one, null if it had no point
     * @param unbrokenSince since when none is missing
     */
    private record Pushes(BigInteger end, BigInteger unbrokenSince) {}

    private static final class Series {
        long start;
        long last;
        long sent;
        /** No point of the sequence has been sent. */
        boolean unsent;

        boolean real;
        /** The total that was sent last, and the deltas since then, for both types. */
        double realSum;

        double realHeld;
        long integerSum;
        long integerHeld;
        boolean zeroDue;
        long seenMinute;

        void begin(long sequenceStart) {
            start = sequenceStart;
            unsent = true;
            realSum = 0;
            integerSum = 0;
            zeroDue = true;
        }

        void turnReal(boolean becauseOfDouble) {
            if (becauseOfDouble && !real) {
                real = true;
                realSum = integerSum;
                realHeld = integerHeld;
            }
        }

        /** Holds a delta. On overflow, keeps only this delta and returns false. */
        boolean hold(NumberDataPoint point) {
            turnReal(point.hasAsDouble());
            if (real) {
                double delta = point.hasAsDouble() ? point.getAsDouble() : point.getAsInt();
                boolean fits = Double.isFinite(realHeld + delta);
                realHeld = fits ? realHeld + delta : delta;
                return fits;
            }
            BigInteger exact = BigInteger.valueOf(integerHeld).add(BigInteger.valueOf(point.getAsInt()));
            boolean fits = exact.bitLength() < 64;
            integerHeld = fits ? exact.longValue() : point.getAsInt();
            return fits;
        }

        /** Adds the held deltas to the total. On overflow, changes nothing and returns false. */
        boolean addHeld() {
            BigInteger exact = BigInteger.valueOf(integerSum).add(BigInteger.valueOf(integerHeld));
            if (real ? !Double.isFinite(realSum + realHeld) : exact.bitLength() >= 64) {
                return false;
            }
            realSum += realHeld;
            integerSum = real ? 0 : exact.longValue();
            realHeld = 0;
            integerHeld = 0;
            return true;
        }
    }

    MetricsData convert(ClientInstance instance, Client client, MetricsData received, long now) {
        nowNanos = now;
        firstNanos = firstNanos == null ? now : firstNanos;
        overflowedUntil = BigInteger.ZERO;
        forgedAnywhere += countForged(received);
        allowList = allowLists.computeIfAbsent(instance, i -> new ReferenceAllowList(settings.temporality()));
        MetricsData limited = ReferenceAttributeLimits.apply(received, reason -> dropped.add(EnumSet.of(reason)));
        MetricsData push = allowList.apply(limited, now, reason -> dropped.add(EnumSet.of(reason)));
        exportedBefore = exportedUntil.getOrDefault(instance, 0L);
        inThisPush.clear();
        pushing = instance;
        before = pushes.getOrDefault(instance, new Pushes(BigInteger.ZERO, BigInteger.ZERO));
        BigInteger firstStart = intervalStarts(push).min(BigInteger::compareTo).orElse(BigInteger.ZERO);
        if (before.end != null && firstStart.compareTo(before.end) > 0) {
            before = new Pushes(before.end, firstStart);
        }
        MetricsData.Builder result = MetricsData.newBuilder();
        for (ResourceMetrics resource : push.getResourceMetricsList()) {
            Resource.Builder labelled = resource.getResource().toBuilder();
            labelled.clearAttributes()
                    .addAllAttributes(honest(resource.getResource().getAttributesList()));
            labelled.addAllAttributes(ReferenceLabels.labels(settings, instance, client));
            ResourceMetrics.Builder under =
                    resource.toBuilder().clearScopeMetrics().setResource(labelled);
            for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                InstrumentationScope.Builder own = scope.getScope().toBuilder();
                own.clearAttributes().addAllAttributes(honest(scope.getScope().getAttributesList()));
                ScopeMetrics.Builder with = scope.toBuilder().clearMetrics().setScope(own);
                for (Metric metric : scope.getMetricsList()) {
                    Metric converted = metric(instance, under.build(), with.build(), metric);
                    if (converted != null) {
                        result.addResourceMetrics(
                                under.clone().addScopeMetrics(with.clone().addMetrics(converted)));
                    }
                }
            }
        }
        pushes.put(
                instance,
                new Pushes(
                        times(push).max(BigInteger::compareTo).orElse(null),
                        lostDeltas(push).reduce(before.unbrokenSince.max(overflowedUntil), BigInteger::max)));
        state.getOrDefault(instance, new HashMap<>()).values().removeIf(series -> minute() - series.seenMinute > 60);
        return result.build();
    }

    private long minute() {
        return (nowNanos - firstNanos) / (60 * SECOND);
    }

    void forget(ClientInstance instance) {
        state.remove(instance);
        pushes.remove(instance);
    }

    /** Returns the metrics whose points are read. */
    private static Stream<Metric> readable(MetricsData push) {
        return push.getResourceMetricsList().stream()
                .flatMap(resource -> resource.getScopeMetricsList().stream())
                .flatMap(scope -> scope.getMetricsList().stream())
                .filter(ReferenceAllowList::isRead);
    }

    private static Stream<BigInteger> times(MetricsData push) {
        return readable(push)
                .flatMap(metric -> DecodedPoints.points(metric).stream())
                .map(point -> unsigned(DecodedPoints.time(point)))
                .filter(time -> time.signum() != 0);
    }

    private static Stream<BigInteger> intervalStarts(MetricsData push) {
        return readable(push)
                .flatMap(metric -> metric.hasSum() && isDelta(metric.getSum())
                        ? metric.getSum().getDataPointsList().stream()
                        : metric.getGauge().getDataPointsList().stream())
                .filter(point -> point.getTimeUnixNano() != 0)
                .map(point -> unsigned(point.getStartTimeUnixNano()))
                .filter(start -> start.signum() != 0);
    }

    private Stream<BigInteger> lostDeltas(MetricsData push) {
        return readable(push)
                .filter(this::isConverted)
                .flatMap(metric -> metric.getSum().getDataPointsList().stream())
                .filter(point -> !finite(point))
                .map(point -> unsigned(point.getTimeUnixNano()));
    }

    private boolean isConverted(Metric metric) {
        return metric.hasSum()
                && isDelta(metric.getSum())
                && (!metric.getSum().getIsMonotonic() || settings.temporality() == Temporality.CUMULATIVE);
    }

    private static boolean isDelta(Sum sum) {
        return sum.getAggregationTemporality() == AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA;
    }

    int series(ClientInstance instance) {
        return state.getOrDefault(instance, Map.of()).size();
    }

    private Metric metric(ClientInstance instance, ResourceMetrics resource, ScopeMetrics scope, Metric metric) {
        if (DecodedPoints.dataField(metric) == null) {
            Set<PointDropReason> reasons = EnumSet.of(PointDropReason.NO_DATA);
            if (metric.getName().isEmpty()) {
                reasons.add(PointDropReason.NO_NAME);
            }
            dropped.add(reasons);
            return null;
        }
        boolean convert = isConverted(metric);
        List<Message> points = new ArrayList<>();
        for (Message point : DecodedPoints.points(metric)) {
            Set<PointDropReason> reasons = EnumSet.noneOf(PointDropReason.class);
            if (metric.getName().isEmpty()) {
                reasons.add(PointDropReason.NO_NAME);
            }
            if (DecodedPoints.time(point) == 0) {
                reasons.add(PointDropReason.NO_TIME);
            }
            if (!ReferenceAllowList.isRead(metric)) {
                reasons.add(PointDropReason.UNSPECIFIED_TEMPORALITY);
            }
            if (settings.dropNanGauges()
                    && metric.hasGauge()
                    && point instanceof NumberDataPoint number
                    && number.hasAsDouble()
                    && Double.isNaN(number.getAsDouble())) {
                reasons.add(PointDropReason.NAN_GAUGE);
            }
            if (point instanceof NumberDataPoint number
                    && isDelta(metric.getSum())
                    && !(convert ? finite(number) : Double.isFinite(number.getAsDouble()))) {
                reasons.add(PointDropReason.NON_FINITE);
            }
            if (!convert && ReferenceAllowList.isDelta(metric) && allowList.isBaseline(point)) {
                reasons.add(PointDropReason.BASELINE);
            }
            if (!reasons.isEmpty()) {
                dropped.add(reasons);
                continue;
            }
            Message honest = DecodedPoints.withAttributes(point, honest(DecodedPoints.attributes(point)));
            forged += DecodedPoints.attributes(point).size()
                    - DecodedPoints.attributes(honest).size();
            List<Message> converted = new ArrayList<>();
            if (convert) {
                sum(instance, resource, scope, metric, (NumberDataPoint) honest, converted);
            } else {
                converted.add(honest);
            }
            if (!converted.isEmpty() && isDistinct(identity(resource, scope, metric, honest), metric, converted)) {
                points.addAll(converted);
                passedThrough += metric.hasSum() || metric.hasGauge() ? 0 : 1;
            }
        }
        if (points.isEmpty()) {
            return null;
        }
        Metric result = DecodedPoints.withPoints(metric, points);
        if (convert) {
            Metric.Builder cumulative = result.toBuilder();
            cumulative
                    .getSumBuilder()
                    .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
            return cumulative.build();
        }
        return result;
    }

    /** Returns whether a point, which may follow a zero, is the first of its series and time. */
    private boolean isDistinct(SeriesIdentity series, Metric metric, List<Message> zeroAndPoint) {
        long time = DecodedPoints.time(zeroAndPoint.get(zeroAndPoint.size() - 1));
        boolean early = time / MILLISECOND <= exportedBefore / MILLISECOND;
        boolean repeated = early && allowList.isInPreviousPush(time);
        if (early && !repeated && !ReferenceAllowList.isDelta(metric)) {
            dropped.add(EnumSet.of(PointDropReason.CLOCK_BACK));
            return false;
        }
        for (int i = zeroAndPoint.size() - 1; i >= 0 && !repeated; i--) {
            repeated = !inThisPush.add(List.of(series, DecodedPoints.time(zeroAndPoint.get(i)) / MILLISECOND));
        }
        if (repeated) {
            dropped.add(EnumSet.of(PointDropReason.REPEAT));
        } else {
            exportedUntil.merge(pushing, time, Math::max);
        }
        return !repeated;
    }

    private long sent(Series series) {
        return Math.max(series.sent, exportedBefore);
    }

    private static SeriesIdentity identity(ResourceMetrics resource, ScopeMetrics scope, Metric metric, Message point) {
        return new SeriesIdentity(
                DecodedPoints.canonical(resource.getResource()).toByteString(),
                DecodedPoints.canonical(scope.getScope()).toByteString(),
                metric.getName(),
                metric.getUnit(),
                metric.getDataCase(),
                metric.getSum().getIsMonotonic(),
                DecodedPoints.Attributes.of(point));
    }

    private static boolean finite(NumberDataPoint point) {
        boolean noRecordedValue =
                (point.getFlags() & DataPointFlags.DATA_POINT_FLAGS_NO_RECORDED_VALUE_MASK_VALUE) != 0;
        return !noRecordedValue && (point.hasAsInt() || Double.isFinite(point.getAsDouble()) && point.hasAsDouble());
    }

    private void sum(
            ClientInstance instance,
            ResourceMetrics resource,
            ScopeMetrics scope,
            Metric metric,
            NumberDataPoint point,
            List<Message> out) {
        Map<SeriesIdentity, Series> known = state.computeIfAbsent(instance, i -> new HashMap<>());
        SeriesIdentity identity = identity(resource, scope, metric, point);
        long time = point.getTimeUnixNano();
        long start = point.getStartTimeUnixNano();
        Series series = known.get(identity);
        boolean isNew = series == null;
        if (!isNew) {
            series.seenMinute = minute();
        }
        if (isNew) {

            series = new Series();
            series.seenMinute = minute();
            series.real = point.hasAsDouble();
            known.put(identity, series);
            if (start == 0) {
                start = assumedStart(time);
            }
        } else if (time == series.last) {
            dropped.add(EnumSet.of(PointDropReason.REPEAT));
            return;
        } else if (Double.isInfinite(series.realSum + (series.realHeld + point.getAsDouble()))) {
            dropped.add(EnumSet.of(PointDropReason.NON_FINITE));
            overflowedUntil = overflowedUntil.max(unsigned(time));
            return;
        } else if (start == 0) {
            start = series.last;
        }

        boolean hold = after(start, time) || time / MILLISECOND <= sent(series) / MILLISECOND;
        if (after(start, time)) {
            start = time;
        }
        SequenceRestart restart = null;
        if (metric.getSum().getIsMonotonic() && negative(point)) {
            restart = SequenceRestart.NEGATIVE_DELTA;
            series.turnReal(point.hasAsDouble());
        } else if (!series.hold(point)) {
            restart = SequenceRestart.OVERFLOW;
        } else if (!isNew && !hold && start != series.last && !leftOut(series.last, start)) {
            restart = after(start, series.last) ? SequenceRestart.GAP : SequenceRestart.OVERLAP;
        }
        if (restart != null) {
            restart(restart);
        }
        if (isNew || restart != null) {
            series.begin(start);
        }
        series.last = time;
        if (hold) {
            dropped.add(EnumSet.of(PointDropReason.CLOCK_BACK));
            if (series.unsent) {
                // Whatever is sent of it at last ends after what was sent and not before where the client is now.
                BigInteger possible = unsigned(start).max(unsigned(sent(series)));
                series.start = unsigned(series.start).min(possible).longValue();
            }
            return;
        }
        if (!series.addHeld()) {
            restart(SequenceRestart.OVERFLOW);
            series.begin(start);
            series.addHeld();
        }
        if (series.zeroDue) {
            zero(series, point, out);
        }
        NumberDataPoint.Builder cumulative = point.toBuilder().setStartTimeUnixNano(series.start);
        NumberDataPoint sent = series.real
                ? cumulative.setAsDouble(series.realSum).build()
                : cumulative.setAsInt(series.integerSum).build();
        out.add(sent);
        sums.add(sent);
        series.sent = time;
        series.unsent = false;
    }

    private long assumedStart(long time) {
        if (before.end != null && before.end.signum() != 0 && before.end.compareTo(unsigned(time)) < 0) {
            return before.end.longValue();
        }
        long assumed = Math.min(SECOND, pushing.pushIntervalNanos() / 2);
        return after(time, assumed) ? time - assumed : 0;
    }

    /** Returns whether a client that leaves out zeros may have left the series out between two times. */
    private boolean leftOut(long last, long start) {
        return after(start, last)
                && unsigned(last).compareTo(before.unbrokenSince) >= 0
                && (before.end == null || unsigned(start).compareTo(before.end) <= 0);
    }

    private void zero(Series series, NumberDataPoint point, List<Message> out) {
        series.zeroDue = false;
        long oldest = nowNanos - ReferenceAllowList.TEN_MINUTES;
        long later = Math.max(Math.max(series.start, oldest), sent(series)) + MILLISECOND;
        if (allowList.isBaseline(point) || later / MILLISECOND >= point.getTimeUnixNano() / MILLISECOND) {
            zeroLeftOut++;
            return;
        }
        NumberDataPoint.Builder zero = NumberDataPoint.newBuilder()
                .addAllAttributes(point.getAttributesList())
                .setStartTimeUnixNano(series.start)
                .setTimeUnixNano(later);
        NumberDataPoint written =
                series.real ? zero.setAsDouble(0).build() : zero.setAsInt(0).build();
        out.add(written);
        zeros.add(written);
    }

    private void restart(SequenceRestart why) {
        restarts.merge(why, 1L, Long::sum);
    }

    private static boolean negative(NumberDataPoint point) {
        return point.hasAsInt() ? point.getAsInt() < 0 : point.getAsDouble() < 0;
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
