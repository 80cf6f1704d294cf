/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor.client;

import dev.clienttelemetry.cli.doctor.evidence.Trends;
import dev.clienttelemetry.cli.finding.HumanFormat;
import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.Series;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;

/** Explains why the records of a producer fail or are delayed. A cause never changes the severity. */
final class SendCauses {
    /** A producer's buffer is too small if {@code send()} blocks for more than this share of the time. */
    private static final double BLOCKED_SHARE = 0.1;

    /** The causes in order of precedence. Some causes also apply when there is no impact, and then result in advice. */
    static final List<Function<ProducerImpact, Optional<Explanation>>> ALL = List.of(
            SendCauses::fenced,
            SendCauses::quota,
            SendCauses::missingTopic,
            SendCauses::tooLarge,
            SendCauses::leaderless,
            SendCauses::retried,
            SendCauses::bufferFull,
            SendCauses::rejected,
            SendCauses::lostTopic,
            SendCauses::unknown);

    /** Begins a list of causes. The metrics count failures without their reasons, so no such list is complete. */
    private static final String TYPICAL_CAUSES = "The exception from send() names the error. Typical causes are ";

    private static final String DEFAULT_MAX_MESSAGE_BYTES = "1048588";

    record Explanation(Rule rule, String evidence, String remedy) {}

    private SendCauses() {}

    private static Optional<Explanation> fenced(ProducerImpact impact) {
        String id = impact.producer().transactionalId();
        return explainIf(
                impact.isDisplaced() || impact.failsInTurn(),
                Rule.PRODUCER_FENCED,
                impact.isDisplaced()
                        ? "The producer has stopped sending, and another producer is running with the same"
                                + " transactional.id " + id + "."
                        : impact.rivals().failed().size() + " producers with the transactional.id " + id
                                + " failed one after the other.",
                "Give each running instance its own transactional.id. Then restart the fenced producer, because it"
                        + " cannot recover.");
    }

    private static Optional<Explanation> quota(ProducerImpact impact) {
        double delayMs = impact.producer().latest(Signal.PRODUCE_THROTTLE);
        return explainIf(
                delayMs > 0 && (impact.waits() || !impact.fails()),
                Rule.THROTTLED_BY_QUOTA,
                ProduceQuotas.describe(delayMs)
                        + (impact.isSilencedByQuota()
                                ? " The producer has since stopped pushing: either the queued produce requests"
                                        + " are blocking its pushes, or the process has ended."
                                : ""),
                ProduceQuotas.REMEDY);
    }

    private static Optional<Explanation> missingTopic(ProducerImpact impact) {
        return explainIf(
                impact.missesMetadata() && impact.topic().isEmpty() && (impact.fails() || impact.waits()),
                Rule.SEND_ERRORS,
                "The producer keeps requesting metadata, and its records are not being sent.",
                TYPICAL_CAUSES + "that the topic or partition does not exist, or that the principal is not authorized"
                        + " to describe it. The producer's log then names the topic, with UNKNOWN_TOPIC_OR_PARTITION or"
                        + " TOPIC_AUTHORIZATION_FAILED.");
    }

    private static Optional<Explanation> tooLarge(ProducerImpact impact) {
        double largest = impact.producer().series(Signal.RECORD_SIZE_MAX).max();
        Optional<String> limit = maxMessageBytes(impact);
        return explainIf(
                impact.fails() && largest > Long.parseLong(limit.orElse(DEFAULT_MAX_MESSAGE_BYTES)),
                Rule.SEND_ERRORS,
                "The largest record has " + HumanFormat.number(largest) + " bytes"
                        + limit.map(bytes -> "; max.message.bytes is " + bytes).orElse("") + ".",
                "Send smaller records, or raise the topic's max.message.bytes.");
    }

    /** Returns the topic's limit, which is unknown without DESCRIBE_CONFIGS. */
    private static Optional<String> maxMessageBytes(ProducerImpact impact) {
        return impact.topic().map(impact.snapshot().topics()::get).map(topic -> topic.configs()
                .get("max.message.bytes"));
    }

    /** Records for a partition without a leader are never sent, so the counters alone would suggest a rejection. */
    private static Optional<Explanation> leaderless(ProducerImpact impact) {
        List<TopicPartition> offline = impact.partitionsWithoutLeader();
        if (!impact.fails() || offline.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Explanation(
                Rule.SEND_ERRORS,
                "The topic has partitions with no leader, whose records stay in the buffer until they expire: "
                        + HumanFormat.list(offline) + ".",
                "Restore the leaders first; 'kafka-topics.sh --describe --unavailable-partitions' lists the affected"
                        + " partitions. If records still fail, look at the exception from send(). Typical causes are that"
                        + " the principal lacks WRITE on the topic, that the topic rejects these records, that partitions"
                        + " are below min.insync.replicas, or that a quota plugin has stopped the producers."));
    }

    private static Optional<Explanation> retried(ProducerImpact impact) {
        Instance producer = impact.producer();
        boolean expire = producer.series(Signal.RECORD_RETRIES).increase()
                        >= impact.errors().increase()
                || Trends.recent(producer, Signal.BUFFER_EXHAUSTED).increase() > 0;
        return explainIf(
                impact.fails() ? expire && !impact.overrunsBuffer() : impact.retriesAll(),
                Rule.SEND_ERRORS,
                "Records are being retried, or are waiting in the buffer until they expire.",
                "Look for partitions without a leader or below min.insync.replicas, and for brokers that this host"
                        + " cannot reach. A higher delivery.timeout.ms tolerates longer outages.");
    }

    private static Optional<Explanation> bufferFull(ProducerImpact impact) {
        double share = Trends.recent(impact.producer(), Signal.BUFFER_WAIT_NS).rate() / 1e9;
        return explainIf(
                impact.fails() ? impact.overrunsBuffer() : share > BLOCKED_SHARE,
                Rule.PRODUCER_BUFFER_SHORT,
                impact.fails()
                        ? "send() found no free buffer memory within max.block.ms."
                        : "send() waits for buffer memory " + HumanFormat.percent(Math.min(1, share)) + " of the time.",
                "The application is producing records faster than the brokers accept them. Use a larger"
                        + " batch.size and, if every consumer supports the codec, compression. More buffer.memory helps only with bursts."
                        + (impact.fails() ? " With a higher max.block.ms, send() waits instead of failing." : ""));
    }

    private static Optional<Explanation> rejected(ProducerImpact impact) {
        Optional<Series> sent = impact.topic().map(impact.producer().byTopic(Signal.TOPIC_RECORDS_SENT)::get);
        return explainIf(
                impact.fails() && impact.isNearlyAll(Signal.RECORD_ERRORS, sent.orElse(Series.EMPTY)),
                Rule.SEND_ERRORS,
                "A large share of the records for this topic have failed without retries.",
                TYPICAL_CAUSES + "that the principal lacks WRITE on the topic, or that the topic rejects these records,"
                        + " for example because "
                        + (maxMessageBytes(impact).isEmpty() ? "they exceed its max.message.bytes, or because " : "")
                        + "it is compacted and they have no key. With retries=0, which Kafka Connect"
                        + " uses for its status topic, a change of leader is enough. Records can also expire because a"
                        + " partition had no leader, or because a quota plugin has stopped the producers, for example"
                        + " while a disk is nearly full.");
    }

    private static Optional<Explanation> lostTopic(ProducerImpact impact) {
        return explainIf(
                impact.fails() && impact.missesMetadata(),
                Rule.SEND_ERRORS,
                "The producer keeps requesting metadata.",
                TYPICAL_CAUSES + "that the principal has lost its ACL for the topic, that the topic was deleted, or"
                        + " that a partition has no leader. Check with kafka-acls.sh --list and kafka-topics.sh"
                        + " --describe.");
    }

    private static Optional<Explanation> unknown(ProducerImpact impact) {
        return explainIf(
                impact.fails() || impact.severity() != Severity.ADVICE,
                Rule.SEND_ERRORS,
                "The producer's log has the cause.",
                "Log the exception that send() passes to its callback. Typical causes are a missing ACL, records"
                        + " above max.request.size or the topic's max.message.bytes, invalid records, aborted"
                        + " transactions, and expiry after delivery.timeout.ms, for example because a partition had no"
                        + " leader. If records are only delayed, check linger.ms.");
    }

    private static Optional<Explanation> explainIf(boolean applies, Rule rule, String evidence, String remedy) {
        return applies ? Optional.of(new Explanation(rule, evidence, remedy)) : Optional.empty();
    }
}
