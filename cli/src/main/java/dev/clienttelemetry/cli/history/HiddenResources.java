/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Transaction;
import dev.clienttelemetry.core.message.Quoted;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Detects missing permissions. Kafka omits a denied resource without an error, so the only evidence is that a client
 * uses a resource which the Admin API does not list. The sampler checks topics itself, because it can describe them.
 */
final class HiddenResources {
    private HiddenResources() {}

    static List<CoverageGap> find(
            Collection<Instance> instances,
            Map<String, Group> groups,
            Map<String, Transaction> transactions,
            long sampleMs,
            List<CoverageGap> sampleGaps) {
        SortedSet<String> groupIds = new TreeSet<>();
        SortedSet<String> transactionalIds = new TreeSet<>();
        for (Instance instance : instances) {
            if (!instance.isActive() || instance.firstMs() >= sampleMs) {
                continue;
            }
            // A consumer that uses assign() may name a group that does not exist.
            if (!instance.groupId().isEmpty()
                    && !groups.containsKey(instance.groupId())
                    && instance.latest(Signal.ASSIGNED_PARTITIONS) > 0
                    && !instance.memberIds().isEmpty()) {
                groupIds.add(instance.groupId());
            }
            if (!instance.transactionalId().isEmpty()
                    && !transactions.containsKey(instance.transactionalId())
                    && instance.pushed(Signal.RECORDS_SENT) > 0) {
                transactionalIds.add(instance.transactionalId());
            }
        }
        // A cluster that has no API to list a kind of resource omits it regardless of permissions.
        if (has(sampleGaps, CoverageGap.Kind.NO_GROUP_LISTING)) {
            groupIds.clear();
        }
        if (has(sampleGaps, CoverageGap.Kind.NO_TRANSACTION_LISTING)) {
            transactionalIds.clear();
        }
        List<CoverageGap> gaps = new ArrayList<>();
        // Any client can push any name, so pushes alone prove a failure only if no group is visible at all.
        add(
                gaps,
                groups.isEmpty() ? CoverageGap.Kind.DENIED : CoverageGap.Kind.HIDDEN,
                "the members and lag",
                "group",
                groupIds);
        add(gaps, CoverageGap.Kind.HIDDEN, "the transactions", "transactional id", transactionalIds);
        return gaps;
    }

    private static boolean has(List<CoverageGap> gaps, CoverageGap.Kind kind) {
        return gaps.stream().anyMatch(gap -> gap.kind() == kind);
    }

    private static void add(
            List<CoverageGap> gaps, CoverageGap.Kind kind, String subject, String resource, SortedSet<String> names) {
        if (!names.isEmpty()) {
            gaps.add(new CoverageGap(
                    kind,
                    "Cannot read " + subject + " of the " + resource + " " + Quoted.text(names.first())
                            + (names.size() > 1 ? " and " + (names.size() - 1) + " more" : "")
                            + ", which the cluster does not list. The principal needs DESCRIBE on " + resource
                            + "s, unless a broker has just restarted. " + CoverageGap.ACL_RECIPE));
        }
    }
}
