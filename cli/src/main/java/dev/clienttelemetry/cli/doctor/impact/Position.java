/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.fleet.GroupPartition;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.apache.kafka.common.TopicPartition;

/**
 * Holds the metrics that one consumer instance pushes for one partition.
 *
 * @param lead the position minus the log start offset. It is measured after each poll, so it does not show that the consumer has
 *     sought back since
 * @param lag the lag at the last fetch, which stops changing if the consumer stops fetching
 * @param repeated whether the instance is retrying records of any of its partitions; always {@code NONE} for a standalone consumer
 */
public record Position(Instance instance, Series lead, Series lag, RepeatedRecords repeated) {
    private static final Comparator<Position> MOST_RECENT = Comparator.<Position, Boolean>comparing(
                    each -> each.instance().isPushing())
            .thenComparingDouble(each -> each.instance().isPushing()
                    ? each.lead().latest()
                    : each.instance().lastMs());

    /** Returns the positions of an instance, given the offsets of its group, which are empty for a standalone consumer. */
    static Map<TopicPartition, Position> of(Instance instance, Map<TopicPartition, GroupPartition> ofGroup) {
        Map<TopicPartition, Series> leads = instance.byPartition(Signal.LEAD);
        Map<TopicPartition, Series> lags = instance.byPartition(Signal.LAG);
        RepeatedRecords repeated =
                ofGroup.isEmpty() ? RepeatedRecords.NONE : RepeatedRecords.of(instance, leads, lags, ofGroup);
        Map<TopicPartition, Position> positions = new HashMap<>();
        leads.forEach((id, lead) ->
                positions.put(id, new Position(instance, lead, lags.getOrDefault(id, Series.EMPTY), repeated)));
        return positions;
    }

    /**
     * Returns, for each partition, the most advanced position among the instances that are still pushing. If none is,
     * returns the position that was pushed last.
     */
    static Map<TopicPartition, Position> latest(List<Instance> instances, Map<TopicPartition, GroupPartition> ofGroup) {
        Map<TopicPartition, Position> positions = new HashMap<>();
        instances.forEach(instance -> of(instance, ofGroup)
                .forEach((id, position) -> positions.merge(id, position, BinaryOperator.maxBy(MOST_RECENT))));
        return positions;
    }
}
