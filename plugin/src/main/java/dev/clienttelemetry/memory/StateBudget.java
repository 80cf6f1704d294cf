/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.ReasonCounter;
import dev.clienttelemetry.metrics.StateDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the bytes of state that the plugin keeps on behalf of clients, and shares them fairly among owners. Every
 * piece of state holds a {@link Lease}. Thread-safe; callers' code never runs under the budget's lock.
 *
 * <p>Any owner may use the first 7/8 of the budget. The last eighth is a reserve for owners that are entitled to memory
 * that others currently hold. Such an owner gets its lease immediately, and {@link #reclaim} later restores the reserve
 * by eviction. {@link SharesByPurpose} decides who is entitled and what is evicted.
 */
public final class StateBudget {
    private static final Logger LOG = LoggerFactory.getLogger(StateBudget.class);
    /** The heap size of a lease and its eviction callback. */
    private static final int LEASE_BYTES = 80;
    /**
     * The heap size of an account, its owner (without the strings), its map entry, and its entries in three
     * {@link Shares}.
     */
    private static final int ACCOUNT_BYTES = 416;

    private final long maxBytes;
    private final long reserveBytes;
    private final long sharedBytes;
    private final long workerLimit;
    private final ReasonCounter<StateDropReason> dropped;
    private final RateLimitedLog log;
    private final Object lock = new Object();
    private final AtomicLong usedBytes = new AtomicLong();

    @GuardedBy("lock")
    private final Map<Owner, Account> instanceAccounts = new HashMap<>();

    @GuardedBy("lock")
    private final Map<Owner, Account> applicationAccounts = new HashMap<>();

    @GuardedBy("lock")
    private final SharesByPurpose shares = new SharesByPurpose();

    @GuardedBy("lock")
    private @Nullable Owner ownerToLog;

    /** The leases of one owner for one use. An account exists only while it has a lease. */
    private static final class Account {
        final Owner owner;
        final MemoryPurpose purpose;

        @Nullable
        Lease newest;

        Account(Owner owner, MemoryPurpose purpose) {
            this.owner = owner;
            this.purpose = purpose;
        }

        long ownBytes() {
            return ACCOUNT_BYTES + HeapSize.of(owner.principal()) + HeapSize.of(owner.address());
        }
    }

    /**
     * Creates an unused budget.
     *
     * @param maxBytes {@code client.telemetry.state.max.bytes}
     * @param metrics publishes the usage, and counts rejections and evictions
     * @param nanoClock a monotonic clock in nanoseconds
     */
    public StateBudget(long maxBytes, TelemetryMetrics metrics, LongSupplier nanoClock) {
        this.maxBytes = maxBytes;
        this.reserveBytes = maxBytes / 8;
        this.sharedBytes = maxBytes - reserveBytes;
        this.workerLimit = maxBytes - reserveBytes / 4;
        this.dropped = metrics.stateDropped();
        this.log = new RateLimitedLog(LOG, nanoClock);
        metrics.provide(Instrument.STATE_BYTES, usedBytes::get);
        metrics.provide(Instrument.STATE_LIMIT, () -> maxBytes);
    }

    /** Returns the bytes in use, at most the budget. */
    public long bytes() {
        return usedBytes.get();
    }

    /** Returns whether at most half of the budget is in use. */
    public boolean isHalfFree() {
        return bytes() <= maxBytes / 2;
    }

    /**
     * Reserves memory for a new application or series. If there is no room, counts the rejection and returns null.
     *
     * @param owner the owner that is charged
     * @param bytes the heap that the state retains
     * @param evict drops all references to the state. {@link #reclaim} calls it at most once, after closing the lease
     */
    public @Nullable Lease leaseForApplication(Owner owner, long bytes, Runnable evict) {
        return lease(owner, MemoryPurpose.APPLICATIONS, bytes, evict, workerLimit);
    }

    /**
     * Reserves memory for a new client instance, like {@link #leaseForApplication}. A request thread cannot call
     * {@link #reclaim} first, so it may also use the last quarter of the reserve. That way it is not rejected just
     * because a worker has filled the rest.
     */
    public @Nullable Lease leaseForInstance(Owner owner, long bytes, Runnable evict) {
        return lease(owner, MemoryPurpose.INSTANCES, bytes, evict, maxBytes);
    }

    private @Nullable Lease lease(Owner owner, MemoryPurpose purpose, long bytes, Runnable evict, long entitledLimit) {
        synchronized (lock) {
            Account account = accounts(purpose).get(owner);
            long more = bytes + LEASE_BYTES;
            if (account == null) {
                account = new Account(owner, purpose);
                more += account.ownBytes();
            }
            if (!charge(account, more, bytes, entitledLimit)) {
                return null;
            }
            accounts(purpose).putIfAbsent(owner, account);
            Lease lease = new Lease(account, bytes, evict);
            lease.older = account.newest;
            if (account.newest != null) {
                account.newest.newer = lease;
            }
            account.newest = lease;
            return lease;
        }
    }

    /**
     * Restores the reserve by evicting the newest state of each {@linkplain SharesByPurpose#nextToEvict target}. Costs one
     * volatile read if the reserve is unused. The caller must hold no lock that an eviction takes.
     */
    public void reclaim() {
        while (bytes() > sharedBytes) {
            Lease lease;
            synchronized (lock) {
                if (bytes() <= sharedBytes) {
                    return;
                }
                SharesByPurpose.EvictionTarget target = shares.nextToEvict();
                Account account =
                        Objects.requireNonNull(accounts(target.purpose()).get(target.owner()));
                lease = Objects.requireNonNull(account.newest);
                lease.close();
                countLoss(account, StateDropReason.EVICTED);
            }
            lease.evict.run();
        }
    }

    /**
     * Logs which owner's state has been rejected or evicted since the last call, at most once a minute. Call this about
     * once a second.
     */
    public void logLosses() {
        String message;
        synchronized (lock) {
            if (ownerToLog == null || bytes() == 0) {
                return;
            }
            Owner largest = shares.nextToEvict().owner();
            message = "State of " + ownerToLog + " is dropped, because it does not fit into"
                    + " client.telemetry.state.max.bytes=" + maxBytes + ". The largest user is " + largest
                    + " with " + shares.held(largest) + " bytes; its fair share is "
                    + shares.fairShare(largest, sharedBytes)
                    + ". Check its clients, subscribe them to fewer metrics, or raise the limit";
            ownerToLog = null;
        }
        log.warn("full", message);
    }

    @GuardedBy("lock")
    private boolean charge(Account account, long more, long leaseBytes, long entitledLimit) {
        long after = bytes() + more;
        boolean fits = after <= sharedBytes
                || (after <= entitledLimit && shares.isEntitled(account.owner, account.purpose, more, sharedBytes));
        // Limiting the size of a lease keeps a single client instance from taking all of its owner's memory.
        if (more > 0 && (!fits || leaseBytes > reserveBytes)) {
            countLoss(account, StateDropReason.REJECTED);
            return false;
        }
        add(account, more);
        return true;
    }

    @GuardedBy("lock")
    private void add(Account account, long bytes) {
        shares.add(account.owner, account.purpose, bytes);
        usedBytes.addAndGet(bytes);
    }

    @GuardedBy("lock")
    private void countLoss(Account account, StateDropReason reason) {
        dropped.increment(reason);
        ownerToLog = account.owner;
    }

    @GuardedBy("lock")
    private Map<Owner, Account> accounts(MemoryPurpose purpose) {
        return purpose == MemoryPurpose.INSTANCES ? instanceAccounts : applicationAccounts;
    }

    /** The memory of one piece of state, which is evicted as a whole. Thread-safe. */
    public final class Lease {
        private final Owner owner;
        private final Runnable evict;
        private @Nullable Account account;
        private @Nullable Lease older;
        private @Nullable Lease newer;
        private long bytes;

        private Lease(Account account, long bytes, Runnable evict) {
            this.owner = account.owner;
            this.account = account;
            this.bytes = bytes;
            this.evict = evict;
        }

        /**
         * Returns the owner. All of an owner's leases for one use share this object, so a reference to it retains no
         * extra memory.
         */
        public Owner owner() {
            return owner;
        }

        /**
         * Resizes the lease, to at most 1/8 of the budget.
         *
         * @param more bytes to add; negative to release bytes
         * @return false if the growth is rejected or the lease is closed
         */
        public boolean grow(long more) {
            synchronized (lock) {
                if (account == null || !charge(account, more, bytes + more, workerLimit)) {
                    return false;
                }
                bytes += more;
                return true;
            }
        }

        /**
         * Returns whether the state should expire early. That is the case if 3/4 of the budget is in use, so that
         * rejections are imminent, and the owner uses more than half of its fair share. A flood therefore does not
         * affect small owners.
         */
        public boolean isUnderPressure() {
            synchronized (lock) {
                return account != null
                        && bytes() > maxBytes - 2 * reserveBytes
                        && shares.held(owner) > shares.fairShare(owner, sharedBytes) / 2;
            }
        }

        /** Releases the memory. Idempotent. */
        public void close() {
            synchronized (lock) {
                if (account == null) {
                    return;
                }
                if (older != null) {
                    older.newer = newer;
                }
                if (newer != null) {
                    newer.older = older;
                } else {
                    account.newest = older;
                }
                long released = bytes + LEASE_BYTES;
                if (account.newest == null) {
                    accounts(account.purpose).remove(owner);
                    released += account.ownBytes();
                }
                add(account, -released);
                account = null;
                older = null;
                newer = null;
            }
        }
    }
}
