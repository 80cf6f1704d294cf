/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.core.label.ApplicationId;
import java.util.List;

/**
 * The instances and group members with one name and principal. Immutable.
 *
 * @param instances the instances within the window, also ended ones
 * @param groups the groups that belong to the application or have one of its members
 * @param load the current load
 * @param history the load of the last hour, at least one value a minute, oldest first
 */
public record Application(
        ApplicationId id, List<Instance> instances, List<Group> groups, Load load, List<Load> history) {}
