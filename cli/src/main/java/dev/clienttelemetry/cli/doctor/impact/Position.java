/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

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
 * @param lead the position minus the log start offset. Unlike the count of consumed records, it does not rise when the
 *     same records are fetched repeatedly
 * @param lag the lag at the last fetch, which stops changing if the consumer stops fetching
 */
public record Position(Instance instance, Series lead, Series lag) {
    private static final Comparator<Position> MOST_RECENT = Comparator.<Position, Boolean>comparing(
                    each -> each.instance().isPushing())
            .thenComparingDouble(each -> each.instance().isPushing()
                    ? each.lead().latest()
                    : each.instance().lastMs());

    static Map<TopicPartition, Position> of(Instance instance) {
        Map<TopicPartition, Series> lags = instance.byPartition(Signal.LAG);
        Map<TopicPartition, Position> positions = new HashMap<>();
        instance.byPartition(Signal.LEAD)
                .forEach((id, lead) ->
                        positions.put(id, new Position(instance, lead, lags.getOrDefault(id, Series.EMPTY))));
        return positions;
    }

    /**
     * Returns, for each partition, the most advanced position among the instances that are still pushing. If none is,
     * returns the position that was pushed last.
     */
    static Map<TopicPartition, Position> latest(List<Instance> instances) {
        Map<TopicPartition, Position> positions = new HashMap<>();
        instances.forEach(instance -> of(instance)
                .forEach((id, position) -> positions.merge(id, position, BinaryOperator.maxBy(MOST_RECENT))));
        return positions;
    }
}
