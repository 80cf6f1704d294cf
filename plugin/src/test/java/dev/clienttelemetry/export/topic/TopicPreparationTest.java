/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.testing.junit.CapturedLog;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class TopicPreparationTest {
    @Test
    void theReplicationFactorIsThreeIfTheClusterDoesNotRevealItsOwn() throws Exception {
        assertThat(replicationFactorAfter(new ClusterAuthorizationException("denied")))
                .isEqualTo(3);
        assertThat(replicationFactorAfter(new UnsupportedVersionException("unsupported")))
                .isEqualTo(3);
    }

    @Test
    void aTimeoutDoesNotDecideTheReplicationFactor() {
        assertThatThrownBy(() -> replicationFactorAfter(new TimeoutException("slow")))
                .isInstanceOf(TimeoutException.class);
    }

    @Test
    void aTopicIsExaminedOnceAndAgainAfterItWasRecreated() throws Exception {
        AtomicReference<Uuid> id = new AtomicReference<>(Uuid.randomUuid());
        TopicPreparation preparation = new TopicPreparation(
                new TopicSettings("t", true, 1, 1, -1, -1, Map.of()),
                () -> clusterWithLogAppendTime(id.get()),
                LoggerFactory.getLogger(TopicPreparation.class),
                System::nanoTime);
        try (CapturedLog log = new CapturedLog()) {
            preparation.prepare();
            preparation.prepare();
            assertThat(log.lines("LogAppendTime")).hasSize(1);

            id.set(Uuid.randomUuid());
            preparation.prepare();

            assertThat(log.lines("LogAppendTime")).hasSize(2);
        }
    }

    @Test
    void aCreationThatFailsInTheControllerIsRepeatedAfter1And4And16AndThenEvery60Minutes() {
        ClusterWithoutTopic cluster = new ClusterWithoutTopic();

        cluster.failFor(Duration.ofHours(3));

        assertThat(cluster.creations)
                .containsExactlyElementsOf(
                        Stream.of(0, 1, 5, 21, 81, 141).map(Duration::ofMinutes).toList());
    }

    @Test
    void aTopicThatIsCreatedByHandIsFoundAtOnceAndResetsTheBackOff() throws Exception {
        ClusterWithoutTopic cluster = new ClusterWithoutTopic();
        cluster.failFor(Duration.ofMinutes(30));

        cluster.createdByHand = true;
        cluster.preparation.prepare();
        cluster.createdByHand = false;
        cluster.failFor(Duration.ofMinutes(2));

        assertThat(cluster.creations).map(Duration::toMinutes).containsExactly(0L, 1L, 5L, 21L, 30L, 31L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSuccessfulCreationResetsTheBackOff(boolean byAnotherBroker) throws Exception {
        ClusterWithoutTopic cluster = new ClusterWithoutTopic();
        cluster.failFor(Duration.ofMinutes(5));

        cluster.creationFailure = byAnotherBroker ? new TopicExistsException("exists") : null;
        cluster.preparation.prepare();
        cluster.creationFailure = new UnknownServerException("unexpected");
        cluster.failFor(Duration.ofMinutes(2));

        assertThat(cluster.creations).map(Duration::toMinutes).containsExactly(0L, 1L, 5L, 5L, 6L);
    }

    static Stream<RuntimeException> harmlessFailures() {
        return Stream.of(
                new InvalidReplicationFactorException("only 2 broker(s) are registered"),
                new PolicyViolationException("names must start with a team"),
                new TimeoutException("no controller"));
    }

    @ParameterizedTest
    @MethodSource("harmlessFailures")
    void otherFailuresDoNotDelayTheCreation(RuntimeException failure) {
        ClusterWithoutTopic cluster = new ClusterWithoutTopic();
        cluster.creationFailure = failure;

        cluster.failFor(Duration.ofMinutes(1));

        assertThat(cluster.creations).hasSize(6);
    }

    /** Records the simulated time of each request to create the topic. */
    private static final class ClusterWithoutTopic {
        private final List<Duration> creations = new ArrayList<>();
        private Duration now = Duration.ZERO;
        private RuntimeException creationFailure = new UnknownServerException("unexpected");
        private boolean createdByHand;
        private final TopicPreparation preparation = new TopicPreparation(
                new TopicSettings("t", true, 1, 1, -1, -1, Map.of()),
                this::client,
                LoggerFactory.getLogger(TopicPreparation.class),
                () -> now.toNanos());

        /** Prepares the topic every 10 s, as the exporter does, and checks that each attempt reports the failure. */
        void failFor(Duration duration) {
            Duration end = now.plus(duration);
            while (now.compareTo(end) < 0) {
                assertThatThrownBy(preparation::prepare)
                        .isInstanceOf(creationFailure.getClass())
                        .hasMessage(creationFailure.getMessage());
                now = now.plusSeconds(10);
            }
        }

        private Admin client() {
            if (createdByHand) {
                return clusterWithLogAppendTime(Uuid.randomUuid());
            }
            return admin((admin, method, arguments) -> switch (method.getName()) {
                case "describeTopics" -> throw new UnknownTopicOrPartitionException("missing");
                case "createTopics" -> create();
                default -> null;
            });
        }

        private CreateTopicsResult create() {
            creations.add(now);
            if (creationFailure != null) {
                throw creationFailure;
            }
            return new CreateTopicsResult(Map.of()) {};
        }
    }

    private static Admin clusterWithLogAppendTime(Uuid topicId) {
        Node node = new Node(1, "broker", 9092);
        TopicDescription topic = new TopicDescription(
                "t", false, List.of(new TopicPartitionInfo(0, node, List.of(node), List.of(node))), Set.of(), topicId);
        Config config = new Config(List.of(new ConfigEntry("message.timestamp.type", "LogAppendTime")));
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, "t");
        Map<String, Object> results = Map.of(
                "describeTopics", new DescribeTopicsResult(null, Map.of("t", KafkaFuture.completedFuture(topic))) {},
                "describeConfigs", new DescribeConfigsResult(Map.of(resource, KafkaFuture.completedFuture(config))) {});
        return admin((admin, method, arguments) -> results.get(method.getName()));
    }

    private static Admin admin(InvocationHandler calls) {
        return (Admin) Proxy.newProxyInstance(Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, calls);
    }

    private static int replicationFactorAfter(RuntimeException failure) throws Exception {
        Admin failing = admin((admin, method, arguments) -> {
            throw failure;
        });
        return TopicPreparation.offsetsReplicationFactor(failing, new Node(1, "broker", 9092));
    }
}
