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
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The request thread's part of a push: copies and checks it, and adds it to the intake. Thread-safe, never blocks. */
final class PushReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(PushReceiver.class);

    private final PushPayload payloads;
    private final ClientInstances instances;
    private final Intake intake;
    private final TelemetryMetrics metrics;
    private final Consumer<ClientInstance> onEnd;
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG, System::nanoTime);

    /** {@code onEnd} is called for an instance whose terminating push does not reach a worker. */
    PushReceiver(
            PushPayload payloads,
            ClientInstances instances,
            Intake intake,
            TelemetryMetrics metrics,
            Consumer<ClientInstance> onEnd) {
        this.payloads = payloads;
        this.instances = instances;
        this.intake = intake;
        this.metrics = metrics;
        this.onEnd = onEnd;
    }

    /** Implements {@link Pipeline#accept}. */
    void accept(ClientPush push) {
        long start = System.nanoTime();
        Uuid id = null;
        try {
            id = push.clientInstanceId();
            receive(id.getMostSignificantBits(), id.getLeastSignificantBits(), push);
        } catch (MalformedPushException malformed) {
            metrics.refusals().increment(malformed.reason());
            // ApiException has no stack trace. The message has no text of the client.
            throw new InvalidRecordException(
                    "The push of client instance " + id + " is refused: " + malformed.getMessage());
        } catch (Throwable unexpected) {
            metrics.dropped(PushDropReason.INTERNAL_ERROR);
            limitedLog.error("A push could not be accepted and is dropped", unexpected);
        } finally {
            metrics.exportTime().record(System.nanoTime() - start);
        }
        metrics.counter(Instrument.PUSHES).increment();
    }

    private void receive(long most, long least, ClientPush push) throws MalformedPushException {
        ByteBuffer data = push.payload();
        int size = data == null ? 0 : data.remaining();
        // Under overload, a push that will be dropped must not take CPU time from the workers.
        boolean overloaded = intake.isFullFor(size);
        byte[] bytes = data == null || size == 0 || overloaded ? null : payloads.read(data);

        Client client = push.client();
        ClientInstance known = instances.live(most, least);
        if (known != null) {
            Client previous = known.client();
            client = client.equals(previous) ? previous : client;
        }
        boolean terminating = push.terminating();
        ClientInstance instance = instances.pushed(most, least, client, push.pushIntervalMs(), terminating);

        boolean queued = false;
        if (bytes != null) {
            metrics.counter(Instrument.PUSH_BYTES).add(bytes.length);
            queued = intake.offer(new ReceivedPush(instance, client, bytes, terminating, System.nanoTime()));
        } else if (size == 0) {
            metrics.counter(Instrument.PUSHES_EMPTY).increment();
        } else {
            metrics.dropped(overloaded ? PushDropReason.CONVERSION_BACKLOG : PushDropReason.TOO_LARGE);
        }
        if (terminating && !queued) {
            onEnd.accept(instance);
        }
    }
}
