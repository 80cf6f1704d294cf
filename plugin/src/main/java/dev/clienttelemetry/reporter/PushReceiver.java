/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.nio.ByteBuffer;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.telemetry.ClientTelemetryPayload;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The request thread's part of a push: checks and copies it, and adds it to the intake. Thread-safe, never blocks.
 *
 * <p>Kafka keeps the object that it got from a reporter and calls it even after the reporter was closed. It then does
 * nothing and holds nothing.
 */
final class PushReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(PushReceiver.class);
    private static final byte[] NO_BYTES = {};

    private record Target(Pipeline pipeline, PushPayload payloads) {}

    private final boolean maybeCompressed;
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG, System::nanoTime);
    private volatile Target target;

    /**
     * Creates a receiver that is not open.
     *
     * @param maybeCompressed whether the host hands payloads over as clients compressed them
     */
    PushReceiver(boolean maybeCompressed) {
        this.maybeCompressed = maybeCompressed;
    }

    void open(Pipeline pipeline, int maxPayloadBytes) {
        target = new Target(pipeline, new PushPayload(maxPayloadBytes, maybeCompressed));
    }

    void close() {
        target = null;
    }

    /**
     * Receives a push.
     *
     * @param context the request's context
     * @param payload the push. Its content type is ignored: KIP-714 has only one, and the bytes are checked
     * @param pushIntervalMs the push interval in milliseconds, or 0 if the host does not provide it
     * @throws InvalidRecordException only for malformed OTLP. The broker answers any exception with INVALID_RECORD,
     *     after which clients stop pushing for good
     */
    void push(AuthorizableRequestContext context, ClientTelemetryPayload payload, int pushIntervalMs) {
        Target open = target;
        if (open == null) {
            return;
        }
        TelemetryMetrics metrics = open.pipeline.metrics();
        long start = System.nanoTime();
        try {
            receive(open, context, payload, pushIntervalMs);
        } catch (MalformedPushException malformed) {
            metrics.refusals().increment(malformed.reason());
            // ApiException has no stack trace. The message has no text of the client.
            throw new InvalidRecordException("The push of client instance " + payload.clientInstanceId()
                    + " is refused: " + malformed.getMessage());
        } catch (Throwable unexpected) {
            metrics.dropped(PushDropReason.INTERNAL_ERROR);
            limitedLog.error("A push could not be accepted and is dropped", unexpected);
        } finally {
            metrics.exportTime().record(System.nanoTime() - start);
        }
        metrics.counter(Instrument.PUSHES).increment();
    }

    private static void receive(
            Target open, AuthorizableRequestContext context, ClientTelemetryPayload payload, int pushIntervalMs)
            throws MalformedPushException {
        Uuid id = payload.clientInstanceId();
        long most = id.getMostSignificantBits();
        long least = id.getLeastSignificantBits();
        boolean terminating = payload.isTerminating();
        ByteBuffer data = payload.data();
        byte[] bytes = data == null || !data.hasRemaining() ? NO_BYTES : open.payloads.read(data);

        Pipeline pipeline = open.pipeline;
        ClientInstances instances = pipeline.instances();
        ClientInstance known = instances.live(most, least);
        Client client = RequestClient.of(context, known == null ? null : known.client());
        ClientInstance instance = instances.pushed(most, least, client, pushIntervalMs, terminating);

        TelemetryMetrics metrics = pipeline.metrics();
        boolean accepted = false;
        if (bytes == null) {
            metrics.dropped(PushDropReason.TOO_LARGE);
        } else if (bytes.length == 0) {
            metrics.counter(Instrument.PUSHES_EMPTY).increment();
        } else {
            metrics.counter(Instrument.PUSH_BYTES).add(bytes.length);
            accepted =
                    pipeline.intake().offer(new ReceivedPush(instance, client, bytes, terminating, System.nanoTime()));
        }
        if (terminating && !accepted) {
            pipeline.ended(instance);
        }
    }
}
