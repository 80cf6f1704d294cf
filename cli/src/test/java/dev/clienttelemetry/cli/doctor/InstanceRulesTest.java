/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.Records;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each rule on one client that shows the fault, and on one that is just healthy. */
class InstanceRulesTest {
    private static final String THREAD = "thread_id";

    private record Case(String rule, String name, Clients.Push faulty, Clients.Push healthy) {
        @Override
        public String toString() {
            return rule + ": " + name;
        }
    }

    /** Rates are of pushes that are ten seconds apart. */
    static Stream<Case> cases() {
        return Stream.of(
                new Case(
                        "send-errors",
                        "a record failed",
                        (push, i) -> push.with(Signal.RECORD_ERRORS, i).with(Signal.RECORDS_SENT, 100 * i),
                        (push, i) -> push.with(Signal.RECORD_ERRORS, 7).with(Signal.RECORDS_SENT, 100 * i)),
                new Case(
                        "send-errors",
                        "retries",
                        (push, i) -> push.with(Signal.RECORD_RETRIES, 3 * i).with(Signal.RECORDS_SENT, 200 * i),
                        (push, i) -> push.with(Signal.RECORD_RETRIES, i).with(Signal.RECORDS_SENT, 200 * i)),
                new Case(
                        "producer-buffer-short",
                        "exhausted",
                        (push, i) -> push.with(Signal.BUFFER_EXHAUSTED, i),
                        (push, i) -> push.with(Signal.BUFFER_EXHAUSTED, 1)),
                new Case(
                        "producer-buffer-short",
                        "time",
                        (push, i) -> push.with(Signal.BUFFER_WAIT_NS, 0.6e9 * i),
                        (push, i) -> push.with(Signal.BUFFER_WAIT_NS, 0.4e9 * i)),
                new Case(
                        "producer-buffer-short",
                        "threads",
                        (push, i) -> push.with(Signal.WAITING_THREADS, 2),
                        (push, i) -> push.with(Signal.WAITING_THREADS, i == 2 ? 2 : 0)),
                new Case(
                        "producer-buffer-short",
                        "free",
                        (push, i) -> push.with(Signal.BUFFER_AVAILABLE, 9).with(Signal.BUFFER_TOTAL, 100),
                        (push, i) -> push.with(Signal.BUFFER_AVAILABLE, i == 2 ? 9 : 11)
                                .with(Signal.BUFFER_TOTAL, 100)),
                new Case(
                        "records-not-batched",
                        "by request",
                        (push, i) -> push.with(Signal.RECORDS_SENT, 1_100 * i).with(Signal.PRODUCER_REQUESTS, 600 * i),
                        (push, i) -> push.with(Signal.RECORDS_SENT, 1_100 * i).with(Signal.PRODUCER_REQUESTS, 500 * i)),
                new Case(
                        "records-not-batched",
                        "by size",
                        (push, i) -> push.with(Signal.RECORDS_SENT, 1_100 * i)
                                .with(Signal.COMPRESSION_RATE, 1)
                                .with(Signal.BATCH_SIZE, 140)
                                .with(Signal.RECORD_SIZE, 100),
                        (push, i) -> push.with(Signal.RECORDS_SENT, 1_100 * i)
                                .with(Signal.COMPRESSION_RATE, 0.5)
                                .with(Signal.BATCH_SIZE, 140)
                                .with(Signal.RECORD_SIZE, 100)),
                new Case(
                        "records-not-batched",
                        "few",
                        (push, i) ->
                                push.with(Signal.RECORDS_SENT, 1_100 * i).with(Signal.PRODUCER_REQUESTS, 1_100 * i),
                        (push, i) -> push.with(Signal.RECORDS_SENT, 900 * i).with(Signal.PRODUCER_REQUESTS, 900 * i)),
                new Case(
                        "no-compression",
                        "much data",
                        (push, i) -> push.with(Signal.COMPRESSION_RATE, 1).with(Signal.PRODUCER_BYTES, 11e6 * i),
                        (push, i) -> push.with(Signal.COMPRESSION_RATE, 0.99).with(Signal.PRODUCER_BYTES, 11e6 * i)),
                new Case(
                        "no-compression",
                        "little data",
                        (push, i) -> push.with(Signal.COMPRESSION_RATE, 1).with(Signal.PRODUCER_BYTES, 11e6 * i),
                        (push, i) -> push.with(Signal.COMPRESSION_RATE, 1).with(Signal.PRODUCER_BYTES, 9e6 * i)),
                new Case(
                        "flush-after-each-record",
                        "time",
                        (push, i) -> push.with(Signal.FLUSH_NS, 1.1e9 * i),
                        (push, i) -> push.with(Signal.FLUSH_NS, 0.9e9 * i)),
                new Case(
                        "slow-transactions",
                        "commits and aborts",
                        (push, i) -> push.with(Signal.TXN_COMMIT_NS, 1.1e9 * i).with(Signal.TXN_ABORT_NS, 1.1e9 * i),
                        (push, i) -> push.with(Signal.TXN_COMMIT_NS, 1.1e9 * i).with(Signal.TXN_ABORT_NS, 0)),
                new Case(
                        "producer-io-busy",
                        "time",
                        (push, i) -> push.with(Signal.PRODUCER_IO_WAIT_NS, 0.4e9 * i)
                                .with(Signal.PRODUCER_REQUESTS, 110 * i),
                        (push, i) -> push.with(Signal.PRODUCER_IO_WAIT_NS, 0.6e9 * i)
                                .with(Signal.PRODUCER_REQUESTS, 110 * i)),
                new Case(
                        "producer-io-busy",
                        "idle producers wait long",
                        (push, i) -> push.with(Signal.PRODUCER_IO_WAIT_NS, 0).with(Signal.PRODUCER_REQUESTS, 110 * i),
                        (push, i) -> push.with(Signal.PRODUCER_IO_WAIT_NS, 0).with(Signal.PRODUCER_REQUESTS, 90 * i)),
                new Case(
                        "lag-grows",
                        "rises",
                        (push, i) -> push.with(Signal.LAG, 500 + 600 * i, "topic", "t", "partition", "0"),
                        (push, i) -> push.with(Signal.LAG, 500 + 400 * i, "topic", "t", "partition", "0")),
                new Case(
                        "lag-grows",
                        "large and stable",
                        (push, i) -> push.with(Signal.LAG, 1e6 + 1e5 * i, "topic", "t", "partition", "0"),
                        (push, i) -> push.with(Signal.LAG, 1e6 + 4e4 * i, "topic", "t", "partition", "0")),
                new Case(
                        "lag-grows",
                        "fell once",
                        (push, i) -> push.with(Signal.LAG, 5_000 * i, "topic", "t", "partition", "0"),
                        (push, i) -> push.with(Signal.LAG, i == 1 ? 0 : 5_000 * i, "topic", "t", "partition", "0")),
                new Case(
                        "lag-grows",
                        "less than what it reads in a second",
                        (push, i) -> push.with(Signal.LAG, 500 + 600 * i, "topic", "t", "partition", "0")
                                .with(Signal.RECORDS_CONSUMED, 10_000 * i),
                        (push, i) -> push.with(Signal.LAG, 500 + 600 * i, "topic", "t", "partition", "0")
                                .with(Signal.RECORDS_CONSUMED, 20_000 * i)),
                new Case(
                        "slow-poll-loop",
                        "interval",
                        (push, i) -> push.with(Signal.POLL_INTERVAL_MAX, 151_000),
                        (push, i) -> push.with(Signal.POLL_INTERVAL_MAX, 149_000)),
                new Case(
                        "slow-poll-loop",
                        "last poll",
                        (push, i) -> push.with(Signal.LAST_POLL, 151),
                        (push, i) -> push.with(Signal.LAST_POLL, 149)),
                new Case(
                        "slow-poll-loop",
                        "idle ratio",
                        (push, i) -> push.with(Signal.POLL_IDLE, 0.05),
                        (push, i) -> push.with(Signal.POLL_IDLE, i == 1 ? 0.11 : 0.05)),
                new Case(
                        "rebalances",
                        "three",
                        (push, i) -> push.with(Signal.REBALANCES, 5 + 2 * i),
                        (push, i) -> push.with(Signal.REBALANCES, 5 + i)),
                new Case(
                        "heartbeats-late",
                        "age",
                        (push, i) -> push.with(Signal.LAST_HEARTBEAT, 11),
                        (push, i) -> push.with(Signal.LAST_HEARTBEAT, 9)),
                new Case(
                        "heartbeats-late",
                        "time",
                        (push, i) -> push.with(Signal.HEARTBEAT_TIME_MAX, 1_100),
                        (push, i) -> push.with(Signal.HEARTBEAT_TIME_MAX, i == 2 ? 1_100 : 900)),
                new Case(
                        "commits",
                        "latency",
                        (push, i) -> push.with(Signal.COMMIT_LATENCY, 110),
                        (push, i) -> push.with(Signal.COMMIT_LATENCY, i == 2 ? 110 : 90)),
                new Case(
                        "commits",
                        "time",
                        (push, i) -> push.with(Signal.COMMIT_SYNC_NS, 1.1e9 * i),
                        (push, i) -> push.with(Signal.COMMIT_SYNC_NS, 0.9e9 * i)),
                new Case(
                        "commits",
                        "one for each record",
                        (push, i) -> push.with(Signal.COMMITS, 60 * i).with(Signal.RECORDS_CONSUMED, 100 * i),
                        (push, i) -> push.with(Signal.COMMITS, 60 * i).with(Signal.RECORDS_CONSUMED, 200 * i)),
                new Case(
                        "commits",
                        "few",
                        (push, i) -> push.with(Signal.COMMITS, 11 * i).with(Signal.RECORDS_CONSUMED, 11 * i),
                        (push, i) -> push.with(Signal.COMMITS, 2 * i).with(Signal.RECORDS_CONSUMED, 2 * i)),
                new Case(
                        "tiny-fetches",
                        "bytes",
                        (push, i) -> push.with(Signal.FETCHES, 600 * i)
                                .with(Signal.BYTES_CONSUMED, 600_000 * i)
                                .with(Signal.RECORDS_CONSUMED, 600 * i),
                        (push, i) -> push.with(Signal.FETCHES, 600 * i)
                                .with(Signal.BYTES_CONSUMED, 650_000 * i)
                                .with(Signal.RECORDS_CONSUMED, 600 * i)),
                new Case(
                        "tiny-fetches",
                        "small records",
                        (push, i) -> push.with(Signal.FETCHES, 600 * i)
                                .with(Signal.BYTES_CONSUMED, 6_000 * i)
                                .with(Signal.RECORDS_CONSUMED, 600 * i),
                        (push, i) -> push.with(Signal.FETCHES, 600 * i)
                                .with(Signal.BYTES_CONSUMED, 600_000 * i)
                                .with(Signal.RECORDS_CONSUMED, 6_600 * i)),
                new Case(
                        "consumer-threads",
                        "network",
                        (push, i) -> push.with(Signal.NETWORK_POLL_MAX, 11_000),
                        (push, i) -> push.with(Signal.NETWORK_POLL_MAX, 9_000)),
                new Case(
                        "consumer-threads",
                        "events",
                        (push, i) -> push.with(Signal.EVENT_QUEUE_TIME_MAX, 1_100),
                        (push, i) -> push.with(Signal.EVENT_QUEUE_TIME_MAX, i == 2 ? 1_100 : 0)),
                new Case(
                        "consumer-threads",
                        "requests",
                        (push, i) -> push.with(Signal.UNSENT_TIME_MAX, 5_100),
                        (push, i) -> push.with(Signal.UNSENT_TIME_MAX, 4_900)),
                new Case(
                        "consumer-threads",
                        "expired",
                        (push, i) -> push.with(Signal.EVENTS_EXPIRED, 1),
                        (push, i) -> push.with(Signal.EVENTS_EXPIRED, 0)),
                new Case(
                        "share-consumer",
                        "acknowledgements",
                        (push, i) -> push.with(Signal.SHARE_ACK_ERRORS, i),
                        (push, i) -> push.with(Signal.SHARE_ACK_ERRORS, 3)),
                new Case(
                        "share-consumer",
                        "interval",
                        (push, i) -> push.with(Signal.SHARE_POLL_INTERVAL_MAX, 15_100),
                        (push, i) -> push.with(Signal.SHARE_POLL_INTERVAL_MAX, 14_900)),
                new Case(
                        "share-consumer",
                        "idle ratio",
                        (push, i) -> push.with(Signal.SHARE_POLL_IDLE, 0.05),
                        (push, i) -> push.with(Signal.SHARE_POLL_IDLE, i == 1 ? 0.11 : 0.05)),
                new Case(
                        "streams-thread",
                        "dropped",
                        (push, i) -> push.with(Signal.DROPPED_RECORDS, i, THREAD, "a", "task_id", "0_0"),
                        (push, i) -> push.with(Signal.DROPPED_RECORDS, 4, THREAD, "a", "task_id", "0_0")),
                new Case(
                        "streams-thread",
                        "blocked",
                        (push, i) -> push.with(Signal.BLOCKED_NS, 6e9 * i, THREAD, "a")
                                .with(Signal.LAG, 2_000, "topic", "t", "partition", "0"),
                        (push, i) -> push.with(Signal.BLOCKED_NS, 10e9 * i, THREAD, "a")
                                .with(Signal.LAG, 10, "topic", "t", "partition", "0")),
                new Case(
                        "streams-busy",
                        "ratios",
                        (push, i) -> push.with(Signal.PROCESS_RATIO, 0.5, THREAD, "a")
                                .with(Signal.PUNCTUATE_RATIO, 0.3, THREAD, "a")
                                .with(Signal.COMMIT_RATIO, 0.15, THREAD, "a"),
                        (push, i) -> push.with(Signal.PROCESS_RATIO, i == 1 ? 0.4 : 0.5, THREAD, "a")
                                .with(Signal.PUNCTUATE_RATIO, 0.3, THREAD, "a")
                                .with(Signal.COMMIT_RATIO, 0.15, THREAD, "a")),
                new Case(
                        "throttled-by-quota",
                        "producer",
                        (push, i) -> push.with(Signal.PRODUCE_THROTTLE, 12),
                        (push, i) -> push.with(Signal.PRODUCE_THROTTLE, i == 2 ? 12 : 0)),
                new Case(
                        "throttled-by-quota",
                        "consumer",
                        (push, i) -> push.with(Signal.FETCH_THROTTLE, 12),
                        (push, i) -> push.with(Signal.FETCH_THROTTLE, 0)),
                new Case(
                        "authentication-fails",
                        "login",
                        (push, i) -> push.with(Signal.PRODUCER_FAILED_AUTH, i),
                        (push, i) -> push.with(Signal.PRODUCER_FAILED_AUTH, 1)),
                new Case(
                        "authentication-fails",
                        "again",
                        (push, i) -> push.with(Signal.CONSUMER_FAILED_REAUTH, i),
                        (push, i) -> push.with(Signal.CONSUMER_FAILED_REAUTH, 1)),
                new Case(
                        "connections-come-and-go",
                        "many",
                        (push, i) -> push.with(Signal.CONSUMER_CONNECTIONS, 6 * i),
                        (push, i) -> push.with(Signal.CONSUMER_CONNECTIONS, 5 * i)),
                new Case(
                        "metadata-churn",
                        "young",
                        (push, i) -> push.with(Signal.METADATA_AGE, 4),
                        (push, i) -> push.with(Signal.METADATA_AGE, i == 1 ? 6 : 4)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void firesForAFaultAlone(Case each) {
        Clients clients = new Clients();
        clients.add("faulty", each.faulty);
        clients.add("healthy", each.healthy);

        Examination examination = clients.examine();
        assertThat(examination.findings()).hasSize(1);
        Finding finding = examination.findings().get(0);
        assertThat(finding.rule().name()).isEqualTo(each.rule);
        assertThat(finding.who()).isEqualTo("faulty");
        assertThat(finding.evidence()).matches(".*[0-9].*");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "send-errors",
                "records-not-batched",
                "flush-after-each-record",
                "slow-transactions",
                "producer-io-busy",
                "rebalances",
                "tiny-fetches",
                "authentication-fails",
                "connections-come-and-go"
            })
    void oneCounterIsNoEvidence(String rule) {
        Clients clients = new Clients();
        cases().filter(each -> each.rule.equals(rule))
                .forEach(each ->
                        clients.add(Records.of(each.hashCode(), "new"), 1, (push, i) -> each.faulty.fill(push, 2)));
        Examination examination = clients.examine();
        assertThat(examination.findings()).isEmpty();
        Examination.Coverage coverage = examination.coverage().get(Rules.named(rule));
        assertThat(coverage.withoutEvidence()).isPositive().isEqualTo(coverage.examined());
    }

    @Test
    void aRuleWithoutItsMetricsHasNoEvidence() {
        Clients clients = new Clients();
        clients.add("poor", (push, i) -> push.gauge("org.apache.kafka.producer.x", 1)
                .gauge("org.apache.kafka.consumer.x", 1)
                .gauge("org.apache.kafka.consumer.share.x", 1)
                .gauge("org.apache.kafka.stream.x", 1));
        Examination examination = clients.examine();
        assertThat(examination.findings()).isEmpty();
        for (Rule rule : Rules.all()) {
            if (rule instanceof InstanceRule && !rule.metrics().isEmpty()) {
                assertThat(examination.coverage().get(rule)).as(rule.name()).isEqualTo(new Examination.Coverage(1, 1));
            }
        }
    }

    @Test
    void threadsOfStreamsMayRestoreForFiveMinutes() {
        assertThat(stateOf(3, 2)).isEmpty();
        assertThat(stateOf(3, 31)).isEmpty();
        assertThat(stateOf(2, 32)).containsExactly("streams-thread");
        assertThat(stateOf(4, 32)).isEmpty();
    }

    private static List<String> stateOf(int state, int pushes) {
        Clients clients = new Clients();
        clients.add(Records.of(1, "app"), pushes, (push, i) -> push.with(Signal.THREAD_STATE, state, THREAD, "a"));
        return clients.found();
    }
}
