/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.drill;

import static dev.clienttelemetry.cli.drill.Clients.FOREVER;
import static dev.clienttelemetry.cli.drill.Clients.IGNORE;
import static dev.clienttelemetry.cli.drill.Clients.POLL;
import static dev.clienttelemetry.cli.drill.Clients.VALUE;
import static dev.clienttelemetry.cli.drill.Clients.work;
import static dev.clienttelemetry.cli.drill.Scenario.critical;
import static dev.clienttelemetry.cli.drill.Scenario.healthy;
import static dev.clienttelemetry.cli.drill.Scenario.warning;
import static dev.clienttelemetry.cli.drill.Scenario.worsening;
import static dev.clienttelemetry.testing.fleet.Framework.BAD;
import static dev.clienttelemetry.testing.fleet.Framework.SLOW;

import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.fleet.Framework;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Defines the cases of the long drill. All of them are healthy until {@link #FAULT_SECOND}. For an application of a {@link Framework}, the script
 * only writes the input. The other clients keep Kafka's default client ids.
 */
final class FrameworkCases {
    static final int FAULT_SECOND = 23 * 60;
    static final int END_SECOND = 40 * 60;

    /** The time at which healthy consumers leave, after running steadily for more than ten minutes. */
    private static final int DEPLOYMENT_SECOND = 13 * 60;

    private static final int RATE = 2;
    private static final String DEFAULT_ID = "client.id=";

    private FrameworkCases() {}

    static List<Scenario> all() {
        return List.of(
                healthy("flink-exactly-once", c -> c.input(RATE)),
                healthy("behind-flink", c -> c.topic(1).consume(IGNORE, DEFAULT_ID, "isolation.level=read_committed")),
                healthy("spring-retries", c -> feed(c.topic(1), onePercentBad())),
                healthy("five-minute-job", c -> c.input(RATE).every(300_000, () -> drain(c))),
                healthy("console-consumer", FrameworkCases::stopConsoleConsumer),
                healthy("random-group", FrameworkCases::restartWithRandomGroups),
                healthy("dropped-topic", FrameworkCases::deployWithoutTopic),
                critical("spring-stopped", "group-empty", FrameworkCases::writeOneBadRecord),
                critical("one-consumer-ends", "group-empty", FrameworkCases::endOneConsumer),
                critical("classic-hangs", "consumer-hung", FrameworkCases::hang),
                critical("flink-restarts", "crash-loop", FrameworkCases::writeOneBadRecord),
                critical("flink-no-checkpoints", "group-empty", FrameworkCases::writeOneBadRecord),
                critical("share-hangs", "consumer-hung", c -> c.input(RATE)
                        .fork(() -> hangShareConsumer(c))
                        .fork(() -> hangShareConsumer(c))),
                worsening("flink-back-pressure", "lag-grows", c -> feed(c.topic(1), () -> isFaulty(c) ? SLOW : VALUE)),
                worsening("spark", "lag-grows", c -> {
                    c.input(RATE).idleUntil(FAULT_SECOND);
                    c.feed(9 * RATE);
                }),
                warning("spring-rejects", "dead-letters", FrameworkCases::rejectEveryRecord),
                warning("reset-back", "offsets-reset", c -> reset(c, 0, OffsetSpec.earliest())),
                warning("reset-forward", "offsets-reset", c -> reset(c, 5000, OffsetSpec.latest())));
    }

    private static boolean isFaulty(Clients c) {
        return c.seconds() >= FAULT_SECOND;
    }

    private static void feed(Clients c, Supplier<String> values) throws Exception {
        c.every(1000 / RATE, () -> c.write(values.get(), 1));
    }

    private static Supplier<String> onePercentBad() {
        Random random = new Random(1);
        return () -> random.nextInt(100) == 0 ? BAD : VALUE;
    }

    private static void writeOneBadRecord(Clients c) throws Exception {
        c.input(RATE).idleUntil(FAULT_SECOND);
        c.write(BAD, 1);
    }

    private static void rejectEveryRecord(Clients c) throws Exception {
        Supplier<String> normal = onePercentBad();
        c.topic(c.name() + "-dlt", List.of(List.of(1))).topic(1);
        feed(c, () -> isFaulty(c) ? BAD : normal.get());
    }

    private static void drain(Clients c) {
        TopicPartition partition = new TopicPartition(c.name(), 0);
        try (KafkaConsumer<String, String> consumer = c.consumer(DEFAULT_ID)) {
            consumer.subscribe(List.of(c.name()));
            do {
                consumer.poll(POLL);
            } while (consumer.assignment().isEmpty()
                    || consumer.currentLag(partition).orElse(1) > 0);
        }
    }

    private static void stopConsoleConsumer(Clients c) throws Exception {
        JavaProcess process = c.input(RATE)
                .tool(
                        KafkaDistribution.DEFAULT_VERSION,
                        "org.apache.kafka.tools.consumer.ConsoleConsumer",
                        "--topic",
                        c.name());
        c.idleUntil(DEPLOYMENT_SECOND);
        process.stop(Duration.ofMinutes(1));
    }

    private static void restartWithRandomGroups(Clients c) throws Exception {
        c.input(RATE);
        for (int second : List.of(DEPLOYMENT_SECOND, 2 * DEPLOYMENT_SECOND, FOREVER)) {
            String group = "group.id=" + c.name() + "-" + UUID.randomUUID();
            c.consumeUntil(second, IGNORE, DEFAULT_ID, group, "auto.offset.reset=latest");
            c.idleUntil(c.seconds() + 10);
        }
    }

    private static void deployWithoutTopic(Clients c) throws Exception {
        Clients second = c.input(RATE).withTopic(c.name() + ".second").input(RATE);
        try (KafkaConsumer<String, String> consumer = c.consumer(DEFAULT_ID)) {
            consumer.subscribe(List.of(c.name(), second.name()));
            while (c.seconds() < DEPLOYMENT_SECOND) {
                consumer.poll(POLL);
            }
        }
        c.idleUntil(c.seconds() + 10);
        c.consume(IGNORE, DEFAULT_ID);
    }

    private static void endOneConsumer(Clients c) throws Exception {
        c.input(RATE).fork(() -> c.consume(IGNORE, DEFAULT_ID));
        c.withTopic(c.name() + ".second")
                .input(RATE)
                .consumeUntil(FAULT_SECOND, IGNORE, DEFAULT_ID, "group.id=" + c.name());
    }

    private static void hang(Clients c) throws Exception {
        c.input(RATE).consume((consumer, records) -> c.idleUntil(isFaulty(c) ? FOREVER : 0), DEFAULT_ID);
    }

    private static void hangShareConsumer(Clients c) throws InterruptedException {
        try (KafkaShareConsumer<String, String> consumer = c.shareConsumer(DEFAULT_ID)) {
            consumer.subscribe(List.of(c.name()));
            while (!isFaulty(c)) {
                consumer.poll(POLL);
            }
            c.idleUntil(FOREVER);
        }
    }

    /** An operator stops the application, resets its offsets, and starts it again. */
    private static void reset(Clients c, int backlog, OffsetSpec target) throws Exception {
        TopicPartition partition = new TopicPartition(c.name(), 0);
        c.input(RATE).consumeUntil(FAULT_SECOND, work(50), DEFAULT_ID);
        c.write(VALUE, backlog).idleUntil(FAULT_SECOND + 20);
        long offset = c.drill()
                .admin()
                .listOffsets(Map.of(partition, target))
                .partitionResult(partition)
                .get()
                .offset();
        c.drill()
                .admin()
                .alterConsumerGroupOffsets(c.name(), Map.of(partition, new OffsetAndMetadata(offset)))
                .all()
                .get();
        c.idleUntil(FAULT_SECOND + 40);
        c.consume(work(50), DEFAULT_ID);
    }
}
