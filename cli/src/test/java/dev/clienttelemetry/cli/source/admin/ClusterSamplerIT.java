/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.cli.command.inspection.RunningConsole;
import dev.clienttelemetry.cli.source.ClientCounter;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.ClusterSample.GroupSample;
import dev.clienttelemetry.cli.source.ClusterSample.PartitionSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Observation;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.cli.source.connection.ClusterClock;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.cli.source.topic.TopicFollower;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.client.NewPartitions;
import dev.clienttelemetry.testing.proxy.ApiVersionsProxy;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AbstractOptions;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListTransactionsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the sources on one broker, with an Admin client and a clock that force the races and failures which other tests
 * hit only by chance.
 */
@Tag("extended")
class ClusterSamplerIT {
    private static final ClusterSampler.Request ALL = new ClusterSampler.Request(null, Set.of(), false, false);
    private static final Duration DAY = Duration.ofDays(1);

    private static KafkaCluster cluster;
    private static Admin admin;

    private Duration ahead = Duration.ZERO;
    private final InstantSource time = () -> Instant.now().plus(ahead);
    private final ClusterClock clock = new ClusterClock(time.withZone(ZoneOffset.UTC));
    private final Connection connection = new Connection(settings(), Throwable::toString);
    private final ClusterSampler sampler = new ClusterSampler(connection, Selection.ALL, clock);

    @BeforeAll
    static void start() throws Exception {
        cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion()).start();
        admin = Admin.create(settings());
    }

    @AfterAll
    static void stop() throws Exception {
        admin.close();
        cluster.close();
    }

    private static Map<String, Object> settings() {
        return Map.of("bootstrap.servers", cluster.bootstrapServers());
    }

    /** Creates a topic with ten records, and a group of the same name that has committed none of them. */
    private static TopicPartition create(String name) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        NewPartitions.commit(admin, name, name, 0);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings(), new StringSerializer(), new StringSerializer())) {
            IntStream.range(0, 10).forEach(i -> producer.send(new ProducerRecord<>(name, "broker-1", "")));
        }
        return new TopicPartition(name, 0);
    }

    private static Admin intercepted(InvocationHandler handler) {
        return (Admin) Proxy.newProxyInstance(Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, handler);
    }

    private static PartitionSample partition(ClusterSample sample, String topic) {
        return sample.topics().stream()
                .filter(each -> each.name().equals(topic))
                .findFirst()
                .orElseThrow()
                .partitions()
                .get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"describeCluster", "listTopics", "listGroups"})
    void theGroupsAreSampledIfARequestFirstAsksASilentBroker(String request) throws Exception {
        create(request);
        try (Admin silent = Admin.create(Map.of("bootstrap.servers", "localhost:1"))) {
            AtomicBoolean first = new AtomicBoolean(true);
            Admin unlucky = intercepted((proxy, method, arguments) -> {
                if (method.getName().equals(request) && first.getAndSet(false)) {
                    var options = (AbstractOptions<?>)
                            method.getParameterTypes()[0].getConstructor().newInstance();
                    return method.invoke(silent, options.timeoutMs(1));
                }
                return method.invoke(admin, arguments);
            });

            ClusterSample sample = sampler.sample(unlucky, ALL);

            assertThat(first).isFalse();
            assertThat(sample.groups()).extracting(GroupSample::id).contains(request);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "lookup, 1, ",
        "lookup, 2, Cannot read the transactions: ",
        "broker, 1, ",
        "broker, 2, Cannot read the transactions of broker 1: the broker is not connected"
    })
    void aFailedListingOfTransactionsIsRepeatedAndNeverFailsTheSample(String step, int failures, String message)
            throws Exception {
        String name = step + failures;
        create(name);
        KafkaFutureImpl<Object> failed = new KafkaFutureImpl<>();
        boolean inLookup = step.equals("lookup");
        failed.completeExceptionally(
                inLookup ? new TimeoutException("Timed out") : new IllegalArgumentException("Unexpected key set"));
        Constructor<ListTransactionsResult> result =
                ListTransactionsResult.class.getDeclaredConstructor(KafkaFuture.class);
        result.setAccessible(true);
        AtomicInteger calls = new AtomicInteger();
        Admin unlucky = intercepted((proxy, method, arguments) ->
                method.getName().equals("listTransactions") && calls.incrementAndGet() <= failures
                        ? result.newInstance(inLookup ? failed : KafkaFuture.completedFuture(Map.of(1, failed)))
                        : method.invoke(admin, arguments));

        ClusterSample sample = sampler.sample(unlucky, ALL);

        assertThat(sample.groups()).extracting(GroupSample::id).contains(name);
        assertThat(partition(sample, name).end()).isEqualTo(10);
        assertThat(sample.gaps())
                .filteredOn(CoverageGap::isFailure)
                .hasSize(failures - 1)
                .allMatch(gap -> gap.message().startsWith(message));
    }

    @Test
    void recordsThatAreCommittedAndDeletedDuringASampleDoNotLookLost() throws Exception {
        TopicPartition queue = create("queue");
        Admin overtaken = intercepted((proxy, method, arguments) -> {
            Object result = method.invoke(admin, arguments);
            if (result instanceof ListConsumerGroupOffsetsResult offsets) {
                offsets.all().get();
                NewPartitions.commit(admin, "queue", "queue", 8);
                admin.deleteRecords(Map.of(queue, RecordsToDelete.beforeOffset(8)))
                        .all()
                        .get();
            }
            return result;
        });

        ClusterSample sample = sampler.sample(overtaken, ALL);

        assertThat(sample.groups()).anyMatch(group -> group.committed().equals(Map.of(queue, 0L)));
        assertThat(partition(sample, "queue").start()).isZero();
    }

    @Test
    void aTopicThatWasDeletedBeforeTheFirstSampleIsNotAFailedRead() throws Exception {
        create("returns");
        Map<String, Object> settings = new HashMap<>(settings());
        settings.putAll(Map.of("group.id", "returns", "allow.auto.create.topics", false, "enable.auto.commit", false));
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("returns"));
            await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(() -> !consumer.poll(Duration.ofMillis(100))
                    .isEmpty());
            admin.deleteTopics(List.of("returns")).all().get();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !admin.listTopics().names().get().contains("returns"));

            ClusterSample sample = sampler.sample(admin, ALL);

            assertThat(sample.groups().toString()).contains("assignment=[returns-0]");
            assertThat(sample.topicNames()).doesNotContain("returns");
            assertThat(sample.gaps()).noneMatch(CoverageGap::isFailure);
        }
    }

    @Test
    void theAgesOfRecordsAreLookedUpAgainAfterAStepOfTheClock() throws Exception {
        create("archive");
        ahead = DAY;
        sampler.sample(admin, ALL);

        ahead = Duration.ZERO;
        ClusterSample sample = sampler.sample(admin, ALL);

        assertThat(partition(sample, "archive").earlierEnds().keySet())
                .isNotEmpty()
                .allMatch(timeMs -> timeMs < sample.timeMs() + DAY.toMillis() / 2);
    }

    @Test
    void theTelemetryTopicIsReplayedAfterAStepOfTheClock() throws Exception {
        create("telemetry");
        ahead = DAY;
        try (TopicFollower follower = new TopicFollower(connection, "telemetry", Duration.ofMinutes(10), clock)) {
            awaitRecord(follower, record -> true);

            ahead = Duration.ZERO;

            awaitRecord(follower, record -> record.timeMs() < time.millis() + DAY.toMillis() / 2);
        }
    }

    /** The clock stands still, so no periodic check finds the topic missing. */
    @Test
    void theFollowerDoesNotWaitForTheEndOffsetsOfADeletedTopic() throws Exception {
        create("recreated");
        ClusterClock stopped = new ClusterClock(Clock.fixed(Instant.now(), ZoneOffset.UTC));
        try (TopicFollower follower = new TopicFollower(connection, "recreated", Duration.ofMinutes(10), stopped);
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        NewPartitions.safeFor(settings()), new StringSerializer(), new StringSerializer())) {
            awaitRecord(follower, record -> follower.isAtEnd());

            admin.deleteTopics(List.of("recreated")).all().get();
            Uuid id = admin.createTopics(List.of(new NewTopic("recreated", 1, (short) 1)))
                    .topicId("recreated")
                    .get();
            await().until(() -> admin.listTopics().listings().get().stream()
                    .anyMatch(topic -> topic.topicId().equals(id)));
            producer.send(new ProducerRecord<>("recreated", "broker-2", "")).get();

            awaitRecord(
                    follower, record -> ((TopicRecord) record).record().key().equals("broker-2"));
            await().pollInSameThread().atMost(Duration.ofSeconds(30)).until(() -> {
                follower.poll();
                return follower.isAtEnd();
            });
        }
    }

    /** A broker that is starting accepts connections long before it answers. */
    @Test
    void theConsoleDoesNotQuestionSettingsThatHaveWorked(@TempDir Path directory) throws Exception {
        Path timeouts = Files.writeString(
                directory.resolve("client.properties"), "default.api.timeout.ms=4000\nrequest.timeout.ms=4000");
        try (ApiVersionsProxy proxy = new ApiVersionsProxy(cluster.bootstrapServers(), Map.of());
                RunningConsole console = new RunningConsole(
                        "--bootstrap-server=" + proxy.bootstrapServers(),
                        "--command-config=" + timeouts,
                        "--interval=1s")) {
            console.awaitReadiness();
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> console.get("metrics").matches("(?s).*console_ready\\{[^}]*} 1.*"));

            proxy.silence();
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> console.get("api/v1/findings").contains("accepts connections"));

            assertThat(console.get("api/v1/findings"))
                    .contains(proxy.bootstrapServers().replace("localhost", ""), "may be restarting")
                    .doesNotContain("security.protocol");
            assertThat(console.get("")).doesNotContain("Cannot connect or authenticate");
        }
    }

    @Test
    void theFollowerWaitsForAMissingTopicWithoutReconnecting() throws Exception {
        Connection counted = new Connection(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "metric.reporters",
                        ClientCounter.class.getName()),
                Throwable::toString);
        try (TopicFollower follower = new TopicFollower(counted, "client-telemetry", Duration.ofMinutes(10), clock)) {
            follower.poll();
            int clients = ClientCounter.created();

            for (int i = 0; i < 5; i++) {
                follower.poll();
            }

            // One more client checks for the plugin, once a minute.
            assertThat(ClientCounter.created() - clients).isLessThanOrEqualTo(1);

            admin.createTopics(List.of(new NewTopic("client-telemetry", 1, (short) 1)))
                    .all()
                    .get();
            await().pollInSameThread().atMost(Duration.ofMinutes(2)).until(() -> {
                follower.poll();
                return follower.isConnected();
            });
        }
    }

    private static void awaitRecord(TopicFollower follower, Predicate<Observation> condition) {
        await().pollInSameThread().atMost(Duration.ofSeconds(30)).until(() -> follower.poll().stream()
                .filter(TopicRecord.class::isInstance)
                .anyMatch(condition));
    }
}
