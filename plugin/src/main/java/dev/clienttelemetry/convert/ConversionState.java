/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.otlp.LabelBlock;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.memory.HeapSize;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the encoded labels and the series of one client instance, and charges them to the state budget. Used only by
 * the instance's worker.
 */
final class ConversionState {
    /** The heap size of this object, the label block and its array header. */
    private static final int OBJECT_BYTES = 128;

    final SeriesTable table = new SeriesTable();

    private final ClientInstance instance;
    private boolean kept;
    private @Nullable LabelBlock labels;
    private @Nullable Client labelledClient;
    private long labelsBytes;
    private long lastExpiryMinute;
    private volatile int series;

    private ConversionState(ClientInstance instance) {
        this.instance = instance;
    }

    /** Returns the state of an instance. If the state budget has no room for it, the state lasts for only one push. */
    static ConversionState of(ClientInstance instance) {
        ConversionState state = instance.state(ConversionState.class);
        if (state == null) {
            state = new ConversionState(instance);
            state.kept = instance.keep(state, OBJECT_BYTES + state.table.bytes());
        }
        return state;
    }

    LabelBlock labels(ConversionSettings settings, Client client) {
        if (labels != null && Objects.equals(client, labelledClient)) {
            return labels;
        }
        LabelBlock encoded = encodeLabels(settings, client);
        long bytes = encoded.size() + HeapSize.of(client);
        if (instance.application() != null && reserve(bytes + table.bytes())) {
            labels = encoded;
            labelledClient = client;
            labelsBytes = bytes;
        }
        return encoded;
    }

    /** Makes room for one more series, and returns false if the state budget is exhausted. */
    boolean reserveSeries() {
        return !table.isFull() || reserve(labelsBytes + table.bytesAfterGrowth());
    }

    /** Finishes a push by expiring inactive series, at most once a minute, and publishing the number of series. */
    void finishPush(long minute) {
        if (minute != lastExpiryMinute) {
            lastExpiryMinute = minute;
            table.expire(minute);
            reserve(labelsBytes + table.bytes());
        }
        if (series != table.size()) {
            series = table.size();
        }
    }

    /** Returns the number of series. Thread-safe. */
    int series() {
        return series;
    }

    private boolean reserve(long bytes) {
        return !kept || instance.keep(this, OBJECT_BYTES + bytes);
    }

    private LabelBlock encodeLabels(ConversionSettings settings, Client client) {
        Map<String, String> attributes =
                settings.attributes(settings.labels(), settings.serviceName(), instance, client);
        attributes.put("service.instance.id", settings.value(Label.CLIENT_INSTANCE_ID, instance, client));
        return new LabelBlock(attributes);
    }
}
