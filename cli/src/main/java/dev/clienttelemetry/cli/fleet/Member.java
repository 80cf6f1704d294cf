/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.core.label.ApplicationId;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A member of a group. Immutable.
 *
 * @param groupInstanceId empty unless the member is static
 * @param firstSeenMs the time of the first sample that had the member
 * @param lastSeenMs the time of the last sample that had the member
 * @param instanceId the client instance that pushed this member id, or null if the member does not push
 */
public record Member(
        String id,
        String groupInstanceId,
        String clientId,
        String host,
        List<TopicPartition> assignment,
        long firstSeenMs,
        long lastSeenMs,
        ApplicationId application,
        @Nullable String instanceId) {}
