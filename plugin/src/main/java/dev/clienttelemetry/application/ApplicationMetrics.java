/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.convert.ConversionSettings;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.Labels;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.resources.Resource;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The applications and their metrics, with one OpenTelemetry resource for each application. Thread-safe.
 *
 * <p>Workers {@linkplain ApplicationInput add} pushes. What is sent and served are the values at the end of the last interval,
 * which {@link #advance} ends. An application whose last instance ended is sent until all of its values were sent once, and
 * served for five more minutes.
 */
public final class ApplicationMetrics {
    /** The value of all labels of the application in which instances count for which there is no room. */
    static final String OTHER = "other";

    private static final Logger LOG = LoggerFactory.getLogger(ApplicationMetrics.class);
    private static final String SCOPE = "dev.clienttelemetry.application";
    private static final long SERVED_AFTER_END_NANOS = TimeUnit.MINUTES.toNanos(5);
    /** A gauge is served so long after its last sample: a client's longest push interval. */
    private static final long SERVED_GAUGE_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final long MS_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int SHARED_NAMES_MAX = 4096;
    /** At most four points each. */
    private static final int ROWS_AT_ONCE = 250;

    private final ApplicationSettings settings;
    private final ConversionSettings host;
    private final TelemetryMetrics metrics;
    private final LongSupplier nanoClock;
    private final LongSupplier epochNanos;
    private final boolean delta;
    private final InstrumentationScopeInfo scope;
    private final List<Label> labels;
    /** Who writes the series, so that no other does: the broker, or a host without an id, such as a gateway, until it ends. */
    private final String writer;

    private final List<String> otherKey;
    private final Map<List<String>, Application> applications = new HashMap<>();
    private final Map<String, MetricNames> names = new ConcurrentHashMap<>();
    private final AtomicInteger series = new AtomicInteger();
    private final long seed = new SecureRandom().nextLong();
    private volatile boolean hasRoom = true;
    private boolean otherLogged;
    private long lastEpochNanos;

    /**
     * Creates a registry without applications.
     *
     * @param settings what the configuration says
     * @param host labels that belong to the broker, and the bound on all series together
     * @param version the plugin's version
     * @param delta whether {@link #collect} gives sums and histograms of delta temporality
     * @param metrics counts what is left out
     * @param nanoClock a monotonic clock in nanoseconds
     * @param epochNanos the time in Unix nanoseconds
     */
    public ApplicationMetrics(
            ApplicationSettings settings,
            ConversionSettings host,
            String version,
            boolean delta,
            TelemetryMetrics metrics,
            LongSupplier nanoClock,
            LongSupplier epochNanos) {
        this.settings = settings;
        this.host = host;
        this.metrics = metrics;
        this.nanoClock = nanoClock;
        this.epochNanos = epochNanos;
        this.delta = delta;
        this.scope = InstrumentationScopeInfo.builder(SCOPE).setVersion(version).build();
        this.labels = List.copyOf(settings.labels());
        this.writer = host.brokerId() == null ? UUID.randomUUID().toString() : host.brokerId();
        this.otherKey = Collections.nCopies(labels.size(), OTHER);
    }

    ApplicationSettings settings() {
        return settings;
    }

    TelemetryMetrics metrics() {
        return metrics;
    }

    /** Returns the secret of all hashes. */
    long seed() {
        return seed;
    }

    long nowEpochNanos() {
        return epochNanos.getAsLong();
    }

    /** Returns the number of applications, also of those that ended and are still served. */
    public synchronized int size() {
        return applications.size();
    }

    /** Returns the number of series of all applications. */
    public int series() {
        return series.get();
    }

    /** Reserves a series of an application; returns false if there is no room. */
    boolean reserveSeries(Application application) {
        if (application.rows.size() >= settings.seriesMax()) {
            return false;
        }
        series.incrementAndGet();
        return true;
    }

    /** Returns the names for a client's name; the same object for the same name, while there are not too many. */
    MetricNames names(String name) {
        MetricNames known = names.get(name);
        if (known == null) {
            known = MetricNames.of(name);
            if (names.size() < SHARED_NAMES_MAX) {
                names.put(name, known);
            }
        }
        return known;
    }

    /** Returns the application of an instance, which becomes a member of it. */
    Application join(ClientInstance instance, Client client) {
        List<String> key = new ArrayList<>(labels.size());
        for (Label label : labels) {
            String value = Labels.value(label, host.brokerId(), host.clusterId(), instance, client);
            key.add(value == null || value.isEmpty() ? null : value);
        }
        synchronized (this) {
            Application application = applications.get(key);
            if (application == null && isFull() && !forgetAnEndedOne()) {
                metrics.counter(Instrument.APPLICATION_OTHER_INSTANCES).increment();
                logOther(client);
                key = otherKey;
                application = applications.get(key);
            }
            if (application == null) {
                application = new Application(key, key.equals(otherKey), resource(key), nowEpochNanos());
                applications.put(key, application);
                hasRoom = !isFull();
            }
            application.members++;
            application.joins++;
            application.ended = false;
            return application;
        }
    }

    /** Returns whether there may be another application, so that instances can leave the one of the rest. */
    boolean hasRoom() {
        return hasRoom;
    }

    /** Ends the membership of an instance. */
    synchronized void leave(Application application) {
        application.members--;
    }

    private boolean isFull() {
        return applications.size() - (applications.containsKey(otherKey) ? 1 : 0) >= settings.max();
    }

    /** Makes room before the time is up, but not before the last values were sent. */
    private boolean forgetAnEndedOne() {
        Application longest = null;
        for (Application application : applications.values()) {
            boolean isOver = application.ended && !application.sending && !application.isOther();
            if (isOver && (longest == null || application.endedNanos - longest.endedNanos < 0)) {
                longest = application;
            }
        }
        if (longest == null) {
            return false;
        }
        forget(longest);
        return true;
    }

    private void forget(Application application) {
        applications.remove(application.key);
        series.addAndGet(-application.series());
        hasRoom = !isFull();
    }

    private void logOther(Client client) {
        if (!otherLogged) {
            otherLogged = true;
            LOG.warn(
                    "Client instances count into one application whose labels are '{}', because"
                            + " client.telemetry.applications.max={} is reached; for example of client id {}. Raise it, or"
                            + " choose client.telemetry.applications.labels with fewer values. This is logged once",
                    OTHER,
                    settings.max(),
                    client.clientId() == null ? "unknown" : Quoted.text(client.clientId()));
        }
    }

    /**
     * Ends an interval: what was added until now is what {@link #collect} and {@link #scrape} return until the next call. For one
     * thread.
     *
     * @return whether all that was added is shown. It is not if a series is new and shown at zero
     */
    public boolean advance() {
        List<Application> all;
        synchronized (this) {
            all = new ArrayList<>(applications.values());
        }
        // Two intervals never end at the same time, also if the clock stands still.
        long epoch = Math.max(epochNanos.getAsLong(), lastEpochNanos + MS_NANOS);
        lastEpochNanos = epoch;
        long now = nanoClock.getAsLong();
        boolean complete = true;
        for (Application application : all) {
            if (isOver(application, now)) {
                continue;
            }
            long joins;
            synchronized (this) {
                // Before the values are read: an instance leaves after its last push was added.
                application.shownMembers = application.members;
                joins = application.members == 0 ? application.joins : -1;
            }
            boolean shown = application.advance(epoch, delta);
            complete &= shown;
            synchronized (this) {
                application.sending = true;
                if (shown && application.joins == joins) {
                    application.ended = true;
                    application.endedNanos = now;
                }
            }
        }
        return complete;
    }

    /** Returns whether all of an application was sent after its last instance ended; forgets it if it was served long enough. */
    private synchronized boolean isOver(Application application, long now) {
        if (!application.ended || application.members > 0) {
            return false;
        }
        application.sending = false;
        if (now - application.endedNanos >= SERVED_AFTER_END_NANOS
                && applications.get(application.key) == application) {
            forget(application);
        }
        return true;
    }

    /** Passes the metrics of the last interval to a consumer, by application. For the thread that calls {@link #advance}. */
    public void collect(BiConsumer<Object, List<MetricData>> consumer) {
        for (Application application : applications(true)) {
            int series = application.series();
            for (int row = 0; row == 0 || row < series; row += ROWS_AT_ONCE) {
                List<MetricData> part = new ArrayList<>();
                synchronized (application) {
                    shown(application, delta, 0).addTo(part, row, Math.min(row + ROWS_AT_ONCE, series));
                }
                consumer.accept(application.key, part);
            }
        }
    }

    /**
     * Returns the metrics to serve to scrapes: cumulative sums, gauges, and exponential histograms of one fixed scale, as they
     * were at the end of the last interval. An application whose last instance ended is among them for five more minutes. Never
     * blocks for long and changes nothing, so that any number of scrapers may call it.
     */
    public Collection<MetricData> scrape() {
        List<MetricData> all = new ArrayList<>();
        for (Application application : applications(false)) {
            synchronized (application) {
                shown(application, false, SERVED_GAUGE_NANOS).addTo(all, 0, application.rows.size());
            }
        }
        return all;
    }

    private synchronized List<Application> applications(boolean onlyToSend) {
        List<Application> chosen = new ArrayList<>();
        for (Application application : applications.values()) {
            // One that joined after the interval's end is not shown yet.
            if (onlyToSend ? application.sending : application.shownEpochNanos() != 0) {
                chosen.add(application);
            }
        }
        return chosen;
    }

    private ShownMetrics shown(Application application, boolean asDelta, long gaugeAgeNanos) {
        return new ShownMetrics(
                scope, asDelta, TimeUnit.MILLISECONDS.toNanos(settings.intervalMs()), gaugeAgeNanos, application);
    }

    private Resource resource(List<String> key) {
        AttributesBuilder attributes = Attributes.builder();
        StringBuilder id = new StringBuilder();
        String rule = settings.serviceName();
        String serviceName = rule.startsWith("=") ? rule.substring(1) : null;
        for (int i = 0; i < key.size(); i++) {
            String value = key.get(i);
            if (value != null) {
                attributes.put(labels.get(i).key(), value);
                // Distinct for distinct values.
                id.append(value.replace("%", "%25").replace("/", "%2F"));
                if (labels.get(i).key().equals(rule)) {
                    serviceName = value;
                }
            }
            id.append('/');
        }
        if (host.brokerId() != null) {
            attributes.put(Label.BROKER_ID.key(), host.brokerId());
        }
        id.append(writer);
        return Resource.create(attributes
                .put("service.name", serviceName == null ? ConversionSettings.UNKNOWN_SERVICE : serviceName)
                .put("service.instance.id", id.toString())
                .build());
    }
}
