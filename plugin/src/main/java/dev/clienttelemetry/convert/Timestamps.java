/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.HostClock;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Assigns each push its timestamp. This is the time at which the push was received, moved forward if necessary so that
 * it is later than all points already exported for the same client instance id. Thread-safe.
 *
 * <p>That order must also hold for an id without state, whose instance has terminated, has expired or did not fit in
 * the state budget. The latest timestamps are therefore kept in a fixed-size table indexed by a hash of the id. If two
 * ids share a slot, the only effect is that a zero point moves closer to its push, or that a timestamp moves by a few
 * milliseconds.
 */
public final class Timestamps {
    /** The start of a sequence, its zero and its first value each take a millisecond. */
    static final long MIN_DISTANCE_MS = 3;

    /** Limits how far a flood of pushes can move timestamps into the future. */
    static final long MAX_AHEAD_MS = 10_000;

    /**
     * Each id that shares a slot with a flooding client can move the slot a few milliseconds beyond
     * {@link #MAX_AHEAD_MS}.
     */
    private static final long MAX_FLOODED_MS = MAX_AHEAD_MS + 100;

    private static final int SLOT_BITS = 14;

    private final HostClock clock;
    private final long upperFactor;
    private final long lowerFactor;

    @GuardedBy("this")
    private final long[] latest = new long[1 << SLOT_BITS];

    /** Creates the table when the plugin starts. All exported times are later than this call. */
    public Timestamps(HostClock clock) {
        // The hash is secret, so that a client cannot choose many ids that share a slot.
        this(clock, new SecureRandom());
    }

    Timestamps(HostClock clock, Random random) {
        this.clock = clock;
        this.upperFactor = random.nextLong() | 1;
        this.lowerFactor = random.nextLong() | 1;
        Arrays.fill(latest, clock.nowMillis());
    }

    /**
     * Returns the times for a push, or null if its instance pushes so often that no timestamp is left.
     *
     * @param receivedNanos when the push was received, by the monotonic clock
     */
    synchronized @Nullable PushTimes next(ClientInstance instance, long receivedNanos) {
        long hash = instance.idMostSignificantBits() * upperFactor + instance.idLeastSignificantBits() * lowerFactor;
        int slot = (int) (hash >>> (Long.SIZE - SLOT_BITS));
        long now = clock.nowMillis();
        // A timestamp can only be this far ahead if the host's clock has stepped back.
        long taken = latest[slot] - now > MAX_FLOODED_MS ? 0 : latest[slot];
        long own = instance.previousPush().exportedEpochMillis();
        boolean floodIsOfAnotherId = own != 0 && own <= now;
        if (taken - now > MAX_AHEAD_MS && !floodIsOfAnotherId) {
            return null;
        }
        latest[slot] = Math.max(now - clock.millisSince(receivedNanos), taken + MIN_DISTANCE_MS);
        return new PushTimes(instance, taken, latest[slot]);
    }
}
