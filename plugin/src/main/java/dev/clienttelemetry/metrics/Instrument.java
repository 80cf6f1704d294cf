/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import dev.clienttelemetry.core.otlp.RejectionReason;
import org.jspecify.annotations.Nullable;

/**
 * Defines all of the plugin's own metrics. Their JMX names come from KIP-714 or follow its style, and their
 * OpenTelemetry names follow the semantic conventions. {@code src/site/markdown/metrics.md} lists them.
 *
 * <p>A metric that only some hosts can compute is absent until the host {@linkplain TelemetryMetrics#provide provides}
 * it.
 */
public enum Instrument {
    INSTANCES(
            "ClientMetricsInstanceCount",
            "client_telemetry.instances",
            InstrumentKind.UP_DOWN_COUNTER,
            InstrumentSource.PROVIDED,
            "{client}",
            "Client instances that the host manages, with or without a subscription"),
    ACTIVE_INSTANCES(
            "ClientMetricsActiveInstanceCount",
            "client_telemetry.active_instances",
            InstrumentKind.UP_DOWN_COUNTER,
            InstrumentSource.PROVIDED,
            "{client}",
            "Client instances that push metrics"),
    NEW_INSTANCES(
            "ClientMetricsNewInstanceCount",
            "client_telemetry.new_instance.requests",
            InstrumentKind.COUNTER,
            InstrumentSource.PROVIDED,
            "{request}",
            "GetTelemetrySubscriptions requests without a client instance id"),
    UNKNOWN_INSTANCES(
            "ClientMetricsUnknownInstanceCount",
            "client_telemetry.unknown_instance.requests",
            InstrumentKind.COUNTER,
            InstrumentSource.PROVIDED,
            "{request}",
            "Telemetry requests with an unknown client instance id"),
    UNKNOWN_SUBSCRIPTIONS(
            "ClientMetricsUnknownSubscriptionRequestCount",
            "client_telemetry.unknown_subscription.requests",
            InstrumentKind.COUNTER,
            InstrumentSource.PROVIDED,
            "{request}",
            "Pushes with an outdated or unknown subscription id"),
    THROTTLED(
            "ClientMetricsThrottleCount",
            "client_telemetry.throttled.requests",
            InstrumentKind.COUNTER,
            InstrumentSource.PROVIDED,
            "{request}",
            "Telemetry requests rejected because they arrived before the push interval had elapsed. Brokers also count"
                    + " GetTelemetrySubscriptions requests, while the gateway counts only pushes"),
    PLUGIN_EXPORTS(
            "ClientMetricsPluginExportCount",
            "client_telemetry.plugin.exports",
            InstrumentKind.COUNTER,
            InstrumentSource.PROVIDED,
            "{call}",
            "Calls of exportMetrics"),
    PLUGIN_EXPORT_TIME(
            "ClientMetricsPluginExportTimeMs",
            "client_telemetry.plugin.export.duration",
            InstrumentKind.DISTRIBUTION,
            InstrumentSource.PLUGIN,
            "s",
            "Time spent in exportMetrics"),
    PLUGIN_ERRORS(
            "ClientMetricsPluginErrorCount",
            "client_telemetry.plugin.errors",
            InstrumentKind.COUNTER,
            InstrumentSource.PLUGIN,
            "{error}",
            "Exceptions thrown by exportMetrics because a push was not valid OTLP",
            Instrument.ERROR_TYPE,
            RejectionReason.class),
    INSTANCES_ENDED(
            "ClientMetricsInstanceEndedCount",
            "client_telemetry.instance.ended",
            InstrumentKind.COUNTER,
            InstrumentSource.PLUGIN,
            "{client}",
            "Client instances that are no longer tracked",
            Instrument.REASON,
            InstanceEnd.class),

    PUSHES(
            "ClientMetricsPushCount",
            "client_telemetry.push.received",
            InstrumentKind.COUNTER,
            InstrumentSource.PLUGIN,
            "{push}",
            "Accepted pushes"),
    PUSH_BYTES(
            "ClientMetricsPushBytes",
            "client_telemetry.push.size",
            InstrumentKind.COUNTER,
            InstrumentSource.PLUGIN,
            "By",
            "Decompressed bytes of accepted pushes, excluding pushes that were dropped before being read"),
    PUSHES_DELIVERED(
            "ClientMetricsPushDeliveredCount",
            "client_telemetry.push.delivered",
            InstrumentKind.COUNTER,
            InstrumentSource.EXPORTER,
            "{push}",
            "Accepted pushes that were delivered to the backend, even if it rejected some of their data points"),
    PUSHES_DROPPED(
            "ClientMetricsPushDroppedCount",
            "client_telemetry.push.dropped",
            InstrumentKind.COUNTER,
            InstrumentSource.EXPORTER,
            "{push}",
            "Accepted pushes that did not reach the backend",
            Instrument.ERROR_TYPE,
            PushDropReason.class),
    PUSHES_EMPTY(
            "ClientMetricsPushEmptyCount",
            "client_telemetry.push.empty",
            InstrumentKind.COUNTER,
            InstrumentSource.PLUGIN,
            "{push}",
            "Accepted pushes without a data point to send"),
    PUSHES_SKIPPED(
            "ClientMetricsPushSkippedCount",
            "client_telemetry.push.skipped",
            InstrumentKind.COUNTER,
            InstrumentSource.EXPORTER,
            "{push}",
            "Accepted pushes that client.telemetry.instances.export does not select, or that exceed the churn limit"),
    SNAPSHOTS_DELIVERED(
            "ClientMetricsSnapshotDeliveredCount",
            "client_telemetry.snapshot.delivered",
            InstrumentKind.COUNTER,
            InstrumentSource.EXPORTER,
            "{snapshot}",
            "Snapshots of application metrics or the plugin's own metrics that the backend accepted"),
    SNAPSHOTS_DROPPED(
            "ClientMetricsSnapshotDroppedCount",
            "client_telemetry.snapshot.dropped",
            InstrumentKind.COUNTER,
            InstrumentSource.EXPORTER,
            "{snapshot}",
            "Snapshots of application metrics or the plugin's own metrics that did not reach the backend"),
    PUSHES_PENDING(
            "ClientMetricsPushPendingCount",
            "client_telemetry.push.pending",
            InstrumentKind.UP_DOWN_COUNTER,
            InstrumentSource.PROVIDED_BY_EXPORTER,
            "{push}",
            "Accepted pushes that are waiting to be converted or delivered"),
    POINTS_DROPPED(
            "ClientMetricsPointDroppedCount",
            "client_telemetry.data_point.dropped",
            InstrumentKind.COUNTER,
            InstrumentSource.PLUGIN,
            "{data_point}",
            "Data points that were dropped from accepted pushes",
            Instrument.REASON,
            PointDropReason.class),
    SEQUENCES_RESTARTED(
            "ClientMetricsSequenceRestartCount",
            "client_telemetry.sequence.restarted",
            InstrumentKind.COUNTER,
            InstrumentSource.PLUGIN,
            "{sequence}",
            "Cumulative series that restarted with a new start time",
            Instrument.REASON,
            SequenceRestart.class),
    FORGED_ATTRIBUTES(
            "ClientMetricsForgedAttributeCount",
            "client_telemetry.forged_attribute.dropped",
            InstrumentKind.COUNTER,
            InstrumentSource.PLUGIN,
            "{attribute}",
            "Client-supplied attributes that were dropped because their key is reserved for a label"),
    POINTS_PASSED_THROUGH(
            "ClientMetricsPointPassedThroughCount",
            "client_telemetry.data_point.passed_through",
            InstrumentKind.COUNTER,
            InstrumentSource.PLUGIN,
            "{data_point}",
            "Histogram and summary data points that were passed through unchanged"),
    SERIES(
            "ClientMetricsSeriesCount",
            "client_telemetry.series",
            InstrumentKind.UP_DOWN_COUNTER,
            InstrumentSource.PROVIDED,
            "{series}",
            "Series with cumulative state"),
    APPLICATIONS(
            "ClientMetricsApplicationCount",
            "client_telemetry.applications",
            InstrumentKind.UP_DOWN_COUNTER,
            InstrumentSource.PROVIDED,
            "{application}",
            "Applications that have series"),
    APPLICATION_SERIES(
            "ClientMetricsApplicationSeriesCount",
            "client_telemetry.application.series",
            InstrumentKind.UP_DOWN_COUNTER,
            InstrumentSource.PROVIDED,
            "{series}",
            "Series of all applications"),
    APPLICATION_POINTS_DROPPED(
            "ClientMetricsApplicationPointDroppedCount",
            "client_telemetry.application.data_point.dropped",
            InstrumentKind.COUNTER,
            InstrumentSource.PLUGIN,
            "{data_point}",
            "Data points of accepted pushes that were left out of application metrics",
            Instrument.REASON,
            ApplicationDropReason.class),
    STATE_BYTES(
            "ClientMetricsStateBytes",
            "client_telemetry.state.usage",
            InstrumentKind.UP_DOWN_COUNTER,
            InstrumentSource.PROVIDED,
            "By",
            "Memory used by the state of client instances and applications"),
    STATE_LIMIT(
            "ClientMetricsStateLimitBytes",
            "client_telemetry.state.limit",
            InstrumentKind.UP_DOWN_COUNTER,
            InstrumentSource.PROVIDED,
            "By",
            "The memory limit for the state of client instances and applications"),
    STATE_DROPPED(
            "ClientMetricsStateDroppedCount",
            "client_telemetry.state.dropped",
            InstrumentKind.COUNTER,
            InstrumentSource.PLUGIN,
            "{state}",
            "State that was rejected or evicted because the memory limit was reached",
            Instrument.REASON,
            StateDropReason.class),
    BUFFER_BYTES(
            "ClientMetricsBufferBytes",
            "client_telemetry.buffer.usage",
            InstrumentKind.UP_DOWN_COUNTER,
            InstrumentSource.PROVIDED,
            "By",
            "Memory used by pending pushes in all stages"),
    BUFFER_LIMIT(
            "ClientMetricsBufferLimitBytes",
            "client_telemetry.buffer.limit",
            InstrumentKind.UP_DOWN_COUNTER,
            InstrumentSource.PROVIDED,
            "By",
            "The memory limit for pending pushes"),
    OLDEST_PUSH_AGE(
            "ClientMetricsOldestPushAgeMs",
            "client_telemetry.oldest_push.age",
            InstrumentKind.GAUGE,
            InstrumentSource.PROVIDED_BY_EXPORTER,
            "s",
            "Age of the oldest undelivered push, or 0 if there is none"),
    BACKEND_REACHABLE(
            "ClientMetricsBackendReachable",
            "client_telemetry.backend.reachable",
            InstrumentKind.GAUGE,
            InstrumentSource.PROVIDED_BY_EXPORTER,
            "1",
            "0 if requests are failing and the backend has processed none for a minute, otherwise 1"),

    REQUESTS(
            "ClientMetricsRequestCount",
            "client_telemetry.request.sent",
            InstrumentKind.COUNTER,
            InstrumentSource.EXPORTER,
            "{request}",
            "OTLP requests sent, including retries"),
    REQUEST_BYTES(
            "ClientMetricsRequestBytes",
            "client_telemetry.request.size",
            InstrumentKind.COUNTER,
            InstrumentSource.EXPORTER,
            "By",
            "Bytes of OTLP request bodies before compression, including retries"),
    REQUEST_ERRORS(
            "ClientMetricsRequestErrorCount",
            null,
            InstrumentKind.COUNTER,
            InstrumentSource.EXPORTER,
            "{request}",
            "OTLP requests that failed",
            Instrument.ERROR_TYPE),
    REQUEST_TIME(
            "ClientMetricsRequestTimeMs",
            "client_telemetry.request.duration",
            InstrumentKind.DISTRIBUTION,
            InstrumentSource.EXPORTER,
            "s",
            "Duration of OTLP requests, from sending until the response or a failure",
            Instrument.ERROR_TYPE),
    DELIVERY_TIME(
            "ClientMetricsDeliveryTimeMs",
            "otel.sdk.exporter.operation.duration",
            InstrumentKind.DISTRIBUTION,
            InstrumentSource.EXPORTER,
            "s",
            "Duration of exporting a batch, from the start of its first request until it is delivered or dropped",
            Instrument.ERROR_TYPE),
    POINTS_SENT(
            "ClientMetricsPointSentCount",
            "otel.sdk.exporter.metric_data_point.exported",
            InstrumentKind.COUNTER,
            InstrumentSource.EXPORTER,
            "{data_point}",
            Instrument.EXPORTED),
    POINTS_REJECTED(
            "ClientMetricsPointRejectedCount",
            "otel.sdk.exporter.metric_data_point.exported",
            InstrumentKind.COUNTER,
            InstrumentSource.EXPORTER,
            "{data_point}",
            Instrument.EXPORTED),
    POINTS_FAILED(
            "ClientMetricsPointFailedCount",
            "otel.sdk.exporter.metric_data_point.exported",
            InstrumentKind.COUNTER,
            InstrumentSource.EXPORTER,
            "{data_point}",
            Instrument.EXPORTED,
            Instrument.ERROR_TYPE),
    POINTS_IN_FLIGHT(
            "ClientMetricsPointInFlightCount",
            "otel.sdk.exporter.metric_data_point.inflight",
            InstrumentKind.UP_DOWN_COUNTER,
            InstrumentSource.PROVIDED_BY_EXPORTER,
            "{data_point}",
            "Data points whose export is in progress, including those waiting for a retry"),

    SUBSCRIPTIONS_SUPPLIED(
            "ClientMetricsSubscriptionSuppliedCount",
            "client_telemetry.subscription.supplied",
            InstrumentKind.GAUGE,
            InstrumentSource.PROVIDED,
            "{subscription}",
            "Subscriptions in the source when it was last read"),
    SUBSCRIPTIONS_APPLIED(
            "ClientMetricsSubscriptionAppliedCount",
            "client_telemetry.subscription.applied",
            InstrumentKind.COUNTER,
            InstrumentSource.PROVIDED,
            "{subscription}",
            "Subscriptions that this broker created, changed or deleted in the cluster"),
    SUBSCRIPTIONS_DRIFTED(
            "ClientMetricsSubscriptionDriftedCount",
            "client_telemetry.subscription.drifted",
            InstrumentKind.GAUGE,
            InstrumentSource.PROVIDED,
            "{subscription}",
            "Subscriptions of the cluster that differed from this broker's source after the last comparison"),
    SUBSCRIPTIONS_LAST_SUCCESS(
            "ClientMetricsSubscriptionLastSuccessTimeMs",
            "client_telemetry.subscription.last_success.time",
            InstrumentKind.GAUGE,
            InstrumentSource.PROVIDED,
            "s",
            "When the cluster's subscriptions last matched the source, as a Unix timestamp"),
    SUBSCRIPTIONS_LAST_ERROR(
            "ClientMetricsSubscriptionLastErrorTimeMs",
            "client_telemetry.subscription.last_error.time",
            InstrumentKind.GAUGE,
            InstrumentSource.PROVIDED,
            "s",
            "When reading the source, or comparing or updating the cluster's subscriptions, last failed, as a Unix"
                    + " timestamp");

    /** The reading of an instrument that currently has no value. Such a reading is not published. */
    public static final long NOT_KNOWN = Long.MIN_VALUE;

    /** The {@code error.type} of data points that a backend rejects in a request that it accepts. */
    public static final String REJECTED = "rejected";

    /** The {@code error.type} of a request that was cancelled before its response arrived. */
    public static final String CANCELLED = "cancelled";

    private static final String EXPORTED =
            "Data points whose export has ended: accepted by the backend, or rejected or dropped with an error";

    /** The attribute with the exporter's name, if the instrument {@linkplain #isOfExporter belongs to exporters}. */
    public static final String EXPORTER_ATTRIBUTE = "client_telemetry.exporter";

    /** The attribute with the cause of a failure. */
    public static final String ERROR_TYPE = "error.type";

    /** The attribute with the reason for something that is not a failure. */
    static final String REASON = "client_telemetry.reason";

    private final String jmxName;
    private final @Nullable String otelName;
    private final InstrumentKind kind;
    private final InstrumentSource source;
    private final String unit;
    private final String description;
    private final @Nullable String tag;
    private final @Nullable Class<? extends Enum<?>> reasons;

    Instrument(
            String jmxName,
            @Nullable String otelName,
            InstrumentKind kind,
            InstrumentSource source,
            String unit,
            String description) {
        this(jmxName, otelName, kind, source, unit, description, null);
    }

    Instrument(
            String jmxName,
            @Nullable String otelName,
            InstrumentKind kind,
            InstrumentSource source,
            String unit,
            String description,
            @Nullable String tag) {
        this(jmxName, otelName, kind, source, unit, description, tag, null);
    }

    Instrument(
            String jmxName,
            @Nullable String otelName,
            InstrumentKind kind,
            InstrumentSource source,
            String unit,
            String description,
            @Nullable String tag,
            @Nullable Class<? extends Enum<?>> reasons) {
        this.jmxName = jmxName;
        this.otelName = otelName;
        this.kind = kind;
        this.source = source;
        this.reasons = reasons;
        this.unit = unit;
        this.description = description;
        this.tag = tag;
    }

    String jmxName() {
        return jmxName;
    }

    /** Returns the OpenTelemetry name, or null if another instrument already exports the same value there. */
    public @Nullable String otelName() {
        return otelName;
    }

    public InstrumentKind kind() {
        return kind;
    }

    public InstrumentSource source() {
        return source;
    }

    /** Returns whether each exporter has its own series, distinguished by {@link #EXPORTER_ATTRIBUTE}. */
    public boolean isOfExporter() {
        return source == InstrumentSource.EXPORTER || source == InstrumentSource.PROVIDED_BY_EXPORTER;
    }

    /** Returns the enum whose constants are the values of the tag, or null if they are not a closed set. */
    @Nullable
    Class<? extends Enum<?>> reasons() {
        return reasons;
    }

    /** Returns the unit in UCUM; readings in {@code s} are taken in nanoseconds. */
    public String unit() {
        return unit;
    }

    /** Returns whether the values are durations, which are kept in nanoseconds. */
    public boolean isDuration() {
        return unit.equals("s");
    }

    public String description() {
        return description;
    }

    /** Returns the attribute that splits the values, called {@code reason} in JMX; null if there is none. */
    public @Nullable String tag() {
        return tag;
    }
}
