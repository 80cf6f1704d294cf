/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import java.util.Set;

/** A set of group ids and a set of topic names. */
public record GroupsAndTopics(Set<String> groupIds, Set<String> topicNames) {
    public static final GroupsAndTopics NONE = new GroupsAndTopics(Set.of(), Set.of());
}
