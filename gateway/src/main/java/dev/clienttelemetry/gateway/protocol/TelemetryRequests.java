/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import dev.clienttelemetry.convert.Codec;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.client.HarmfulVersions;
import dev.clienttelemetry.core.client.HarmfulVersions.Trigger;
import dev.clienttelemetry.core.client.Software;
import dev.clienttelemetry.core.subscription.CompiledSubscription;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Handles GetTelemetrySubscriptions and PushTelemetry as a broker does, with the checks of Apache Kafka's
 * ClientMetricsManager in the same order. {@code src/site/markdown/gateway.md} lists the differences.
 *
 * <p>Thread-safe. The exporter runs on the calling thread, so a call may block.
 */
public final class TelemetryRequests {
    /** zstd, lz4, gzip and snappy, in Apache Kafka's order. Type 0, no compression, is always accepted. */
    private static final List<Byte> OFFERED_COMPRESSION_TYPES = List.of((byte) 4, (byte) 3, (byte) 1, (byte) 2);
    /** The only codec that needs no native library in Java. */
    private static final List<Byte> ONLY_GZIP = List.of((byte) 1);

    private final InstanceStates instances;
    private final Consumer<PushedMetrics> exporter;
    private final int maxBytes;
    private final boolean zstdWorks;
    private final LongSupplier clockMs;
    private final TelemetryRequestMetrics metrics;

    /**
     * Creates a handler that knows no client instances yet.
     *
     * @param subscriptions returns the current set; a new object makes every instance fetch its subscription again
     * @param exporter receives the valid pushes, in order for each instance. If it throws, the client gets
     *     INVALID_RECORD
     * @param maxBytes {@code telemetry.max.bytes}: the maximum size of a push, both compressed and decompressed
     * @param maxInstances the maximum number of client instances to track
     * @param zstdWorks whether this process can load zstd; otherwise it offers only gzip
     * @param clockMs a monotonic clock in milliseconds
     * @param metrics counts the requests
     */
    public TelemetryRequests(
            Supplier<SubscriptionSet> subscriptions,
            Consumer<PushedMetrics> exporter,
            int maxBytes,
            int maxInstances,
            boolean zstdWorks,
            LongSupplier clockMs,
            TelemetryRequestMetrics metrics) {
        this.instances = new InstanceStates(maxInstances, subscriptions);
        this.exporter = exporter;
        this.maxBytes = maxBytes;
        this.zstdWorks = zstdWorks;
        this.clockMs = clockMs;
        this.metrics = metrics;
    }

    /**
     * Handles a GetTelemetrySubscriptions v0 request.
     *
     * @param request the request
     * @param headerId the client instance id in its header, zero if there is none
     * @param client the client that sent it
     */
    public GetTelemetrySubscriptionsResponseData subscribe(
            GetTelemetrySubscriptionsRequestData request, Uuid headerId, Client client) {
        if (contradict(headerId, request.clientInstanceId())) {
            return rejected(Errors.INVALID_REQUEST);
        }
        long nowMs = clockMs.getAsLong();
        Uuid id = request.clientInstanceId();
        if (Uuid.ZERO_UUID.equals(id)) {
            metrics.newInstances().increment();
            id = instances.newId(nowMs);
        } else if (!instances.known(id, nowMs)) {
            metrics.unknownInstances().increment();
        }
        InstanceState instance = instances.seen(id, client, nowMs);
        if (instance.terminated()) {
            return rejected(Errors.INVALID_REQUEST);
        }
        if (!instance.admitsSubscribing(nowMs)) {
            return rejected(Errors.THROTTLING_QUOTA_EXCEEDED);
        }
        instance.lastError(Errors.NONE);
        CompiledSubscription subscription = instance.subscription();
        return new GetTelemetrySubscriptionsResponseData()
                // The KIPs return a zero id to a client that already has one, but released clients, which send no
                // header id, reject that.
                .setClientInstanceId(Uuid.ZERO_UUID.equals(headerId) ? id : Uuid.ZERO_UUID)
                .setSubscriptionId(subscription.subscriptionId(id))
                .setRequestedMetrics(RequestedMetrics.of(subscription.metrics(), client))
                .setAcceptedCompressionTypes(
                        !zstdWorks || failsWithoutZstd(client) ? ONLY_GZIP : OFFERED_COMPRESSION_TYPES)
                .setPushIntervalMs(subscription.intervalMs())
                .setTelemetryMaxBytes(maxBytes)
                .setDeltaTemporality(true);
    }

    private static boolean failsWithoutZstd(Client client) {
        Software java = new Software(Software.JAVA, Objects.requireNonNullElse(client.softwareVersion(), ""));
        return Software.JAVA.equals(client.softwareName())
                && !HarmfulVersions.causedBy(Trigger.ZSTD, java).isEmpty();
    }

    /**
     * Handles a PushTelemetry v0 request, and passes a valid payload to the exporter before responding.
     *
     * @param request the request
     * @param headerId the client instance id in its header, zero if there is none
     * @param client the client that sent it
     */
    public PushTelemetryResponseData push(PushTelemetryRequestData request, Uuid headerId, Client client) {
        Uuid id = request.clientInstanceId();
        if (id == null || Uuid.RESERVED.contains(id) || contradict(headerId, id)) {
            return answer(Errors.INVALID_REQUEST);
        }
        long nowMs = clockMs.getAsLong();
        if (!instances.known(id, nowMs)) {
            metrics.unknownInstances().increment();
        }
        InstanceState instance = instances.seen(id, client, nowMs);
        Errors error = check(request, instance, nowMs);
        if (request.terminating()) {
            // Terminate even if the push is invalid, because the client will not send another one.
            instance.terminate();
        }
        if (error == Errors.NONE) {
            error = export(request, client, instance.subscription().intervalMs());
        }
        instance.lastError(error);
        return answer(error);
    }

    /** Returns whether a request has a client instance id in its header and a different one in its body (KIP-1313). */
    private static boolean contradict(Uuid headerId, Uuid id) {
        return !Uuid.ZERO_UUID.equals(headerId) && !headerId.equals(id);
    }

    private Errors check(PushTelemetryRequestData request, InstanceState instance, long nowMs) {
        if (instance.terminated()) {
            return Errors.INVALID_REQUEST;
        }
        if (!instance.admitsPush(nowMs) && !request.terminating()) {
            metrics.throttledPushes().increment();
            return Errors.THROTTLING_QUOTA_EXCEEDED;
        }
        if (request.subscriptionId() != instance.subscription().subscriptionId(request.clientInstanceId())) {
            metrics.unknownSubscriptions().increment();
            return Errors.UNKNOWN_SUBSCRIPTION_ID;
        }
        if (request.compressionType() != 0 && Codec.of(request.compressionType()) == null) {
            metrics.unsupportedCompressions().increment();
            return Errors.UNSUPPORTED_COMPRESSION_TYPE;
        }
        if (request.metrics() != null && request.metrics().remaining() > maxBytes) {
            metrics.tooLarge().increment();
            return Errors.TELEMETRY_TOO_LARGE;
        }
        return Errors.NONE;
    }

    private Errors export(PushTelemetryRequestData request, Client client, int intervalMs) {
        ByteBuffer payload = request.metrics();
        if (payload == null || !payload.hasRemaining()) {
            return Errors.NONE;
        }
        byte[] pushed = new byte[payload.remaining()];
        payload.duplicate().get(pushed);
        byte[] bytes;
        try {
            Codec codec = Codec.of(request.compressionType());
            bytes = codec == null ? pushed : codec.decompress(pushed, maxBytes);
        } catch (IOException | LinkageError e) {
            metrics.undecompressable().increment();
            return Errors.INVALID_RECORD;
        }
        if (bytes == null) {
            metrics.tooLarge().increment();
            return Errors.TELEMETRY_TOO_LARGE;
        }
        try {
            exporter.accept(
                    new PushedMetrics(request.clientInstanceId(), client, request.terminating(), intervalMs, bytes));
            return Errors.NONE;
        } catch (RuntimeException e) {
            return Errors.INVALID_RECORD;
        }
    }

    /** Removes expired client instances. How often this is called affects only memory use. */
    public void expireInstances() {
        instances.expire(clockMs.getAsLong());
    }

    /** Returns the number of live client instances: KIP-714's ClientMetricsInstanceCount. */
    public int instanceCount() {
        return instances.count(clockMs.getAsLong());
    }

    /** Returns how many live instances have a non-empty subscription: KIP-714's ClientMetricsActiveInstanceCount. */
    public int activeInstanceCount() {
        return instances.activeCount(clockMs.getAsLong());
    }

    private static GetTelemetrySubscriptionsResponseData rejected(Errors error) {
        return new GetTelemetrySubscriptionsResponseData().setErrorCode(error.code());
    }

    private static PushTelemetryResponseData answer(Errors error) {
        return new PushTelemetryResponseData().setErrorCode(error.code());
    }
}
