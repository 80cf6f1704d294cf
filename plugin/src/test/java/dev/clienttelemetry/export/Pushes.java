/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.export.queue.Intake;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.instance.Unrestricted;
import java.nio.charset.StandardCharsets;
import java.util.function.LongSupplier;

/** Creates pushes of client instances that are named by a letter. */
public final class Pushes {
    private static final ClientInstance ANY = Unrestricted.instances(System::nanoTime)
            .pushed(1, 1, new Client(null, null, null, null, null, null, null, null), 0, false);

    private final LongSupplier clock;
    private final ClientInstances instances;

    public Pushes(LongSupplier clock) {
        this.clock = clock;
        this.instances = Unrestricted.instances(clock);
    }

    /** Returns a push that waits for its conversion. */
    public static ReceivedPush received(int size) {
        return received(size, 0);
    }

    public static ReceivedPush received(int size, long receivedNanos) {
        return new ReceivedPush(ANY, ANY.client(), new byte[size], false, receivedNanos);
    }

    public static boolean offer(Intake intake, ReceivedPush push) {
        return intake.offer(push.instance().owner(), push.client(), push.size(), () -> push);
    }

    public ClientInstance instance(long number) {
        return instances.pushed(
                1, number, new Client("client-" + number, null, null, null, null, null, null, null), 0, false);
    }

    /** Returns a push whose first letter names the client instance, with three data points. */
    public OutgoingPush push(String push) {
        return of(instance(push.charAt(0)), (push + " ").getBytes(StandardCharsets.UTF_8), 3, clock.getAsLong());
    }

    public OutgoingPush push(long instance, int size) {
        // The client has no strings, so that all pushes of one size are charged the same.
        return new OutgoingPush(
                ExportItem.Kind.PUSH,
                instance(instance),
                ANY.client(),
                new byte[size],
                1,
                clock.getAsLong(),
                0,
                30_000,
                false);
    }

    public static OutgoingPush of(ClientInstance instance, byte[] bytes, int points, long receivedNanos) {
        return new OutgoingPush(
                ExportItem.Kind.PUSH,
                instance,
                instance.client(),
                bytes,
                points,
                receivedNanos,
                1_700_000_000_000L,
                30_000,
                false);
    }
}
