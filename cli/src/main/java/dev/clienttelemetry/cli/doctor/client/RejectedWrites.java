/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Examination;
import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.FindingBuilder;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Limits;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Scope;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Broker;
import dev.clienttelemetry.cli.fleet.Broker.Rejection;
import dev.clienttelemetry.cli.fleet.Broker.Rejection.Kind;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reports the writes that the brokers keep rejecting, unless producers have pushed them as errors or as split batches. Any
 * client can provoke these errors, so the finding is never critical.
 */
final class RejectedWrites implements Check {
    private static final String TOO_LARGE = "MESSAGE_TOO_LARGE";
    private static final String AUTHORIZER_LOG =
            "Search the brokers' kafka-authorizer.log for 'is Denied', which gives the principal, its host and the"
                    + " resource. If that client should have access, add the ACL with kafka-acls.sh.";
    private static final String REQUEST_LOG =
            " To find the producer, check the applications' logs, or briefly enable the brokers' request log as"
                    + " troubleshooting.md describes. That log can contain credentials.";

    @Override
    public void examine(Examination examination) {
        Comparison comparison = new Comparison(examination);
        comparison.recent.forEach((key, totals) -> {
            if (key.kind() == Kind.PRODUCE_ERROR && persists(totals)) {
                comparison.examineError(key.name(), totals);
            } else if (key.kind() == Kind.METADATA_DENIAL && persists(totals)) {
                comparison.examineDenials(totals);
            }
        });
    }

    private static boolean persists(List<Series> totals) {
        LongSummaryStatistics rises = totals.stream()
                .map(Trends::rises)
                .flatMapToLong(each -> IntStream.range(0, each.size()).mapToLong(each::timeMs))
                .summaryStatistics();
        return rises.getCount() > 2 && rises.getMax() - rises.getMin() >= Limits.LASTING_MS;
    }

    /** Compares the brokers' counters with the pushes of one snapshot. */
    private static final class Comparison {
        private final Examination examination;
        private final long fromMs;

        /** The recent totals of each broker, for the counters that have risen. */
        private final Map<Rejection, List<Series>> recent = new HashMap<>();

        Comparison(Examination examination) {
            this.examination = examination;
            fromMs = examination.snapshot().timeMs() - Limits.FAILURE_MS;
            for (Broker broker : examination.snapshot().brokers().values()) {
                broker.rejections().forEach((key, totals) -> {
                    Series tail = totals.last(totals.since(fromMs).size() + 1);
                    if (tail.increase() > 0) {
                        recent.computeIfAbsent(key, each -> new ArrayList<>()).add(tail);
                    }
                });
            }
        }

        private void examineError(String error, List<Series> totals) {
            Kind byTopic =
                    switch (error) {
                        case TOO_LARGE -> Kind.TOO_LARGE_FOR_TOPIC;
                        case "INVALID_RECORD", "INVALID_TIMESTAMP" -> Kind.FAILED_IN_TOPIC;
                        default -> null;
                    };
            Set<String> named = topics(byTopic);
            Set<String> otherErrors = topics(Kind.TOO_LARGE_FOR_TOPIC);
            otherErrors.addAll(topics(Kind.FAILED_IN_TOPIC));
            Pushed pushed = new Pushed(named.isEmpty() ? topic -> !otherErrors.contains(topic) : named::contains);
            examination.instances(ClientKind.PRODUCER).forEach(each -> pushed.add(each, error.equals(TOO_LARGE)));
            List<String> unexplained = named.stream()
                    .filter(topic -> !pushed.topics.contains(topic))
                    .toList();
            boolean persistsElsewhere = byTopic != null
                    && unexplained.stream()
                            .anyMatch(topic -> persists(recent.getOrDefault(new Rejection(byTopic, topic), List.of())));
            if (!persistsElsewhere && pushed.covers(totals)) {
                return;
            }
            List<String> shown = (unexplained.isEmpty() ? named : unexplained)
                    .stream()
                            .filter(topic -> examination.shows(Rule.WRITES_REJECTED, Scope.CLUSTER.withTopic(topic)))
                            .toList();
            if (named.isEmpty() || !shown.isEmpty()) {
                report(error, totals, shown, shown.size() < named.size());
            }
        }

        private Set<String> topics(@Nullable Kind kind) {
            return recent.keySet().stream()
                    .filter(key -> key.kind() == kind)
                    .map(Rejection::name)
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        /** Adds up the failed records and split batches that producers have pushed for the topics of one error. */
        private final class Pushed {
            private final Predicate<String> relevant;
            private final Set<String> topics = new TreeSet<>();
            private double count;

            /** The time until which the count is complete. A producer that has only just begun to fail has not pushed yet. */
            private long untilMs = examination.snapshot().timeMs() - Limits.LASTING_MS;

            Pushed(Predicate<String> relevant) {
                this.relevant = relevant;
            }

            void add(Instance producer, boolean withSplits) {
                double splits = withSplits ? increase(producer, Signal.BATCH_SPLITS) : 0;
                double errors = increase(producer, Signal.RECORD_ERRORS);
                if (splits + errors == 0) {
                    return;
                }
                // After only one push, the increase of a topic's counter is unknown.
                List<String> affected =
                        producer
                                .byTopic(splits > 0 ? Signal.TOPIC_RECORDS_SENT : Signal.TOPIC_ERRORS)
                                .entrySet()
                                .stream()
                                .filter(each -> each.getValue().increase() != 0)
                                .map(Map.Entry::getKey)
                                .filter(relevant)
                                .toList();
                if (!affected.isEmpty()) {
                    topics.addAll(affected);
                    count += splits + errors;
                    untilMs = producer.state() != Instance.State.TERMINATED
                            ? Math.min(untilMs, producer.lastMs())
                            : untilMs;
                }
            }

            /** Compares an upper bound of the pushed count with a lower bound of the brokers' count in the same period. */
            boolean covers(List<Series> totals) {
                return count > 0
                        && count
                                >= totals.stream()
                                        .map(each -> each.since(fromMs))
                                        .mapToDouble(each -> Trends.valueAt(each, untilMs) - each.first())
                                        .sum();
            }

            private double increase(Instance producer, Signal counter) {
                Series totals = producer.series(counter);
                // The series starts at 0, so it lacks what a new producer had counted until its first push.
                double increase = producer.firstMs() > fromMs
                        ? Math.max(producer.pushed(counter), totals.latest())
                        : totals.latest() - Trends.valueAt(totals, fromMs);
                return increase > 0 ? increase : 0;
            }
        }

        private void report(String error, List<Series> totals, List<String> topics, boolean hasOtherTopics) {
            FindingBuilder finding = examination
                    .report(Rule.WRITES_REJECTED, Severity.WARNING, "Produce error " + error)
                    .evidence(describe(totals, "write") + " with " + error + ".")
                    .evidence(describeTopics(topics, hasOtherTopics))
                    .consequence("A rejected record is lost unless the application sends it again.")
                    .remedy(
                            switch (error) {
                                case "TOPIC_AUTHORIZATION_FAILED", "TRANSACTIONAL_ID_AUTHORIZATION_FAILED" ->
                                    AUTHORIZER_LOG;
                                case TOO_LARGE ->
                                    "Send smaller records or batches, or raise the topic's max.message.bytes."
                                            + REQUEST_LOG;
                                case "INVALID_RECORD" ->
                                    "If the topic is compacted, give every record a key." + REQUEST_LOG;
                                default -> "Look up the cause under 'Errors of Produce' in metrics.md." + REQUEST_LOG;
                            });
            topics.stream().findFirst().ifPresent(finding::topic);
            if (error.equals(TOO_LARGE)) {
                finding.evidence(
                        "A producer that splits its batches and does not push looks the same, but loses no records.");
            }
        }

        private static String describeTopics(List<String> topics, boolean hasOtherTopics) {
            if (topics.isEmpty()) {
                return "The topic is not known.";
            }
            if (hasOtherTopics) {
                return "This is the total for all topics, not only for " + HumanFormat.list(topics) + ".";
            }
            return (topics.size() == 1 ? "The topic is " : "The topics are ") + HumanFormat.list(topics) + ".";
        }

        private void examineDenials(List<Series> totals) {
            boolean explained = examination.instances(ClientKind.PRODUCER).stream()
                    .filter(Instance::isActive)
                    .map(each ->
                            new ProducerImpact(examination.snapshot(), each, ProducerImpact.Rivals.of(List.of(each))))
                    .anyMatch(impact -> impact.missesMetadata() && (impact.fails() || impact.waits()));
            if (!explained) {
                examination
                        .report(Rule.WRITES_REJECTED, Severity.ADVICE, "Metadata error TOPIC_AUTHORIZATION_FAILED")
                        .evidence(describe(totals, "request") + " for the metadata of a topic. The client may be a"
                                + " producer without any permission on its topic, but also a consumer or a tool.")
                        .remedy(AUTHORIZER_LOG);
            }
        }

        private static String describe(List<Series> totals, String noun) {
            return "Within "
                    + HumanFormat.duration(
                            totals.stream().mapToLong(Series::spanMs).max().orElse(0)) + ", the brokers rejected "
                    + HumanFormat.count(
                            totals.stream().mapToDouble(Series::increase).sum(), noun);
        }
    }
}
