/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.otlp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of one payload, which {@link PushReader} has read once for all consumers:
 *
 * <pre>{@code
 * for (PushedMetric metric : push.metrics()) {
 *     for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
 *         use(metric.name(), point.doubleValue());
 *     }
 * }
 * }</pre>
 *
 * <p>All its objects refer to the payload and are reused: they are valid until the push is closed or the reader reads
 * the next one. Changes to a push never change the payload. Not thread-safe.
 */
public final class Push implements AutoCloseable {
    /** Why the reader or {@link AttributeLimits} omitted a point. */
    public enum Omission {
        /** The point has no timestamp. */
        NO_TIME,
        /** The point's metric has no name. */
        NO_NAME,
        /** A metric has no data of a known kind. It counts as one point. */
        NO_DATA,
        /** The point's sum or histogram is neither delta nor cumulative. */
        UNSPECIFIED_TEMPORALITY,
        /** The point duplicates another point, with underscores instead of the dots in the topic's name (KIP-1109). */
        TOPIC_TWIN,
        /** The point, its scope or its resource has the same key twice. */
        DUPLICATE_KEY,
        /** The attributes of the point, its scope or its resource are too many or too large. */
        ATTRIBUTES_TOO_LARGE
    }

    private static final byte[] EMPTY = {};
    private static final byte[] GROUP_ID = "group_id".getBytes(StandardCharsets.UTF_8);

    final Pool<PushedResource> resources = new Pool<>(() -> new PushedResource(this));
    final Pool<Container> scopes = new Pool<>(() -> new Container(this));
    final Pool<PushedMetric> metrics = new Pool<>(() -> new PushedMetric(this));
    final Pool<PushedPoint> points = new Pool<>(() -> new PushedPoint(this));
    final AttributeReader resourceAttributes = new AttributeReader(this);
    final AttributeReader pointAttributes = new AttributeReader(this);
    final Utf8 key = new Utf8(this);
    final ReservedKeys reservedKeys;
    private final int[] omitted = new int[Omission.values().length];

    byte[] bytes = EMPTY;

    boolean hasReservedKeys;
    private boolean ownsBytes;
    private boolean hasOmissions;
    private long earliestStart;
    private long earliestTime;
    private long latestTime;

    Push(ReservedKeys reservedKeys) {
        this.reservedKeys = reservedKeys;
    }

    /** Returns the resources that have points, in the order of the payload. */
    public List<PushedResource> resources() {
        return resources;
    }

    /** Returns the metrics in the order of the payload. The list is unmodifiable. */
    public List<PushedMetric> metrics() {
        return metrics;
    }

    /** Returns the point with this {@linkplain PushedPoint#position position}. */
    public PushedPoint point(int position) {
        return points.at(position);
    }

    /** Returns the size of the payload in bytes. */
    public int size() {
        return bytes.length;
    }

    /** Returns the earliest start time of a gauge or a delta sum; 0 if there is none. */
    public long earliestStart() {
        return earliestStart;
    }

    /** Returns the earliest time of a point, including dropped points; 0 if there is none. */
    public long earliestTime() {
        return earliestTime;
    }

    /** Returns the latest time of a point, including dropped points; 0 if there is none. */
    public long latestTime() {
        return latestTime;
    }

    /** Returns whether the reader omitted any point. */
    public boolean hasOmissions() {
        return hasOmissions;
    }

    /** Returns how many points the reader omitted for a reason. */
    public int omitted(Omission reason) {
        return omitted[reason.ordinal()];
    }

    /** Returns the value of the first {@code group_id} resource attribute, or null. It has at most 1,024 bytes. */
    public @Nullable String groupId() {
        for (PushedResource resource : resources) {
            AttributeReader attributes = resource.attributes();
            while (attributes.next()) {
                if (attributes.key().is(GROUP_ID)) {
                    return attributes.text().toString();
                }
            }
        }
        return null;
    }

    /** Removes the attributes that a client may not set, and returns their number. */
    public int removeReservedAttributes() {
        return hasReservedKeys ? removeReserved(resources) + removeReserved(scopes) + removeReserved(points) : 0;
    }

    private int removeReserved(List<? extends MessageWithAttributes> messages) {
        int removed = 0;
        for (MessageWithAttributes message : messages) {
            removed += message.removeAttributes(reservedKeys::contain);
        }
        return removed;
    }

    /** Removes the name of each scope. */
    public void removeScopeNames() {
        for (Container scope : scopes) {
            if (scope.start < scope.attributesStart && bytes[scope.start] == Tag.SCOPE_NAME) {
                scope.start = Wire.fieldEnd(bytes, scope.start + 1);
            }
        }
    }

    /** Releases the payload, and the memory that only a large push needs. */
    @Override
    public void close() {
        reset(EMPTY);
    }

    void reset(byte[] payload) {
        bytes = payload;
        ownsBytes = false;
        hasReservedKeys = false;
        earliestStart = 0;
        earliestTime = 0;
        latestTime = 0;
        if (hasOmissions) {
            Arrays.fill(omitted, 0);
            hasOmissions = false;
        }
        resources.reset();
        scopes.reset();
        metrics.reset();
        points.reset();
    }

    void omit(Omission reason) {
        omitted[reason.ordinal()]++;
        hasOmissions = true;
    }

    void includeTimes(PushedMetric metric, PushedPoint point) {
        if (Long.compareUnsigned(point.time, latestTime) > 0) {
            latestTime = point.time;
        }
        earliestTime = earlier(point.time, earliestTime);
        // The start of a cumulative sum is the start of its sequence, not of the push interval.
        if (metric.isNumber() && metric.temporality != PushedMetric.CUMULATIVE) {
            earliestStart = earlier(point.startTime, earliestStart);
        }
    }

    static long earlier(long time, long other) {
        // Subtracting 1 makes 0, which means "no time", compare as later than all other times.
        return Long.compareUnsigned(time - 1, other - 1) < 0 ? time : other;
    }

    @Nullable
    PushedPoint pointFrom(int first) {
        for (int position = first; position >= 0; ) {
            PushedPoint point = points.at(position);
            if (!point.dropped) {
                return point;
            }
            position = point.next;
        }
        return null;
    }

    boolean equal(int start, int end, int otherStart, int otherEnd) {
        return start == end ? otherStart == otherEnd : Arrays.equals(bytes, start, end, bytes, otherStart, otherEnd);
    }

    void move(int from, int to, int length) {
        if (from != to) {
            byte[] own = ownBytes();
            System.arraycopy(own, from, own, to, length);
        }
    }

    /** Returns bytes that may be modified. The first call copies the payload. */
    byte[] ownBytes() {
        if (!ownsBytes) {
            bytes = bytes.clone();
            ownsBytes = true;
        }
        return bytes;
    }
}
