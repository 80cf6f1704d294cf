/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.FindingBuilder;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Group;
import dev.clienttelemetry.cli.fleet.Load;
import dev.clienttelemetry.cli.fleet.Topic;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the offsets of a dead-letter topic with those of its source topic. It uses offsets because the producer may
 * not push.
 */
final class DeadLetters implements Check {
    /** Dead letters are a problem if they reach this share of the source topic's records. */
    private static final double DEAD_LETTER_SHARE = 0.1;

    /** The minimum number of dead letters within the window for their share to be meaningful. */
    private static final int MIN_DEAD_LETTERS = 10;

    @Override
    public void examine(Examination examination) {
        for (Topic topic : examination.snapshot().topics().values()) {
            if (written(topic, Long.MAX_VALUE) >= MIN_DEAD_LETTERS) {
                examination.guard("topic " + topic.name(), () -> judge(examination, topic));
            }
        }
    }

    private static void judge(Examination examination, Topic target) {
        String topic = target.name();
        Optional<Topic> source = source(topic, examination.snapshot().topics());
        List<Group> groups =
                source.map(Topic::name).map(examination::activeGroups).orElse(List.of());
        // Offsets do not tell which of several groups writes the dead letters.
        Optional<Group> producingGroup = groups.size() == 1 ? Optional.of(groups.get(0)) : Optional.empty();
        Scope scope = producingGroup.map(Scope::of).orElse(Scope.CLUSTER).withTopic(topic);
        double input = source.map(each -> input(each, groups)).orElse(Double.NaN);
        // Both counts must cover the same length of time, and the source's history is shorter if an ACL has hidden it.
        double deadLetters = written(target, Double.isNaN(input) ? Long.MAX_VALUE : historyMs(source.orElseThrow()));
        if (!(deadLetters >= MIN_DEAD_LETTERS)
                || deadLetters < DEAD_LETTER_SHARE * input
                || !examination.settings().isDeadLetterTopic(topic, scope)) {
            return;
        }
        FindingBuilder finding = examination
                .report(Rule.DEAD_LETTERS, Double.isNaN(input) ? Severity.ADVICE : Severity.WARNING, "topic " + topic)
                .topic(topic)
                .evidence("The topic received " + HumanFormat.count(deadLetters, "record") + ".")
                .remedy("Look for the exception in the application's log or in the headers of these"
                        + " records. Fix it, and then send the records to the source topic again.");
        if (!Double.isNaN(input)) {
            String name = source.orElseThrow().name();
            finding.evidence("For comparison, " + HumanFormat.number(input)
                    + " records were produced to or consumed from its source topic " + name + ".");
        }
        producingGroup.ifPresent(
                each -> finding.application(each.application().name()).affects(each));
    }

    /**
     * Returns the source of a dead-letter topic: the topic with the longest name that equals the part of {@code name}
     * before or after a separator.
     */
    private static Optional<Topic> source(String name, Map<String, Topic> topics) {
        return IntStream.range(0, name.length())
                .filter(index -> "-._".contains(name.substring(index, index + 1)))
                .boxed()
                .flatMap(index -> Stream.of(name.substring(0, index), name.substring(index + 1)))
                .filter(topics::containsKey)
                .max(Comparator.comparingInt(String::length))
                .map(topics::get);
    }

    /**
     * Returns the number of records that were produced to or consumed from the source, whichever is higher. A group
     * that is catching up consumes more than the topic receives.
     */
    private static double input(Topic source, List<Group> groups) {
        return groups.stream()
                .mapToDouble(group -> group.partitions().stream()
                        .filter(each -> each.id().topic().equals(source.name()))
                        .mapToDouble(each -> each.committed().increase())
                        .reduce(Double.NaN, Load::sum))
                .reduce(written(source, Long.MAX_VALUE), Load::max);
    }

    private static long historyMs(Topic topic) {
        return topic.partitions().values().stream()
                .mapToLong(each -> each.end().spanMs())
                .max()
                .orElse(0);
    }

    /** Returns the number of records produced in the last part of the window, or NaN unless all partitions are current. */
    private static double written(Topic topic, long periodMs) {
        return topic.partitions().values().stream()
                .mapToDouble(each ->
                        each.current() ? Trends.tail(each.end(), periodMs).increase() : Double.NaN)
                .sum();
    }
}
