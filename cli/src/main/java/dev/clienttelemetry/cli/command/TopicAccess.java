/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import dev.clienttelemetry.cli.fleet.SkippedRecords;
import dev.clienttelemetry.cli.fleet.TelemetryTopic;
import dev.clienttelemetry.core.connection.ConnectionFailure;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.ClusterException;
import java.time.Clock;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads the telemetry topic, and explains failures. */
final class TopicAccess implements AutoCloseable {
    /** What to look at if the topic has no recent push, in lines for a terminal. */
    static final List<String> NO_PUSHES = List.of(
            "No client pushed within the last three push intervals. Is there a subscription for the",
            "clients, and does client.telemetry.exporters on the brokers contain 'topic'?",
            "Clients that run already notice a new subscription within five minutes.");

    private final String name;
    private final Consumer<byte[], byte[]> consumer;
    private final ConnectionFailure failure;

    TopicAccess(String name, Consumer<byte[], byte[]> consumer, ConnectionFailure failure) {
        this.name = name;
        this.consumer = consumer;
        this.failure = failure;
    }

    /** Reads from the topic. */
    interface Reading {
        int read(TelemetryTopic topic) throws KafkaException;
    }

    /**
     * Lets a command read, and returns its exit code.
     *
     * @throws ClusterException if the topic cannot be read, with a reason for the operator
     */
    int read(SkippedRecords skipped, Clock clock, Reading reading) throws ClusterException {
        try {
            return reading.read(new TelemetryTopic(consumer, name, clock, skipped));
        } catch (KafkaException e) {
            throw explained(e);
        }
    }

    private ClusterException explained(KafkaException e) {
        if (e instanceof UnknownTopicOrPartitionException || e instanceof InvalidTopicException) {
            return new ClusterException(
                    "There is no topic " + Quoted.text(name)
                            + ", or the principal has no permission to see it. The plugin writes the topic if"
                            + " client.telemetry.exporters on the brokers contains 'topic'; --topic names another one.",
                    e);
        }
        return new ClusterException(failure.text(e), e);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
