/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.cli.source.ClusterSample.BrokerSample;
import dev.clienttelemetry.cli.source.Transaction;
import dev.clienttelemetry.core.label.ApplicationId;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * The state of a cluster and its clients at one time. It is the only input of the inspection commands and the console.
 * Immutable; the maps are sorted by key.
 *
 * @param window how far the history of instances, members and offsets reaches back at most
 * @param applications the applications with an instance or a group
 * @param instances the instances that pushed within the window, including those that have stopped, by client instance
 *     id
 * @param groups the groups that could be described, now or earlier
 * @param topics the topics that could be described, now or earlier
 * @param transactions the transactional ids that could be described
 * @param brokers the plugin's own metrics, by node id
 * @param groupIds all groups that are not known to be deleted, including unreadable and evicted ones
 * @param topicNames all topics that are not known to be deleted
 * @param clusterId empty if unknown
 * @param nodes the address and rack of each broker in the last successful sample of the Admin API, by node id. Stopped
 *     and fenced brokers are missing
 */
public record Snapshot(
        long timeMs,
        Duration window,
        Map<ApplicationId, Application> applications,
        Map<String, Instance> instances,
        Map<String, Group> groups,
        Map<String, Topic> topics,
        Map<String, Transaction> transactions,
        Map<Integer, Broker> brokers,
        Coverage coverage,
        Set<String> groupIds,
        Set<String> topicNames,
        String clusterId,
        Map<Integer, BrokerSample> nodes,
        Traffic traffic) {}
