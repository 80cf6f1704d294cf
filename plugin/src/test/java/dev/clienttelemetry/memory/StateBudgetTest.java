/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.metrics.StateDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateBudgetTest {
    private static final long MAX_BYTES = 8_000_000;
    private static final long PIECE_BYTES = 10_000;
    private static final Owner ALICE = owner("User:alice", "192.0.2.1");
    private static final Owner MALLORY = owner("User:mallory", "192.0.2.2");

    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final StateBudget budget = new StateBudget(MAX_BYTES, metrics, () -> 0);
    private final Map<Owner, List<Integer>> evicted = new HashMap<>();

    @Test
    void aSinglePrincipalIsLimitedToSevenEighthsAndKeepsItsState() {
        fill(MALLORY);

        assertThat(budget.bytes()).isBetween(7_000_000 - 2 * PIECE_BYTES, 7_000_000L);
        assertThat(evicted).isEmpty();
        assertThat(metrics.stateDropped().total(StateDropReason.REJECTED)).isEqualTo(1);
    }

    @Test
    void aPrincipalIsEvictedDownToItsFairShareNewestStateFirst() {
        int all = fill(MALLORY);

        int granted = fill(ALICE);

        assertThat(granted).isBetween(all / 2 - 1, all / 2 + 1);
        assertThat(evicted).containsOnlyKeys(MALLORY);
        assertThat(evicted.get(MALLORY)).startsWith(all - 1).isSortedAccordingTo(Comparator.reverseOrder());
        assertThat(metrics.stateDropped().total(StateDropReason.EVICTED)).isEqualTo(granted);
        assertThat(fill(MALLORY)).isZero();
    }

    @Test
    void manySmallPrincipalsDoNotProtectTheLargestOne() {
        for (int i = 0; i < 1000; i++) {
            budget.leaseForInstance(owner("User:" + i, null), 10, () -> {
                throw new AssertionError("evicted within its share");
            });
        }
        int all = fill(MALLORY);

        assertThat(fill(ALICE)).isGreaterThan(all / 4);
        assertThat(evicted).containsOnlyKeys(MALLORY);
    }

    @Test
    void withoutAuthenticationHostsShareTheBudget() {
        int all = fill(owner("User:ANONYMOUS", "192.0.2.1"));

        assertThat(fill(owner("User:ANONYMOUS", "192.0.2.2"))).isBetween(all / 2 - 1, all / 2 + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"User:ANONYMOUS", "User:mallory"})
    void manyHostsGiveAPrincipalNoLargerShare(String principal) {
        int all = fill(ALICE);

        for (int host = 0; host < 100; host++) {
            fill(owner(principal, "192.0.2." + host));
        }

        assertThat(evicted.get(ALICE)).hasSizeLessThanOrEqualTo(all / 2 + 1);
    }

    @Test
    void theLogNamesThePrincipalOnce() {
        fill(MALLORY);
        try (CapturedLog log = new CapturedLog()) {
            budget.logLosses();
            fill(MALLORY);
            budget.logLosses();

            assertThat(log.lines("state.max.bytes=8000000"))
                    .singleElement()
                    .asString()
                    .contains("WARN", "User:mallory");
        }
    }

    @Test
    void aClosedLeaseHoldsNothingAndCannotGrow() {
        StateBudget.Lease lease = budget.leaseForInstance(ALICE, 100, () -> {});
        assertThat(lease.grow(100)).isTrue();
        assertThat(lease.grow(MAX_BYTES / 8)).isFalse();

        lease.close();
        lease.close();

        assertThat(lease.grow(1)).isFalse();
        assertThat(budget.bytes()).isZero();
    }

    /** Leases pieces until a lease is denied, and returns their number. */
    private int fill(Owner owner) {
        for (int granted = 0; ; granted++) {
            int number = granted;
            Runnable evict = () ->
                    evicted.computeIfAbsent(owner, absent -> new ArrayList<>()).add(number);
            if (budget.leaseForInstance(owner, PIECE_BYTES, evict) == null) {
                return granted;
            }
            assertThat(budget.bytes()).isLessThanOrEqualTo(MAX_BYTES);
            budget.reclaim();
        }
    }

    private static Owner owner(String principal, String address) {
        return Owner.of(new Client("app", null, null, address, null, principal, null, null));
    }
}
