/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.ApplicationDropReason;
import dev.clienttelemetry.metrics.ReasonCounter;
import dev.clienttelemetry.otlp.AttributeReader;
import dev.clienttelemetry.otlp.PointReader;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds pushes to the metrics of their applications. Each worker has its own, for the instances that it converts. For one thread.
 *
 * <p>A push is added unless it repeats the instance's previous one: the same times and values of the same series. Times have no other
 * meaning, so that a gap or a clock that was set back changes nothing.
 */
public final class ApplicationInput {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationInput.class);

    private final ApplicationMetrics applications;
    private final boolean enabled;
    private final int seriesMax;
    private final List<String> attributes;
    private final InstanceExport export;
    private final PushPoints points;
    private final ReasonCounter<ApplicationDropReason> dropped;
    private final RateLimitedLog limitedLog;
    private final SharedStrings strings = new SharedStrings();
    private boolean anyUnknown;

    /**
     * Creates an input.
     *
     * @param applications what pushes are added to
     * @param export which instances are exported by themselves
     */
    public ApplicationInput(ApplicationMetrics applications, InstanceExport export) {
        this.applications = applications;
        this.enabled = applications.settings().isEnabled();
        this.seriesMax = applications.settings().seriesMax();
        this.attributes = applications.settings().attributes();
        this.export = export;
        this.points = new PushPoints(applications.settings(), applications.seed());
        this.dropped = applications.metrics().applicationPointsDropped();
        this.limitedLog = new RateLimitedLog(LOG, System::nanoTime);
    }

    /**
     * Adds a push to its application.
     *
     * @param instance whose push it is
     * @param client the client as the host knew it when it pushed
     * @param payload a payload that {@link dev.clienttelemetry.core.otlp.PushCheck} accepted; it is not changed
     * @return whether the instance is also exported by itself
     */
    public boolean add(ClientInstance instance, Client client, byte[] payload) {
        Member member = memberOf(instance, client);
        if (!enabled) {
            return member.exported;
        }
        points.read(payload);
        if (points.hash == member.pushHash) {
            dropped.add(ApplicationDropReason.REPEAT, points.count);
            return member.exported;
        }
        member.pushHash = points.hash;
        boolean leaves = member.left || instance.ended() && !instance.terminated();
        if (member.application != null && member.application.isOther() && applications.hasRoom()) {
            leave(member);
        }
        if (member.application == null) {
            member.application = applications.join(instance, member.client);
        }
        try {
            add(member, payload);
        } finally {
            if (leaves) {
                left(instance);
            }
        }
        return member.exported;
    }

    /** Ends the membership of an instance in its application. */
    public void left(ClientInstance instance) {
        Member member = (Member) instance.attachment();
        if (member == null) {
            // Its pushes may still come, and must not make it a member for ever.
            member = new Member();
            instance.attach(member);
        }
        member.left = true;
        leave(member);
    }

    private void leave(Member member) {
        if (member.application != null) {
            applications.leave(member.application);
            member.application = null;
        }
    }

    private Member memberOf(ClientInstance instance, Client client) {
        Member member = (Member) instance.attachment();
        if (member == null) {
            member = new Member();
            instance.attach(member);
        }
        if (member.client != client && !client.equals(member.client)) {
            leave(member);
            member.client = strings.share(client);
            instance.replace(client, member.client);
            member.exported = export.exports(instance, client);
        }
        return member;
    }

    private void add(Member member, byte[] payload) {
        Application application = member.application;
        synchronized (application) {
            anyUnknown = false;
            for (int point = 0; point < points.count; point++) {
                SeriesRows.Kind kind = points.kinds[point];
                if (kind != null) {
                    add(application.rows, point);
                } else if (points.reasons[point] != null) {
                    dropped.increment(points.reasons[point]);
                }
            }
            if (anyUnknown) {
                points.readAgain(payload, (point, reader) -> addNew(member, point, reader));
            }
        }
    }

    private void add(SeriesRows rows, int point) {
        int row = rows.find(points.series[point]);
        if (row < 0) {
            anyUnknown = true;
            return;
        }
        rows.add(row, points.values[point]);
        points.kinds[point] = null;
    }

    /** Adds a point whose series was unknown when the push was read. */
    private void addNew(Member member, int point, PointReader reader) {
        SeriesRows.Kind kind = points.kinds[point];
        if (kind == null) {
            return;
        }
        Application application = member.application;
        SeriesRows rows = application.rows;
        int row = rows.find(points.series[point]);
        if (row < 0) {
            if (!applications.reserveSeries(application)) {
                dropped.increment(ApplicationDropReason.SERIES_BOUND);
                logSeriesBound(member.client);
                return;
            }
            row = rows.add(
                    points.series[point],
                    kind,
                    applications.names(reader.name().toString()),
                    application.shared(kept(reader)),
                    applications.nowEpochNanos());
        }
        rows.add(row, points.values[point]);
    }

    private Attributes kept(PointReader reader) {
        if (attributes.isEmpty()) {
            return Attributes.empty();
        }
        AttributesBuilder kept = Attributes.builder();
        keep(reader.resourceAttributes(), kept);
        keep(reader.pointAttributes(), kept);
        return kept.build();
    }

    private void keep(AttributeReader from, AttributesBuilder kept) {
        while (from.next()) {
            String key = from.key().toString();
            if (attributes.contains(key)) {
                switch (from.valueType()) {
                    case STRING, BYTES -> kept.put(key, from.text().toString());
                    case LONG -> kept.put(key, from.longValue());
                    case DOUBLE -> kept.put(key, from.doubleValue());
                    case BOOLEAN -> kept.put(key, from.booleanValue());
                    case OTHER -> {
                        // No label of a series.
                    }
                }
            }
        }
    }

    private void logSeriesBound(Client client) {
        limitedLog.warn(
                "series",
                () -> "New series are left out of application metrics, because"
                        + " client.telemetry.applications.series.max=" + seriesMax
                        + " is reached by an application, or client.telemetry.series.max by all; for example of client id "
                        + (client.clientId() == null ? "unknown" : Quoted.text(client.clientId()))
                        + ". Raise it, or keep fewer attributes (client.telemetry.applications.attributes)");
    }
}
