/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.cli.fleet.Broker.Rejection;
import dev.clienttelemetry.cli.fleet.Broker.Rejection.Kind;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.live.ClusterSource;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.client.Kcat;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Follows the failed sends of librdkafka through Kafka's meters and the plugin to OTLP and to the command line's model. */
@Tag("extended")
@EnabledIfEnvironmentVariable(named = Kcat.VARIABLE, matches = ".+")
class RejectedWritesIT {
    private static final List<String> VERSIONS = List.of("3.7.2", KafkaDistribution.DEFAULT_VERSION);

    @ParameterizedTest
    @FieldSource("VERSIONS")
    void eachFaultIsCounted(String version) throws Exception {
        try (BrokerWithPlugin broker = BrokerWithPlugin.builder()
                        .version(version)
                        .property("client.telemetry.exporters", "otlp,topic")
                        .property("otel.metric.export.interval", "1000")
                        .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .property("allow.everyone.if.no.acl.found", "true")
                        .start();
                Admin admin = broker.admin();
                FleetReader reader = new FleetReader(
                        ClusterSource.open(
                                Map.of("bootstrap.servers", broker.cluster().bootstrapServers()),
                                "client-telemetry",
                                FleetSettings.DEFAULT_WINDOW,
                                Duration.ofMinutes(1)),
                        FleetSettings.of(FleetSettings.DEFAULT_WINDOW),
                        Clock.systemUTC())) {
            List<NewTopic> topics = List.of(
                    new NewTopic("small.v1", 1, (short) 1).configs(Map.of("max.message.bytes", "100")),
                    new NewTopic("keyed.v1", 1, (short) 1).configs(Map.of("cleanup.policy", "compact")),
                    new NewTopic("read-only", 1, (short) 1),
                    new NewTopic("hidden", 1, (short) 1),
                    new NewTopic("healthy", 1, (short) 1));
            admin.createTopics(topics).all().get();
            admin.createAcls(List.of(onlyRead("read-only", "User:*"), onlyRead("hidden", "User:other")))
                    .all()
                    .get();
            await().until(() ->
                    admin.describeAcls(AclBindingFilter.ANY).values().get().size() == 2);
            await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> !totals(reader).isEmpty());

            sendThreeRecords(broker, "small.v1", "Broker: Message size too large");
            sendThreeRecords(broker, "keyed.v1", "Broker: Broker failed to validate record");
            sendThreeRecords(broker, "read-only", "Broker: Topic authorization failed");
            sendThreeRecords(broker, "hidden", "Broker: Topic authorization failed");
            sendThreeRecords(broker, "healthy", "");

            await().atMost(BrokerWithPlugin.ARRIVAL).untilAsserted(() -> {
                Map<Rejection, Double> totals = totals(reader);
                assertThat(totals.remove(new Rejection(Kind.METADATA_DENIAL, "")))
                        .isPositive();
                for (String error : List.of("MESSAGE_TOO_LARGE", "INVALID_RECORD", "TOPIC_AUTHORIZATION_FAILED")) {
                    assertThat(totals.remove(new Rejection(Kind.PRODUCE_ERROR, error)))
                            .as(error)
                            .isEqualTo(3);
                }
                totals.entrySet().removeIf(each -> each.getKey().kind() == Kind.PRODUCE_ERROR && each.getValue() == 0);
                assertThat(totals)
                        .containsOnlyKeys(
                                new Rejection(Kind.TOO_LARGE_FOR_TOPIC, "small.v1"),
                                new Rejection(Kind.FAILED_IN_TOPIC, "keyed.v1"));
            });
            broker.awaitPoint(
                    point -> point.name().equals("client_telemetry.broker.topic.failures") && point.value() == 3);
        }
    }

    private static Map<Rejection, Double> totals(FleetReader reader) throws InterruptedException {
        Map<Rejection, Double> totals = new HashMap<>();
        reader.follow(Duration.ofMillis(200)).brokers().values().forEach(broker -> broker.rejections()
                .forEach((key, series) -> totals.put(key, series.latest())));
        return totals;
    }

    private static AclBinding onlyRead(String topic, String principal) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.READ, AclPermissionType.ALLOW));
    }

    /** Expects kcat to print the error for each record, or to succeed if the error is empty. */
    private static void sendThreeRecords(BrokerWithPlugin broker, String topic, String error) throws Exception {
        for (int i = 0; i < 3; i++) {
            Process kcat =
                    Kcat.producer(broker.cluster().bootstrapServers(), topic).start();
            try (OutputStream in = kcat.getOutputStream()) {
                in.write("x".repeat(200).getBytes(StandardCharsets.UTF_8));
            }
            String output = new String(kcat.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(output).as(topic).contains(error);
            assertThat(kcat.waitFor() == 0).as(output).isEqualTo(error.isEmpty());
        }
    }
}
