/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import java.util.List;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;

/**
 * The state of a transactional id.
 *
 * @param startMs the start of the open transaction in milliseconds since the epoch, 0 if none is open
 * @param timeoutMs the producer's {@code transaction.timeout.ms}, 0 if no transaction is open
 * @param partitions the partitions of the open transaction
 */
public record Transaction(
        String id,
        TransactionState state,
        long producerId,
        long startMs,
        long timeoutMs,
        List<TopicPartition> partitions) {
    public Transaction {
        partitions = List.copyOf(partitions);
    }

    /** Returns whether a transaction has begun and is not yet complete. */
    public boolean open() {
        return startMs > 0;
    }
}
