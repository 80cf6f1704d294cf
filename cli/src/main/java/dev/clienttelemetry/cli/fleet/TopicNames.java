/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.cli.source.Selection;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Restores the dots in topic names. Java consumers before 4.1 push {@code orders_v1} for {@code orders.v1}. Immutable.
 */
public final class TopicNames {
    private final Map<String, String> byPushedName = new HashMap<>();
    private final Selection.Patterns selected;

    /**
     * Creates the mapping for one cluster.
     *
     * @param clusterTopics the names of all topics in the cluster
     * @param selected the topics that the user has selected; the pushed series of all other topics are hidden
     */
    public TopicNames(Collection<String> clusterTopics, Selection.Patterns selected) {
        this.selected = selected;
        for (String topic : clusterTopics) {
            String pushed = topic.replace('.', '_');
            byPushedName.merge(pushed, topic, (one, other) -> pushed);
        }
    }

    boolean selects(String topic) {
        return selected.selects(topic);
    }

    /** Returns the cluster's topic if exactly one matches, otherwise the name as pushed. */
    public String resolve(String pushed) {
        return byPushedName.getOrDefault(pushed, pushed);
    }
}
