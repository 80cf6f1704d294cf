/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import dev.clienttelemetry.application.ApplicationInput;
import dev.clienttelemetry.convert.ClientPushReader;
import dev.clienttelemetry.convert.ConvertedPush;
import dev.clienttelemetry.convert.PushConverter;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.message.RateLimitedLog;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.export.queue.ExportBuffer;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.export.queue.ReceivedPush;
import dev.clienttelemetry.instance.ChurnLimit;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a push to its application's metrics, and converts it if an exporter accepts it. Each worker has its own
 * processor.
 */
final class PushProcessor {
    private static final Logger LOG = LoggerFactory.getLogger(PushProcessor.class);

    private final ClientInstances instances;
    private final ApplicationInput applications;
    private final ClientPushReader reader;
    private final PushConverter converter;
    private final BiPredicate<ClientInstance, Client> selected;
    private final ChurnLimit churn;
    private final ExportBuffer buffer;
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG, System::nanoTime);

    /** Creates a processor. The predicate {@code selected} implements {@code client.telemetry.instances.export}. */
    PushProcessor(
            ClientInstances instances,
            ApplicationInput applications,
            ClientPushReader reader,
            PushConverter converter,
            BiPredicate<ClientInstance, Client> selected,
            ChurnLimit churn,
            ExportBuffer buffer) {

        this.instances = instances;
        this.applications = applications;
        this.reader = reader;
        this.converter = converter;
        this.selected = selected;
        this.churn = churn;
        this.buffer = buffer;
    }

    /** Returns the item to queue, or null if no data point is left. The item has no bytes if no exporter accepts it. */
    @Nullable
    OutgoingPush process(ReceivedPush push) {
        instances.budget().reclaim();
        try (Push content = reader.read(push.instance(), push.client(), push.payload())) {
            return process(push, content);
        }
    }

    private @Nullable OutgoingPush process(ReceivedPush push, Push content) {
        ClientInstance instance = push.instance();
        boolean exported = selected.test(instance, push.client())
                && (!push.terminating() || churn.admitsTerminatingPush(instance));
        ExportItem.Kind kind = exported ? ExportItem.Kind.PUSH : ExportItem.Kind.UNSELECTED_PUSH;
        try {
            applications.add(instance, push.client(), content);
        } catch (RuntimeException unexpected) {
            limitedLog.error("A push could not be added to its application's metrics", unexpected);
        }
        if (!buffer.accepts(kind)) {
            return push.converted(kind, new byte[0], 0);
        }
        try {
            ConvertedPush converted = converter.convert(instance, push.client(), content, push.receivedNanos());
            return converted.points() == 0 ? null : push.converted(kind, converted.bytes(), converted.points());
        } catch (RuntimeException | Error unexpected) {
            // The totals may be partly updated, so start new sequences rather than export a wrong total.
            converter.forget(instance);
            throw unexpected;
        }
    }
}
