/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

/**
 * Tracks the memory that each owner holds for each {@link MemoryPurpose}, and chooses what to evict when memory is full. Each
 * call takes logarithmic time. Not thread-safe.
 *
 * <p>Eviction starts with the principal that holds the most. Its application metrics are protected unless they use more
 * memory than all its client instances together. For the anonymous principal, the application metrics of a single
 * address are compared. As a result, an address that was merely the first to push for a shared application is not
 * evicted, but an address that floods the broker with series is.
 */
public final class SharesByPurpose {
    private final Shares total = new Shares();
    private final Shares instances = new Shares();
    private final Shares applications = new Shares();

    /** The owner to evict from next, and the kind of state to evict. */
    public record EvictionTarget(Owner owner, MemoryPurpose purpose) {}

    /** Adds bytes to what an owner holds; a negative amount releases them. */
    public void add(Owner owner, MemoryPurpose purpose, long bytes) {
        total.add(owner, bytes);
        of(purpose).add(owner, bytes);
    }

    /** Returns what to evict next. At least one owner must hold something. */
    public EvictionTarget nextToEvict() {
        Owner largest = total.largest();
        Owner ofApplications = applications.largestOfPrincipal(largest);
        return applications.held(ofApplications) > instances.heldByPrincipal(largest)
                ? new EvictionTarget(ofApplications, MemoryPurpose.APPLICATIONS)
                : new EvictionTarget(instances.largestOfPrincipal(largest), MemoryPurpose.INSTANCES);
    }

    /**
     * Returns whether an owner is entitled to more memory even though granting it causes an eviction.
     *
     * @param capacity the bytes that all principals share
     */
    boolean isEntitled(Owner owner, MemoryPurpose purpose, long more, long capacity) {
        return isEntitledAmongPrincipals(owner, more, capacity)
                || isEntitledAmongAddresses(owner, of(purpose), more)
                || isEntitledToOtherUse(owner, purpose, more);
    }

    private boolean isEntitledAmongPrincipals(Owner owner, long more, long capacity) {
        long largest = total.principals() == 0 ? 0 : total.heldByPrincipal(total.largest());
        return isFair(total.heldByPrincipal(owner) + more, principalShare(owner, capacity), largest);
    }

    /** Always false for an authenticated principal, which is a single owner. */
    private static boolean isEntitledAmongAddresses(Owner owner, Shares shares, long more) {
        long share = shares.heldByPrincipal(owner) / shares.ownersOfPrincipal(owner);
        return isFair(shares.held(owner) + more, share, shares.held(shares.largestOfPrincipal(owner)));
    }

    /** Client instances never evict the application metrics of their own owner. */
    private boolean isEntitledToOtherUse(Owner owner, MemoryPurpose purpose, long more) {
        long ofInstances = instances.heldByPrincipal(owner);
        if (purpose == MemoryPurpose.APPLICATIONS) {
            return applications.held(owner) + more <= ofInstances;
        }
        Owner largest = applications.largestOfPrincipal(owner);
        return !largest.equals(owner) && ofInstances + more <= applications.held(largest);
    }

    /**
     * Returns whether an amount is fair. Fair shares are tiny if there are many small owners, so an amount far below
     * the largest owner's is also accepted. The factor of two keeps two large owners from evicting each other in turn.
     */
    private static boolean isFair(long amount, long share, long largest) {
        return amount - share <= Math.max(0, (largest - share) / 2);
    }

    /** Returns the bytes that an owner holds for all uses. */
    long held(Owner owner) {
        return total.held(owner);
    }

    /** Returns an owner's fair share of the capacity. Anonymous addresses divide the share of one principal. */
    long fairShare(Owner owner, long capacity) {
        return principalShare(owner, capacity) / total.ownersOfPrincipal(owner);
    }

    private long principalShare(Owner owner, long capacity) {
        return capacity / (total.principals() + (total.heldByPrincipal(owner) == 0 ? 1 : 0));
    }

    private Shares of(MemoryPurpose purpose) {
        return purpose == MemoryPurpose.INSTANCES ? instances : applications;
    }
}
