/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import dev.clienttelemetry.core.name.Truncation;
import dev.clienttelemetry.core.otlp.Push.Omission;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Reads OTLP {@code MetricsData} into a {@link Push}, in time and memory linear in its size. It merges equal resources,
 * scopes and metrics, because Java clients repeat them for each point, and {@linkplain Omission omits} invalid and
 * duplicate points. Not thread-safe.
 *
 * <p>It expects the fields that Kafka's clients write, in the order of their numbers. If it finds anything else, or
 * a string that needs {@link Truncation}, it reads the {@link CanonicalForm} of the payload instead.
 */
public final class PushReader {
    /** The size of a field with the longest string that is not truncated: its tag, its length and its content. */
    static final int MAX_STRING_FIELD = 1 + Wire.varintSize(Truncation.MAX_BYTES) + Truncation.MAX_BYTES;

    private static final int FIXED64_FIELD = 9;
    private static final int NO_RECORDED_VALUE = 1;
    private static final byte[] PARTITION = "partition".getBytes(StandardCharsets.UTF_8);

    private final Push push;

    private final TopicTwins twins;
    private final byte[][] excluded;

    /**
     * The most recent metric of each name and kind. Merging into an earlier one would reorder the points of a series.
     */
    private final HashIndex latestMetrics = new HashIndex();

    private boolean canonical;
    private boolean hasDottedTopic;

    // The positions of the current containers. A new container stays its pool's spare element until it has a point.
    private int resource;
    private int scope;

    /** Creates a reader of all metrics. */
    public PushReader() {
        this(List.of(), new ReservedKeys(List.of()));
    }

    /**
     * Creates a reader that skips the metrics whose names start with one of the prefixes.
     *
     * @param reservedKeys the keys that {@link Push#removeReservedAttributes} removes
     */
    public PushReader(List<String> excludedPrefixes, ReservedKeys reservedKeys) {
        push = new Push(reservedKeys);
        twins = new TopicTwins(push);
        excluded = Utf8.encode(excludedPrefixes);
    }

    private boolean isExcluded(Utf8 name) {
        for (byte[] prefix : excluded) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Checks and reads a payload from any source.
     *
     * @throws MalformedPushException if {@link PushCheck} rejects the payload
     */
    public Push read(byte[] payload) throws MalformedPushException {
        PushCheck.check(payload, payload.length);
        return readChecked(payload);
    }

    /** Reads a payload that {@link PushCheck} accepted. The behaviour for other bytes is undefined. */
    public Push readChecked(byte[] payload) {
        metricsData(payload);
        if (!canonical) {
            metricsData(CanonicalForm.of(payload));
        }
        if (hasDottedTopic) {
            twins.drop();
        }
        return push;
    }

    private void metricsData(byte[] b) {
        push.reset(b);
        canonical = true;
        hasDottedTopic = false;
        int at = 0;
        try {
            while (at < b.length && b[at] == Tag.RESOURCE_METRICS) {
                int start = Wire.content(b, at + 1);
                at = fieldEnd(b, at);
                resourceMetrics(b, start, at);
            }
        } finally {
            latestMetrics.clear();
        }
        expect(at == b.length);
    }

    private void resourceMetrics(byte[] b, int start, int end) {
        Container next = push.resources.spare();
        container(b, next, start, end);
        resource = push.resources.size() - 1;
        if (resource < 0 || !next.hasSameBytes(push.resources.at(resource))) {
            resource++;
            attributes(b, next, next.start, Tag.RESOURCE_ATTRIBUTES);
        }
        for (int at = next.end; at < next.suffixStart; ) {
            int content = Wire.content(b, at + 1);
            at = fieldEnd(b, at);
            scopeMetrics(b, content, at);
        }
    }

    private void scopeMetrics(byte[] b, int start, int end) {
        Container next = push.scopes.spare();
        container(b, next, start, end);
        scope = push.scopes.size() - 1;
        if (resource == push.resources.size() || !next.hasSameBytes(push.scopes.at(scope))) {
            scope++;
            int afterName = afterString(b, Tag.SCOPE_NAME, next.start, next.end);
            attributes(b, next, afterString(b, Tag.SCOPE_VERSION, afterName, next.end), Tag.SCOPE_ATTRIBUTES);
        }
        for (int at = next.end; at < next.suffixStart; ) {
            int content = Wire.content(b, at + 1);
            int field = at;
            at = fieldEnd(b, at);
            metric(b, field, content, at);
        }
    }

    /** Finds the parts of a {@code ResourceMetrics} or a {@code ScopeMetrics}, which have the same field numbers. */
    private void container(byte[] b, Container container, int start, int end) {
        boolean present = start < end && b[start] == Tag.RESOURCE;
        container.start = present ? Wire.content(b, start + 1) : start;
        container.end = present ? fieldEnd(b, start) : start;
        container.suffixStart = afterAll(b, Tag.SCOPE_METRICS, container.end, end);
        container.suffixEnd = end;
        expect(container.suffixStart == end);
    }

    private void metric(byte[] b, int field, int start, int end) {
        PushedMetric metric = push.metrics.spare();
        metric.fieldStart = field;
        metric.start = start;
        metric.end = end;
        int nameEnd = afterString(b, Tag.NAME, start, end);
        metric.name.set(nameEnd == start ? start : Wire.content(b, start + 1), nameEnd);
        if (isExcluded(metric.name)) {
            return;
        }
        metric.unitStart = afterString(b, Tag.DESCRIPTION, nameEnd, end);
        metric.unitEnd = afterString(b, Tag.UNIT, metric.unitStart, end);
        metric.intact = true;
        if (nameEnd == start || !singleGauge(b, metric, metric.unitEnd, end)) {
            data(b, metric, end);
        }
    }

    /**
     * Reads the most common kind of metric, a gauge that ends with its only point, without loops. Returns false for any
     * other metric.
     */
    private boolean singleGauge(byte[] b, PushedMetric metric, int at, int end) {
        if (end - at < 4
                || b[at] != Tag.GAUGE
                || b[at + 1] != end - at - 2
                || b[at + 2] != Tag.DATA_POINTS
                || b[at + 3] != end - at - 4) {
            return false;
        }
        metric.dataStart = at;
        metric.dataTag = Tag.GAUGE;
        metric.suffixStart = end;
        metric.dataEnd = end;
        metric.temporality = 0;
        metric.monotonic = false;
        PushedPoint point = point(b, metric, at + 4, end);
        if (point.time == 0) {
            return false;
        }
        append(addOrMerge(metric), point);
        return true;
    }

    private void data(byte[] b, PushedMetric metric, int end) {
        int at = metric.unitEnd;
        while (at < end && !isData(b[at])) {
            at = afterUnexpected(b, at);
        }
        if (at == end) {
            push.omit(metric.name.length() == 0 ? Omission.NO_NAME : Omission.NO_DATA);
            return;
        }
        metric.dataStart = at;
        metric.dataTag = b[at];
        metric.dataEnd = fieldEnd(b, at);
        expect(metric.dataEnd == end);
        int pointsStart = Wire.content(b, at + 1);
        metric.suffixStart = afterAll(b, Tag.DATA_POINTS, pointsStart, metric.dataEnd);
        dataSuffix(b, metric);
        points(b, metric, pointsStart);
    }

    private static boolean isData(byte tag) {
        return tag == Tag.GAUGE
                || tag == Tag.SUM
                || tag == Tag.HISTOGRAM
                || tag == Tag.EXPONENTIAL_HISTOGRAM
                || tag == Tag.SUMMARY;
    }

    private void dataSuffix(byte[] b, PushedMetric metric) {
        metric.temporality = 0;
        metric.monotonic = false;
        int at = metric.suffixStart;
        if (at == metric.dataEnd) {
            return;
        }
        if (metric.hasTemporality()
                && b[at] == Tag.TEMPORALITY
                && (b[at + 1] == PushedMetric.DELTA || b[at + 1] == PushedMetric.CUMULATIVE)) {
            metric.temporality = b[at + 1];
            at += 2;
        }
        if (metric.dataTag == Tag.SUM && at < metric.dataEnd && b[at] == Tag.MONOTONIC && b[at + 1] == 1) {
            metric.monotonic = true;
            at += 2;
        }
        expect(at == metric.dataEnd);
    }

    private void points(byte[] b, PushedMetric metric, int start) {
        PushedMetric target = null;
        for (int at = start; at < metric.suffixStart; ) {
            PushedPoint point = point(b, metric, Wire.content(b, at + 1), fieldEnd(b, at));
            at = point.end;
            if (metric.name.length() == 0) {
                push.omit(Omission.NO_NAME);
            } else if (metric.hasTemporality() && metric.temporality == 0) {
                push.omit(Omission.UNSPECIFIED_TEMPORALITY);
            } else if (point.time == 0) {
                push.omit(Omission.NO_TIME);
                metric.intact = false;
            } else {
                target = target == null ? addOrMerge(metric) : target;
                append(target, point);
            }
        }
    }

    /** Adds a metric and its containers, unless it can be merged. Returns the metric to which its points are added. */
    private PushedMetric addOrMerge(PushedMetric metric) {
        metric.resource = resource;
        metric.scope = scope;
        metric.nameHash = metric.name.hash(0);
        long nameAndKind = metric.nameHash + metric.dataTag + (metric.monotonic ? 1 : 0);
        metric.index = push.metrics.size();
        metric.firstOfName = metric.index;
        int previous = latestMetrics.put(nameAndKind, metric.index);
        if (previous >= 0) {
            PushedMetric latest = push.metrics.at(previous);
            if (metric.equalsExceptPoints(latest)) {
                latestMetrics.put(nameAndKind, previous);
                latest.intact = false;
                return latest;
            }
            metric.firstOfName = latest.firstOfName;
        }
        metric.finestForm = 0;
        metric.pointsOfName = 0;
        metric.firstPoint = -1;
        if (scope == push.scopes.size()) {
            if (resource == push.resources.size()) {
                push.resources.commit();
            }
            push.resources.at(resource).childrenEnd = push.scopes.commit() + 1;
        }
        push.scopes.at(scope).childrenEnd = push.metrics.commit() + 1;
        return metric;
    }

    private void append(PushedMetric metric, PushedPoint point) {
        push.includeTimes(metric, point);
        int added = push.points.commit();
        point.position = added;
        point.metric = metric.index;
        if (metric.firstPoint < 0) {
            metric.firstPoint = added;
        } else {
            push.points.at(metric.lastPoint).next = added;
        }
        metric.lastPoint = added;
        PushedMetric first = push.metrics.at(metric.firstOfName);
        first.finestForm = Math.max(first.finestForm, point.form);
        first.pointsOfName++;
    }

    private PushedPoint point(byte[] b, PushedMetric metric, int start, int end) {
        PushedPoint point = push.points.spare();
        point.reset(start, end);
        int timeAt = start < end && b[start] == Tag.START_TIME ? start + FIXED64_FIELD : start;
        int valueAt = timeAt + FIXED64_FIELD;
        if (metric.isNumber()
                && valueAt < end
                && b[timeAt] == Tag.TIME
                && (b[valueAt] == Tag.DOUBLE_VALUE || b[valueAt] == Tag.INT_VALUE)) {
            point.read(b, timeAt == start ? -1 : start, timeAt, valueAt);
            if (valueAt + FIXED64_FIELD != end) {
                point.form = attributes(b, point, valueAt + FIXED64_FIELD, Tag.POINT_ATTRIBUTES);
            }
            if (point.tailStart == end) {
                return point;
            }
        }
        unusualPoint(b, metric, point);
        return point;
    }

    /** Finds the fields of a point of any kind. */
    private void unusualPoint(byte[] b, PushedMetric metric, PushedPoint point) {
        byte attributesTag =
                switch (metric.dataTag) {
                    case Tag.HISTOGRAM -> Tag.HISTOGRAM_ATTRIBUTES;
                    case Tag.EXPONENTIAL_HISTOGRAM -> Tag.EXPONENTIAL_HISTOGRAM_ATTRIBUTES;
                    default -> Tag.POINT_ATTRIBUTES;
                };
        byte flagsTag = attributesTag == Tag.POINT_ATTRIBUTES ? Tag.FLAGS : Tag.HISTOGRAM_FLAGS;
        int attributesStart = point.end;
        int startTimeAt = -1;
        int timeAt = -1;
        int valueAt = -1;
        for (int at = point.start; at < point.end; at = afterUnexpected(b, at)) {
            byte tag = b[at];
            if (tag == Tag.START_TIME) {
                startTimeAt = at;
            } else if (tag == Tag.TIME) {
                timeAt = at;
            } else if (metric.isNumber()
                    ? tag == Tag.DOUBLE_VALUE || tag == Tag.INT_VALUE
                    : tag == Tag.DISTRIBUTION_SUM) {
                valueAt = at;
            } else if (tag == Tag.COUNT) {
                point.countAt = at;
            } else if (tag == flagsTag) {
                point.noRecordedValue = (b[at + 1] & NO_RECORDED_VALUE) != 0;
            } else if (tag == attributesTag) {
                attributesStart = Math.min(attributesStart, at);
            }
        }
        point.read(b, startTimeAt, timeAt, valueAt);
        point.form = attributes(b, point, attributesStart, attributesTag);
    }

    /** Finds the attributes of a message, and returns the {@linkplain PushedPoint#form form} that they indicate. */
    private byte attributes(byte[] b, MessageWithAttributes message, int start, byte tag) {
        byte form = 0;
        int at = start;
        message.hasInvalidKey = false;
        while (at < message.end && b[at] == tag) {
            int content = Wire.content(b, at + 1);
            at = fieldEnd(b, at);
            form |= attribute(b, message, content, at);
        }
        message.attributesStart = start;
        message.attributesEnd = at;
        message.tailStart = at;
        expect(at == message.end);
        return form;
    }

    private byte attribute(byte[] b, MessageWithAttributes message, int start, int end) {
        int keyEnd = afterString(b, Tag.KEY, start, end);
        expect(keyEnd < end
                && b[keyEnd] == Tag.VALUE
                && fieldEnd(b, keyEnd) == end
                && isScalar(b, Wire.content(b, keyEnd + 1), end));
        Utf8 key = push.key.set(keyEnd == start ? start : Wire.content(b, start + 1), keyEnd);
        if (key.is(TopicTwins.TOPIC)) {
            hasDottedTopic = hasDottedTopic || TopicTwins.hasDot(b, keyEnd, end);
            return PushedPoint.BY_TOPIC;
        }
        if (push.reservedKeys.contain(key)) {
            push.hasReservedKeys = true;
        } else if (!key.hasLetterOrDigit()) {
            message.hasInvalidKey = true;
        }
        return key.is(PARTITION) ? PushedPoint.BY_PARTITION : 0;
    }

    /** Returns whether an {@code AnyValue} is a scalar in its shortest encoding, and needs no truncation. */
    private boolean isScalar(byte[] b, int start, int end) {
        return start < end
                && switch (b[start]) {
                    case Tag.STRING_VALUE, Tag.BYTES_VALUE ->
                        fieldEnd(b, start) == end && end - start <= MAX_STRING_FIELD;
                    case Tag.BOOL_VALUE -> start + 2 == end && (b[start + 1] & ~1) == 0;
                    case Tag.INT_ATTRIBUTE_VALUE -> afterVarint(b, start + 1) == end;
                    case Tag.DOUBLE_ATTRIBUTE_VALUE -> start + FIXED64_FIELD == end;
                    default -> false;
                };
    }

    /** Skips a string field if it is present. */
    private int afterString(byte[] b, byte tag, int at, int end) {
        if (at == end || b[at] != tag) {
            return at;
        }
        int next = fieldEnd(b, at);
        expect(b[at + 1] != 0 && next - at <= MAX_STRING_FIELD);
        return next;
    }

    private int afterAll(byte[] b, byte tag, int start, int end) {
        int at = start;
        while (at < end && b[at] == tag) {
            at = fieldEnd(b, at);
        }
        return at;
    }

    private int afterUnexpected(byte[] b, int field) {
        canonical = false;
        return Wire.afterValue(b, Wire.afterVarint(b, field), b[field] & 7);
    }

    /** Skips a length-delimited field with a one-byte tag. */
    private int fieldEnd(byte[] b, int field) {
        int low = b[field + 1];
        if (low >= 0) {
            return field + 2 + low;
        }
        int high = b[field + 2];
        return high > 0
                ? field + 3 + (high << 7 | (low & 0x7f))
                : afterVarint(b, field + 1) + (int) Wire.varint(b, field + 1);
    }

    private int afterVarint(byte[] b, int start) {
        int end = Wire.afterVarint(b, start);
        expect(end == start + 1 || b[end - 1] != 0);
        return end;
    }

    private void expect(boolean condition) {
        if (!condition) {
            canonical = false;
        }
    }
}
