/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.impact;

import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.fleet.Group;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes deployments that move a topic to another group, or that remove a topic from a group's subscription. */
final class Takeovers {
    /** A successor that starts at most this long before its predecessor stops belongs to the same deployment. */
    private static final long HANDOVER_MS = 5 * Limits.MINUTE_MS;

    /** Captures a group id without its last segment, such as {@code pricing-} of {@code pricing-blue}. */
    private static final Pattern STEM = Pattern.compile("(.+[-_.:])[^-_.:]+");

    private static final Set<String> UNAUTHENTICATED = Set.of("", "User:ANONYMOUS");

    private final List<ObservedConsumer> consumers;

    Takeovers(List<ObservedConsumer> consumers) {
        this.consumers = consumers;
    }

    /**
     * Stops expecting progress in an abandoned partition if a deployment explains it. A successor inherits the expectation, so
     * it pages if it stops, however briefly it has run.
     */
    void examine(ObservedConsumer consumer, ConsumedPartition partition) {
        long deployedMs = stoppedMs(partition) - HANDOVER_MS;
        Optional<TopicMemory> successor = successor(consumer, partition, deployedMs);
        successor.ifPresent(memory -> memory.inherit(partition.memory()));
        if (successor.isPresent() || isDropped(consumer, partition, deployedMs)) {
            partition.memory().handOver();
        } else if (!consumer.hasMembers()) {
            renamed(consumer).ifPresent(next -> handOver(consumer, next));
        }
    }

    /**
     * Returns the group that has replaced a group whose application is only named after it, because its consumers set
     * no client id. A wrong match would end a page, so the names, the principal, the topics and the times must all fit.
     */
    private Optional<ObservedConsumer> renamed(ObservedConsumer old) {
        String principal = old.application().principal();
        Optional<String> stem = stem(old);
        if (stem.isEmpty() || UNAUTHENTICATED.contains(principal)) {
            return Optional.empty();
        }
        return consumers.stream()
                .filter(next -> next.application().principal().equals(principal)
                        && stem(next).equals(stem)
                        && next.byTopic().keySet().equals(old.byTopic().keySet())
                        && tookOver(next, lastMoveMs(old)))
                .max(Comparator.comparingLong(Takeovers::lastMoveMs));
    }

    private static Optional<String> stem(ObservedConsumer consumer) {
        return consumer.group()
                .map(Group::id)
                .filter(consumer.application().name()::equals)
                .map(STEM::matcher)
                .filter(Matcher::matches)
                .map(matcher -> matcher.group(1));
    }

    /**
     * Returns whether a group began to commit around another group's last commit, and continued after it. On a quiet
     * topic, a group that has long been running can also make its first observed commit at that time.
     */
    private static boolean tookOver(ObservedConsumer next, long oldCommitMs) {
        return lastMoveMs(next) > oldCommitMs
                && times(next, Activity::firstKeptUpMs).getMin() >= oldCommitMs - HANDOVER_MS
                && times(next, Activity::firstMoveMs).getMin() <= oldCommitMs + HANDOVER_MS;
    }

    private static long lastMoveMs(ObservedConsumer consumer) {
        return times(consumer, Activity::lastMoveMs).getMax();
    }

    /** Returns the known values of a time over all topics of a consumer. */
    private static LongSummaryStatistics times(ObservedConsumer consumer, ToLongFunction<Activity> time) {
        return consumer.partitions().stream()
                .map(each -> each.memory().activity())
                .mapToLong(time)
                .filter(ms -> ms != 0)
                .summaryStatistics();
    }

    /** Hands over all topics at once, because doing so discards the times by which the successor was recognized. */
    private static void handOver(ObservedConsumer old, ObservedConsumer next) {
        Map<String, List<ConsumedPartition>> successors = next.byTopic();
        old.byTopic().forEach((topic, partitions) -> {
            TopicMemory memory = partitions.get(0).memory();
            Objects.requireNonNull(successors.get(topic)).get(0).memory().inherit(memory);
            memory.handOver();
        });
    }

    /**
     * Returns when the old consumer was last known to be running. On a quiet topic, this can be long before the first
     * unconsumed record.
     */
    private static long stoppedMs(ConsumedPartition partition) {
        long keptUpMs = partition.memory().activity().keptUpMs();
        return keptUpMs == 0 ? partition.gapStartMs() : keptUpMs;
    }

    /** Returns the memory of the application's new group that committed last, if that was after the old group's last commit. */
    private Optional<TopicMemory> successor(ObservedConsumer consumer, ConsumedPartition partition, long deployedMs) {
        long lastMoveMs = partition.memory().activity().lastMoveMs();
        return consumers.stream()
                .filter(other -> other.group().isPresent()
                        && other.application()
                                .name()
                                .equals(consumer.application().name()))
                .flatMap(other -> other.partitions().stream())
                .filter(other -> other.id().topic().equals(partition.id().topic()))
                .map(ConsumedPartition::memory)
                .filter(memory -> memory.activity().firstMoveMs() > deployedMs
                        && memory.activity().lastMoveMs() > lastMoveMs)
                .max(Comparator.comparingLong(memory -> memory.activity().lastMoveMs()));
    }

    private static boolean isDropped(ObservedConsumer consumer, ConsumedPartition partition, long deployedMs) {
        return !partition.progress().isStalled()
                && consumer.hasMembers()
                && consumer.members().stream()
                        .allMatch(member -> member.firstSeenMs()
                                > Math.max(
                                        deployedMs,
                                        consumer.group().orElseThrow().firstSampleMs()));
    }
}
