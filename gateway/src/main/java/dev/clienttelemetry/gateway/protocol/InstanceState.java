/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.subscription.CompiledSubscription;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import org.apache.kafka.common.protocol.Errors;

/**
 * Holds the compiled subscription of one client instance, and the times that throttling needs. When the subscriptions
 * change, an instance gets a new state, as in Apache Kafka, so that the client may fetch its new subscription at once.
 */
final class InstanceState {
    private static final long MIN_LIFE_MS = 60_000;

    private final Client client;
    private final SubscriptionSet compiledFrom;
    private final CompiledSubscription subscription;
    private final long lifeMs;

    // Guarded by InstanceStates' lock.
    private long expiresAtMs;

    // The flags are needed because the clock may have any value, including 0.
    @GuardedBy("this")
    private boolean subscribed;

    @GuardedBy("this")
    private long subscribedAtMs;

    @GuardedBy("this")
    private boolean pushed;

    @GuardedBy("this")
    private long pushedAtMs;

    @GuardedBy("this")
    private boolean terminated;

    @GuardedBy("this")
    private Errors lastError = Errors.NONE;

    InstanceState(Client client, SubscriptionSet compiledFrom, CompiledSubscription subscription, boolean terminated) {
        this.client = client;
        this.compiledFrom = compiledFrom;
        this.subscription = subscription;
        this.lifeMs = Math.max(MIN_LIFE_MS, 3L * subscription.intervalMs());
        this.terminated = terminated;
    }

    Client client() {
        return client;
    }

    boolean compiledFrom(SubscriptionSet set) {
        return compiledFrom == set;
    }

    CompiledSubscription subscription() {
        return subscription;
    }

    void seen(long nowMs) {
        expiresAtMs = nowMs + lifeMs;
    }

    boolean expired(long nowMs) {
        return nowMs - expiresAtMs >= 0;
    }

    synchronized boolean terminated() {
        return terminated;
    }

    synchronized void terminate() {
        terminated = true;
    }

    synchronized void lastError(Errors error) {
        lastError = error;
    }

    /**
     * Returns whether a GetTelemetrySubscriptions request is allowed. It is allowed one push interval after the last
     * request, or immediately if the last response reported an unknown subscription or an unsupported compression type.
     */
    synchronized boolean admitsSubscribing(long nowMs) {
        if ((!subscribed || elapsed(subscribedAtMs, nowMs)) && (!pushed || elapsed(pushedAtMs, nowMs))) {
            subscribed = true;
            subscribedAtMs = nowMs;
            return true;
        }
        return lastError == Errors.UNKNOWN_SUBSCRIPTION_ID || lastError == Errors.UNSUPPORTED_COMPRESSION_TYPE;
    }

    /**
     * Returns whether a push is allowed. It is allowed one push interval after the last push. The first push after a
     * GetTelemetrySubscriptions request is allowed immediately, because clients send it after 0.5 to 1.5 intervals.
     */
    synchronized boolean admitsPush(long nowMs) {
        boolean firstAfterSubscribing = subscribed && (!pushed || subscribedAtMs - pushedAtMs > 0);
        if (firstAfterSubscribing || !pushed || elapsed(pushedAtMs, nowMs)) {
            pushed = true;
            pushedAtMs = nowMs;
            return true;
        }
        return false;
    }

    private boolean elapsed(long sinceMs, long nowMs) {
        return nowMs - sinceMs >= subscription.intervalMs();
    }
}
