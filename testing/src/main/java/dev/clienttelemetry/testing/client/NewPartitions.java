/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.client;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Avoids races in Kafka: the brokers learn of a new partition only after its creation has been confirmed. */
public final class NewPartitions {
    private NewPartitions() {}

    /**
     * Returns producer settings that allow only one request in flight. A new partition can reject a producer's first
     * batch and accept its second. It then rejects the first batch forever as out of order.
     */
    public static Map<String, Object> safeFor(Map<String, ?> settings) {
        Map<String, Object> safe = new HashMap<>(settings);
        safe.putIfAbsent("max.in.flight.requests.per.connection", 1);
        return safe;
    }

    /** Commits a group's offset for partition 0 of a topic, as soon as the group's coordinator knows the topic. */
    public static void commit(Admin admin, String group, String topic, long offset) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsMatching(e -> e.getCause() instanceof UnknownTopicOrPartitionException)
                .untilAsserted(() -> admin.alterConsumerGroupOffsets(
                                group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                        .all()
                        .get());
    }
}
