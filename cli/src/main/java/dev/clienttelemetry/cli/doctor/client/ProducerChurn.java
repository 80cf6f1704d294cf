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
import dev.clienttelemetry.cli.finding.Threshold;
import dev.clienttelemetry.cli.fleet.Broker;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.fleet.Topic;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.core.label.ApplicationId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds short-lived producers that send only a few records each. Most of them never push, but the brokers count their
 * producer ids.
 */
final class ProducerChurn implements Check {
    /** A producer that closes within this time is short-lived. */
    private static final long BRIEF_PRODUCER_MS = 10 * Limits.SECOND_MS;

    /**
     * A topic is reported as the target of short-lived producers if this many producer ids each wrote one record to it.
     */
    private static final int MIN_SINGLE_USE_IDS = 30;

    /** A producer that started within this time explains one of the producer ids that brokers issue. */
    private static final long DEPLOYMENT_MS = 3 * Limits.MINUTE_MS;

    @Override
    public void examine(Examination examination) {
        Snapshot snapshot = examination.snapshot();
        double perMinute = snapshot.brokers().values().stream()
                .filter(broker -> snapshot.timeMs() - broker.lastMs() <= Limits.BROKER_REPORT_MS)
                .mapToDouble(broker -> sustainedPerMinute(broker.series(Broker.Counter.INIT_PRODUCER_ID)))
                .sum();
        Map<ApplicationId, List<Instance>> shortLived = new HashMap<>();
        int deployed = 0;
        for (Instance each : examination.instances(ClientKind.PRODUCER)) {
            if (isShortLived(each)) {
                shortLived
                        .computeIfAbsent(each.application(), id -> new ArrayList<>())
                        .add(each);
            } else if (snapshot.timeMs() - Trends.startMs(each) < DEPLOYMENT_MS) {
                deployed++;
            }
        }
        shortLived.values().removeIf(producers -> !churns(examination, producers, perMinute));
        shortLived.forEach((id, producers) -> examination.guard("application " + id.name(), () -> {
            FindingBuilder finding =
                    examination.reportApplication(Rule.PRODUCER_CHURN, Severity.WARNING, producers.get(0));
            producers.forEach(finding::affects);
            explain(finding, producers.size() + " producers of this application pushed only once before they ended.");
        }));
        Optional<Topic> topic = snapshot.topics().values().stream()
                .filter(each -> singleUseIds(each) >= MIN_SINGLE_USE_IDS)
                .max(Comparator.comparingLong(ProducerChurn::singleUseIds));
        Scope scope = topic.map(Topic::name).map(Scope.CLUSTER::withTopic).orElse(Scope.CLUSTER);
        double limit = examination.limit(Threshold.PRODUCERS_PER_MINUTE, scope);
        if (perMinute >= limit) {
            // Pushes can attribute the ids to an application's churn, or to a deployment whose producers keep running.
            // Any client can forge such pushes, so they do not override the ids that were found in a topic.
            boolean explained = topic.isEmpty() && (!shortLived.isEmpty() || perMinute - deployed < limit);
            FindingBuilder finding =
                    examination.report(Rule.PRODUCER_CHURN, explained ? Severity.ADVICE : Severity.WARNING, "cluster");
            explain(finding, "The brokers are issuing " + HumanFormat.number(perMinute) + " producer ids per minute.");
            topic.ifPresentOrElse(
                    each -> finding.topic(each.name())
                            .evidence(singleUseIds(each) + " producer ids wrote only one record each."),
                    () -> finding.evidence(
                            "The doctor has not found their topic. It searches only topics that it may read."));
        }
    }

    private static boolean churns(Examination examination, List<Instance> shortLived, double idsPerMinute) {
        long minutes = shortLived.stream()
                .map(each -> each.lastMs() / Limits.MINUTE_MS)
                .distinct()
                .count();
        double limit = examination.limit(Threshold.PRODUCERS_PER_MINUTE, Scope.of(shortLived.get(0)));
        return minutes >= Limits.REPEATED_MINUTES && (idsPerMinute >= limit || shortLived.size() >= limit * minutes);
    }

    private static void explain(FindingBuilder finding, String evidence) {
        finding.evidence(evidence)
                .consequence("Each producer opens connections, and brokers keep its id for producer.id.expiration.ms.")
                .remedy(ProducerLeaks.REUSE);
    }

    /**
     * Returns whether a producer was short-lived. Producers that fence each other are excluded, because they have their
     * own rule.
     */
    private static boolean isShortLived(Instance producer) {
        return producer.pushes().size() == 1
                && !producer.isPushing()
                && !ProducerImpact.hasAborted(producer)
                && producer.lastMs() - Trends.startMs(producer) < BRIEF_PRODUCER_MS;
    }

    /**
     * Returns the sustained rate of a counter: the lower of its recent rate and the rate before that, so that a single
     * burst counts as 0.
     */
    private static double sustainedPerMinute(Series counter) {
        Series whole = Trends.tail(counter, Limits.LASTING_MS);
        Series recent = Trends.tail(counter, Limits.RECENT_MS);
        double earlierRate = 1000 * (recent.first() - whole.first()) / (whole.spanMs() - recent.spanMs());
        return earlierRate > 0 ? 60 * Math.min(recent.rate(), earlierRate) : 0;
    }

    private static long singleUseIds(Topic topic) {
        return topic.partitions().values().stream()
                .flatMap(partition -> Stream.ofNullable(partition.producers()))
                .mapToLong(ClusterSample.Producers::recentWithOneRecord)
                .sum();
    }
}
