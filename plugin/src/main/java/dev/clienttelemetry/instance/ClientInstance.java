/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.instance;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.memory.HeapSize;
import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.memory.StateBudget;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * Represents one client instance (KIP-714), the identity under which a client pushes throughout its lifetime. Objects
 * are compared by identity, so an instance that pushes again after it has ended gets a new object. Thread-safe.
 *
 * <p>The stages of the pipeline {@linkplain #keep keep} their per-instance state here, so that all of it is charged to
 * the state budget and is released with the instance.
 */
public final class ClientInstance {
    /** The default of {@code interval.ms}, assumed until an interval is known. */
    private static final long DEFAULT_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final long MIN_RETENTION_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The heap size of this object, its previous push, its list of states, its id and its entry in the table. */
    private static final int INSTANCE_BYTES = 344;

    private static final int KEPT_BYTES = 32;

    /**
     * The memory reserved for the application name until it is known, so that the name fits even if the budget is full.
     */
    private static final long MAX_NAME_BYTES = HeapSize.of("x".repeat(ApplicationRules.MAX_NAME_LENGTH));

    private static final AtomicLongFieldUpdater<ClientInstance> LAST_PUSH =
            AtomicLongFieldUpdater.newUpdater(ClientInstance.class, "lastPush");
    private static final AtomicIntegerFieldUpdater<ClientInstance> UNCONVERTED =
            AtomicIntegerFieldUpdater.newUpdater(ClientInstance.class, "unconverted");

    private final long idMostSignificantBits;
    private final long idLeastSignificantBits;
    private final PreviousPush previousPush = new PreviousPush();
    private volatile Client client;
    private volatile Owner owner;
    private volatile @Nullable String application;
    private volatile boolean applicationHidden;

    /**
     * The time of the latest push in nanoseconds since the table was created, or its bitwise complement once the
     * instance has ended. Both share one field, so that expiry cannot race with a push and end an instance that has
     * just pushed.
     */
    private volatile long lastPush;

    private volatile boolean terminated;
    private volatile boolean lastPushDropped;
    private volatile int unconverted;
    // The intervals are ints to save memory, because there may be a million instances.
    private volatile int latestIntervalMs;
    private volatile int previousIntervalMs;

    @GuardedBy("this")
    private StateBudget.@Nullable Lease lease;

    @GuardedBy("this")
    private final List<Kept> states = new ArrayList<>(0);

    private record Kept(Object state, long bytes) {}

    ClientInstance(long idMostSignificantBits, long idLeastSignificantBits, Client client, long now) {
        this.idMostSignificantBits = idMostSignificantBits;
        this.idLeastSignificantBits = idLeastSignificantBits;
        this.client = client;
        this.owner = Owner.of(client);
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
     * Returns the owner of the instance's first push. The owner does not change with the client's address, so that
     * pushes stay in order.
     */
    public Owner owner() {
        return owner;
    }

    /** Returns what is remembered about the instance's previous push. */
    public PreviousPush previousPush() {
        return previousPush;
    }

    /** Returns the value of {@code client_application}, or null until the first push with points has been read. */
    public @Nullable String application() {
        return application;
    }

    /** Returns whether the application name must be hashed everywhere except in the telemetry topic's headers. */
    public boolean isApplicationHidden() {
        return applicationHidden;
    }

    /** Sets the instance's application name. Only the first call has an effect. */
    public synchronized void nameApplication(String name, boolean hidden) {
        if (application == null) {
            applicationHidden = hidden;
            application = name;
            if (lease != null) {
                lease.grow(HeapSize.of(name) - MAX_NAME_BYTES);
            }
        }
    }

    /**
     * Returns whether the instance can keep state. It cannot once it has been rejected, evicted or released, or has
     * expired.
     */
    public synchronized boolean hasState() {
        return lease != null;
    }

    /** Returns the kept state of exactly this class. */
    public synchronized <T> @Nullable T state(Class<T> type) {
        int index = indexOf(type);
        return index < 0 ? null : type.cast(states.get(index).state());
    }

    /**
     * Stores state, replacing any state of the same class. Call this again before the state grows, and after it
     * shrinks.
     *
     * @param state must not be referenced elsewhere between pushes, because any thread may evict it
     * @param bytes the heap that the state retains
     * @return false if the state budget has no room, in which case nothing changes
     */
    public synchronized boolean keep(Object state, long bytes) {
        int index = indexOf(state.getClass());
        long more = index < 0 ? bytes + KEPT_BYTES : bytes - states.get(index).bytes();
        if (lease == null || (more != 0 && !lease.grow(more))) {
            return false;
        }
        if (index < 0) {
            states.add(new Kept(state, bytes));
        } else {
            states.set(index, new Kept(state, bytes));
        }
        return true;
    }

    /** Drops the state of one class, if there is any. */
    public synchronized void drop(Class<?> type) {
        int index = indexOf(type);
        if (index >= 0 && lease != null) {
            lease.grow(-states.remove(index).bytes() - KEPT_BYTES);
        }
    }

    @GuardedBy("this")
    private int indexOf(Class<?> type) {
        for (int i = 0; i < states.size(); i++) {
            if (states.get(i).state().getClass() == type) {
                return i;
            }
        }
        return -1;
    }

    /** Reserves the memory for a new instance, and returns false if the state budget has no room for it. */
    synchronized boolean lease(StateBudget budget, Runnable evict) {
        lease = budget.leaseForInstance(owner, INSTANCE_BYTES + MAX_NAME_BYTES + HeapSize.of(client), evict);
        if (lease != null) {
            owner = lease.owner();
        }
        return lease != null;
    }

    synchronized boolean isUnderPressure() {
        return lease != null && lease.isUnderPressure();
    }

    /** Drops all state permanently. */
    synchronized void release() {
        if (lease != null) {
            lease.close();
            lease = null;
            states.clear();
        }
    }

    private synchronized void changeClient(Client changed) {
        long more = HeapSize.of(changed) - HeapSize.of(client);
        if (more == 0 || (lease != null && lease.grow(more))) {
            client = changed;
        }
    }

    /** Returns whether the instance has expired, has been evicted or rejected, or has sent its terminating push. */
    public boolean ended() {
        return lastPush < 0;
    }

    /**
     * Returns whether the instance has sent its terminating push. If so, it has {@linkplain #ended() ended}, but that
     * push and earlier ones may not have been converted yet.
     */
    public boolean terminated() {
        return terminated;
    }

    /**
     * Adjusts the number of this instance's pushes that are waiting for a worker or being converted. The instance's end
     * is not reported until they are done.
     */
    public void addUnconverted(int pushes) {
        UNCONVERTED.addAndGet(this, pushes);
    }

    boolean hasUnconverted() {
        return unconverted > 0;
    }

    /**
     * Records that the terminating push was dropped, so that {@link ClientInstances#expire} reports the instance's end.
     */
    public void dropLastPush() {
        lastPushDropped = true;
    }

    boolean isLastPushDropped() {
        return lastPushDropped;
    }

    /** Returns the time of the latest push, in nanoseconds since the table was created. */
    long lastPushNanos() {
        long last = lastPush;
        return last < 0 ? ~last : last;
    }

    /**
     * Returns the push interval in nanoseconds, as the host reported it with the latest push. If the host does not
     * report it, the interval is estimated as the longer of the last two gaps between pushes, because a client sends
     * its first push after 0.5 to 1.5 intervals. Before the second push, the estimate is five minutes.
     */
    public long pushIntervalNanos() {
        int known = Math.max(latestIntervalMs, previousIntervalMs);
        return known > 0 ? TimeUnit.MILLISECONDS.toNanos(known) : DEFAULT_INTERVAL_NANOS;
    }

    /**
     * Returns how long the instance is retained after its latest push, in nanoseconds: MAX(60 s, 3 x push interval).
     */
    public long retentionNanos() {
        return Math.max(MIN_RETENTION_NANOS, 3 * pushIntervalNanos());
    }

    /** Returns the time without a push after which the instance is overdue, in nanoseconds: 1.5 push intervals. */
    public long overdueNanos() {
        return pushIntervalNanos() * 3 / 2;
    }

    /**
     * Records a push.
     *
     * @return false, without recording, if the instance has ended
     */
    boolean seen(Client client, int pushIntervalMs, long now) {
        long last = lastPush;
        // Request threads read the clock before this call and may arrive out of order, so the latest time is kept.
        while (last >= 0 && !LAST_PUSH.compareAndSet(this, last, Math.max(last, now))) {
            last = lastPush;
        }
        if (last < 0) {
            return false;
        }
        if (this.client != client) {
            changeClient(client);
        }
        boolean reported = pushIntervalMs > 0;
        previousIntervalMs = reported ? pushIntervalMs : latestIntervalMs;
        // The gap is 0 at the first push.
        latestIntervalMs = reported
                ? pushIntervalMs
                : (int) Math.min(TimeUnit.NANOSECONDS.toMillis(now - last), Integer.MAX_VALUE);
        return true;
    }

    /**
     * Ends the instance unless it has pushed since the caller read its state.
     *
     * @param lastPush the time of the latest push that the caller read
     * @return whether this call ended the instance
     */
    boolean endUnlessSeenSince(long lastPush) {
        return LAST_PUSH.compareAndSet(this, lastPush, ~lastPush);
    }

    /** Records that the terminating push has arrived. Call this before {@link #end}. */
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
        while (last >= 0) {
            if (LAST_PUSH.compareAndSet(this, last, ~last)) {
                return true;
            }
            last = lastPush;
        }
        return false;
    }
}
