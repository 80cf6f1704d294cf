/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.cli.command.CommandRun;
import dev.clienttelemetry.cli.command.inspection.RunningConsole;
import dev.clienttelemetry.cli.command.option.ClusterOptions;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.source.admin.ClusterSampler;
import dev.clienttelemetry.cli.source.topic.TopicFollower;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.client.NewPartitions;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.junit.RefusedConnection;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.product.Recipe;
import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kerby.KOptions;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.client.KrbOption;
import org.apache.kerby.kerberos.kerb.server.KdcConfigKey;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;
import org.apache.kerby.kerberos.kerb.type.ticket.TgtTicket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs the command line and the plugin with a real KDC, and with the settings from the documentation. */
@Tag("extended")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KerberosIT {
    private static final ClusterSampler.Request ALL = new ClusterSampler.Request(null, Set.of(), false, false);
    private static final String KRB5_CONF = "java.security.krb5.conf";
    private static final Duration SHORT_LIFE = Duration.ofSeconds(4);
    private static final Duration LONG_LIFE = Duration.ofHours(1);

    @TempDir
    private static Path directory;

    private static SimpleKdcServer kdc;
    private static Path keytab;
    private static KafkaCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        kdc = new SimpleKdcServer();
        kdc.setWorkDir(directory.toFile());
        kdc.setKdcHost("localhost");
        kdc.setAllowUdp(false);
        kdc.setKdcTcpPort(FreePorts.next());
        kdc.getKdcConfig().setLong(KdcConfigKey.MINIMUM_TICKET_LIFETIME, 0L);
        kdc.init();
        kdc.start();
        keytab = directory.resolve("all.keytab");
        kdc.createAndExportPrincipals(keytab.toFile(), "broker/localhost", "client-telemetry-plugin", "ops");
        kdc.createPrincipal("http/localhost");
        Path subscriptions = Path.of("../examples/client-metrics.yaml").toAbsolutePath();
        Properties plugin = new Properties();
        plugin.load(new StringReader(recipe("subscriptions.md")));
        cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .listener("SECURE", "SASL_PLAINTEXT")
                .listener("PLAINTEXT", "PLAINTEXT")
                .jars(BrokerWithPlugin.pluginJar())
                .jvmOptions("-D" + KRB5_CONF + "=" + System.getProperty(KRB5_CONF))
                .property("sasl.kerberos.service.name", "broker")
                .property(
                        "listener.name.secure.gssapi.sasl.jaas.config",
                        "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab=\""
                                + keytab + "\" principal=\"broker/localhost\";")
                .property("metric.reporters", BrokerWithPlugin.REPORTER)
                .property("client.telemetry.exporters", "topic")
                .property("client.telemetry.subscriptions.path", subscriptions.toString())
                .properties(plugin.stringPropertyNames().stream()
                        .collect(Collectors.toMap(key -> key, plugin::getProperty)))
                .start();
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1), new NewTopic("pushes", 1, (short) 1)))
                    .all()
                    .get();
            NewPartitions.commit(admin, "billing", "orders", 0);
        }
    }

    @AfterAll
    static void stop() throws KrbException {
        cluster.close();
        kdc.stop();
        System.clearProperty(KRB5_CONF);
    }

    private static Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers("PLAINTEXT")));
    }

    /** Returns the Kerberos settings on a page of the documentation. */
    private static String recipe(String page) throws IOException {
        return Recipe.read(page, "sasl-gssapi").replaceAll("/etc/kafka/\\w+\\.keytab", keytab.toString());
    }

    /** Returns the options of a command that uses the documented keytab, and some other settings. */
    private static String[] options(String... settings) throws IOException {
        Path file = Files.writeString(
                Files.createTempFile(directory, "client", ".properties"),
                recipe("command-line.md") + "security.protocol=SASL_PLAINTEXT\nsasl.kerberos.service.name=broker\n"
                        + String.join("\n", settings));
        return new String[] {"--bootstrap-server=" + cluster.bootstrapServers(), "--command-config=" + file};
    }

    private static String[] with(String[] options, String... first) {
        return Stream.concat(Stream.of(first), Stream.of(options)).toArray(String[]::new);
    }

    private static String ticketCache(Path cache) {
        return "sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true"
                + " ticketCache=\"" + cache + "\";";
    }

    /** Unlike other KDCs, Kerby does not let a service ticket expire with the ticket that it was requested with. */
    private static void limitServiceTickets(Duration life) {
        kdc.getKdcConfig().setLong(KdcConfigKey.MAXIMUM_TICKET_LIFETIME, life.toSeconds());
    }

    /** Replaces the ticket in a cache. */
    private static void kinit(Path cache, Duration life) throws Exception {
        KOptions options = new KOptions();
        options.add(KrbOption.CLIENT_PRINCIPAL, "ops@EXAMPLE.COM");
        options.add(KrbOption.USE_KEYTAB, true);
        options.add(KrbOption.KEYTAB_FILE, keytab.toFile());
        options.add(KrbOption.LIFE_TIME, (int) life.toSeconds());
        TgtTicket ticket = kdc.getKrbClient().requestTgt(options);
        Path written = directory.resolve("new.cache");
        kdc.getKrbClient().storeTicket(ticket, written.toFile());
        Files.move(written, cache, StandardCopyOption.ATOMIC_MOVE);
    }

    @Command
    private static final class Options {
        @Mixin
        private ClusterOptions cluster;
    }

    /** The two sources of a console that authenticates with a ticket cache, driven by the test. */
    private static final class Sources implements AutoCloseable {
        private final Path cache;
        private final ClusterSampler sampler;
        private final TopicFollower follower;
        private final Instant expiry;

        Sources(String name) throws Exception {
            cache = directory.resolve(name);
            kinit(cache, LONG_LIFE);
            Connection connection = CommandLine.populateCommand(new Options(), options(ticketCache(cache)))
                    .cluster
                    .connection();
            ClusterClock clock = new ClusterClock(Clock.systemUTC());
            sampler = new ClusterSampler(connection, Selection.ALL, clock);
            follower = new TopicFollower(connection, "pushes", Duration.ofMinutes(10), clock);
            limitServiceTickets(SHORT_LIFE);
            // A busy machine may need several short tickets until both sources have connected.
            await().pollInSameThread().ignoreException(KrbException.class).until(() -> {
                kinit(cache, SHORT_LIFE);
                follower.poll();
                return sampler.sample(ALL).failure() == null && follower.isConnected();
            });
            expiry = Instant.now().plus(SHORT_LIFE);
            limitServiceTickets(LONG_LIFE);
        }

        @Override
        public void close() {
            sampler.close();
            follower.close();
        }
    }

    /** The restart also replaces any short tickets that the plugin has received. */
    @Test
    @Order(2)
    void theFirstSampleAfterABrokerRestartUsesTheRenewedTicket() throws Exception {
        try (Sources sources = new Sources("renewed.cache")) {
            kinit(sources.cache, LONG_LIFE);
            cluster.node(1).restart();
            try (Admin admin = admin()) {
                // This waits for the partition's leader.
                admin.listOffsets(Map.of(new TopicPartition("pushes", 0), OffsetSpec.latest()))
                        .all()
                        .get();
            }
            await().until(() -> Instant.now().isAfter(sources.expiry.plusSeconds(1)));

            assertThat(sources.sampler.sample(ALL).failure()).isNull();
            assertThat(sources.follower.poll())
                    .singleElement()
                    .matches(status -> ((TopicStatus) status).failure() == null);
        }
    }

    @Test
    @Order(1)
    void anExpiredTicketIsNamedUntilItIsRenewed() throws Exception {
        try (Sources sources = new Sources("expired.cache")) {
            await().until(() -> Instant.now().isAfter(sources.expiry.plusSeconds(1)));
            // The sampler must connect again, while the follower's clients still have the expired ticket.
            sources.sampler.close();

            assertThat(sources.sampler.sample(ALL).failure().message())
                    .contains("Kerberos", "no valid ticket", "kinit")
                    .doesNotContain("security.protocol");

            assertThat(sampleWithoutGroups(sources.sampler).gaps().toString()).contains("Kerberos ticket has expired");

            kinit(sources.cache, LONG_LIFE);

            assertThat(sources.sampler.sample(ALL).failure()).isNull();
        }
    }

    /** Takes a sample in which only one request fails, as it does if only some brokers need a new connection. */
    private static ClusterSample sampleWithoutGroups(ClusterSampler sampler) {
        try (Admin connected = admin();
                Admin silent = Admin.create(Map.of("bootstrap.servers", "localhost:1"))) {
            InvocationHandler handler =
                    (proxy, method, arguments) -> method.getName().equals("listGroups")
                            ? silent.listGroups(new ListGroupsOptions().timeoutMs(1))
                            : method.invoke(connected, arguments);
            return sampler.sample(
                    (Admin) Proxy.newProxyInstance(Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, handler),
                    ALL);
        }
    }

    @Test
    void theConsoleStartsWhileTheKdcIsDownAndAuthenticatesOnceItIsBack() throws Exception {
        // Stopping Kerby would lose its keys, so the console uses an address at which the KDC does not listen yet.
        Path conf = Path.of(System.getProperty(KRB5_CONF));
        String original = Files.readString(conf);
        Files.setPosixFilePermissions(conf, PosixFilePermissions.fromString("rw-------"));
        Files.writeString(conf, original.replace("localhost:" + kdc.getKdcTcpPort(), "localhost:1"));
        String refreshing = recipe("command-line.md").replace(" required ", " required refreshKrb5Config=true ");
        String[] options =
                options(refreshing.lines().filter(line -> line.contains("jaas")).toArray(String[]::new));
        try (RunningConsole console = new RunningConsole(with(options, "--topic=pushes", "--interval=1s"))) {
            try {
                await().until(() -> console.log().contains(RefusedConnection.message()));
            } finally {
                Files.writeString(conf, original);
            }
            assertThat(console.log()).contains("Kerberos", "KDC").doesNotContain("Invalid settings");

            await().ignoreExceptions().until(() -> console.get("metrics").contains("group_id=\"billing\""));
        }
    }

    /** The KDC does not know the first service. It knows the second, but the broker does not have its key. */
    @ParameterizedTest
    @CsvSource({"kafka, 1000, kafka/localhost", "http, 60000, invalid credentials"})
    void aWrongServiceNameIsNamed(String service, int timeoutMs, String cause) throws Exception {
        String[] options = options(
                "sasl.kerberos.service.name=" + service,
                "request.timeout.ms=" + timeoutMs,
                "default.api.timeout.ms=" + timeoutMs);

        CommandRun run = CommandRun.of(with(options, "export"));

        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run.err())
                .contains("Kerberos", cause, "sasl.kerberos.service.name")
                .doesNotContain("security.protocol");
    }

    @ParameterizedTest
    @CsvSource({"missing.keytab, does not exist", "all.keytab, has no key for the principal"})
    void anUnusableKeytabIsNamed(String name, String problem) throws Exception {
        Path file = directory.resolve(name);
        String[] options =
                options("sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true"
                        + " keyTab=\"" + file + "\" principal=nobody;");

        CommandRun run = CommandRun.of(with(options, "export"));

        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run.err()).contains(file.toString(), problem).doesNotContain("kinit");
    }

    @Test
    void thePluginsClientsInheritTheServiceNameOfTheBroker() throws Exception {
        TopicPartition written = new TopicPartition("client-telemetry", 0);
        try (Admin admin = admin();
                RawClient client =
                        new RawClient(cluster.bootstrapServers("PLAINTEXT"), "asks", "apache-kafka-java", "4.4.0")) {
            await().failFast(() -> cluster.node(1).log().contains("No serviceName defined"))
                    .until(() -> admin.listTopics().names().get().contains(written.topic())
                            && !client.subscribe().requestedMetrics().isEmpty());
        }
    }
}
