/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.metrics.InstanceEnd;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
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
    private static final long ID_MOST = 0x0123456789abcdefL;

    private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - TimeUnit.MINUTES.toNanos(1));
    private final TelemetryMetrics metrics = new TelemetryMetrics();
    private final ClientInstances instances = new ClientInstances(4, clock::get, metrics);

    @Test
    void anInstanceIsItsIdNotItsClient() {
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
    void anInstanceThatEndedComesBackAsAnother() {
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
    void isKeptThreeIntervalsButAtLeastAMinute(int pushIntervalMs, long keptSeconds) {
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
    void withoutAnIntervalFromTheHostTheLongerOfTheLastTwoDistancesCounts() {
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
    void theIntervalTheHostToldLastCounts() {
        ClientInstance instance = instances.pushed(ID_MOST, 1, ALICE, 300_000, false);
        instances.pushed(ID_MOST, 1, ALICE, 30_000, false);

        assertThat(instance.pushIntervalNanos()).isEqualTo(TimeUnit.SECONDS.toNanos(30));
    }

    @Test
    void aPushKeepsAnInstance() {
        ClientInstance instance = instances.pushed(ID_MOST, 1, ALICE, 1000, false);
        for (int i = 0; i < 10; i++) {
            advanceSeconds(59);
            assertThat(expired()).isEmpty();
            assertThat(instances.pushed(ID_MOST, 1, ALICE, 1000, false)).isSameAs(instance);
        }
    }

    @Test
    void anExpiredInstanceIsHandedOutOnceAndComesBackAsAnother() {
        ClientInstance expiring = push(1, ALICE);
        advanceSeconds(901);

        assertThat(expired()).containsExactly(expiring);
        assertThat(expired()).isEmpty();
        assertThat(push(1, ALICE)).isNotSameAs(expiring);
        assertThat(expired()).isEmpty();
    }

    @Test
    void aTerminatingPushEndsAnInstanceWhichIsNotHandedOut() {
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
    void aFullTableEvictsTheLeastRecentlySeenOfThoseThatMissedTheirPush() {
        List<ClientInstance> pushed = new ArrayList<>();
        for (int id = 0; id < 4; id++) {
            pushed.add(instances.pushed(ID_MOST, id, ALICE, 60_000, false));
            advanceSeconds(1);
        }
        advanceSeconds(60);
        instances.pushed(ID_MOST, 0, ALICE, 60_000, false);
        advanceSeconds(29);
        assertThat(expired()).isEmpty();

        ClientInstance first = instances.pushed(ID_MOST, 4, ALICE, 60_000, false);
        ClientInstance second = instances.pushed(ID_MOST, 5, ALICE, 60_000, false);

        // At 93 s, 1 had been silent for 92 s and 2 for 91 s; 3, with 90 s, and 0 had not missed a push.
        assertThat(first.ended()).isFalse();
        assertThat(second.ended()).isFalse();
        assertThat(expired()).containsExactly(pushed.get(1), pushed.get(2));
        assertThat(instances.pushed(ID_MOST, 6, ALICE, 60_000, false).ended()).isTrue();
        assertThat(pushed.get(0).ended()).isFalse();
        assertThat(pushed.get(3).ended()).isFalse();
        assertThat(instances.size()).isEqualTo(4);
        assertThat(metrics.instancesEnded().total(InstanceEnd.EVICTED)).isEqualTo(2);
        assertThat(metrics.instancesEnded().total(InstanceEnd.TABLE_FULL)).isEqualTo(1);
    }

    @Test
    void anInstanceThatPushedSinceItWasFoundSilentIsNotEvicted() {
        for (int id = 0; id < 4; id++) {
            instances.pushed(ID_MOST, id, ALICE, 60_000, false);
        }
        advanceSeconds(91);
        assertThat(expired()).isEmpty();
        for (int id = 0; id < 3; id++) {
            instances.pushed(ID_MOST, id, ALICE, 60_000, false);
        }

        assertThat(push(4, ALICE).ended()).isFalse();
        assertThat(push(5, ALICE).ended()).isTrue();
        assertThat(expired()).singleElement().satisfies(evicted -> assertThat(evicted.idLeastSignificantBits())
                .isEqualTo(3));
    }

    @Test
    void aNewInstanceWithoutAnEntryIsCountedAndItsClientIsReported() {
        for (int id = 0; id < 4; id++) {
            push(id, ALICE);
        }
        assertThat(instances.latestWithoutEntry()).isNull();

        ClientInstance instance = push(4, client("bob"));

        assertThat(instance.ended()).isTrue();
        // The converter forgets the state of an instance that ended otherwise, after each push.
        assertThat(instance.terminated()).isFalse();
        assertThat(instances.live(ID_MOST, 4)).isNull();
        assertThat(instances.latestWithoutEntry()).isEqualTo(client("bob"));
        assertThat(metrics.instancesEnded().total(InstanceEnd.TABLE_FULL)).isEqualTo(1);
        assertThat(expired()).isEmpty();
    }

    @Test
    void aTerminatingPushOfANewInstanceTakesNoEntry() {
        for (int id = 0; id < 4; id++) {
            push(id, ALICE);
        }

        ClientInstance instance = instances.pushed(ID_MOST, 4, ALICE, 0, true);

        assertThat(instance.terminated()).isTrue();
        assertThat(instances.latestWithoutEntry()).isNull();
        assertThat(metrics.instancesEnded().total(InstanceEnd.TERMINATED)).isEqualTo(1);
        assertThat(metrics.instancesEnded().total()).isEqualTo(1);
    }

    @Test
    void anEntryIsFreeAgainAfterATerminatingPush() {
        for (int id = 0; id < 4; id++) {
            push(id, ALICE);
        }
        instances.pushed(ID_MOST, 2, ALICE, 0, true);

        assertThat(push(4, ALICE).ended()).isFalse();
        assertThat(push(5, ALICE).ended()).isTrue();
    }

    /** Each instance pushes once per interval, up to a tenth of it early or late, in another order each time. */
    @Test
    void withAFifthTooManyInstancesFourOfFivePushesFindTheirState() {
        int max = 16_384;
        int pushing = 20_000;
        int seconds = 300;
        int rounds = 5;
        ClientInstances table = new ClientInstances(max, clock::get, metrics);
        Random random = new Random(20);
        long pushes = 0;
        long found = 0;
        for (int round = 0; round <= rounds; round++) {
            List<List<Integer>> bySecond = new ArrayList<>();
            for (int second = 0; second < seconds; second++) {
                bySecond.add(new ArrayList<>());
            }
            for (int id = 0; id < pushing; id++) {
                int second = id * seconds / pushing + random.nextInt(seconds / 5) - seconds / 10;
                bySecond.get(Math.min(Math.max(second, 0), seconds - 1)).add(id);
            }
            for (List<Integer> ids : bySecond) {
                for (int id : ids) {
                    found += round > 0 && table.live(ID_MOST, id) != null ? 1 : 0;
                    pushes += round > 0 ? 1 : 0;
                    table.pushed(ID_MOST, id, ALICE, seconds * 1000, false);
                }
                advanceSeconds(1);
                table.expire(ended -> {});
            }
        }

        assertThat(table.size()).isEqualTo(max);
        assertThat(pushes).isEqualTo((long) rounds * pushing);
        assertThat((double) found / pushes).isBetween(0.81, 0.82);
        assertThat(metrics.instancesEnded().total(InstanceEnd.EVICTED)).isZero();
    }

    @Test
    void aFloodOfNewInstancesDisplacesNobodyAndTakesNoMemory() {
        int max = 1_000;
        ClientInstances table = new ClientInstances(max, clock::get, metrics);
        List<ClientInstance> established = new ArrayList<>();
        for (int id = 0; id < max; id++) {
            established.add(table.pushed(ID_MOST, id, ALICE, 300_000, false));
        }
        long before = usedHeap();
        long floodId = max;
        for (int second = 0; second < 600; second++) {
            for (int i = 0; i < 1_000; i++) {
                floodId++;
                assertThat(table.pushed(ID_MOST, floodId, client("flood-" + floodId), 300_000, false)
                                .ended())
                        .isTrue();
            }
            if (second % 300 == 299) {
                established.forEach(
                        instance -> table.pushed(ID_MOST, instance.idLeastSignificantBits(), ALICE, 300_000, false));
            }
            advanceSeconds(1);
            table.expire(ended -> {});
        }

        assertThat(established).noneMatch(ClientInstance::ended);
        assertThat(table.size()).isEqualTo(max);
        assertThat(usedHeap() - before).isLessThan(2 << 20);
        assertThat(metrics.instancesEnded().total(InstanceEnd.TABLE_FULL)).isEqualTo(600_000);
    }

    @Test
    void noPushIsLostAndTheBoundHoldsUnderConcurrentPushes() throws Exception {
        int max = 16;
        int threads = 4;
        int pushesPerThread = 50_000;
        AtomicLong ticking = new AtomicLong();
        ClientInstances shared = new ClientInstances(max, ticking::incrementAndGet, metrics);
        Set<ClientInstance> everyInstance =
                Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));
        Set<ClientInstance> handedOut = Collections.newSetFromMap(new IdentityHashMap<>());
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int t = 0; t < threads; t++) {
                Random random = new Random(t);
                running.add(pool.submit(() -> {
                    for (int i = 0; i < pushesPerThread; i++) {
                        boolean terminating = random.nextInt(10) == 0;
                        everyInstance.add(shared.pushed(ID_MOST, random.nextInt(24), ALICE, 60_000, terminating));
                    }
                }));
            }
            for (Future<?> thread : running) {
                while (!thread.isDone()) {
                    shared.expire(ended -> assertThat(handedOut.add(ended)).isTrue());
                }
                thread.get();
            }
        } finally {
            pool.shutdown();
        }
        shared.expire(ended -> assertThat(handedOut.add(ended)).isTrue());

        assertThat(shared.size()).isLessThanOrEqualTo(max);
        assertThat(everyInstance.stream().filter(instance -> !instance.ended()).count())
                .isEqualTo(shared.size());
        assertThat(everyInstance.size() - shared.size())
                .isEqualTo((int) metrics.instancesEnded().total());
        assertThat(handedOut).hasSize((int) (metrics.instancesEnded().total(InstanceEnd.EVICTED)
                + metrics.instancesEnded().total(InstanceEnd.EXPIRED)));
    }

    @Test
    void theBoundHoldsWhileManyThreadsBringNewInstancesAndOldOnesAreEvicted() throws Exception {
        int max = 50;
        int threads = 8;
        int newPerThread = 20_000;
        // A push takes 10 ms by this clock and an interval is a second, so that instances miss their pushes all the
        // time.
        AtomicLong ticking = new AtomicLong();
        ClientInstances shared =
                new ClientInstances(max, () -> ticking.addAndGet(TimeUnit.MILLISECONDS.toNanos(10)), metrics);
        AtomicLong most = new AtomicLong();
        AtomicLong handedOut = new AtomicLong();
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int t = 0; t < threads; t++) {
                long firstId = (long) t * newPerThread;
                boolean expires = t == 0;
                running.add(pool.submit(() -> {
                    for (int i = 0; i < newPerThread; i++) {
                        shared.pushed(ID_MOST, firstId + i, ALICE, 1_000, false);
                        most.accumulateAndGet(shared.size(), Math::max);
                        if (expires && i % 10 == 0) {
                            shared.expire(ended -> handedOut.incrementAndGet());
                        }
                    }
                }));
            }
            for (Future<?> thread : running) {
                thread.get();
            }
        } finally {
            pool.shutdown();
        }
        shared.expire(ended -> handedOut.incrementAndGet());

        assertThat(most.get()).isLessThanOrEqualTo(max);
        long evicted = metrics.instancesEnded().total(InstanceEnd.EVICTED);
        long expired = metrics.instancesEnded().total(InstanceEnd.EXPIRED);
        long withoutEntry = metrics.instancesEnded().total(InstanceEnd.TABLE_FULL);
        assertThat(evicted).isPositive();
        assertThat(handedOut.get()).isEqualTo(evicted + expired);
        assertThat(evicted + expired + withoutEntry + shared.size()).isEqualTo((long) threads * newPerThread);
    }

    @Test
    void aBoundBelowOneIsRefused() {
        assertThatThrownBy(() -> new ClientInstances(0, clock::get)).hasMessage("max must be at least 1, but is 0");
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

    private static long usedHeap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** Readers of the telemetry topic take two records with one time for the same push. */
    @Test
    void theTimesOfAnInstanceRiseThoughTheClockDoesNot() {
        ClientInstance instance = new ClientInstance(1, 2, null, 0);

        assertThat(instance.nextEpochMillis(100)).isEqualTo(100);
        assertThat(instance.nextEpochMillis(100)).isEqualTo(101);
        assertThat(instance.nextEpochMillis(50)).isEqualTo(102);
        assertThat(instance.nextEpochMillis(200)).isEqualTo(200);
    }
}
