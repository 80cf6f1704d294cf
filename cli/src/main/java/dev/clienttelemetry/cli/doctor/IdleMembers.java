/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds members of a group without partitions while other members have some. */
final class IdleMembers extends Rule {
    private static final Threshold SINCE = new Threshold(
            "min-seconds-since-rebalance",
            60,
            "s",
            "Members may be without partitions for a moment after a rebalance.");

    IdleMembers() {
        super(
                "idle-members",
                "A member of a group has no partitions while others have some",
                "Start fewer members, or add partitions to the topics. A standby on purpose looks the" + " same.",
                List.of(
                        Signal.ASSIGNED_PARTITIONS.metric(),
                        Signal.LAST_REBALANCE.metric(),
                        "the resource attribute group_id"),
                List.of(SINCE));
    }

    @Override
    void examine(Observations observations, Examination examination) {
        Map<String, List<ClientHistory>> groups = new TreeMap<>();
        for (ClientHistory client : observations.clients()) {
            if (!client.groupId().isEmpty() && !client.ended()) {
                groups.computeIfAbsent(client.groupId(), key -> new ArrayList<>())
                        .add(client);
            }
        }
        RuleSettings limits = examination.limits();
        for (List<ClientHistory> members : groups.values()) {
            double most = members.stream()
                    .mapToDouble(member -> member.latest(Signal.ASSIGNED_PARTITIONS))
                    .filter(partitions -> !Double.isNaN(partitions))
                    .max()
                    .orElse(Double.NaN);
            for (ClientHistory member : members) {
                examination.add(this, member, examine(member, most, limits));
            }
        }
    }

    private static Verdict examine(ClientHistory member, double most, RuleSettings limits) {
        double partitions = member.latest(Signal.ASSIGNED_PARTITIONS);
        double since = member.latest(Signal.LAST_REBALANCE);
        return partitions == 0 && most > 0 && since > limits.of(SINCE)
                ? Verdict.found("no partition since " + Evidence.number(since) + " s in group '" + member.groupId()
                        + "', of which another member has " + Evidence.number(most))
                : Verdict.nothingIfKnown(partitions, since);
    }
}
