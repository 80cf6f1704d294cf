/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.product.Recipe;
import dev.clienttelemetry.testing.receiver.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a broker whose listeners require SCRAM over TLS or client certificates. It has an authorizer, and only the
 * documented ACLs. The test uses the plaintext listener for administration.
 */
@Tag("extended")
class SecuredClusterIT {
    private static final String OPEN = "OPEN";
    private static final String SCRAM = "SCRAM";
    private static final String CERTIFICATES = "CERTIFICATES";
    private static final String RECORDS = "secured";
    private static final String TELEMETRY = "client-telemetry";
    private static final String PLUGIN_USER = "client-telemetry-plugin";
    private static final String CONSOLE_USER = "client-metrics-console";

    @TempDir
    Path directory;

    @Test
    void theDocumentedAclsAreEnough() throws Exception {
        Certificates certificates = new Certificates(directory);
        try (BrokerWithPlugin broker = builder(certificates).start();
                Admin admin = Admin.create(
                        Map.of("bootstrap.servers", broker.cluster().bootstrapServers(OPEN)))) {
            prepare(admin);
            await().atMost(BrokerWithPlugin.ARRIVAL)
                    .until(() -> broker.node().log().contains("The principal needs DESCRIBE_CONFIGS"));
            for (String recipe : List.of("plugin-acls", "console-acls")) {
                addDocumentedAcls(recipe, broker.cluster().bootstrapServers(OPEN));
            }
            broker.awaitRequestedMetrics(OPEN, List.of("org.apache.kafka."));

            Set<String> ids = new HashSet<>();
            ids.add(push(broker, "User:orders", login("orders", certificates)));
            ids.add(push(broker, "User:CN=billing", certificate("billing", certificates, broker)));

            awaitPushesInTheTopic(broker, login(CONSOLE_USER, certificates), ids);
            assertThat(broker.node().log()).doesNotContain("-secret", "changeit", "has no authorizer");
        }
    }

    /** The broker's own certificate has no permissions, so only the plugin's principal can subscribe and write the topic. */
    @Test
    void thePluginAuthenticatesWithItsOwnStoresIfTheBrokersHaveOtherFormats() throws Exception {
        Certificates certificates = new Certificates(directory);
        String password = new String(certificates.password());
        Certificates.Identity brokers = certificates.issue("broker");
        Path ownKeyStore = certificates.issue(PLUGIN_USER).keyStore();
        BrokerWithPlugin.Builder builder = withAuthorizerSubscriptionsAndTopic()
                .cluster(cluster -> cluster.listener(CERTIFICATES, "SSL").listener(OPEN, "PLAINTEXT"))
                .property("super.users", "User:ANONYMOUS;User:CN=" + PLUGIN_USER)
                .property("ssl.client.auth", "required")
                .property("ssl.keystore.type", "PEM")
                .property("ssl.keystore.key", Files.readString(brokers.key()))
                .property("ssl.keystore.certificate.chain", Files.readString(brokers.certificate()))
                .property("ssl.truststore.location", certificates.trustStore().toString())
                .property("ssl.truststore.password", password);
        for (String prefix : List.of("client.telemetry.admin.", "client.telemetry.producer.")) {
            builder.property(prefix + "ssl.keystore.location", ownKeyStore.toString())
                    .property(prefix + "ssl.keystore.password", password)
                    .property(prefix + "ssl.truststore.type", "PEM")
                    .property(
                            prefix + "ssl.truststore.location",
                            certificates.authorityPem().toString());
        }

        try (BrokerWithPlugin broker = builder.start()) {
            Map<String, Object> open =
                    Map.of("bootstrap.servers", broker.cluster().bootstrapServers(OPEN));
            broker.awaitRequestedMetrics(OPEN, List.of("org.apache.kafka."));
            String id = push(broker, "User:ANONYMOUS", open);

            awaitPushesInTheTopic(broker, open, Set.of(id));
            assertThat(broker.node().log()).doesNotContain(password);
        }
    }

    private static void awaitPushesInTheTopic(BrokerWithPlugin broker, Map<String, Object> security, Set<String> ids) {
        Map<String, Object> reading = new HashMap<>(security);
        reading.put("enable.metrics.push", "false");
        // The documented ACLs allow no group.
        reading.put("group.id", null);
        // The plugin may not have created the topic yet, and this user must not.
        reading.put("allow.auto.create.topics", "false");
        try (KafkaConsumer<String, String> operator = broker.consumer("console", reading)) {
            TopicPartition partition = new TopicPartition(TELEMETRY, 0);
            operator.assign(List.of(partition));
            operator.seekToBeginning(List.of(partition));
            Set<String> written = new HashSet<>();
            await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> {
                operator.poll(Duration.ofMillis(100)).forEach(push -> written.add(push.key()));
                return written.containsAll(ids);
            });
        }
    }

    private BrokerWithPlugin.Builder withAuthorizerSubscriptionsAndTopic() throws IOException {
        Path subscriptions = Files.writeString(
                directory.resolve("client-metrics.yaml"),
                "subscriptions: [{name: all, metrics: [org.apache.kafka.], interval: 1s}]\n");
        return BrokerWithPlugin.builder()
                .interval(null)
                .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("client.telemetry.exporters", "otlp,topic")
                .property("client.telemetry.topic.partitions", "1")
                .property("client.telemetry.topic.replication.factor", "1")
                .property("client.telemetry.subscriptions.path", subscriptions.toString())
                .property("client.telemetry.subscriptions.refresh.ms", "500");
    }

    private BrokerWithPlugin.Builder builder(Certificates certificates) throws IOException {
        return withAuthorizerSubscriptionsAndTopic()
                .cluster(cluster -> cluster.listener(SCRAM, "SASL_SSL")
                        .listener(CERTIFICATES, "SSL")
                        .listener(OPEN, "PLAINTEXT"))
                .property(
                        "ssl.keystore.location",
                        certificates.issue("broker").keyStore().toString())
                .property("ssl.keystore.password", new String(certificates.password()))
                .property("ssl.truststore.location", certificates.trustStore().toString())
                .property("ssl.truststore.password", new String(certificates.password()))
                .property("listener.name.certificates.ssl.client.auth", "required")
                .property("sasl.enabled.mechanisms", ScramMechanism.SCRAM_SHA_512.mechanismName())
                .property("sasl.mechanism.inter.broker.protocol", ScramMechanism.SCRAM_SHA_512.mechanismName())
                .property("listener.name.scram.scram-sha-512.sasl.jaas.config", jaas("broker"))
                .property("super.users", "User:ANONYMOUS")
                .property("client.telemetry.producer.sasl.mechanism", "SCRAM-SHA-512")
                .property("client.telemetry.producer.sasl.jaas.config", jaas(PLUGIN_USER))
                .property("client.telemetry.admin.sasl.mechanism", "SCRAM-SHA-512")
                .property("client.telemetry.admin.sasl.jaas.config", jaas(PLUGIN_USER));
    }

    /** Creates the users, and a topic to which every client may write. */
    private static void prepare(Admin admin) throws Exception {
        List<UserScramCredentialAlteration> users = new ArrayList<>();
        for (String user : List.of("broker", PLUGIN_USER, CONSOLE_USER, "orders")) {
            users.add(new UserScramCredentialUpsertion(
                    user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), user + "-secret"));
        }
        admin.alterUserScramCredentials(users).all().get();
        admin.createTopics(List.of(new NewTopic(RECORDS, 1, (short) 1))).all().get();
        admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, RECORDS, PatternType.LITERAL),
                        new AccessControlEntry("User:*", "*", AclOperation.WRITE, AclPermissionType.ALLOW))))
                .all()
                .get();
    }

    /** Runs each {@code kafka-acls.sh} command of a recipe against the plaintext listener. */
    private static void addDocumentedAcls(String recipe, String bootstrapServers) throws IOException {
        String text = Recipe.read("installation.md", recipe).replace("'", "").replaceAll("\\\\\\R\\s*", "");
        List<String> commands = Pattern.compile("kafka-acls\\.sh (.*)")
                .matcher(text)
                .results()
                .map((MatchResult command) -> command.group(1))
                .toList();
        assertThat(commands).as("commands in " + recipe).isNotEmpty();
        for (String command : commands) {
            String[] arguments = command.replaceAll(
                            "--bootstrap-server \\S+ --command-config \\S+", "--bootstrap-server " + bootstrapServers)
                    .split("\\s+");
            KafkaDistribution.ToolRun run =
                    KafkaDistribution.ofDefaultVersion().run("org.apache.kafka.tools.AclCommand", arguments);
            assertThat(run.exitCode()).as(command + "\n" + run.output()).isZero();
        }
    }

    /**
     * Sends records with a producer, compares the exported count with the producer's own, and returns its client
     * instance id.
     */
    private static String push(BrokerWithPlugin broker, String principal, Map<String, Object> security) {
        try (KafkaProducer<String, String> producer = broker.producer("secured", security)) {
            Stream.of("one", "two", "three").forEach(value -> producer.send(new ProducerRecord<>(RECORDS, value)));
            producer.flush();
            Uuid id = producer.clientInstanceId(BrokerWithPlugin.ARRIVAL);

            assertThat(broker.awaitRecordsSent(producer, id).resource()).containsEntry("principal", principal);
            return id.toString();
        }
    }

    private static Map<String, Object> login(String user, Certificates certificates) throws IOException {
        return Map.of(
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                jaas(user),
                "ssl.truststore.location",
                certificates.trustStore().toString(),
                "ssl.truststore.password",
                new String(certificates.password()));
    }

    private static Map<String, Object> certificate(String name, Certificates certificates, BrokerWithPlugin broker)
            throws IOException {
        String password = new String(certificates.password());
        return Map.of(
                "bootstrap.servers",
                broker.cluster().bootstrapServers(CERTIFICATES),
                "security.protocol",
                "SSL",
                "ssl.keystore.location",
                certificates.issue(name).keyStore().toString(),
                "ssl.keystore.password",
                password,
                "ssl.truststore.location",
                certificates.trustStore().toString(),
                "ssl.truststore.password",
                password);
    }

    private static String jaas(String user) {
        return "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                + user + "-secret\";";
    }
}
