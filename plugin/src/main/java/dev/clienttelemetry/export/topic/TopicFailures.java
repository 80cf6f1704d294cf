/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import dev.clienttelemetry.connection.ClientCreationException;
import dev.clienttelemetry.connection.PluginClient;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.Secrets;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;

/**
 * Translates the exceptions of Kafka's clients into export results. Almost all are retried, because a missing topic, a
 * missing leader, too few replicas or a missing ACL is a problem with the cluster and not with the push.
 */
final class TopicFailures {
    private static final String BY_HAND = "by hand, with message.timestamp.type=CreateTime, and"
            + " limit its size with retention.ms and retention.bytes";

    private TopicFailures() {}

    /** Returns the result for a record that could not be written. */
    static ExportResult of(Throwable thrown) {
        Throwable failure = cause(thrown);
        if (failure instanceof RecordTooLargeException || failure instanceof RecordBatchTooLargeException) {
            return ExportResult.of(
                    Outcome.RECORD_TOO_LARGE,
                    Errors.MESSAGE_TOO_LARGE.name(),
                    text(failure) + ". Raise client.telemetry.producer.max.request.size, and the topic's"
                            + " max.message.bytes (or the brokers' message.max.bytes)");
        }
        if (failure instanceof InvalidTimestampException
                || failure instanceof InvalidRecordException
                || failure instanceof PolicyViolationException) {
            return ExportResult.of(Outcome.CONTENT_REJECTED, type(failure), type(failure) + ": " + text(failure));
        }
        return ofCluster(failure);
    }

    /** Returns the result for a failure that is no record's fault, such as any failure to prepare the topic. */
    static ExportResult ofCluster(Throwable thrown) {
        Throwable failure = cause(thrown);
        return ExportResult.of(Outcome.RETRY, type(failure), type(failure) + ": " + text(failure) + advice(failure));
    }

    private static String advice(Throwable failure) {
        if (failure instanceof InvalidReplicationFactorException) {
            return ". The topic will be created when enough brokers have started. If the cluster has no more brokers,"
                    + " set client.telemetry.topic.replication.factor";
        }
        if (failure instanceof PolicyViolationException) {
            return ". The cluster's policy does not allow the plugin to create the topic. Create the topic " + BY_HAND;
        }
        if (failure instanceof CreationBackOff.ControllerFailedException) {
            return ". The topic could not be created. Look for the cause in the controller's log; it may be an exception"
                    + " in a CreateTopicPolicy. Before Kafka 4.2, each attempt can make the controller resign, so the"
                    + " plugin waits up to an hour between attempts. To avoid that wait, correct the cause and create"
                    + " the topic " + BY_HAND;
        }
        if (failure instanceof TopicProducer.NotListeningException) {
            return PluginClient.PRODUCER.addressAdvice();
        }
        if (type(failure).equals("timeout")) {
            return ". If this persists, look for offline partitions, and for advertised.listeners that cannot be reached";
        }
        if (failure instanceof SaslAuthenticationException) {
            return ". Check " + PluginClient.PRODUCER.prefix() + "sasl.jaas.config";
        }
        return failure instanceof AuthorizationException
                ? ". The principal of the plugin's producer needs " + PluginClient.PRODUCER.permission()
                : "";
    }

    /** Returns whether the record did not fit into {@code buffer.memory}, which says nothing about the cluster. */
    static boolean isBufferFull(Throwable failure) {
        return failure instanceof BufferExhaustedException;
    }

    /** Returns whether the topic may be missing, or may have been recreated. */
    static boolean mayBeMissing(Throwable failure) {
        return failure instanceof UnknownTopicOrPartitionException
                || failure instanceof UnknownTopicIdException
                // The producer has no metadata for the topic.
                || (failure instanceof TimeoutException && !isBufferFull(failure));
    }

    /** Returns whether the producer must be replaced. */
    static boolean isFatal(Throwable failure) {
        return failure instanceof ProducerFencedException
                || failure instanceof InvalidProducerEpochException
                || failure instanceof OutOfOrderSequenceException
                || failure instanceof UnsupportedVersionException
                || failure instanceof IllegalStateException
                || failure.getClass() == KafkaException.class;
    }

    private static Throwable cause(Throwable thrown) {
        boolean wrapped = thrown instanceof ExecutionException || thrown instanceof CompletionException;
        return wrapped && thrown.getCause() != null ? thrown.getCause() : thrown;
    }

    private static String type(Throwable failure) {
        if (failure instanceof TimeoutException || failure instanceof java.util.concurrent.TimeoutException) {
            return isBufferFull(failure) ? "buffer_full" : "timeout";
        }
        Errors error = Errors.forException(failure);
        // Kafka also returns this error for every exception that has no error code.
        boolean withoutCode = error == Errors.UNKNOWN_SERVER_ERROR && !(failure instanceof UnknownServerException);
        return withoutCode ? failure.getClass().getSimpleName() : error.name();
    }

    private static String text(Throwable failure) {
        String message = Objects.requireNonNullElse(
                failure.getMessage(), failure.getClass().getSimpleName());
        // The plugin's own messages end with the remedy, which must not be truncated.
        String text =
                failure instanceof ClientCreationException ? message : Quoted.line(Secrets.hidden(message.strip()));
        return text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
    }
}
