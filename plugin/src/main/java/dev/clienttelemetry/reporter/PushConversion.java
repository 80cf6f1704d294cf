/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.application.ApplicationInput;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.otlp.ConvertedPush;
import dev.clienttelemetry.otlp.PushConverter;
import dev.clienttelemetry.otlp.PushExclusion;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a push to the metrics of its application, and converts it if its instance is exported individually. For one
 * thread.
 */
final class PushConversion implements Conversion {
    private static final Logger LOG = LoggerFactory.getLogger(PushConversion.class);

    private final ApplicationInput applications;
    private final PushExclusion exclusion;
    private final PushConverter converter;
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG, System::nanoTime);

    /**
     * Creates a conversion.
     *
     * @param converter null if no exporter takes pushes
     */
    PushConversion(ApplicationInput applications, PushExclusion exclusion, PushConverter converter) {
        this.applications = applications;
        this.exclusion = exclusion;
        this.converter = converter;
    }

    @Override
    public ConvertedPush convert(ReceivedPush push) {
        boolean exported = true;
        try {
            exported = applications.add(push.instance(), push.client(), push.payload());
        } catch (RuntimeException unexpected) {
            limitedLog.error("A push could not be added to its application's metrics", unexpected);
        }
        return exported && converter != null
                ? converter.convert(
                        push.instance(), push.client(), exclusion.apply(push.payload()), push.receivedNanos())
                : ConvertedPush.ADDED_UP;
    }

    @Override
    public void forget(ClientInstance instance) {
        applications.left(instance);
        if (converter != null) {
            converter.forget(instance);
        }
    }
}
