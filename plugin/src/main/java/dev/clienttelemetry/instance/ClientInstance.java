/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.instance;

import dev.clienttelemetry.core.client.Client;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;

/**
 * One client instance (KIP-714): the identity under which a client pushes from its start to its end. Thread-safe.
 * Instances are compared by object identity: an instance that pushes again after it ended is another object.
 */
public final class ClientInstance {
    /** The default of {@code interval.ms}, assumed until an interval is known. */
    private static final long DEFAULT_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final long MIN_RETENTION_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final AtomicLongFieldUpdater<ClientInstance> LAST_PUSH =
            AtomicLongFieldUpdater.newUpdater(ClientInstance.class, "lastPush");

    private final long idMostSignificantBits;
    private final long idLeastSignificantBits;
    private volatile Client client;

    /**
     * The time of the latest push in nanoseconds since the table was created, or its bitwise complement after the
     * instance ended. One field for both, so that an instance that just pushed cannot be ended because it was silent
     * before.
     */
    private volatile long lastPush;

    private volatile boolean terminated;
    // Milliseconds are ints, because there may be a million instances.
    private volatile int latestIntervalMs;
    private volatile int previousIntervalMs;
    /** See {@link #attach}. */
    private Object attachment;
    /** Only for the thread that converts its pushes. */
    private long lastEpochMillis;

    ClientInstance(long idMostSignificantBits, long idLeastSignificantBits, Client client, long now) {
        this.idMostSignificantBits = idMostSignificantBits;
        this.idLeastSignificantBits = idLeastSignificantBits;
        this.client = client;
        this.lastPush = now;
    }

    /** Returns the upper half of the client instance id. */
    public long idMostSignificantBits() {
        return idMostSignificantBits;
    }

    /** Returns the lower half of the client instance id. */
    public long idLeastSignificantBits() {
        return idLeastSignificantBits;
    }

    /** Returns the client instance id as Kafka writes it: 22 characters of URL-safe Base64. */
    public String idText() {
        ByteBuffer id = ByteBuffer.allocate(16).putLong(idMostSignificantBits).putLong(idLeastSignificantBits);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(id.array());
    }

    /** Returns the client as the latest push's request described it. */
    public Client client() {
        return client;
    }

    /**
     * Replaces the client by an equal one, whose strings are shared with other instances; no effect if another client
     * pushed meanwhile.
     */
    public void replace(Client known, Client equal) {
        if (client == known) {
            client = equal;
        }
    }

    /**
     * Keeps an object with the instance, which takes 40 bytes less than an entry in a separate table. Only the worker
     * that converts the instance's pushes may call this and {@link #attachment}.
     */
    public void attach(Object attached) {
        attachment = attached;
    }

    /** Returns what {@link #attach} was called with last, null at first. */
    public Object attachment() {
        return attachment;
    }

    /** Returns whether the instance expired, was evicted, got no entry in the table, or sent its terminating push. */
    public boolean ended() {
        return lastPush < 0;
    }

    /**
     * Returns whether it sent its terminating push. It has then {@linkplain #ended() ended}, but that push and earlier
     * ones may not be converted yet.
     */
    public boolean terminated() {
        return terminated;
    }

    /** Returns the time of the latest push, in nanoseconds since the table was created. */
    long lastPushNanos() {
        long last = lastPush;
        return last < 0 ? ~last : last;
    }

    /**
     * Returns the push interval in nanoseconds: the one that the host reported with the latest push. If the host does
     * not report it, the longer of the last two gaps between pushes, because a client sends its first push after half
     * an interval to one and a half; five minutes before the second push.
     */
    public long pushIntervalNanos() {
        int known = Math.max(latestIntervalMs, previousIntervalMs);
        return known > 0 ? TimeUnit.MILLISECONDS.toNanos(known) : DEFAULT_INTERVAL_NANOS;
    }

    /**
     * Returns a time for its next push or its end, later than those before: the given one, or one millisecond after the
     * last one. Readers of the telemetry topic recognize repeated records by their time. For the thread that converts
     * its pushes.
     *
     * @param epochMillis when the push was received, by the wall clock
     */
    public long nextEpochMillis(long epochMillis) {
        lastEpochMillis = Math.max(epochMillis, lastEpochMillis + 1);
        return lastEpochMillis;
    }

    /** Returns how long after its latest push it is remembered, in nanoseconds: MAX(60 s, 3 x push interval). */
    long retentionNanos() {
        return Math.max(MIN_RETENTION_NANOS, 3 * pushIntervalNanos());
    }

    /**
     * Returns whether an instance that was silent for so long missed a push.
     *
     * @param silenceNanos the time since its latest push, in nanoseconds
     */
    boolean missedPush(long silenceNanos) {
        long interval = pushIntervalNanos();
        return silenceNanos > interval + interval / 2;
    }

    /**
     * Records a push.
     *
     * @return false, without recording, if the instance has ended
     */
    boolean seen(Client client, int pushIntervalMs, long now) {
        long last = lastPush;
        // Request threads read the clock before this call, so they may come in another order: the latest time counts.
        while (!(last < 0) && !LAST_PUSH.compareAndSet(this, last, Math.max(last, now))) {
            last = lastPush;
        }
        if (last < 0) {
            return false;
        }
        if (this.client != client) {
            this.client = client;
        }
        boolean reported = pushIntervalMs > 0;
        previousIntervalMs = reported ? pushIntervalMs : latestIntervalMs;
        // 0 at the first push.
        latestIntervalMs = reported
                ? pushIntervalMs
                : (int) Math.min(TimeUnit.NANOSECONDS.toMillis(now - last), Integer.MAX_VALUE);
        return true;
    }

    /**
     * Ends the instance if it did not push since its state was read.
     *
     * @param lastPush the time of its latest push as it was read
     * @return whether this call ended it
     */
    boolean endUnlessSeenSince(long lastPush) {
        return LAST_PUSH.compareAndSet(this, lastPush, ~lastPush);
    }

    /** Records that its terminating push has come. Call it before {@link #end}. */
    void terminate() {
        terminated = true;
    }

    /**
     * Ends the instance.
     *
     * @return whether this call ended it
     */
    boolean end() {
        long last = lastPush;
        while (!(last < 0)) {
            if (LAST_PUSH.compareAndSet(this, last, ~last)) {
                return true;
            }
            last = lastPush;
        }
        return false;
    }
}
