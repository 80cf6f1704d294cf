/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.Pushes;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests how the intake shares its memory and its worker's time. An owner is a principal, or the address of an anonymous
 * client.
 */
class IntakeTest {
    private static final int HALF_OF_THE_BUFFER = 8 << 20;
    private static final int LARGE = HALF_OF_THE_BUFFER / 121;

    private long nanos;
    private final ExportBuffer buffer = new ExportBuffer(2 * HALF_OF_THE_BUFFER);
    private final Intake intake = new Intake(buffer, new TelemetryMetrics(), 1, () -> nanos);
    private final ClientInstances instances = Unrestricted.instances(() -> nanos);

    @Test
    void oneOwnerAloneMayUseHalfOfTheBuffer() {
        offer("alice", 200, LARGE);

        assertThat(buffer.bytes()).isCloseTo(HALF_OF_THE_BUFFER, within((long) LARGE));
    }

    @Test
    void principalsGetAFairShareOfMemoryAndAnonymousAddressesSplitOneShare() {
        for (String owner : List.of("mallory", "::1", "alice", "::2", "mallory", "::1")) {
            offer(owner, 200, LARGE);
        }

        Map<String, Long> pushes = work(Long.MAX_VALUE, Map.of());

        Map.of("mallory", 40L, "alice", 40L, "::1", 20L, "::2", 20L)
                .forEach((owner, share) -> assertThat(pushes.get(owner)).isCloseTo(share, within(1L)));
    }

    @Test
    void principalsGetAFairShareOfTimeAndAnonymousAddressesSplitOneShare() {
        Map<String, Long> micros = Map.of("mallory", 20_000L, "alice", 500L, "::1", 5_000L, "::2", 250L);
        micros.keySet().forEach(owner -> offer(owner, 1000, 1));

        Map<String, Long> pushes = work(TimeUnit.MILLISECONDS.toNanos(1200), micros);

        Map.of("mallory", 400L, "alice", 400L, "::1", 200L, "::2", 200L)
                .forEach((owner, millis) -> assertThat(pushes.get(owner) * micros.get(owner) / 1000)
                        .as(owner)
                        .isCloseTo(millis, within(20L)));
    }

    @Test
    void anInstanceWhoseTerminatingPushIsEvictedEndsOnce() {
        offer("mallory", 1, LARGE);
        ClientInstance instance = instances.pushed(0, "mallory".hashCode(), client("mallory"), 0, true);
        Pushes.offer(intake, new ReceivedPush(instance, instance.client(), new byte[100 * LARGE], true, 0));
        offer("alice", 30, LARGE);
        List<ClientInstance> ended = new ArrayList<>();
        instances.expire(ended::add);
        assertThat(ended).as("before its first push is converted").isEmpty();

        work(Long.MAX_VALUE, Map.of());
        instances.expire(ended::add);
        instances.expire(ended::add);

        assertThat(ended).containsExactly(instance);
        assertThat(instance.hasState()).isFalse();
    }

    @Test
    void anInstanceExpiresOnlyAfterItsPushesAreConverted() {
        offer("alice", 1, 1);
        nanos += TimeUnit.DAYS.toNanos(1);
        instances.expire(ended -> {});
        assertThat(instances.size()).isEqualTo(1);

        work(Long.MAX_VALUE, Map.of());
        instances.expire(ended -> {});

        assertThat(instances.size()).isZero();
    }

    @Test
    void aFailureAfterAdmissionFreesTheMemory() {
        Client client = client("alice");

        assertThatThrownBy(() -> intake.offer(Owner.of(client), client, 1, () -> {
                    throw new IllegalStateException("a bug");
                }))
                .hasMessage("a bug");

        assertThat(buffer.bytes()).isZero();
    }

    private static Client client(String owner) {
        boolean anonymous = owner.startsWith("::");
        return new Client(owner, null, null, owner, null, anonymous ? null : "User:" + owner, null, null);
    }

    private void offer(String owner, int pushes, int size) {
        ClientInstance instance = instances.pushed(0, owner.hashCode(), client(owner), 0, false);
        byte[] payload = new byte[size];
        for (int i = 0; i < pushes; i++) {
            Pushes.offer(intake, new ReceivedPush(instance, instance.client(), payload, false, nanos));
        }
    }

    /** Converts pushes until none is left or the time is up, and returns the number converted for each owner. */
    private Map<String, Long> work(long untilNanos, Map<String, Long> microsPerPush) {
        Map<String, Long> pushes = new HashMap<>();
        while (nanos < untilNanos && intake.pushes() > 0) {
            ReceivedPush push = intake.take(0);
            String owner = push.client().clientId();
            nanos += TimeUnit.MICROSECONDS.toNanos(microsPerPush.getOrDefault(owner, 0L));
            intake.converted(push, null, nanos);
            pushes.merge(owner, 1L, Long::sum);
        }
        return pushes;
    }
}
