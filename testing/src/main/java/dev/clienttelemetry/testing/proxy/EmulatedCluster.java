/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.proxy;

import static org.apache.kafka.common.protocol.ApiKeys.API_VERSIONS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CLUSTER;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.FIND_COORDINATOR;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FOR_LEADER_EPOCH;

import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The API versions of clusters that tests cannot run, for an {@link ApiVersionsProxy}. They follow public reports, some of which
 * are years old, and cover the APIs that the command line calls.
 */
public enum EmulatedCluster {
    /** Azure Event Hubs. */
    EVENT_HUBS(
            DESCRIBE_CONFIGS.id,
            Map.of(
                    API_VERSIONS, 1,
                    METADATA, 5,
                    FETCH, 6,
                    LIST_OFFSETS, 2,
                    OFFSET_FETCH, 3,
                    FIND_COORDINATOR, 1,
                    DESCRIBE_GROUPS, 1,
                    LIST_GROUPS, 1,
                    DESCRIBE_CONFIGS, 2,
                    OFFSET_FOR_LEADER_EPOCH, ApiVersionsProxy.MISSING)),
    /** Amazon MSK Serverless, which has the versions of Kafka 2.8, without ListTransactions and the other newer APIs. */
    MSK_SERVERLESS(
            DESCRIBE_CLUSTER.id,
            Map.of(
                    API_VERSIONS, 3,
                    METADATA, 11,
                    FETCH, 12,
                    LIST_OFFSETS, 6,
                    OFFSET_FETCH, 7,
                    FIND_COORDINATOR, 3,
                    DESCRIBE_GROUPS, 5,
                    LIST_GROUPS, 4,
                    DESCRIBE_CLUSTER, 0)),
    /** A cluster with Metadata up to version 7 and without DescribeCluster, as reported for older releases of Redpanda. */
    OLDER_REDPANDA(DESCRIBE_CLUSTER.id - 1, Map.of(METADATA, 7));

    private final int lastApiKey;
    private final Map<ApiKeys, Integer> limits;

    EmulatedCluster(int lastApiKey, Map<ApiKeys, Integer> limits) {
        this.lastApiKey = lastApiKey;
        this.limits = limits;
    }

    /** Returns the highest version of each API that the cluster limits or lacks. */
    public Map<ApiKeys, Integer> maxVersions() {
        Map<ApiKeys, Integer> maxVersions = new EnumMap<>(limits);
        for (ApiKeys api : ApiKeys.values()) {
            if (api.id > lastApiKey) {
                maxVersions.put(api, ApiVersionsProxy.MISSING);
            }
        }
        return maxVersions;
    }
}
