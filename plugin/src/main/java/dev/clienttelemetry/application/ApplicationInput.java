/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.otlp.AttributeReader;
import dev.clienttelemetry.core.otlp.MetricKind;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.core.otlp.PushedMetric;
import dev.clienttelemetry.core.otlp.PushedPoint;
import dev.clienttelemetry.core.otlp.Utf8;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.ApplicationDropReason;
import dev.clienttelemetry.metrics.ReasonCounter;
import io.opentelemetry.api.common.AttributeKey;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Adds pushes to the metrics of their applications. Not thread-safe; each worker has its own instance.
 *
 * <p>Baseline points, which carry a client's lifetime total, are left out. Gaps between pushes and the client's
 * timestamps do not affect application metrics.
 */
public final class ApplicationInput {
    private static final List<AttributeKey<String>> SOFTWARE = List.of(
            AttributeKey.stringKey(Label.CLIENT_SOFTWARE_NAME.key()),
            AttributeKey.stringKey(Label.CLIENT_SOFTWARE_VERSION.key()));

    /** The maximum combined length of a metric name and the values of its kept attributes. */
    private static final int MAX_IDENTITY_LENGTH = 1024;
    /** The largest accepted value. Clients count in 64-bit integers, and sums of values in that range stay finite. */
    private static final double MAX_VALUE = 0x1p63;

    private final ApplicationMetrics applications;
    private final MetricSelection selection;
    private final List<AttributeKey<String>> keys;
    private final byte[][] pushedKeys;
    /** The same keys spelled with dots, because librdkafka pushes {@code node.id} instead of {@code node_id}. */
    private final byte[][] dottedKeys;

    private final String[] noValues;
    private final ReasonCounter<ApplicationDropReason> dropped;

    /** Creates an input for the applications. */
    public ApplicationInput(ApplicationMetrics applications) {
        List<String> attributes = applications.settings().attributes();
        this.applications = applications;
        this.selection = new MetricSelection(applications.settings());
        this.keys = attributes.stream().map(AttributeKey::stringKey).toList();
        this.pushedKeys = Utf8.encode(attributes);
        this.dottedKeys = Utf8.encode(
                attributes.stream().map(key -> key.replace('_', '.')).toList());
        this.noValues = Collections.nCopies(attributes.size(), "").toArray(String[]::new);
        this.dropped = applications.metrics().applicationPointsDropped();
    }

    /**
     * Adds a push to its application. Does nothing if application metrics are disabled.
     *
     * @param instance the instance that pushed
     * @param client the client as the host knew it when it pushed
     * @param push the push before its deltas are converted; it is not changed
     */
    public void add(ClientInstance instance, Client client, Push push) {
        if (!applications.settings().isEnabled() || push.metrics().isEmpty()) {
            return;
        }
        Membership membership = instance.state(Membership.class);
        if (membership == null) {
            // If the state budget has no room for the membership, the points are still aggregated, but the instance is
            // not counted.
            membership = new Membership();
            instance.keep(membership, Membership.BYTES);
        }
        while (true) {
            Application application = applications.applicationOf(instance, client);
            if (application == null) {
                dropAll(push, ApplicationDropReason.STATE_FULL);
                return;
            }
            if (new Addition(application, instance, client).run(push, membership)) {
                return;
            }
        }
    }

    private void dropAll(Push push, ApplicationDropReason reason) {
        for (PushedMetric metric : push.metrics()) {
            if (!selection.select(metric).aggregates().isEmpty()) {
                for (PushedPoint point = metric.firstPoint(); point != null; point = point.next()) {
                    dropped.add(reason, point.isCoarse() ? 0 : 1);
                }
            }
        }
    }

    /**
     * Returns the values of the kept attributes, or the inherited array itself if {@code attributes} has none of them.
     */
    private String[] keptValues(AttributeReader attributes, String[] inherited) {
        String[] values = inherited;
        while (attributes.next()) {
            for (int i = 0; i < pushedKeys.length; i++) {
                if (attributes.key().is(pushedKeys[i]) || attributes.key().is(dottedKeys[i])) {
                    values = values.clone();
                    String value = attributes.valueText();
                    // Use the shared empty string, because the budget does not account for empty values.
                    values[i] = value.isEmpty() ? "" : value;
                }
            }
        }
        return values;
    }

    private static @Nullable ApplicationDropReason reasonToDrop(
            PushedMetric metric, PushedPoint point, String[] values) {
        boolean gauge = metric.kind() == MetricKind.GAUGE;
        if (!gauge && (metric.kind() != MetricKind.SUM || !metric.isMonotonic())) {
            return ApplicationDropReason.OTHER_KIND;
        }
        if (!gauge && !metric.isDelta()) {
            return ApplicationDropReason.NOT_DELTA;
        }
        if (point.isBaseline()) {
            return ApplicationDropReason.BASELINE;
        }
        if (!point.isFinite()) {
            return gauge ? ApplicationDropReason.NAN_GAUGE : ApplicationDropReason.NON_FINITE;
        }
        if (!gauge && point.doubleValue() < 0) {
            return ApplicationDropReason.NEGATIVE_DELTA;
        }
        if (Math.abs(point.doubleValue()) > MAX_VALUE) {
            return ApplicationDropReason.OUT_OF_RANGE;
        }
        int length = metric.name().length();
        for (String value : values) {
            length += value.length();
        }
        return length > MAX_IDENTITY_LENGTH ? ApplicationDropReason.TOO_LONG : null;
    }

    /** Adds one push to one application. */
    private final class Addition {
        private final Application application;
        private final ClientInstance instance;
        private final Client client;
        private final long nowNanos = applications.nowNanos();
        /** Why a series was rejected. Once it is set, this push does not contend for the budget's lock again. */
        private @Nullable ApplicationDropReason rejection;

        Addition(Application application, ClientInstance instance, Client client) {
            this.application = application;
            this.instance = instance;
            this.client = client;
        }

        /** Returns false without adding anything if the application has been closed in the meantime. */
        boolean run(Push push, Membership membership) {
            SeriesKey software = new SeriesKey(
                    ApplicationMetric.INSTANCES,
                    SOFTWARE,
                    applications.visible(Label.CLIENT_SOFTWARE_NAME, instance, client),
                    applications.visible(Label.CLIENT_SOFTWARE_VERSION, instance, client));
            synchronized (application) {
                if (!application.isOpen()) {
                    return false;
                }
                membership.cell = add(software, 0);
                addMetrics(push);
                return true;
            }
        }

        @GuardedBy("application")
        private void addMetrics(Push push) {
            int resource = -1;
            String[] resourceValues = noValues;
            for (PushedMetric pushed : push.metrics()) {
                ApplicationMetric metric = selection.select(pushed);
                if (metric.aggregates().isEmpty()) {
                    continue;
                }
                if (pushed.resourceIndex() != resource) {
                    resource = pushed.resourceIndex();
                    resourceValues = keptValues(pushed.resource().attributes(), noValues);
                }
                for (PushedPoint point = pushed.firstPoint(); point != null; point = point.next()) {
                    if (point.isCoarse()) {
                        continue;
                    }
                    String[] values = keptValues(point.attributes(), resourceValues);
                    ApplicationDropReason reason = reasonToDrop(pushed, point, values);
                    if (reason != null) {
                        dropped.increment(reason);
                    } else if (add(new SeriesKey(metric, keys, values), point.doubleValue()) == null) {
                        dropped.increment(Objects.requireNonNull(rejection));
                    }
                }
            }
        }

        /** Adds a value and returns the cell of its series, or null if the series is new and was rejected. */
        @GuardedBy("application")
        private ApplicationSeries.@Nullable Cell add(SeriesKey key, double value) {
            ApplicationSeries series = application.find(key);
            if (series == null && rejection == null) {
                rejection = application.create(key, instance.owner(), applications.nowEpochNanos());
                series = application.find(key);
            }
            if (series == null) {
                return null;
            }
            series.add(value, instance, nowNanos);
            return series.cell;
        }
    }
}
