/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import org.jspecify.annotations.Nullable;

/**
 * Identifies what a threshold or a finding applies to, so that the patterns of the rules file can select it. A null
 * component matches no pattern.
 */
public record Scope(
        @Nullable String application,
        @Nullable String group,
        @Nullable String topic,
        @Nullable String subject) {
    /** The scope of problems that do not belong to any particular client. */
    public static final Scope CLUSTER = new Scope(null, null, null, null);

    public static Scope of(Instance instance) {
        return new Scope(
                instance.application().name(), instance.groupId().isEmpty() ? null : instance.groupId(), null, null);
    }

    public static Scope of(Group group) {
        return new Scope(group.application().name(), group.id(), null, null);
    }

    public Scope withTopic(String name) {
        return new Scope(application, group, name, subject);
    }
}
