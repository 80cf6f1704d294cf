/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.memory.StateBudget;
import dev.clienttelemetry.metrics.InstanceEnd;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientInstancesTest {
    private static final Client ALICE = client("alice");
    private static final long MAX_BYTES = 32_000;
    private static final long ID_MOST = 0x0123456789abcdefL;

    private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - TimeUnit.MINUTES.toNanos(1));
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final StateBudget budget = new StateBudget(MAX_BYTES, metrics, clock::get);
    private final ClientInstances instances = new ClientInstances(budget, clock::get, metrics);

    @Test
    void anInstanceIsIdentifiedByItsInstanceIdAlone() {
        ClientInstance first = push(1, ALICE);
        advanceSeconds(10);
        Client moved = client("bob");
        ClientInstance second = push(1, moved);

        assertThat(second).isSameAs(first);
        assertThat(second.client()).isSameAs(moved);
        assertThat(second.lastPushNanos()).isEqualTo(TimeUnit.SECONDS.toNanos(10));
        assertThat(second.idMostSignificantBits()).isEqualTo(ID_MOST);
        assertThat(second.idLeastSignificantBits()).isEqualTo(1);
        assertThat(instances.live(ID_MOST, 1)).isSameAs(first);
        assertThat(instances.live(ID_MOST, 2)).isNull();
        assertThat(push(2, ALICE)).isNotSameAs(first);
        assertThat(instances.size()).isEqualTo(2);
    }

    @Test
    void anInstanceThatEndedReturnsAsANewInstance() {
        ClientInstance found = push(1, ALICE);
        advanceSeconds(15 * 60 + 1);
        assertThat(expired()).containsExactly(found);

        ClientInstance again = push(1, ALICE);

        assertThat(again).isNotSameAs(found);
        assertThat(again.ended()).isFalse();
        assertThat(again.idLeastSignificantBits()).isEqualTo(1);
        assertThat(instances.live(ID_MOST, 1)).isSameAs(again);
    }

    @ParameterizedTest
    @CsvSource({"1000, 60", "19999, 60", "20000, 60", "30000, 90", "300000, 900", "2147483647, 6442450"})
    void anInstanceIsKeptForThreeIntervalsButAtLeastAMinute(int pushIntervalMs, long keptSeconds) {
        ClientInstance instance = instances.pushed(ID_MOST, 1, ALICE, pushIntervalMs, false);

        advanceSeconds(keptSeconds);
        assertThat(expired()).isEmpty();
        assertThat(instance.ended()).isFalse();

        advanceSeconds(1);
        assertThat(expired()).containsExactly(instance);
        assertThat(instance.ended()).isTrue();
        assertThat(instances.size()).isZero();
        assertThat(metrics.instancesEnded().total(InstanceEnd.EXPIRED)).isEqualTo(1);
    }

    @Test
    void withoutAnIntervalFromTheHostFiveMinutesAreAssumedUntilTheSecondPush() {
        ClientInstance instance = push(1, ALICE);

        assertThat(instance.pushIntervalNanos()).isEqualTo(TimeUnit.MINUTES.toNanos(5));
        advanceSeconds(900);
        assertThat(expired()).isEmpty();
        advanceSeconds(1);
        assertThat(expired()).containsExactly(instance);
    }

    @Test
    void withoutAnIntervalFromTheHostTheLongerOfTheLastTwoGapsIsUsed() {
        ClientInstance instance = push(1, ALICE);
        for (int seconds : new int[] {100, 40, 70}) {
            advanceSeconds(seconds);
            push(1, ALICE);
        }

        assertThat(instance.pushIntervalNanos()).isEqualTo(TimeUnit.SECONDS.toNanos(70));
        advanceSeconds(210);
        assertThat(expired()).isEmpty();
        advanceSeconds(1);
        assertThat(expired()).containsExactly(instance);
    }

    @Test
    void theLatestReportedIntervalCounts() {
        ClientInstance instance = instances.pushed(ID_MOST, 1, ALICE, 300_000, false);
        instances.pushed(ID_MOST, 1, ALICE, 30_000, false);

        assertThat(instance.pushIntervalNanos()).isEqualTo(TimeUnit.SECONDS.toNanos(30));
    }

    @Test
    void aPushDelaysTheExpiryOfAnInstance() {
        ClientInstance instance = instances.pushed(ID_MOST, 1, ALICE, 1000, false);
        for (int i = 0; i < 10; i++) {
            advanceSeconds(59);
            assertThat(expired()).isEmpty();
            assertThat(instances.pushed(ID_MOST, 1, ALICE, 1000, false)).isSameAs(instance);
        }
    }

    @Test
    void anExpiredInstanceIsReportedOnceAndReturnsAsANewInstance() {
        ClientInstance expiring = push(1, ALICE);
        advanceSeconds(901);

        assertThat(expired()).containsExactly(expiring);
        assertThat(expired()).isEmpty();
        assertThat(push(1, ALICE)).isNotSameAs(expiring);
        assertThat(expired()).isEmpty();
    }

    @Test
    void aTerminatingPushEndsAnInstanceWithoutReportingAnExpiry() {
        ClientInstance instance = push(1, ALICE);
        ClientInstance terminated = instances.pushed(ID_MOST, 1, ALICE, 0, true);

        assertThat(terminated).isSameAs(instance);
        assertThat(terminated.ended()).isTrue();
        assertThat(instances.size()).isZero();
        assertThat(instances.live(ID_MOST, 1)).isNull();
        advanceSeconds(10_000);
        assertThat(expired()).isEmpty();
        assertThat(metrics.instancesEnded().total(InstanceEnd.TERMINATED)).isEqualTo(1);
        assertThat(metrics.instancesEnded().total()).isEqualTo(1);
        assertThat(push(1, ALICE)).isNotSameAs(instance);
    }

    @Test
    void aTerminatingPushMayBeTheOnlyOne() {
        ClientInstance instance = instances.pushed(ID_MOST, 1, ALICE, 0, true);

        assertThat(instance.ended()).isTrue();
        assertThat(instances.size()).isZero();
    }

    @Test
    void aFloodOfNewInstancesEvictsNoEstablishedInstance() {
        List<ClientInstance> established = fill(ALICE);

        for (int id = 1000; id < 2000; id++) {
            assertThat(push(id, ALICE).hasState()).isFalse();
        }

        assertThat(expired()).isEmpty();
        assertThat(established).noneMatch(ClientInstance::ended).hasSize(instances.size());
        assertThat(metrics.instancesEnded().total(InstanceEnd.STATE_FULL)).isEqualTo(1001);
    }

    @Test
    void aFullBudgetExpiresInstancesThatMissedAPushExceptThoseOfSmallPrincipals() {
        instances.pushed(ID_MOST, 1000, ALICE.withPrincipal("User:small"), 60_000, false);
        List<ClientInstance> established = fill(ALICE);
        advanceSeconds(91);
        for (int id = 1; id < established.size(); id++) {
            push(id, ALICE);
        }

        assertThat(expired()).containsExactly(established.get(0));
        assertThat(push(2000, ALICE).hasState()).isTrue();
    }

    @Test
    void theNewestInstanceIsEvictedForAnotherPrincipal() {
        List<ClientInstance> established = fill(ALICE);

        ClientInstance other = push(1000, ALICE.withPrincipal("User:bob"));

        assertThat(expired()).isEmpty();
        assertThat(other.hasState()).isTrue();
        assertThat(established.get(0).hasState()).isTrue();
        assertThat(established.get(established.size() - 1).hasState()).isFalse();
        assertThat(instances.live(ID_MOST, established.size() - 1)).isNull();
    }

    @Test
    void anotherPrincipalCannotUseOrEndAnInstance() {
        ClientInstance victim = push(1, ALICE);
        Client thief = ALICE.withPrincipal("User:mallory");

        assertThat(push(1, thief).hasState()).isFalse();
        instances.pushed(ID_MOST, 1, thief, 0, true);

        assertThat(victim.ended()).isFalse();
        assertThat(victim.client()).isEqualTo(ALICE);
        assertThat(metrics.instancesEnded().total(InstanceEnd.ID_IN_USE)).isEqualTo(1);
    }

    @Test
    void keptStateIsChargedUntilItIsDropped() {
        ClientInstance instance = push(1, ALICE);
        long without = budget.bytes();

        assertThat(instance.keep("small", 500)).isTrue();
        assertThat(instance.keep("too large", MAX_BYTES)).isFalse();

        assertThat(instance.state(String.class)).isEqualTo("small");
        assertThat(budget.bytes()).isGreaterThan(without + 500);
        instance.drop(String.class);
        assertThat(instance.state(String.class)).isNull();
        assertThat(budget.bytes()).isEqualTo(without);
    }

    @Test
    void aTerminatedInstanceKeepsItsStateUntilItIsReleased() {
        ClientInstance instance = push(1, ALICE);
        instance.keep("state", 100);
        instances.pushed(ID_MOST, 1, ALICE, 0, true);
        assertThat(instance.state(String.class)).isNotNull();

        instances.release(instance);

        assertThat(instance.state(String.class)).isNull();
        assertThat(budget.bytes()).isZero();
    }

    @Test
    void concurrentPushesEvictionsAndExpiriesKeepTheBoundAndLeakNothing() throws Exception {
        List<Callable<Object>> threads = new ArrayList<>();
        for (int t = 0; t < 4; t++) {
            Random random = new Random(t);
            boolean expires = t == 0;
            threads.add(Executors.callable(() -> {
                for (int i = 0; i < 20_000; i++) {
                    int id = random.nextInt(100);
                    Client client = client("c".repeat(random.nextInt(50))).withPrincipal("User:" + Math.min(id / 5, 3));
                    instances
                            .pushed(ID_MOST, id, client, 1000, random.nextInt(10) == 0)
                            .keep("state", random.nextInt(500));
                    assertThat(budget.bytes()).isBetween(0L, MAX_BYTES);
                    budget.reclaim();
                    if (expires && i % 50 == 0) {
                        advanceSeconds(1);
                        expired();
                    }
                }
            }));
        }
        ExecutorService pool = Executors.newFixedThreadPool(threads.size());
        try {
            for (Future<Object> thread : pool.invokeAll(threads)) {
                thread.get();
            }
        } finally {
            pool.shutdown();
        }
        advanceSeconds(3600);
        expired();

        assertThat(metrics.instancesEnded().total(InstanceEnd.EVICTED)).isPositive();
        assertThat(instances.size()).isZero();
        assertThat(budget.bytes()).isZero();
    }

    /** Adds instances with ids from 0 until one is rejected. */
    private List<ClientInstance> fill(Client client) {
        List<ClientInstance> accepted = new ArrayList<>();
        while (true) {
            ClientInstance instance = instances.pushed(ID_MOST, accepted.size(), client, 60_000, false);
            if (!instance.hasState()) {
                return accepted;
            }
            accepted.add(instance);
        }
    }

    private ClientInstance push(long id, Client client) {
        return instances.pushed(ID_MOST, id, client, 0, false);
    }

    private List<ClientInstance> expired() {
        List<ClientInstance> ended = new ArrayList<>();
        instances.expire(ended::add);
        return ended;
    }

    private void advanceSeconds(long seconds) {
        clock.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    private static Client client(String id) {
        return new Client(id, null, null, null, null, null, null, null);
    }
}
