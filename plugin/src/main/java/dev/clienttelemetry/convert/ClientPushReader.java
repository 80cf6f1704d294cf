/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.label.Redaction;
import dev.clienttelemetry.core.otlp.AttributeLimits;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.core.otlp.PushReader;
import dev.clienttelemetry.core.otlp.ReservedKeys;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.nio.charset.StandardCharsets;

/**
 * Reads a client's push once, for application metrics and for {@link PushConverter}. It skips excluded metrics, removes
 * forged attributes, applies the {@link AllowList} and {@link RepeatsAndBaselines}, and determines the instance's
 * application name. Not thread-safe.
 */
public final class ClientPushReader {
    private static final Push.Omission[] OMISSIONS = Push.Omission.values();
    private static final byte[] STREAMS_PREFIX = "org.apache.kafka.stream.".getBytes(StandardCharsets.UTF_8);

    private final PushReader reader;
    private final MetricInclusion inclusion;
    private final AttributeLimits attributeLimits = new AttributeLimits();
    private final ApplicationRules rules;
    private final Redaction redaction;
    private final TelemetryMetrics metrics;
    private final DroppedPoints dropped;
    private final AllowList allowList;

    /** Creates the reader for one worker. */
    public ClientPushReader(ConversionSettings settings, TelemetryMetrics metrics) {
        this.reader = new PushReader(
                settings.exclusion().metrics(),
                new ReservedKeys(settings.staticLabels().keySet()));
        this.rules = settings.applicationRules();
        this.redaction = settings.exclusion().redaction();
        this.metrics = metrics;
        this.dropped = new DroppedPoints(metrics);
        this.inclusion = new MetricInclusion(settings.exclusion().included(), dropped);
        this.allowList = new AllowList(settings.temporality(), dropped);
    }

    /** Reads a payload that {@code PushCheck} accepted. The caller closes the push. */
    public Push read(ClientInstance instance, Client client, byte[] payload) {
        Push push = reader.readChecked(payload);
        int forged = push.removeReservedAttributes();
        if (forged > 0) {
            metrics.counter(Instrument.FORGED_ATTRIBUTES).add(forged);
        }
        if (redaction.hides(Label.CLIENT_ID)) {
            // librdkafka uses the client id as its scope name and truncates long ids, so searching for the id could
            // miss it.
            push.removeScopeNames();
        }
        inclusion.apply(push, instance, client);
        attributeLimits.apply(push);
        if (push.hasOmissions()) {
            for (Push.Omission omission : OMISSIONS) {
                dropped.count(reason(omission), push.omitted(omission));
            }
        }
        allowList.apply(push);
        RepeatsAndBaselines.apply(push, instance.previousPush(), dropped);
        dropped.log(instance, client);
        // A push without points does not reveal the consumer group.
        if (instance.application() == null && !push.metrics().isEmpty()) {
            boolean streams =
                    push.metrics().stream().anyMatch(metric -> metric.name().startsWith(STREAMS_PREFIX));
            ApplicationRules.Match match = rules.match(client.clientId(), push.groupId(), client.principal(), streams);
            instance.nameApplication(match.name(), redaction.hides(match));
        }
        return push;
    }

    private static PointDropReason reason(Push.Omission omission) {
        return switch (omission) {
            case NO_TIME -> PointDropReason.NO_TIME;
            case NO_NAME -> PointDropReason.NO_NAME;
            case NO_DATA -> PointDropReason.NO_DATA;
            case UNSPECIFIED_TEMPORALITY -> PointDropReason.UNSPECIFIED_TEMPORALITY;
            case TOPIC_TWIN -> PointDropReason.TOPIC_TWIN;
            case DUPLICATE_KEY -> PointDropReason.DUPLICATE_KEY;
            case ATTRIBUTES_TOO_LARGE -> PointDropReason.ATTRIBUTES_TOO_LARGE;
        };
    }
}
