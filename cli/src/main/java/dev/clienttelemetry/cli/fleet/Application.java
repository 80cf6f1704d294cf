/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.core.label.ApplicationId;
import java.util.List;
import java.util.Set;

/**
 * An application, which consists of the client instances and group members that have the same application name and
 * principal. Immutable.
 *
 * @param instances the instances within the window, including those that have stopped
 * @param groups the groups that belong to the application or have a member that belongs to it
 * @param uncountedGroupIds the groups that do not count in the load. These are the retired groups if another group is
 *     not retired, and the inactive groups if there is an instance or an active group
 * @param load the current load
 * @param history the load of the last hour, with at least one value per minute, oldest first
 */
public record Application(
        ApplicationId id,
        List<Instance> instances,
        List<Group> groups,
        Set<String> uncountedGroupIds,
        Load load,
        List<Load> history) {}
