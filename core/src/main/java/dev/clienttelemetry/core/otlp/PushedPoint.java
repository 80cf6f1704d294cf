/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import org.jspecify.annotations.Nullable;

/** A data point of a {@link Push}. Times are unsigned nanoseconds since the epoch. */
public final class PushedPoint extends MessageWithAttributes {
    /** The bits of {@link #form}, which say how a point is broken down. A greater value is a finer breakdown. */
    static final byte BY_TOPIC = 1;

    static final byte BY_PARTITION = 2;

    // Positions of fields in the bytes; -1 if a field is absent.
    int startTimeAt;
    int timeAt;
    int valueAt;
    int countAt;

    // Positions in the lists of the push; -1 for none.
    int metric;
    int next;
    int position;

    long startTime;
    long time;

    /** An integer, or the bits of a double. */
    long value;

    /** The timestamp of a zero point to write before this point, or 0 for none. */
    long zeroTime;

    // The identity of its series, which SeriesIdentity computes only once.
    long identityHigh;
    long identityLow;
    boolean identified;

    byte form;
    boolean isDouble;
    boolean valueChanged;
    boolean dropped;
    boolean noRecordedValue;
    private boolean baseline;

    PushedPoint(Push push) {
        super(push);
    }

    void reset(int newStart, int newEnd) {
        start = newStart;
        end = newEnd;
        attributesStart = newEnd;
        attributesEnd = newEnd;
        tailStart = newEnd;
        form = 0;
        countAt = -1;
        next = -1;
        zeroTime = 0;
        valueChanged = false;
        dropped = false;
        identified = false;
        noRecordedValue = false;
        baseline = false;
        hasInvalidKey = false;
    }

    void read(byte[] b, int startTimeField, int timeField, int valueField) {
        startTimeAt = startTimeField;
        timeAt = timeField;
        valueAt = valueField;
        startTime = startTimeField < 0 ? 0 : Wire.fixed64(b, startTimeField + 1);
        time = timeField < 0 ? 0 : Wire.fixed64(b, timeField + 1);
        value = valueField < 0 ? 0 : Wire.fixed64(b, valueField + 1);
        isDouble = valueField < 0 || b[valueField] != Tag.INT_VALUE;
    }

    /** Returns the metric's next point that is not dropped. */
    public @Nullable PushedPoint next() {
        return next < 0 ? null : push.pointFrom(next);
    }

    /** Returns the metric that contains this point. */
    public PushedMetric metric() {
        return push.metrics.at(metric);
    }

    /** Returns the position of this point in its push. Pass it to {@link Push#point} to get the point again. */
    public int position() {
        return position;
    }

    /** Returns the attributes. All points of a push share one reader. */
    public AttributeReader attributes() {
        return push.pointAttributes.of(this);
    }

    /**
     * Returns whether the push also contains a finer breakdown of this metric. The Java consumer pushes some metrics
     * both with and without {@code topic} or {@code partition}, for the same records. A total must skip the coarse
     * points, or it would count those records twice.
     */
    public boolean isCoarse() {
        return form < push.metrics.at(push.metrics.at(metric).firstOfName).finestForm;
    }

    /** Returns the start time; 0 if it is absent. */
    public long startTime() {
        return startTime;
    }

    /** Returns the time, which is never 0. */
    public long time() {
        return time;
    }

    /** Returns whether each attribute key of this point contains at least one ASCII letter or digit. */
    public boolean hasValidKeys() {
        return !hasInvalidKey;
    }

    /**
     * Returns whether this delta is a total from before the client was first observed, which must not count as new
     * activity.
     */
    public boolean isBaseline() {
        return baseline;
    }

    /** Marks this delta as a {@linkplain #isBaseline baseline}. */
    public void markBaseline() {
        baseline = true;
    }

    /** Returns whether the point has a recorded value. The value of a histogram or a summary is its sum. */
    public boolean hasValue() {
        return valueAt >= 0 && !noRecordedValue;
    }

    /** Returns whether the point has a value that is neither NaN nor infinite. */
    public boolean isFinite() {
        return hasValue() && Double.isFinite(doubleValue());
    }

    /** Returns whether the value is a floating-point number. */
    public boolean isDouble() {
        return isDouble;
    }

    /** Returns the value; 0 if it is absent. */
    public double doubleValue() {
        return isDouble ? Double.longBitsToDouble(value) : (double) value;
    }

    /** Returns the value, truncated to an integer; 0 if it is absent. */
    public long longValue() {
        return isDouble ? (long) doubleValue() : value;
    }

    /** Returns the unsigned count of a histogram or a summary; 0 for other kinds. */
    public long count() {
        return countAt < 0 ? 0 : Wire.fixed64(push.bytes, countAt + 1);
    }

    /** Removes the point from its metric. {@link #next} still works. */
    public void drop() {
        dropped = true;
        resized();
    }

    /** Changes the times of a point of any kind. A start time of 0 means unknown. */
    public void setTimes(long newStartTime, long newTime) {
        startTime = newStartTime;
        time = newTime;
        if (startTimeAt < 0 && newStartTime != 0) {
            resized();
        }
    }

    /**
     * Changes the value of a sum's point, which must be one that {@linkplain #hasValue has a value}.
     *
     * @param bits the new value: an integer, or the bits of a double
     */
    public void setValue(long bits, boolean bitsOfDouble) {
        value = bits;
        isDouble = bitsOfDouble;
        valueChanged = true;
    }

    /**
     * Adds the value of another point of a sum, and extends the interval to cover both. Both points must
     * {@linkplain #hasValue have a value}. Integers that would overflow are added as doubles.
     */
    public void add(PushedPoint addend) {
        setTimes(
                Push.earlier(startTime, addend.startTime),
                Long.compareUnsigned(addend.time, time) > 0 ? addend.time : time);
        baseline |= addend.baseline;
        long sum = value + addend.value;
        boolean overflow = ((value ^ sum) & (addend.value ^ sum)) < 0;
        if (isDouble || addend.isDouble || overflow) {
            setValue(Double.doubleToRawLongBits(doubleValue() + addend.doubleValue()), true);
        } else {
            setValue(sum, false);
        }
    }

    /** Adds a point of value 0 to the output, before this one and with the same start time and attributes. */
    public void precedeWithZero(long timeOfZero) {
        zeroTime = timeOfZero;
        resized();
    }

    @Override
    void resized() {
        push.metrics.at(metric).intact = false;
    }
}
