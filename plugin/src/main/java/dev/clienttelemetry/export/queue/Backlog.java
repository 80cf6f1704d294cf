/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import dev.clienttelemetry.memory.Owner;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the pushes that are waiting for one worker, and shares that worker's time by deficit round robin: the
 * principals take turns, and addresses take turns within their principal. The pushes of one owner stay in order. Not
 * thread-safe.
 */
final class Backlog {
    /** The processing time that a principal or address is granted in each round. */
    private static final long QUANTUM_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /**
     * The most that one push is charged. A longer time means that the JVM was suspended, not that the push was
     * expensive.
     */
    private static final long MAX_CHARGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * A participant in the round robin: either a principal, whose members are addresses, or an address, which holds
     * pushes. It exists as long as it has pushes or owes time.
     */
    private static final class Turn {
        /** The members, in the order of their next turns. */
        final Map<String, Turn> members = new LinkedHashMap<>(2);

        final ArrayDeque<ReceivedPush> pushes = new ArrayDeque<>(1);
        long debtNanos;
    }

    private final Turn principals = new Turn();
    private @Nullable Owner running;
    private long runningSinceNanos;

    void add(ReceivedPush push) {
        Turn principal = principals.members.computeIfAbsent(push.owner().principal(), absent -> new Turn());
        Turn address = principal.members.computeIfAbsent(push.owner().address(), absent -> new Turn());
        address.pushes.addLast(push);
    }

    /** Charges the time since the previous call to the owner of the previous push, and removes the next push. */
    @Nullable
    ReceivedPush poll(long nanos) {
        if (running != null) {
            charge(running, Math.min(nanos - runningSinceNanos, MAX_CHARGE_NANOS));
        }
        ReceivedPush push = next(principals);
        running = push == null ? null : push.owner();
        runningSinceNanos = nanos;
        return push;
    }

    private void charge(Owner owner, long nanos) {
        Turn principal = principals.members.get(owner.principal());
        Turn address = principal == null ? null : principal.members.get(owner.address());
        if (principal != null && address != null) {
            principal.debtNanos += nanos;
            address.debtNanos += nanos;
        }
    }

    private static @Nullable ReceivedPush next(Turn turn) {
        while (!turn.members.isEmpty()) {
            Map.Entry<String, Turn> first = turn.members.entrySet().iterator().next();
            String key = first.getKey();
            Turn member = first.getValue();
            ReceivedPush push = member.debtNanos > 0 ? null : next(member);
            if (push != null) {
                return push;
            }
            turn.members.remove(key);
            if (member.debtNanos > 0) {
                member.debtNanos -= QUANTUM_NANOS;
                turn.members.put(key, member);
            }
        }
        return turn.pushes.pollFirst();
    }

    /** Removes the newest push of an owner, if it has one. */
    @Nullable
    ReceivedPush removeNewest(Owner owner) {
        Turn principal = principals.members.get(owner.principal());
        Turn address = principal == null ? null : principal.members.get(owner.address());
        if (principal == null || address == null || address.pushes.isEmpty()) {
            return null;
        }
        // Remove empty turns right away, because a stalled worker would never remove them.
        if (address.pushes.size() == 1) {
            principal.members.remove(owner.address());
        }
        if (principal.members.isEmpty()) {
            principals.members.remove(owner.principal());
        }
        return address.pushes.removeLast();
    }

    /** Returns the oldest push of each owner. */
    Stream<ReceivedPush> oldest() {
        return principals.members.values().stream()
                .flatMap(principal -> principal.members.values().stream())
                .flatMap(address -> Stream.ofNullable(address.pushes.peekFirst()));
    }
}
