/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import dev.clienttelemetry.core.label.Redaction;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Exports the writes that the broker has rejected, because only Java producers push their errors. It reads Kafka's own
 * meters when the metrics are collected, and does no work on request threads. Thread-safe.
 */
final class BrokerWriteMetrics {
    private static final String DENIED = "TOPIC_AUTHORIZATION_FAILED";

    /**
     * The errors that a retry cannot fix. Errors of sequence numbers, epochs and transaction states are omitted, because
     * healthy producers get them after a leader change or an abort, and recover.
     */
    private static final List<String> ERRORS = List.of(
            DENIED,
            "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
            "MESSAGE_TOO_LARGE",
            "RECORD_LIST_TOO_LARGE",
            "INVALID_RECORD",
            "INVALID_TIMESTAMP",
            "INVALID_TOPIC_EXCEPTION",
            "INVALID_REQUIRED_ACKS",
            "UNSUPPORTED_COMPRESSION_TYPE",
            "UNKNOWN_SERVER_ERROR");

    private static final AttributeKey<String> TOPIC = AttributeKey.stringKey("topic");

    private final Redaction redaction;
    private final BooleanSupplier isBroker;

    BrokerWriteMetrics(Redaction redaction, BooleanSupplier isBroker) {
        this.redaction = redaction;
        this.isBroker = isBroker;
    }

    void register(Meter meter, AggregationTemporality temporality) {
        meter.counterBuilder("client_telemetry.broker.produce.errors")
                .setUnit("{error}")
                .setDescription("Record batches that the broker rejected with an error that a retry cannot fix")
                .buildWithCallback(this::observeErrors);
        meter.counterBuilder("client_telemetry.broker.metadata.denials")
                .setUnit("{error}")
                .setDescription("Topics in Metadata requests for which the client was not authorized")
                .buildWithCallback(this::observeDenials);
        if (!redaction.keys().contains(TOPIC.getKey())) {
            TopicCounter rejected = new TopicCounter("BytesRejectedPerSec", temporality);
            TopicCounter failures = new TopicCounter("FailedProduceRequestsPerSec", temporality);
            meter.counterBuilder("client_telemetry.broker.topic.rejected")
                    .setUnit("By")
                    .setDescription("The size of the record batches that were too large for a topic")
                    .buildWithCallback(measurement -> observeTopics(measurement, rejected));
            meter.counterBuilder("client_telemetry.broker.topic.failures")
                    .setUnit("{error}")
                    .setDescription("Record batches that could not be appended to a topic, for example invalid ones")
                    .buildWithCallback(measurement -> observeTopics(measurement, failures));
        }
    }

    private void observeErrors(ObservableLongMeasurement measurement) {
        if (isBroker.getAsBoolean()) {
            for (String error : ERRORS) {
                measurement.record(
                        BrokerNetworkMetrics.responses("Produce", error),
                        Attributes.of(BrokerNetworkMetrics.ERROR, error));
            }
        }
    }

    private void observeDenials(ObservableLongMeasurement measurement) {
        if (isBroker.getAsBoolean()) {
            measurement.record(BrokerNetworkMetrics.responses("Metadata", DENIED));
        }
    }

    private void observeTopics(ObservableLongMeasurement measurement, TopicCounter counter) {
        if (isBroker.getAsBoolean()) {
            counter.collect().forEach((topic, count) -> measurement.record(count, Attributes.of(TOPIC, topic)));
        }
    }
}
