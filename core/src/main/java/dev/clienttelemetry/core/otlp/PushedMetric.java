/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import dev.clienttelemetry.core.name.IncludedMetrics;
import org.jspecify.annotations.Nullable;

/** A metric of a {@link Push}, with the points of all metrics that were merged into it. */
public final class PushedMetric {
    static final byte DELTA = 1;
    static final byte CUMULATIVE = 2;

    private final Push push;
    final Utf8 name;
    long nameHash;
    byte dataTag;
    byte temporality;
    boolean monotonic;

    /** Whether the metric's bytes can be copied as a whole, because no point was added, dropped or resized. */
    boolean intact;

    // Positions in the bytes. The suffix is the part of the data after the points.
    int fieldStart;
    int start;
    int unitStart;
    int unitEnd;
    int dataStart;
    int suffixStart;
    int dataEnd;
    int end;

    // Positions in the lists of the push; -1 for none.
    int index;
    int resource;
    int scope;
    int firstPoint;
    int lastPoint;

    /** The first metric of this name and kind. Its {@link #finestForm} and {@link #pointsOfName} cover all of them. */
    int firstOfName;

    int finestForm;
    int pointsOfName;

    /** The encoded size of the points, as computed by {@link PushWriter}. */
    int pointsSize;

    PushedMetric(Push push) {
        this.push = push;
        this.name = new Utf8(push);
    }

    /** Returns the name, which is never empty. */
    public Utf8 name() {
        return name;
    }

    /** Returns {@code name().hash(0)}, which the reader has computed already. */
    public long nameHash() {
        return nameHash;
    }

    /** Returns whether this is one of the included metrics. */
    public boolean isIncludedIn(IncludedMetrics included) {
        return included.includes(push.bytes, name.start, name.end);
    }

    /** Returns whether the name is reserved, so that no setting can include it. */
    public boolean hasReservedName() {
        return IncludedMetrics.isReserved(push.bytes, name.start, name.end);
    }

    /** Returns the kind of its data. */
    public MetricKind kind() {
        return switch (dataTag) {
            case Tag.GAUGE -> MetricKind.GAUGE;
            case Tag.SUM -> MetricKind.SUM;
            case Tag.HISTOGRAM -> MetricKind.HISTOGRAM;
            case Tag.EXPONENTIAL_HISTOGRAM -> MetricKind.EXPONENTIAL_HISTOGRAM;
            default -> MetricKind.SUMMARY;
        };
    }

    /** Returns whether this is a gauge or a sum. */
    public boolean isNumber() {
        return dataTag == Tag.GAUGE || dataTag == Tag.SUM;
    }

    /** Returns whether this is a sum or a histogram with delta temporality. */
    public boolean isDelta() {
        return temporality == DELTA;
    }

    boolean hasTemporality() {
        return dataTag != Tag.GAUGE && dataTag != Tag.SUMMARY;
    }

    /** Returns whether the push has only one point of this name and kind. */
    public boolean hasUniquePoint() {
        return push.metrics.at(firstOfName).pointsOfName == 1;
    }

    /** Returns whether the name, and each key of the scope and the resource, has an ASCII letter or digit. */
    public boolean hasValidNames() {
        return name.hasLetterOrDigit() && !push.scopes.at(scope).hasInvalidKey && !resource().hasInvalidKey;
    }

    /** Returns whether this is a monotonic sum. */
    public boolean isMonotonic() {
        return monotonic;
    }

    /** Returns the resource that contains this metric. */
    public PushedResource resource() {
        return push.resources.at(resource);
    }

    /** Returns the position of its resource in {@link Push#resources}. */
    public int resourceIndex() {
        return resource;
    }

    /** Returns the first point that is not dropped; {@link PushedPoint#next} returns the others. */
    public @Nullable PushedPoint firstPoint() {
        return push.pointFrom(firstPoint);
    }

    /** Changes the temporality of a sum to cumulative. */
    public void setCumulative() {
        temporality = CUMULATIVE;
    }

    boolean equalsExceptPoints(PushedMetric other) {
        return scope == other.scope
                && push.equal(start, dataStart + 1, other.start, other.dataStart + 1)
                && push.equal(suffixStart, dataEnd, other.suffixStart, other.dataEnd)
                && push.equal(dataEnd, end, other.dataEnd, other.end);
    }
}
