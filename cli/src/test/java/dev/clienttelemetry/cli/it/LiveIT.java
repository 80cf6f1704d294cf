/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.PushBytes;
import dev.clienttelemetry.cli.fleet.Records;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.product.ClientMetricsScript;
import dev.clienttelemetry.testing.product.ClientMetricsScript.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code client-metrics top}, {@code clients} and {@code show} with a principal that has READ on the topic and nothing else, on a
 * topic in which somebody else wrote too.
 */
class LiveIT {
    private static final String TOPIC = "client-telemetry";
    private static final String INTERVAL = "push_interval_ms";
    /** The commands read three intervals back: on a slow machine the records of ten seconds ago would be too old. */
    private static final String LONGEST_INTERVAL = "300000";

    private static final String LOGIN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\""
                    + " password=\"%s-secret\";";
    private static final String HOSTILE_ID = "\u001b[2J\u001b]0;gone\u0007\u009b31m\r\n\u202e" + "x".repeat(32_000);

    private static KafkaDistribution kafka;

    @TempDir
    static Path dir;

    private static KafkaCluster cluster;
    private static KafkaProducer<byte[], byte[]> producer;

    @BeforeAll
    static void start() throws Exception {
        kafka = KafkaDistribution.of("4.4.0");
        cluster = KafkaCluster.builder(kafka)
                .listener("PLAINTEXT", "PLAINTEXT")
                .listener("SECURE", "SASL_PLAINTEXT")
                .property("listener.name.secure.sasl.enabled.mechanisms", "PLAIN")
                .property(
                        "listener.name.secure.plain.sasl.jaas.config",
                        String.format(LOGIN, "admin", "admin")
                                .replace(";", " user_reader=\"reader-secret\" user_guest=\"guest-secret\";"))
                .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("super.users", "User:ANONYMOUS")
                .start();
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers("PLAINTEXT"));
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 3, (short) 1))).all().get();
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
                            new AccessControlEntry("User:reader", "*", AclOperation.READ, AclPermissionType.ALLOW))))
                    .all()
                    .get();
        }
        for (String user : List.of("reader", "guest")) {
            Files.writeString(
                    dir.resolve(user),
                    "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config="
                            + String.format(LOGIN, user, user));
        }
        producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        writeClients(System.currentTimeMillis());
        writeHostileRecords(System.currentTimeMillis());
        producer.flush();
    }

    @AfterAll
    static void stop() {
        if (producer != null) {
            producer.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Two consumers of one application, a producer, and one that ended. */
    private static void writeClients(long nowMs) {
        Records[] clients = {
            Records.of(1, "orders"), Records.of(2, "orders"), Records.of(3, "billing"), Records.of(4, "gone")
        };
        String[] pushes = {"consumer", "consumer", "producer", "producer"};
        for (int i = 0; i < clients.length; i++) {
            clients[i]
                    .with(Label.CLIENT_SOFTWARE_VERSION, i == 2 ? "4.1.1" : "4.4.0")
                    .with(INTERVAL, LONGEST_INTERVAL);
            producer.send(clients[i].toTopic(TOPIC, nowMs - 10_000, push(pushes[i], 1)));
            producer.send(clients[i].toTopic(TOPIC, nowMs, i == 3 ? new byte[0] : push(pushes[i], 2)));
        }
    }

    private static byte[] push(String kind, int number) {
        return PushBytes.recorded("java-4.4.0-" + kind + "-" + number);
    }

    private static void writeHostileRecords(long nowMs) {
        producer.send(new ProducerRecord<>(TOPIC, null, null));
        producer.send(new ProducerRecord<>(TOPIC, new byte[40], new byte[1_000]));
        producer.send(Records.of(5, "forged")
                .with(Label.CLIENT_INSTANCE_ID, Records.id(1))
                .toTopic(TOPIC, nowMs, push("consumer", 1)));
        producer.send(Records.of(6, "no-otlp").toTopic(TOPIC, nowMs, "no OTLP at all".getBytes()));
        producer.send(Records.of(7, "malformed").toTopic(TOPIC, nowMs, PushBytes.recorded("franz-go-malformed")));
        producer.send(Records.of(8, "future").toTopic(TOPIC, nowMs + 3_600_000, push("consumer", 1)));
        producer.send(
                Records.of(9, "interval").with("push_interval_ms", "-1").toTopic(TOPIC, nowMs, push("consumer", 1)));
        producer.send(
                Records.of(10, HOSTILE_ID).with(INTERVAL, LONGEST_INTERVAL).toTopic(TOPIC, nowMs, push("consumer", 1)));
    }

    private static Run run(String user, String... arguments) throws Exception {
        return ClientMetricsScript.in(dir).run(with(user, arguments));
    }

    private static String[] with(String user, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--bootstrap-server", cluster.bootstrapServers("SECURE"), "--command-config", user));
        return all.toArray(String[]::new);
    }

    private static void assertSafe(String text) {
        assertThat(text.codePoints().filter(c -> c != '\n').allMatch(c -> c >= ' ' && c < 127))
                .as(text)
                .isTrue();
    }

    @Test
    void topNeedsReadOnTheTopicOnlyAndPassesOverWhatIsInvalid() throws Exception {
        Run top = run("reader", "top", "--once", "--sort", "client_id");
        assertThat(top.exitCode()).as(top.err()).isZero();
        assertThat(top.err()).isEmpty();
        assertSafe(top.out());
        List<String> lines = top.out().lines().toList();
        assertThat(lines).hasSize(7);
        assertThat(lines.get(0)).matches("\\S+Z  4 client instances");
        assertThat(lines.get(1))
                .startsWith("Skipped 7 records: ")
                .contains(
                        "2 with another key than a client instance id",
                        "2 with invalid headers",
                        "1 with a timestamp in the future",
                        "2 with malformed OTLP");
        assertThat(lines.get(2)).matches("CLIENT ID +INSTANCE +KIND +VERSION +REC/S +BYTES/S +LAG +LAT MS .* +AGE");
        assertThat(lines.get(3)).startsWith("\\u001b[2J\\u001b]0;gone\\u0007");
        assertThat(lines.get(4)).matches("billing +" + Records.id(3) + " +producer +4.1.1 +1.4k +29.7k +- .*");
        assertThat(lines.get(5)).matches("orders +" + Records.id(1) + " +consumer +4.4.0 +1.4k +26.7k +0 .*");
        assertThat(lines.get(6)).startsWith("orders");
    }

    @Test
    void topEndsWhenItsOutputCannotBeWritten() throws Exception {
        Process top = ClientMetricsScript.in(dir).start(Path.of("/dev/full"), with("reader", "top"));
        try {
            assertThat(top.waitFor(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            top.destroyForcibly();
        }
    }

    @Test
    void clientsListsTheSoftware() throws Exception {
        Run clients = run("reader", "clients", "--format", "csv");
        assertThat(clients.exitCode()).as(clients.err()).isZero();
        assertThat(clients.out().lines().toList())
                .hasSize(3)
                .satisfiesExactly(
                        header -> assertThat(header).startsWith("software_name,software_version,principal,instances,"),
                        harmful -> assertThat(harmful)
                                .startsWith("apache-kafka-java,4.1.1,User:ANONYMOUS,1,1,")
                                .contains("KAFKA-19012"),
                        rest -> assertThat(rest).startsWith("apache-kafka-java,4.4.0,User:ANONYMOUS,4,3,"));
    }

    @Test
    void showFindsAClientByEachName() throws Exception {
        Run show = run("reader", "show", "billing");
        assertThat(show.exitCode()).as(show.err()).isZero();
        assertSafe(show.out());
        assertThat(show.out())
                .contains("client_instance_id        " + Records.id(3) + "\n", "KAFKA-19012")
                .containsPattern(" 13750 +6.8k  org.apache.kafka.producer.record.send.total\n");

        Run byUuid = run("reader", "show", "01000000-0000-0000-0000-000000000001", "--format", "json");
        assertThat(byUuid.out()).as(byUuid.err()).contains("\"client_instance_id\":\"" + Records.id(1) + "\"");

        Run ambiguous = run("reader", "show", "orders");
        assertThat(ambiguous.exitCode()).isEqualTo(1);
        assertThat(ambiguous.err())
                .startsWith("2 client instances have the client id 'orders'. Name one of them:\n")
                .contains(Records.id(1), Records.id(2));
    }

    @Test
    void aTopicThatCannotBeReadIsExplained() throws Exception {
        Run guest = run("guest", "top", "--once");
        assertThat(guest.exitCode()).isEqualTo(3);
        assertThat(guest.err())
                .contains("The cluster does not allow it: ", "The principal needs READ on the topic client-telemetry.")
                .doesNotContain("\tat ");
        Run missing = ClientMetricsScript.in(dir)
                .run("clients", "--topic", "other", "--bootstrap-server", cluster.bootstrapServers("PLAINTEXT"));
        assertThat(missing.exitCode()).isEqualTo(3);
        assertThat(missing.err())
                .contains("There is no topic other", "client.telemetry.exporters")
                .doesNotContain("\tat ");
    }
}
