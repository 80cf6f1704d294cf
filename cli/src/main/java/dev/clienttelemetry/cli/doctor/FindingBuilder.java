/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Member;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Gathers the parts of a finding. */
final class FindingBuilder {
    static final Comparator<FindingBuilder> WORST_FIRST = Comparator.<FindingBuilder, Severity>comparing(
                    each -> each.severity)
            .thenComparing(each -> each.rule)
            .thenComparing(each -> each.subject);

    private final Rule rule;
    private final Severity severity;
    private final String subject;
    private final Set<String> causeClientIds = new LinkedHashSet<>();
    private final Set<String> clientIds = new LinkedHashSet<>();
    private final Set<String> applications = new LinkedHashSet<>();
    private final Set<String> groupIds = new LinkedHashSet<>();
    private final Set<String> instanceIds = new LinkedHashSet<>();
    private final Set<String> consequences = new LinkedHashSet<>();
    private final List<String> evidence = new ArrayList<>();
    private @Nullable String application;
    private @Nullable String topic;
    private @Nullable Integer partition;
    private @Nullable Long offset;
    private @Nullable String host;
    private @Nullable Instant since;
    private String remedy = "";

    FindingBuilder(Rule rule, Severity severity, String subject) {
        this.rule = rule;
        this.severity = severity;
        this.subject = subject;
    }

    FindingBuilder application(String name) {
        application = name;
        applications.add(name);
        return this;
    }

    /** Names a cause of which only the client id is known. */
    FindingBuilder client(String clientId) {
        causeClientIds.add(clientId);
        return this;
    }

    FindingBuilder cause(Instance instance) {
        host = instance.host();
        causeClientIds.add(instance.clientId());
        return application(instance.application().name()).affects(instance);
    }

    FindingBuilder cause(Member member) {
        host = member.host();
        causeClientIds.add(member.clientId());
        return application(member.application().name()).affects(member);
    }

    /** Names a partition, the offset of the group in it, and its consumer. */
    FindingBuilder cause(PartitionProgress progress) {
        progress.owner().ifPresent(this::cause);
        progress.reader().ifPresent(this::cause);
        return at(progress.id(), progress.offset());
    }

    FindingBuilder affects(Instance instance) {
        clientIds.add(instance.clientId());
        applications.add(instance.application().name());
        instanceIds.add(instance.id());
        if (!instance.groupId().isEmpty()) {
            groupIds.add(instance.groupId());
        }
        return this;
    }

    FindingBuilder affects(Member member) {
        clientIds.add(member.clientId());
        Optional.ofNullable(member.instanceId()).ifPresent(instanceIds::add);
        return this;
    }

    FindingBuilder affects(Group group) {
        groupIds.add(group.id());
        applications.add(group.application().name());
        return this;
    }

    FindingBuilder topic(String name) {
        topic = name;
        return this;
    }

    /** Names a partition and an offset, which may be NaN. */
    FindingBuilder at(TopicPartition id, double offsetInPartition) {
        partition = id.partition();
        offset = Double.isNaN(offsetInPartition) ? null : Long.valueOf((long) offsetInPartition);
        return topic(id.topic());
    }

    FindingBuilder since(long timeMs) {
        since = Instant.ofEpochSecond(timeMs / 1000);
        return this;
    }

    /** Appends a sentence to the evidence. */
    FindingBuilder evidence(String sentence) {
        evidence.add(sentence);
        return this;
    }

    FindingBuilder consequence(String sentence) {
        consequences.add(sentence);
        return this;
    }

    FindingBuilder remedy(String text) {
        remedy = text;
        return this;
    }

    boolean isOn(RuleSettings settings) {
        return settings.isOn(rule, application);
    }

    String key() {
        return rule + " " + subject;
    }

    /** Adds the clients and consequences of another report, unless it is less severe. */
    FindingBuilder absorb(FindingBuilder other) {
        if (other.severity == severity) {
            causeClientIds.addAll(other.causeClientIds);
            clientIds.addAll(other.clientIds);
            applications.addAll(other.applications);
            groupIds.addAll(other.groupIds);
            instanceIds.addAll(other.instanceIds);
            consequences.addAll(other.consequences);
        }
        return this;
    }

    Finding build() {
        return new Finding(
                rule.toString(),
                severity,
                subject,
                rule.title(),
                application,
                groupIds.stream().findFirst().orElse(null),
                Stream.concat(causeClientIds.stream(), clientIds.stream())
                        .distinct()
                        .toList(),
                List.copyOf(applications),
                List.copyOf(groupIds),
                List.copyOf(instanceIds),
                topic,
                partition,
                offset,
                host == null || host.isEmpty() ? null : host,
                since,
                String.join(" ", evidence),
                List.copyOf(consequences),
                remedy);
    }
}
