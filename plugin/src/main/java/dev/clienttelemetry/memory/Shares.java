/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * Tracks how much of a resource each owner holds, and finds the owner to evict from when the resource is exhausted.
 * Each call takes logarithmic time. An owner that holds nothing takes no memory. Not thread-safe.
 */
public final class Shares {
    private static final Comparator<Account> BY_AMOUNT =
            Comparator.comparingLong(Account::amount).thenComparing(Account::owner);

    private record Account(Owner owner, long amount) {}

    private final Map<Owner, Account> accounts = new HashMap<>();
    private final TreeSet<Account> authenticated = new TreeSet<>(BY_AMOUNT);
    private final TreeSet<Account> anonymous = new TreeSet<>(BY_AMOUNT);
    private long anonymousAmount;

    /** Adds to the amount that an owner holds. A negative amount releases that much. */
    public void add(Owner owner, long amount) {
        TreeSet<Account> ranking = owner.isAnonymous() ? anonymous : authenticated;
        anonymousAmount += owner.isAnonymous() ? amount : 0;
        Account after = new Account(owner, held(owner) + amount);
        Account before = accounts.remove(owner);
        if (before != null) {
            ranking.remove(before);
        }
        if (after.amount() > 0) {
            accounts.put(owner, after);
            ranking.add(after);
        }
    }

    /** Returns what an owner holds. */
    public long held(Owner owner) {
        Account account = accounts.get(owner);
        return account == null ? 0 : account.amount();
    }

    /**
     * Returns the principal that holds the most or, if that is the anonymous principal, the address that holds the
     * most. That owner holds at least its fair share of the total. At least one owner must hold something.
     */
    public Owner largest() {
        boolean anonymousHoldsMost = authenticated.isEmpty()
                || anonymousAmount > authenticated.last().amount();
        return (anonymousHoldsMost ? anonymous : authenticated).last().owner();
    }

    /** Returns the total held by all owners that have the same principal as the given owner. */
    long heldByPrincipal(Owner owner) {
        return owner.isAnonymous() ? anonymousAmount : held(owner);
    }

    /** Returns the largest of the owners that have the same principal as the given owner. */
    Owner largestOfPrincipal(Owner owner) {
        return owner.isAnonymous() && !anonymous.isEmpty() ? anonymous.last().owner() : owner;
    }

    /** Returns how many owners divide the share of an owner's principal. The given owner counts even if it holds nothing. */
    int ownersOfPrincipal(Owner owner) {
        return owner.isAnonymous() ? anonymous.size() + (accounts.containsKey(owner) ? 0 : 1) : 1;
    }

    /** Returns the number of principals that hold something. */
    int principals() {
        return authenticated.size() + (anonymous.isEmpty() ? 0 : 1);
    }
}
