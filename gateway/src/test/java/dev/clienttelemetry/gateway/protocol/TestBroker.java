/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.protocol;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.subscription.CompiledSubscription;
import dev.clienttelemetry.core.subscription.Subscription;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;

/** The gateway's request handling, with subscriptions, a clock and an exporter that the test controls. */
final class TestBroker {
    static final Client CLIENT = Client.of("client-1", "apache-kafka-java", "4.4.0");
    static final int MAX_BYTES = 1000;

    final TelemetryRequestMetrics metrics = new TelemetryRequestMetrics();
    final List<PushedMetrics> exported = new ArrayList<>();
    final TelemetryRequests requests;
    // The start is far from zero, because a monotonic clock may start at any positive or negative value.
    private final AtomicLong nowMs = new AtomicLong(-5_000_000);
    private SubscriptionSet set = new SubscriptionSet(List.of(subscription("all", "*", 10_000)));
    private Consumer<PushedMetrics> exporter = exported::add;

    TestBroker() {
        this(100);
    }

    TestBroker(int maxInstances) {
        requests = new TelemetryRequests(
                () -> set, push -> exporter.accept(push), MAX_BYTES, maxInstances, true, nowMs::get, metrics);
    }

    static Subscription subscription(String name, String metrics, int intervalMs) {
        return Subscription.fromConfig(name, Map.of("metrics", metrics, "interval.ms", Integer.toString(intervalMs)));
    }

    static Subscription subscription(String name, String metrics, int intervalMs, String match) {
        return Subscription.fromConfig(
                name, Map.of("metrics", metrics, "interval.ms", Integer.toString(intervalMs), "match", match));
    }

    void subscribe(Subscription... subscriptions) {
        set = new SubscriptionSet(List.of(subscriptions));
    }

    void exportTo(Consumer<PushedMetrics> other) {
        exporter = other;
    }

    void pass(long ms) {
        nowMs.addAndGet(ms);
    }

    private CompiledSubscription compiled(Uuid id) {
        return set.compile(id, CLIENT);
    }

    int intervalMs() {
        return compiled(Uuid.ONE_UUID).intervalMs();
    }

    int subscriptionId(Uuid id) {
        return compiled(id).subscriptionId(id);
    }
}
