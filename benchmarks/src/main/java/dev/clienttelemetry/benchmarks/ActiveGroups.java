/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.testing.client.NewPartitions;
import dev.clienttelemetry.testing.client.RawClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;

/**
 * Simulates consumer groups that keep up with their topics on a real broker. Each group has one member, which commits 30
 * partitions, and ten groups share a topic. The broker needs {@link SyntheticFleet#BROKER_SETTINGS}. Not thread-safe.
 */
final class ActiveGroups implements AutoCloseable {
    static final int PARTITIONS = 30;

    private static final int GROUPS_PER_TOPIC = 10;
    private static final int RECORDS_PER_ROUND = 3;

    private final int[] memberEpochs;
    private final List<String> topics;
    private final KafkaProducer<byte[], byte[]> producer;
    private final RawClient members;
    private long endOffset;

    /** Creates the topics, and lets the members join and commit. */
    ActiveGroups(String bootstrap, int groups) throws IOException, ExecutionException, InterruptedException {
        memberEpochs = new int[groups];
        topics = IntStream.range(0, groups)
                .mapToObj(ActiveGroups::topicOf)
                .distinct()
                .toList();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap, "default.api.timeout.ms", 600_000))) {
            for (String topic : topics) {
                admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1)))
                        .all()
                        .get();
            }
            // This creates the offsets topic, and waits for its coordinator.
            admin.listConsumerGroupOffsets(SyntheticFleet.name(0)).all().get();
        }
        producer = new KafkaProducer<>(
                NewPartitions.safeFor(Map.of("bootstrap.servers", bootstrap, "linger.ms", "100")),
                new ByteArraySerializer(),
                new ByteArraySerializer());
        members = new RawClient(bootstrap, "simulated-consumer");
        produce();
        Awaitility.await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(this::commit);
    }

    /** Appends records to every partition, and lets every group commit offsets near the end. */
    void advance() throws IOException {
        produce();
        commit();
    }

    private void produce() {
        for (String topic : topics) {
            for (int i = 0; i < PARTITIONS * RECORDS_PER_ROUND; i++) {
                producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, new byte[10]));
            }
        }
        producer.flush();
        endOffset += RECORDS_PER_ROUND;
    }

    private void commit() throws IOException {
        for (int group = 0; group < memberEpochs.length; group++) {
            heartbeat(group);
            // The lag varies, because the console needs less memory for a constant one.
            long offset = endOffset - (group + endOffset / RECORDS_PER_ROUND) % RECORDS_PER_ROUND;
            OffsetCommitRequestData commit = new OffsetCommitRequestData()
                    .setGroupId(SyntheticFleet.name(group))
                    .setMemberId(memberOf(group))
                    .setGenerationIdOrMemberEpoch(memberEpochs[group])
                    .setTopics(List.of(new OffsetCommitRequestTopic()
                            .setName(topicOf(group))
                            .setPartitions(IntStream.range(0, PARTITIONS)
                                    .mapToObj(partition -> new OffsetCommitRequestPartition()
                                            .setPartitionIndex(partition)
                                            .setCommittedOffset(offset))
                                    .toList())));
            members.send(new OffsetCommitRequest(commit, (short) 9))
                    .errorCounts()
                    .keySet()
                    .forEach(Errors::maybeThrow);
        }
    }

    private void heartbeat(int group) throws IOException {
        ConsumerGroupHeartbeatRequestData heartbeat = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(SyntheticFleet.name(group))
                .setMemberId(memberOf(group))
                .setMemberEpoch(memberEpochs[group]);
        if (memberEpochs[group] == 0) {
            heartbeat
                    .setRebalanceTimeoutMs(3_600_000)
                    .setSubscribedTopicNames(List.of(topicOf(group)))
                    .setTopicPartitions(List.of());
        }
        var response =
                (ConsumerGroupHeartbeatResponse) members.send(new ConsumerGroupHeartbeatRequest(heartbeat, (short) 1));
        Errors.forCode(response.data().errorCode()).maybeThrow();
        memberEpochs[group] = response.data().memberEpoch();
    }

    private static String topicOf(int group) {
        return SyntheticFleet.topic(group / GROUPS_PER_TOPIC);
    }

    private static String memberOf(int group) {
        return SyntheticFleet.name(group) + "-member";
    }

    @Override
    public void close() throws IOException {
        producer.close(Duration.ZERO);
        members.close();
    }
}
