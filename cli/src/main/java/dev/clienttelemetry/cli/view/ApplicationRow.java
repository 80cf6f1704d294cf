/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.core.client.Software;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The row of an application.
 *
 * @param instances the number of active instances that push
 * @param membersNotPushing the number of group members that have not pushed, or whose instance is silent
 * @param current whether the offsets of all its groups are current
 * @param inactive whether it has only inactive groups, and no warning or critical finding
 * @param severity the severity of the worst finding
 * @param findings the rules of the findings, worst first
 */
public record ApplicationRow(
        String application,
        String principal,
        int instances,
        int membersNotPushing,
        List<String> kinds,
        List<String> groupIds,
        List<Software> software,
        @JsonUnwrapped Load load,
        boolean current,
        boolean inactive,
        @Nullable Instant lastPush,
        @Nullable Severity severity,
        List<String> findings)
        implements ClientRow {}
