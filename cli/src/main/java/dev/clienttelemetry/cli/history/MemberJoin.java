/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import dev.clienttelemetry.cli.fleet.Identity;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import dev.clienttelemetry.cli.history.GroupHistory.SeenMember;
import dev.clienttelemetry.cli.history.Instances.Entry;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the instance and the application of each member of one group, for one snapshot. */
final class MemberJoin {
    private final String groupId;
    private final List<Entry> instances;
    private final Function<String, ApplicationId> applicationNamed;
    private final long nowMs;
    private final Map<String, Entry> byMemberId = new HashMap<>();
    private final Map<String, ApplicationId> byClientId = new HashMap<>();

    /**
     * Prepares the join.
     *
     * @param instances the instances whose pushes are trusted for the group
     * @param applicationNamed finds the application of a member whose principal is unknown
     */
    MemberJoin(String groupId, List<Entry> instances, Function<String, ApplicationId> applicationNamed, long nowMs) {
        this.groupId = groupId;
        this.instances = instances.stream()
                .sorted(Comparator.comparingLong(Entry::lastMs))
                .toList();
        this.applicationNamed = applicationNamed;
        this.nowMs = nowMs;
        for (Entry instance : this.instances) {
            instance.history().pushes().forEach(push -> byMemberId.put(push.memberId(), instance));
            Identity identity = instance.history().identity();
            byClientId.put(identity.label(Label.CLIENT_ID), identity.application());
        }
    }

    List<Member> current(Collection<SeenMember> members) {
        Set<String> joined = new HashSet<>();
        for (SeenMember member : members) {
            Entry instance = byMemberId.get(member.sample().id());
            if (instance != null) {
                joined.add(instance.id());
            }
        }
        // A member that has rejoined since its last push has a new member id, but the same client id and host.
        Map<List<String>, Entry> unjoined = new HashMap<>();
        for (Entry instance : instances) {
            if (!joined.contains(instance.id()) && instance.state(nowMs) == Instance.State.ACTIVE) {
                Identity identity = instance.history().identity();
                unjoined.put(
                        List.of(identity.label(Label.CLIENT_ID), identity.label(Label.CLIENT_SOURCE_ADDRESS)),
                        instance);
            }
        }
        List<Member> result = new ArrayList<>();
        for (SeenMember member : members) {
            Entry instance = byMemberId.get(member.sample().id());
            result.add(member(
                    member,
                    instance != null
                            ? instance
                            : unjoined.remove(List.of(
                                    member.sample().clientId(), member.sample().host()))));
        }
        return List.copyOf(result);
    }

    List<Member> former(Collection<SeenMember> members) {
        return members.stream()
                .map(member -> member(member, byMemberId.get(member.sample().id())))
                .toList();
    }

    private Member member(SeenMember member, @Nullable Entry instance) {
        ClusterSample.MemberSample sample = member.sample();
        ApplicationId application = instance != null
                ? instance.history().identity().application()
                : byClientId.getOrDefault(sample.clientId(), applicationNamed.apply(member.name()));
        return new Member(
                sample.id(),
                sample.groupInstanceId(),
                sample.clientId(),
                sample.host(),
                sample.assignment(),
                member.firstMs(),
                member.lastMs(),
                application,
                instance == null ? null : instance.id());
    }

    /**
     * Returns the application to which most members belong. Without members, falls back to the application of the last
     * push, then to the previous application, and then to one that is named after the group.
     */
    ApplicationId application(List<Member> members, @Nullable ApplicationId previous) {
        if (!members.isEmpty()) {
            Map<ApplicationId, Integer> counts = new TreeMap<>();
            members.forEach(member -> counts.merge(member.application(), 1, Integer::sum));
            return Collections.max(counts.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
        }
        if (!instances.isEmpty()) {
            return instances.get(instances.size() - 1).history().identity().application();
        }
        if (previous == null) {
            return applicationNamed.apply(
                    ApplicationRules.BUILT_IN.match(null, groupId, null).name());
        }
        // The first push of an application can arrive after the members of this group have left.
        return previous.principal().isEmpty() ? applicationNamed.apply(previous.name()) : previous;
    }
}
