/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.export.queue.Intake;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles a push on the request thread: it admits, copies and checks the push, and adds it to the intake. Thread-safe.
 * It does no I/O, but takes a short lock to register a client instance, or to evict pushes under overload.
 */
final class PushReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(PushReceiver.class);

    private final PushPayload payloads;
    private final ClientInstances instances;
    private final Intake intake;
    private final TelemetryMetrics metrics;
    private final LongSupplier nanoClock;
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG, System::nanoTime);

    PushReceiver(
            PushPayload payloads,
            ClientInstances instances,
            Intake intake,
            TelemetryMetrics metrics,
            LongSupplier nanoClock) {
        this.payloads = payloads;
        this.instances = instances;
        this.intake = intake;
        this.metrics = metrics;
        this.nanoClock = nanoClock;
    }

    /** Implements {@link Pipeline#accept}. */
    void accept(ClientPush push) {
        long start = nanoClock.getAsLong();
        Uuid id = null;
        try {
            id = push.clientInstanceId();
            receive(id.getMostSignificantBits(), id.getLeastSignificantBits(), push);
        } catch (MalformedPushException malformed) {
            metrics.rejections().increment(malformed.reason());
            // An ApiException has no stack trace, and the message contains no client-supplied text.
            throw new InvalidRecordException(
                    "The push of client instance " + id + " is rejected: " + malformed.getMessage());
        } catch (Throwable unexpected) {
            metrics.dropped(PushDropReason.INTERNAL_ERROR);
            limitedLog.error("A push could not be accepted and is dropped", unexpected);
        } finally {
            metrics.exportTime().record(nanoClock.getAsLong() - start);
        }
        metrics.counter(Instrument.PUSHES).increment();
    }

    private void receive(long most, long least, ClientPush push) throws MalformedPushException {
        Client described = push.client();
        boolean terminating = push.terminating();
        int intervalMs = push.pushIntervalMs();
        ClientInstance known = instances.live(most, least);
        if (known != null && !Objects.equals(known.client().principal(), described.principal())) {
            known = null;
        }
        Client previous = known == null ? described : known.client();
        Client client = described.equals(previous) ? previous : described;
        Owner owner = known == null ? Owner.of(client) : known.owner();

        byte[] bytes = read(push.payload(), owner, client);
        boolean admitted = bytes != null
                && intake.offer(owner, client, bytes.length, () -> {
                    ClientInstance instance = instances.pushed(most, least, client, intervalMs, terminating);
                    return new ReceivedPush(instance, client, bytes, terminating, nanoClock.getAsLong());
                });
        if (!admitted && known != null) {
            instances.notAdmitted(known, intervalMs, terminating);
        }
    }

    /** Returns the checked payload, or counts the push as empty or dropped. */
    private byte @Nullable [] read(@Nullable ByteBuffer data, Owner owner, Client client)
            throws MalformedPushException {
        if (data == null || !data.hasRemaining()) {
            metrics.counter(Instrument.PUSHES_EMPTY).increment();
            return null;
        }
        // Under overload, a push that will be dropped must not take CPU time from the workers.
        if (!intake.makeRoom(owner, client, data.remaining())) {
            return null;
        }
        byte[] bytes = payloads.read(data);
        if (bytes == null) {
            metrics.dropped(PushDropReason.TOO_LARGE);
        } else {
            metrics.counter(Instrument.PUSH_BYTES).add(bytes.length);
        }
        return bytes;
    }
}
