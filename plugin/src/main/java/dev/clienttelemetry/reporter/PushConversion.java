/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.application.ApplicationInput;
import dev.clienttelemetry.convert.ClientPushReader;
import dev.clienttelemetry.convert.ConvertedPush;
import dev.clienttelemetry.convert.PushConverter;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.instance.ClientInstance;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a push to the metrics of its application, and converts it if its instance is exported individually. For one
 * thread.
 */
final class PushConversion implements Conversion {
    private static final Logger LOG = LoggerFactory.getLogger(PushConversion.class);

    private final ApplicationInput applications;
    private final ClientPushReader reader;
    private final PushConverter converter;
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG, System::nanoTime);

    /**
     * Creates a conversion.
     *
     * @param converter null if no exporter takes pushes
     */
    PushConversion(ApplicationInput applications, ClientPushReader reader, PushConverter converter) {
        this.applications = applications;
        this.reader = reader;
        this.converter = converter;
    }

    @Override
    public ConvertedPush convert(ReceivedPush push) {
        try (Push content = reader.read(push.instance(), push.client(), push.payload())) {
            return convert(push, content);
        }
    }

    private ConvertedPush convert(ReceivedPush push, Push content) {
        boolean exported = true;
        try {
            exported = applications.add(push.instance(), push.client(), push.payload());
        } catch (RuntimeException unexpected) {
            limitedLog.error("A push could not be added to its application's metrics", unexpected);
        }
        return exported && converter != null
                ? converter.convert(push.instance(), push.client(), content, push.receivedNanos())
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
