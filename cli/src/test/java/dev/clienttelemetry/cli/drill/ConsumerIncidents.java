/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static dev.clienttelemetry.cli.drill.Clients.FOREVER;
import static dev.clienttelemetry.cli.drill.Clients.IGNORE;
import static dev.clienttelemetry.cli.drill.Clients.MANUAL_COMMIT;
import static dev.clienttelemetry.cli.drill.Clients.NEW_PROTOCOL;
import static dev.clienttelemetry.cli.drill.Clients.NO_PUSH;
import static dev.clienttelemetry.cli.drill.Clients.SMALL_BATCHES;
import static dev.clienttelemetry.cli.drill.Clients.work;
import static dev.clienttelemetry.cli.drill.Scenario.advice;
import static dev.clienttelemetry.cli.drill.Scenario.critical;
import static dev.clienttelemetry.cli.drill.Scenario.warning;
import static dev.clienttelemetry.cli.drill.Scenario.worsening;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/** The incidents that consumers cause. */
final class ConsumerIncidents {
    /** Faults begin after the first commits. */
    private static final int FAULT_SECOND = 30;

    private ConsumerIncidents() {}

    static List<Scenario> all() {
        return List.of(
                critical("poison-pill", "partition-stuck", c -> poison(c)),
                critical("poison-pill-new-protocol", "partition-stuck", c -> poison(c, NEW_PROTOCOL)),
                critical("poison-pill-no-push", "partition-stuck", c -> poison(c, NO_PUSH)),
                critical("endless-retry", "partition-stuck", ConsumerIncidents::retryForever),
                critical("retry-to-the-end", "partition-stuck", ConsumerIncidents::retryOnePartition),
                critical("hung-before-commit", "consumer-hung", c -> c.input(10)
                        .consume(work(3_600_000), MANUAL_COMMIT, "max.poll.interval.ms=200000")),
                critical("stops-committing", "no-commits", ConsumerIncidents::stopCommitting),
                critical("dead-streams", "group-empty", ConsumerIncidents::endStreams),
                warning("crashing-static", "crash-loop", c -> c.input(10)
                        .every(25_000, () -> c.crashAt(c.seconds() + 20, "group.instance.id=pod-0"))),
                worsening("fetch-quota-python", "throttled-by-quota", c -> c.quota("reader", "consumer_byte_rate", 1024)
                        .input(30)
                        .python("healthy", FOREVER)),
                critical("paused", "partition-stuck", ConsumerIncidents::pauseOnePartition),
                critical("paused-python", "partition-stuck", c -> c.input(10, 10, 10)
                        .python("pause", FOREVER)),
                critical("hung", "consumer-hung", c -> hang(c)),
                critical("hung-and-evicted", "consumer-hung", c -> hang(c, "max.poll.interval.ms=150000")),
                critical(
                        "hung-new-protocol",
                        "consumer-hung",
                        c -> hang(c, NEW_PROTOCOL, "max.poll.interval.ms=150000")),
                critical("hung-python", "consumer-hung", c -> c.input(10).python("hang", FOREVER)),
                critical("long-batch", "poll-interval-exceeded", c -> longBatches(c, "group.protocol=classic")),
                warning("long-batch-new-protocol", "poll-interval-exceeded", c -> longBatches(c, NEW_PROTOCOL)),
                // It processes one record in 15 s, so it is ten minutes behind before the drill ends.
                worsening("long-batch-python", "poll-interval-exceeded", c -> c.input(10)
                        .python("late", FOREVER)),
                critical("failing-streams", "streams-thread-failed", ConsumerIncidents::failStreams),
                critical("hung-streams", "consumer-hung", c -> c.input(10)
                        .streams(() -> c.drill().pause(c.seconds() > 5 * FAULT_SECOND ? 900_000 : 0))),
                warning("crashing-new-protocol", "crash-loop", c -> crashLoop(c, NEW_PROTOCOL)),
                warning("crashing-long-session", "crash-loop", c -> crashLoop(c)),
                warning("never-commits", "no-commits", c -> c.input(10).consume(IGNORE, MANUAL_COMMIT)),
                // A clean stop may be intended if the consumer had not been running steadily for long.
                advice("abandoned", "group-empty", c -> c.input(10).consumeUntil(100, IGNORE)),
                warning("wrong-subscription", "no-assignment", c -> c.consume(IGNORE)),
                worsening("slow", "lag-grows", c -> c.input(10, 10, 10).consume(work(100), SMALL_BATCHES)),
                worsening("slow-large-batches", "lag-grows", c -> c.input(20, 20, 20)
                        .consume(work(50), NEW_PROTOCOL)),
                worsening("slow-no-push", "lag-grows", c -> c.input(10, 10, 10)
                        .consume(work(100), SMALL_BATCHES, NO_PUSH)),
                worsening("slow-python", "lag-grows", c -> c.input(10, 10, 10).python("slow", FOREVER)),
                worsening("slow-streams", "lag-grows", c -> c.input(30, 30)
                        .streams(() -> c.drill().pause(40))),
                worsening("skewed", "hot-partition", ConsumerIncidents::skew),
                critical("overtaken", "retention-risk", c -> c.topic(1, "retention.ms=60000", "segment.ms=10000")
                        .feed(30)
                        .consume(work(100), SMALL_BATCHES, "max.partition.fetch.bytes=8192")),
                warning("crashing", "crash-loop", c -> crashLoop(c, "session.timeout.ms=10000")),
                critical("crashing-python", "crash-loop", c -> c.input(10)
                        .every(25_000, () -> c.python("healthy", c.seconds() + 20))),
                worsening("fetch-quota", "throttled-by-quota", c -> c.quota("reader", "consumer_byte_rate", 1024)
                        .input(30)
                        .consume(IGNORE)));
    }

    /** On a slow machine, the doctor needs longer to sample the commits that these faults must follow. */
    private static boolean isFaultDue(Clients c) {
        return c.seconds() >= FAULT_SECOND && c.drill().isActivityKnown(c.name());
    }

    private static void poison(Clients c, String... settings) throws Exception {
        c.input(10).fork(() -> c.consume(IGNORE, settings));
        await().forever().dontCatchUncaughtExceptions().pollInSameThread().until(() -> isFaultDue(c));
        c.write("", 1);
    }

    private static void retryForever(Clients c) throws Exception {
        c.input(10).consume((consumer, records) -> {
            if (isFaultDue(c)) {
                records.partitions()
                        .forEach(partition -> consumer.seek(
                                partition, records.records(partition).get(0).offset()));
                Thread.sleep(1000);
            }
        });
    }

    /** The backlog fits into one poll, so each retry moves the position to the end of the log. */
    private static void retryOnePartition(Clients c) throws Exception {
        TopicPartition failing = new TopicPartition(c.name(), 1);
        c.input(1, 1, 1).consume((consumer, records) -> {
            if (isFaultDue(c) && !records.records(failing).isEmpty()) {
                consumer.seek(failing, records.records(failing).get(0).offset());
                Thread.sleep(1000);
            }
        });
    }

    private static void stopCommitting(Clients c) throws Exception {
        c.input(10)
                .consume(
                        (consumer, records) -> {
                            if (!isFaultDue(c)) {
                                consumer.commitSync();
                            }
                        },
                        MANUAL_COMMIT);
    }

    /**
     * Fails halfway between two commits, which are 30 s apart. The Admin client does not push, because only chance decides
     * whether it reports the failed thread before it closes. {@link DrillReplayTest} has recordings of both outcomes.
     */
    private static void endStreams(Clients c) throws Exception {
        int[] firstSecond = {FOREVER};
        Runnable processRecord = () -> {
            firstSecond[0] = Math.min(firstSecond[0], c.seconds());
            if (c.seconds() - firstSecond[0] > 105) {
                throw new IllegalStateException("cannot process the record");
            }
        };
        c.input(10).streams(StreamThreadExceptionResponse.SHUTDOWN_CLIENT, processRecord, SilentAdminSupplier.SETTING);
    }

    private static void pauseOnePartition(Clients c) throws Exception {
        c.input(10, 10, 10).consume((consumer, records) -> {
            if (isFaultDue(c)) {
                consumer.pause(consumer.assignment().stream()
                        .filter(partition -> partition.partition() == 1)
                        .toList());
            }
        });
    }

    private static void hang(Clients c, String... settings) throws Exception {
        c.input(10)
                .consume(
                        (consumer, records) -> {
                            if (isFaultDue(c) && !records.isEmpty()) {
                                consumer.commitSync();
                                c.idleUntil(FOREVER);
                            }
                        },
                        settings);
    }

    private static void longBatches(Clients c, String protocol) throws Exception {
        c.input(10)
                .consume(
                        (consumer, records) -> {
                            if (!records.isEmpty()) {
                                Thread.sleep(15_000);
                                consumer.commitSync(records.nextOffsets());
                            }
                        },
                        protocol,
                        MANUAL_COMMIT,
                        "max.poll.interval.ms=10000");
    }

    private static void skew(Clients c) throws Exception {
        c.input(54, 3, 3);
        for (int member = 0; member < 3; member++) {
            c.fork(() -> c.consume(work(40), SMALL_BATCHES));
        }
    }

    private static void crashLoop(Clients c, String... settings) throws Exception {
        c.input(5, 5, 5).fork(() -> c.consume(IGNORE, settings));
        c.every(25_000, () -> c.crashAt(c.seconds() + 20, settings));
    }

    private static void failStreams(Clients c) throws Exception {
        c.input(10).streams(() -> {
            if (c.seconds() > FAULT_SECOND) {
                c.drill().pause(20_000);
                throw new IllegalStateException("cannot process the record");
            }
        });
    }
}
