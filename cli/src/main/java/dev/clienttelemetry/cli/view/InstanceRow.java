/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Load;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client instance, or a group member that does not push.
 *
 * @param clientInstanceId absent for a member that does not push
 * @param state {@code active}, {@code silent}, {@code terminated} or {@code not-pushing}
 * @param severity the severity of the worst finding
 * @param findings the rules of the findings, worst first
 */
public record InstanceRow(
        @Nullable String clientInstanceId,
        String application,
        String principal,
        String clientId,
        String clientSourceAddress,
        String clientSoftwareName,
        String clientSoftwareVersion,
        String kind,
        String state,
        String groupId,
        String groupMemberId,
        String transactionalId,
        @JsonUnwrapped Load load,
        double pushIntervalMs,
        @Nullable Instant firstPush,
        @Nullable Instant lastPush,
        @Nullable Severity severity,
        List<String> findings)
        implements ClientRow {}
