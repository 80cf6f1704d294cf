/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.cause;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.impact.ConsumedPartition;
import dev.clienttelemetry.cli.doctor.impact.Impact;
import dev.clienttelemetry.cli.doctor.impact.ObservedConsumer;
import dev.clienttelemetry.cli.doctor.impact.RetentionRisk;
import dev.clienttelemetry.cli.doctor.impact.Verdict;
import dev.clienttelemetry.cli.finding.Finding;
import dev.clienttelemetry.cli.finding.FindingBuilder;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.finding.Words;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Instance;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports each reader's harm under the name of the first cause that the evidence supports. */
public final class Causes {
    /** Causes that disturb a whole group come first, and those that only give advice come last. */
    private static final List<Cause> ALL = List.of(
            new OpenTransaction(),
            new FailedStreamThreads(),
            new LatePolls(),
            new CrashLoop(),
            new HungConsumer(),
            new NoAssignment(),
            new EndlessRebalance(),
            new Restoration(),
            new FetchQuota(),
            new Rereading(),
            new NoCommits(),
            new Standstill(),
            new EndedPushes(),
            new UncleanClose(),
            new HotPartition());

    private Causes() {}

    /**
     * Reports the harm of a reader.
     *
     * @param open its open finding, if there is one
     */
    public static void explain(Examination examination, ObservedConsumer reader, Optional<Finding> open) {
        if (!reader.group().map(Group::current).orElse(true)) {
            return;
        }
        Symptoms symptoms = Symptoms.of(examination, reader);
        if (mergeIntoGroup(symptoms)) {
            return;
        }
        Stream<Cause> causes = symptoms.is(Impact.LOSING_DATA) ? Stream.empty() : ALL.stream();
        Scope scope = symptoms.harmed().isEmpty()
                ? reader.scope()
                : symptoms.harmed().get(0).scope();
        Stream.concat(
                        causes.flatMap(cause -> cause.explain(symptoms).stream()),
                        open.flatMap(finding -> earlierCause(symptoms, finding)).stream())
                .filter(each -> examination
                        .settings()
                        .isOn(
                                each.rule(),
                                each.partition() == null
                                        ? scope
                                        : each.partition().scope()))
                .findFirst()
                .or(() -> UnexplainedImpact.explain(symptoms))
                .ifPresent(explanation -> report(symptoms, explanation));
        OffsetResets.examine(symptoms);
    }

    /**
     * The members of a group without offsets are also a reader by their positions. If the group has a finding, that one gets the
     * severity of their stall. Returns whether it has.
     */
    private static boolean mergeIntoGroup(Symptoms symptoms) {
        Optional<Instance> member = symptoms.paused().stream()
                .findFirst()
                .filter(partition -> symptoms.reader().group().isEmpty())
                .flatMap(symptoms.reader()::instance)
                .filter(instance -> symptoms.snapshot().groups().containsKey(instance.groupId()));
        boolean proven = symptoms.is(Impact.STALLED)
                && member.filter(Instance::isVerified).isPresent();
        Optional<FindingBuilder> ofGroup = member.flatMap(instance -> symptoms.examination()
                .impactReport(instance.groupId(), proven ? Severity.ADVICE : Severity.WARNING, Rule.NO_COMMITS));
        if (proven) {
            ofGroup.ifPresent(finding -> finding.atLeast(Severity.CRITICAL));
        }
        return ofGroup.isPresent();
    }

    /** A stall keeps its cause after the pushes that showed it have ended, as long as the offset stays the same. */
    private static Optional<Explanation> earlierCause(Symptoms symptoms, Finding open) {
        Rule rule = Rule.named(open.rule());
        if (!symptoms.is(Impact.STALLED)
                || open.severity() != Severity.CRITICAL
                || rule == Rule.PARTITION_STUCK
                || rule == Rule.GROUP_EMPTY
                || !symptoms.reader().instances().isEmpty()
                || symptoms.reader().hasMembers()) {
            return Optional.empty();
        }
        return symptoms.harmed().stream()
                .filter(each ->
                        each.id().topic().equals(open.topic()) && Objects.equals((long) each.offset(), open.offset()))
                .findFirst()
                .map(partition -> new Explanation(
                                rule,
                                Severity.ADVICE,
                                "This cause was seen earlier. Now there are no members or pushes.",
                                open.remedy())
                        .at(partition));
    }

    /** Starts a finding about a reader. */
    static FindingBuilder start(Symptoms symptoms, Rule rule, Severity severity) {
        ObservedConsumer reader = symptoms.reader();
        FindingBuilder finding = symptoms.examination().report(rule, severity, reader.subject());
        return reader.group()
                .map(group -> finding.application(reader.application().name()).affects(group))
                .orElseGet(() -> finding.pushedBy(reader.application()));
    }

    private static void report(Symptoms symptoms, Explanation explanation) {
        ObservedConsumer reader = symptoms.reader();
        List<ConsumedPartition> affected = !symptoms.harmed().isEmpty()
                ? symptoms.harmed()
                : !symptoms.paused().isEmpty() ? symptoms.paused() : Symptoms.waiting(reader);
        Optional<ConsumedPartition> place = Optional.ofNullable(explanation.partition())
                .filter(each -> symptoms.harmed().isEmpty() || symptoms.harmed().contains(each))
                .or(() -> affected.stream().findFirst());
        FindingBuilder finding =
                start(symptoms, explanation.rule(), explanation.least()).impact();
        place.ifPresent(partition -> {
            finding.atLeast(partition.verdict().severity())
                    .evidence(observation(symptoms, partition, explanation))
                    .at(partition.id(), partition.offset())
                    .since(partition.sampleMs() - partition.ageMs());
        });
        Optional.ofNullable(explanation.culprit()).ifPresent(finding::cause);
        if (explanation.culprit() == null) {
            place.flatMap(ConsumedPartition::owner).ifPresent(finding::cause);
            place.flatMap(reader::instance).ifPresent(finding::cause);
        }
        affected.forEach(partition -> partition.owner().ifPresent(finding::affects));
        finding.application(reader.application().name())
                .evidence(explanation.evidence())
                .remedy(explanation.remedy());
        if (symptoms.is(Impact.STALLED) || affected.stream().anyMatch(ConsumedPartition::hasLag)) {
            finding.consequence(describe(affected));
            place.filter(each -> explanation.rule() != Rule.RETENTION_RISK)
                    .flatMap(each -> RetentionRisk.of(symptoms.snapshot(), each))
                    .ifPresent(risk -> finding.consequence(risk.evidence()));
        }
    }

    /** Returns what the offsets show. An undecided trend is no evidence for another rule. */
    private static String observation(Symptoms symptoms, ConsumedPartition partition, Explanation explanation) {
        Verdict verdict = partition.verdict();
        if (verdict.severity() != Severity.ADVICE || verdict.rule() == explanation.rule()) {
            return verdict.evidence();
        }
        return symptoms.paused().contains(partition) && !partition.committed().isEmpty() && partition.gapMs() > 0
                ? partition.describeGap()
                : "";
    }

    private static String describe(List<ConsumedPartition> waiting) {
        long oldestMs =
                waiting.stream().mapToLong(ConsumedPartition::ageMs).max().orElse(0);
        double lag = waiting.stream().mapToDouble(ConsumedPartition::lag).sum();
        return Words.count(lag, "record")
                + (lag == 1 ? " waits in " : " wait in ")
                + Words.list(waiting.stream().map(ConsumedPartition::id).toList())
                + (oldestMs < Limits.SECOND_MS
                        ? "."
                        : ", the oldest for about " + Words.duration(oldestMs / Limits.SECOND_MS * Limits.SECOND_MS)
                                + ".");
    }
}
