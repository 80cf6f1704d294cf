/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.MemberSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.ClusterSample.TopicSample;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupSamplerTest {
    @ParameterizedTest
    @CsvSource({"STREAMS, orders, 2", "STREAMS, undescribed, 3", "CONSUMER, orders, 3"})
    void onlyAStreamsGroupLosesThePartitionsThatAreKnownNotToExist(GroupType type, String topic, int kept) {
        List<PartitionSample> partitions = IntStream.range(0, 2)
                .mapToObj(i -> new PartitionSample(i, 1, 0, 9, 9, Map.of(), null))
                .toList();
        TopicSample orders = new TopicSample("orders", "id", partitions, Map.of());

        assertThat(GroupSampler.withExistingPartitions(List.of(group(type, topic, 3)), List.of(orders)))
                .containsExactly(group(type, topic, kept));
    }

    private static GroupSample group(GroupType type, String topic, int partitions) {
        List<TopicPartition> assignment = IntStream.range(0, partitions)
                .mapToObj(i -> new TopicPartition(topic, i))
                .toList();
        MemberSample member = new MemberSample("member", "", "client", "192.0.2.7", assignment);
        return new GroupSample("billing", type, GroupState.STABLE, List.of(member), Map.of());
    }
}
