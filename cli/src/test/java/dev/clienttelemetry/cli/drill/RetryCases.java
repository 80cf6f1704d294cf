/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static dev.clienttelemetry.cli.drill.Clients.FOREVER;
import static dev.clienttelemetry.cli.drill.Clients.IGNORE;
import static dev.clienttelemetry.cli.drill.Clients.MANUAL_COMMIT;
import static dev.clienttelemetry.cli.drill.Clients.NEW_PROTOCOL;
import static dev.clienttelemetry.cli.drill.Clients.SMALL_BATCHES;
import static dev.clienttelemetry.cli.drill.Scenario.critical;
import static dev.clienttelemetry.cli.drill.Scenario.healthy;
import static dev.clienttelemetry.cli.drill.Scenario.warning;
import static dev.clienttelemetry.testing.fleet.Framework.BAD;

import dev.clienttelemetry.cli.drill.Clients.Handler;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Defines consumers that retry a poison pill, which is written to partition 0 at {@link #FAULT_SECOND}, and consumers that look similar
 * but keep processing. For a Spring application, the script only writes the input.
 */
final class RetryCases {
    static final int FAULT_SECOND = 210;
    static final int RECOVERY_SECOND = 600;
    static final int END_SECOND = 780;

    private RetryCases() {}

    static List<Scenario> all() {
        return Stream.of(stuck(), stuckWithMisleadingCommits(), recovering(), advancing())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the consumers that never get past the record. */
    static List<Scenario> stuck() {
        return List.of(
                pill("four-partitions", c -> c.input(5, 5, 5, 5).consume(retry(c, 1000, FOREVER))),
                pill("busy-partitions", c -> c.input(20, 20, 20, 20).consume(retry(c, 1000, FOREVER))),
                pill("quiet-partitions", c -> c.input(1, 1, 1).consume(retry(c, 1000, FOREVER))),
                pill("busy-neighbours", c -> c.input(1, 100, 100).consume(retry(c, 1000, FOREVER))),
                pill("one-partition", c -> c.input(2).consume(retry(c, 1000, FOREVER))),
                pill("short-back-off", c -> c.input(10, 10).consume(retry(c, 100, FOREVER))),
                pill("long-back-off", c -> c.input(2, 2, 2, 2, 2, 2).consume(retry(c, 10_000, FOREVER))),
                pill("small-batches", c -> c.input(5, 5).consume(retry(c, 200, FOREVER), SMALL_BATCHES)),
                pill("large-batches", c -> c.input(5, 5, 5).consume(retry(c, 2000, FOREVER), "max.poll.records=5000")),
                pill("manual-commits", c -> c.input(5, 5, 5, 5)
                        .consume(commitUntil(c, FOREVER, retry(c, 1000, FOREVER)), MANUAL_COMMIT)),
                pill("two-members", c -> c.input(5, 5, 5, 5)
                        .fork(() -> c.consume(retry(c, 1000, FOREVER)))
                        .consume(retry(c, 1000, FOREVER))),
                pill("spring-one-second", c -> c.input(5, 5, 5, 5)),
                pill("spring-five-seconds", c -> c.input(1, 1)),
                pill("spring-exponential", c -> c.input(3)));
    }

    /**
     * Returns the stuck consumers whose commits delay the alert, with or without pushes. A long back-off also delays the other partition,
     * behind which the stuck one seems to be queued. With the consumer protocol, an auto-commit can briefly pass the record.
     */
    static List<Scenario> stuckWithMisleadingCommits() {
        return List.of(
                pill("longest-back-off", c -> c.input(1, 3).consume(retry(c, 30_000, FOREVER))),
                pill("new-protocol", c -> c.input(5, 5, 5, 5).consume(retry(c, 1000, FOREVER), NEW_PROTOCOL)));
    }

    /** Returns the consumers that skip the record at {@link #RECOVERY_SECOND}. */
    static List<Scenario> recovering() {
        return List.of(
                pill("moves-on", c -> c.input(5, 5, 5, 5).consume(retry(c, 1000, RECOVERY_SECOND))),
                pill("moves-on-quiet", c -> c.input(1).consume(retry(c, 5000, RECOVERY_SECOND))));
    }

    /** Returns the consumers that process all their records. */
    static List<Scenario> advancing() {
        return List.of(
                warning("never-commits", "no-commits", c -> c.input(5, 5, 5, 5).consume(IGNORE, MANUAL_COMMIT)),
                critical("stops-committing", "no-commits", c -> c.input(5, 5, 5, 5)
                        .consume(commitUntil(c, FAULT_SECOND, IGNORE), MANUAL_COMMIT)),
                critical("stops-committing-quiet", "no-commits", c -> c.input(1)
                        .consume(commitUntil(c, FAULT_SECOND, IGNORE), MANUAL_COMMIT)),
                critical("stops-committing-behind", "no-commits", c -> c.topic(1)
                        .backlog(2000)
                        .feed(9)
                        .consume(commitUntil(c, FAULT_SECOND, Clients.work(100)), MANUAL_COMMIT, SMALL_BATCHES)),
                healthy("retries-briefly", c -> poison(c).input(5, 5).consume(retry(c, 1000, FAULT_SECOND + 30))));
    }

    private static Scenario pill(String name, Scenario.Script script) {
        return critical(name, "partition-stuck", c -> script.run(poison(c)));
    }

    private static Clients poison(Clients c) {
        return c.fork(() -> {
            c.idleUntil(FAULT_SECOND);
            c.write(BAD, 1);
        });
    }

    /** Seeks back to a bad record and waits, but processes the records of the other partitions. */
    private static Handler retry(Clients c, long backOffMs, int untilSecond) {
        TopicPartition partition = new TopicPartition(c.name(), 0);
        return (consumer, records) -> {
            for (ConsumerRecord<String, String> record : records.records(partition)) {
                if (record.value().equals(BAD) && c.seconds() < untilSecond) {
                    consumer.seek(partition, record.offset());
                    Thread.sleep(backOffMs);
                }
            }
        };
    }

    private static Handler commitUntil(Clients c, int second, Handler handler) {
        return (consumer, records) -> {
            handler.handle(consumer, records);
            if (c.seconds() < second) {
                consumer.commitSync();
            }
        };
    }
}
