/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.subscription;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.connection.ClientCreationException;
import dev.clienttelemetry.connection.ClientSettings;
import dev.clienttelemetry.connection.ConfigText;
import dev.clienttelemetry.connection.KafkaClients;
import dev.clienttelemetry.connection.PluginClient;
import dev.clienttelemetry.core.connection.ConnectionFailure;
import dev.clienttelemetry.core.connection.ListenerProbe;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.Secrets;
import dev.clienttelemetry.core.message.StateLog;
import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.core.subscription.AdminClusterSubscriptions;
import dev.clienttelemetry.core.subscription.ClusterException;
import dev.clienttelemetry.core.subscription.ClusterSubscriptions;
import dev.clienttelemetry.core.subscription.InvalidSourceException;
import dev.clienttelemetry.core.subscription.RejectedChanges;
import dev.clienttelemetry.core.subscription.SubscriptionChange;
import dev.clienttelemetry.core.subscription.SubscriptionReview;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import dev.clienttelemetry.core.subscription.SubscriptionWarning;
import dev.clienttelemetry.metrics.Counter;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the values of the plugin's own metrics about subscriptions. Thread-safe. */
final class SynchronizerMetrics {
    private static final List<Instrument> INSTRUMENTS = List.of(
            Instrument.SUBSCRIPTIONS_SUPPLIED,
            Instrument.SUBSCRIPTIONS_APPLIED,
            Instrument.SUBSCRIPTIONS_DRIFTED,
            Instrument.SUBSCRIPTIONS_LAST_SUCCESS,
            Instrument.SUBSCRIPTIONS_LAST_ERROR);

    private final LongSupplier epochMillis;
    private final Counter applied = new Counter();
    private volatile long suppliedCount = Instrument.NOT_KNOWN;
    private volatile long driftedCount = Instrument.NOT_KNOWN;
    private volatile long lastSuccessNanos = Instrument.NOT_KNOWN;
    private volatile long lastErrorNanos = Instrument.NOT_KNOWN;

    SynchronizerMetrics(LongSupplier epochMillis) {
        this.epochMillis = epochMillis;
    }

    void publishIn(TelemetryMetrics metrics) {
        metrics.provide(Instrument.SUBSCRIPTIONS_SUPPLIED, () -> suppliedCount);
        metrics.provide(Instrument.SUBSCRIPTIONS_APPLIED, applied::total);
        metrics.provide(Instrument.SUBSCRIPTIONS_DRIFTED, () -> driftedCount);
        metrics.provide(Instrument.SUBSCRIPTIONS_LAST_SUCCESS, () -> lastSuccessNanos);
        metrics.provide(Instrument.SUBSCRIPTIONS_LAST_ERROR, () -> lastErrorNanos);
    }

    void withdrawFrom(TelemetryMetrics metrics) {
        INSTRUMENTS.forEach(metrics::withdraw);
    }

    void setSupplied(long count) {
        suppliedCount = count;
    }

    /** Sets how many subscriptions differ between the source and the cluster, or {@link Instrument#NOT_KNOWN}. */
    void setDrifted(long count) {
        driftedCount = count;
    }

    void recordAppliedChange() {
        applied.increment();
    }

    void recordSuccess() {
        lastSuccessNanos = epochNanos();
    }

    void recordError() {
        lastErrorNanos = epochNanos();
    }

    private long epochNanos() {
        return TimeUnit.MILLISECONDS.toNanos(epochMillis.getAsLong());
    }
}
