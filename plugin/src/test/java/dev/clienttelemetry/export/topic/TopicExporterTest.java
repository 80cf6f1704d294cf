/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.connection.ClientCreationException;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.export.ManualClock;
import dev.clienttelemetry.export.Pushes;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.BatchLimit;
import dev.clienttelemetry.export.queue.ExportBuffer;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.export.queue.MetricsSnapshot;
import dev.clienttelemetry.export.queue.OutgoingPush;
import dev.clienttelemetry.export.queue.SendQueue;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.testing.junit.CapturedLog;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(120)
class TopicExporterTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    private final ManualClock clock = new ManualClock();
    private final Pushes pushes = new Pushes(clock);
    private final List<ExportResult> answers = new CopyOnWriteArrayList<>();
    private final CapturedLog log = new CapturedLog();
    private final MockTopic topic = new MockTopic(false);
    private final TopicExporter exporter = topic.exporter;

    @AfterEach
    void close() {
        exporter.close();
        log.close();
    }

    @Test
    void anAddressThatFailsPointsToTheAdvertisedListeners() {
        assertThat(TopicFailures.ofCluster(new TopicProducer.NotListeningException("kafka:9092: connection refused"))
                        .detail())
                .contains(
                        "kafka:9092",
                        "client.telemetry.producer.bootstrap.servers if it is set",
                        "advertised.listeners");
        assertThat(TopicFailures.of(new TimeoutException("Expiring 1 record(s)"))
                        .detail())
                .contains("offline partitions", "advertised.listeners");
    }

    static Stream<Arguments> refusalsToCreateTheTopic() {
        return Stream.of(
                Arguments.of(
                        new InvalidReplicationFactorException("only 2 broker(s) are registered"),
                        "client.telemetry.topic.replication.factor"),
                Arguments.of(
                        ClientCreationException.wrongProtocol(
                                "broker.example:9093,".repeat(20) + " Set security.protocol"),
                        "Set security.protocol"),
                Arguments.of(
                        new CreationBackOff.ControllerFailedException(
                                new UnknownServerException("an unexpected error")),
                        "the controller's log; it may be an exception in a CreateTopicPolicy"),
                Arguments.of(
                        new PolicyViolationException("names must start with a team"),
                        "Create the topic by hand, with message.timestamp.type=CreateTime, and limit its size with retention.ms and retention.bytes"));
    }

    @ParameterizedTest
    @MethodSource("refusalsToCreateTheTopic")
    void aRefusalIsLoggedOnceWithItsRemedyEvenAfterAnotherFailure(RuntimeException refusal, String remedy) {
        topic.missing = new TopicAuthorizationException("may not look");
        exporter.start(MockTopic.HOST);
        await().atMost(SOON).until(() -> topic.preparations.get() > 1);

        topic.missing = refusal;
        int attempts = topic.preparations.get();
        await().atMost(SOON).until(() -> topic.preparations.get() > attempts + 2);

        assertThat(log.lines(remedy)).singleElement().asString().contains(refusal.getMessage());
    }

    @Test
    void aLoginThatFailsAfterCloseIsNotReported() throws Exception {
        CompletableFuture<Thread> preparing = new CompletableFuture<>();
        CompletableFuture<Void> login = new CompletableFuture<>();
        TopicProducer.Preparation preparation = () -> {
            preparing.complete(Thread.currentThread());
            login.join();
        };
        try (TopicProducer producer =
                new TopicProducer("t", () -> null, preparation, topic::last, answers::add, 1, 1)) {
            producer.start();
            preparing.get();
        }

        login.completeExceptionally(new TimeoutException("no token"));
        preparing.get().join();

        assertThat(answers).isEmpty();
    }

    @Test
    void thePreparationBacksOffFurtherOnlyWhileAccessIsDenied() {
        try (TopicProducer producer =
                new TopicProducer("t", () -> null, () -> {}, topic::last, answers::add, 1_000, 10_000)) {
            Exception rejectedToken = new SaslAuthenticationException("invalid_token");

            assertThat(producer.nextBackoffMs(1_000, rejectedToken)).isEqualTo(2_000);
            assertThat(producer.nextBackoffMs(16_000, rejectedToken)).isEqualTo(30_000);
            assertThat(producer.nextBackoffMs(30_000, new TopicAuthorizationException("t")))
                    .isEqualTo(30_000);
            assertThat(producer.nextBackoffMs(30_000, new TimeoutException())).isEqualTo(10_000);
        }
    }

    @Test
    void aWrongPasswordIsLoggedEvenAfterAnotherFailure() {
        aRefusalIsLoggedOnceWithItsRemedyEvenAfterAnotherFailure(
                new SaslAuthenticationException("invalid credentials"), "client.telemetry.producer.sasl.jaas.config");
    }

    /** The producer's metadata requests would make the brokers create the topic with their own defaults. */
    @ParameterizedTest
    @MethodSource("refusalsToCreateTheTopic")
    void theProducerIsClosedAndPushesWaitIfADeletedTopicCannotBeCreatedAgain(RuntimeException refusal, String remedy) {
        start();
        topic.missing = refusal;

        exporter.producer.requestCheck();

        await().atMost(SOON).until(() -> topic.last().closed());
        send(pushes.push("a"));
        assertThat(answers).extracting(ExportResult::outcome).containsExactly(Outcome.RETRY);
        assertThat(answers.get(0).detail()).contains(remedy);
    }

    @Test
    void aRecordThatViolatesAPolicyIsDropped() {
        start();
        send(pushes.push("a"));
        fail(new PolicyViolationException("no schema"));

        assertThat(answers).extracting(ExportResult::outcome).containsExactly(Outcome.CONTENT_REJECTED);
    }

    @Test
    void aPushBecomesARecordWithItsPayloadAndClientMetadata() {
        start();
        OutgoingPush push = pushes.push("a");

        send(push);

        ProducerRecord<byte[], byte[]> record = record(0);
        assertThat(record.topic()).isEqualTo(MockTopic.NAME);
        assertThat(record.partition()).isNull();
        assertThat(new String(record.key(), StandardCharsets.UTF_8))
                .isEqualTo(push.instance().idText())
                .hasSize(22);
        assertThat(record.value()).isSameAs(push.bytes());
        assertThat(record.timestamp()).isEqualTo(1_700_000_000_000L);
        assertThat(headers(record))
                .containsAllEntriesOf(Map.of(
                        "client_instance_id",
                        push.instance().idText(),
                        "client_id",
                        "client-97",
                        "broker_id",
                        "7",
                        "push_interval_ms",
                        "30000",
                        "terminating",
                        "false",
                        "node_id",
                        "7"));
        complete();
        assertThat(answers).extracting(ExportResult::outcome).containsExactly(Outcome.ACCEPTED);
        assertThat(exporter.reachability().state()).isEqualTo(Reachability.State.REACHABLE);
    }

    @Test
    void anInstancesEndIsARecordWithoutData() {
        start();

        send(OutgoingPush.endOf(pushes.instance(1), 0, 5));
        send(OutgoingPush.endOf(Unrestricted.instances(clock).pushed(1, 2, Client.of("a", "b", "1"), 0, true), 0, 6));

        assertThat(record(0).value()).isEmpty();
        assertThat(record(0).timestamp()).isEqualTo(5);
        assertThat(headers(record(0)))
                .containsEntry("terminating", "false")
                .containsEntry("push_interval_ms", "300000");
        assertThat(headers(record(1))).containsEntry("terminating", "true");
    }

    @Test
    void nothingTouchesTheTopicBeforeItIsPrepared() {
        topic.missing = new TopicAuthorizationException("may not look");
        exporter.start(MockTopic.HOST);
        await().atMost(SOON).until(() -> topic.preparations.get() > 1);

        send(pushes.push("a"));

        assertThat(topic.producers).isEmpty();
        assertThat(answers).singleElement().satisfies(answer -> {
            assertThat(answer.outcome()).isEqualTo(Outcome.RETRY);
            assertThat(answer.errorType()).isEqualTo("TOPIC_AUTHORIZATION_FAILED");
        });
        topic.missing = null;
        awaitProducers(1);
        assertThat(log.lines("Topic telemetry: TOPIC_AUTHORIZATION_FAILED"))
                .singleElement()
                .asString()
                .contains("needs DESCRIBE and WRITE")
                .contains("Pushes are kept and retried");
    }

    static Stream<Arguments> pushesAreKeptDuringAnyTopicFailureAndEachChangeIsLoggedOnce() {
        return Stream.of(
                Arguments.of(new UnknownTopicOrPartitionException("deleted"), "UNKNOWN_TOPIC_OR_PARTITION"),
                Arguments.of(new NotLeaderOrFollowerException("moved"), "NOT_LEADER_OR_FOLLOWER"),
                Arguments.of(new TimeoutException("Topic telemetry not present in metadata after 0 ms."), "timeout"),
                Arguments.of(new NotEnoughReplicasException("1 of 2"), "NOT_ENOUGH_REPLICAS"),
                Arguments.of(new TopicAuthorizationException("not you"), "TOPIC_AUTHORIZATION_FAILED"));
    }

    @ParameterizedTest
    @MethodSource
    void pushesAreKeptDuringAnyTopicFailureAndEachChangeIsLoggedOnce(RuntimeException failure, String type) {
        start();
        send(pushes.push("a"));
        complete();
        OutgoingPush second = pushes.push("b");
        for (int i = 0; i < 3; i++) {
            send(second);
            fail(failure);
        }
        assertThat(exporter.reachability().state()).isEqualTo(Reachability.State.UNREACHABLE);
        send(second);
        complete();

        assertThat(answers)
                .extracting(ExportResult::outcome)
                .containsExactly(Outcome.ACCEPTED, Outcome.RETRY, Outcome.RETRY, Outcome.RETRY, Outcome.ACCEPTED);
        assertThat(answers.get(1).errorType()).isEqualTo(type);
        assertThat(record(1).timestamp())
                .as("a repeated record has the same time")
                .isEqualTo(record(4).timestamp());
        assertThat(log.lines("Topic telemetry")).hasSize(3).satisfies(lines -> {
            assertThat(lines.get(1)).startsWith("WARN ").contains(type).contains("Pushes are kept");
            assertThat(lines.get(2)).startsWith("INFO ").contains("is reachable again");
        });
    }

    @Test
    void anOversizedRecordNamesTheLimitsToRaise() {
        start();
        send(pushes.push("a"));
        fail(new RecordTooLargeException("The message is 3000000 bytes when serialized."));

        assertThat(answers).singleElement().satisfies(answer -> {
            assertThat(answer.outcome()).isEqualTo(Outcome.RECORD_TOO_LARGE);
            assertThat(answer.errorType()).isEqualTo("MESSAGE_TOO_LARGE");
            assertThat(answer.detail())
                    .contains("3000000 bytes", "max.request.size", "max.message.bytes", "message.max.bytes");
        });
        assertThat(exporter.reachability().state()).isEqualTo(Reachability.State.REACHABLE);
    }

    @Test
    void aFullProducerBufferDoesNotAffectReachability() {
        start();
        send(pushes.push("a"));
        fail(new BufferExhaustedException("full"));

        assertThat(answers).extracting(ExportResult::outcome).containsExactly(Outcome.RETRY);
        assertThat(answers).extracting(ExportResult::errorType).containsExactly("buffer_full");
        assertThat(exporter.reachability().state()).isEqualTo(Reachability.State.UNKNOWN);
    }

    static Stream<RuntimeException> aProducerIsReplacedAfterAFatalError() {
        return Stream.of(
                new ProducerFencedException("by another"),
                new OutOfOrderSequenceException("lost"),
                new IllegalStateException("Cannot perform operation after producer has been closed"));
    }

    @ParameterizedTest
    @MethodSource
    void aProducerIsReplacedAfterAFatalError(RuntimeException failure) {
        start();
        MockProducer<byte[], byte[]> first = topic.last();
        send(pushes.push("a"));
        fail(failure);

        awaitProducers(2);
        await().atMost(SOON).until(first::closed);
        send(pushes.push("a"));
        complete();
        assertThat(answers).extracting(ExportResult::outcome).containsExactly(Outcome.RETRY, Outcome.ACCEPTED);
        assertThat(topic.last()).isNotSameAs(first);
    }

    @Test
    void anExceptionFromTheProducerIsAFailure() {
        start();
        topic.last().sendException =
                new IllegalStateException("Cannot perform operation after producer has been closed");
        send(pushes.push("a"));

        assertThat(answers).extracting(ExportResult::outcome).containsExactly(Outcome.RETRY);
        awaitProducers(2);
    }

    /** A producer that keeps asking for its topic would make brokers create it with their defaults. */
    @Test
    void theProducerIsClosedWhileTheTopicIsMissing() {
        start();
        MockProducer<byte[], byte[]> first = topic.last();
        topic.missing = new UnknownTopicOrPartitionException("the topic telemetry does not exist");
        send(pushes.push("a"));
        fail(new UnknownTopicOrPartitionException("This server does not host this topic-partition."));
        await().atMost(SOON).until(first::closed);

        send(pushes.push("b"));

        assertThat(answers).extracting(ExportResult::outcome).containsExactly(Outcome.RETRY, Outcome.RETRY);
        assertThat(answers.get(1).detail()).contains("the topic telemetry does not exist");
        assertThat(first.history()).hasSize(1);
        topic.missing = null;
        awaitProducers(2);
        send(pushes.push("b"));
        complete();
        assertThat(answers.get(2).outcome()).isEqualTo(Outcome.ACCEPTED);
    }

    @Test
    void anUnexpectedErrorOfAWriteIsNotBlamedOnTheController() {
        assertThat(TopicFailures.of(new UnknownServerException("unexpected")).detail())
                .isEqualTo("UNKNOWN_SERVER_ERROR: unexpected");
    }

    /** A topic that was recreated at once may have other settings. */
    @Test
    void theTopicIsCheckedAgainIfItsIdIsUnknown() {
        start();
        int before = topic.preparations.get();
        send(pushes.push("a"));

        fail(new UnknownTopicIdException("This server does not host this topic ID."));

        await().atMost(SOON).until(() -> topic.preparations.get() > before);
    }

    @Test
    void theProducerIsKeptIfTheTopicLookupFails() {
        start();
        topic.missing = new TimeoutException("no answer");
        int before = topic.preparations.get();
        send(pushes.push("a"));
        fail(new TimeoutException("Expiring 1 record(s)"));
        await().atMost(SOON).until(() -> topic.preparations.get() > before);

        send(pushes.push("a"));
        complete();

        assertThat(topic.producers).hasSize(1);
        assertThat(answers.get(1).outcome()).isEqualTo(Outcome.ACCEPTED);
    }

    @Test
    void closingCancelsCurrentAndLaterRecords() {
        start();
        send(pushes.push("a"));
        send(pushes.push("b"));

        exporter.close();
        send(pushes.push("c"));
        complete();

        assertThat(answers)
                .extracting(ExportResult::outcome)
                .containsExactly(Outcome.CANCELLED, Outcome.CANCELLED, Outcome.CANCELLED);
        assertThat(topic.last().history()).hasSize(2);
    }

    @Test
    void aStoppingSingleNodeGivesUpAtOnce() {
        start();
        send(pushes.push("a"));
        topic.obstacle = "127.0.0.1:9092: Connection refused";

        exporter.prepareClose();

        assertThat(answers).extracting(ExportResult::outcome).containsExactly(Outcome.CANCELLED);
    }

    @Test
    void aNodeWithReplicasElsewhereStillDelivers() {
        topic.replicas = new int[] {7, 8};
        start();
        send(pushes.push("a"));
        topic.obstacle = "127.0.0.1:9092: Connection refused";

        exporter.prepareClose();
        assertThat(answers).isEmpty();
        complete();

        assertThat(answers).extracting(ExportResult::outcome).containsExactly(Outcome.ACCEPTED);
    }

    @Test
    void aReporterThatIsRemovedFromARunningBrokerStillDelivers() {
        start();
        send(pushes.push("a"));

        exporter.prepareClose();
        complete();

        assertThat(answers).extracting(ExportResult::outcome).containsExactly(Outcome.ACCEPTED);
    }

    @Test
    void closingClosesTheProducerAndCreatesNoOther() {
        start();

        exporter.close();
        exporter.close();

        assertThat(topic.last().closed()).isTrue();
        await().atMost(SOON).until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("client-telemetry-topic")));
        assertThat(topic.producers).hasSize(1);
    }

    @Test
    void ownMetricsAreWrittenAsABrokerRecord() throws Exception {
        start();
        byte[] value = {1, 2, 3};
        send(new MetricsSnapshot(ExportItem.Kind.OWN_METRICS, "own", new Owner("", ""), value, 0, 0, 5));
        ProducerRecord<byte[], byte[]> record = record(0);
        assertThat(new String(record.key(), StandardCharsets.UTF_8)).isEqualTo("broker-7");
        assertThat(headers(record)).isEqualTo(Map.of("node_id", "7"));
        assertThat(record.value()).isEqualTo(value);
        assertThat(record.timestamp()).isEqualTo(5);
    }

    private void start() {
        exporter.start(MockTopic.HOST);
        awaitProducers(1);
    }

    private void awaitProducers(int count) {
        await().atMost(SOON)
                .until(() -> topic.producers.size() == count && exporter.producer.current() == topic.last());
    }

    private void send(ExportItem item) {
        TelemetryMetrics metrics = new TelemetryMetrics();
        ExportBuffer buffer = new ExportBuffer(1 << 20);
        SendQueue queue = buffer.open(metrics.exporter("topic"), exporter::accepts);
        buffer.add(item, 0);
        Batch batch = new Batch();
        assertThat(queue.takeBatch(batch, new BatchLimit(1, 1 << 20, 1 << 20), 0, 0))
                .isTrue();
        exporter.export(batch, answers::add);
    }

    private ProducerRecord<byte[], byte[]> record(int index) {
        return topic.last().history().get(index);
    }

    private void complete() {
        topic.last().completeNext();
    }

    private void fail(RuntimeException failure) {
        topic.last().errorNext(failure);
    }

    private static Map<String, String> headers(ProducerRecord<byte[], byte[]> record) {
        Map<String, String> headers = new TreeMap<>();
        record.headers().forEach(header -> {
            assertThat(headers.put(header.key(), new String(header.value(), StandardCharsets.UTF_8)))
                    .isNull();
        });
        return headers;
    }
}
