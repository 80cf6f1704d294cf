/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests removing the reporter from a running broker and adding it again, and its effect on the rest of the broker's
 * JVM.
 */
@Tag("extended")
class DynamicReporterIT {
    private static final String JMX_REPORTER = "org.apache.kafka.common.metrics.JmxReporter";
    private static final String STARTED = "Kafka Client Telemetry ";
    private static final String STOPPED = "Client telemetry has stopped";
    private static final String DYNAMIC = "added by a dynamic metric.reporters";
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");
    private static final int TIMES = 20;

    private static BrokerWithPlugin broker;
    private static JMXConnector jmx;

    @BeforeAll
    static void start() throws Exception {
        broker = BrokerWithPlugin.builder()
                .interval(Duration.ofMillis(100))
                .property("client.telemetry.batch.linger.ms", "50")
                // A request that is answered later than this is sent twice.
                .property("otel.exporter.otlp.timeout", "60000")
                .cluster(cluster -> cluster.jmx()
                        .environment("OTEL_SDK_DISABLED", "true")
                        .environment("OTEL_METRICS_EXPORTER", "none")
                        .environment("OTEL_CONFIG_FILE", "/nowhere.yaml")
                        .environment("OTEL_EXPORTER_OTLP_ENDPOINT", "http://localhost:1"))
                .start();
        jmx = JMXConnectorFactory.connect(new JMXServiceURL(broker.node().jmxUrl()));
    }

    @AfterAll
    static void stop() throws IOException {
        jmx.close();
        broker.close();
    }

    @Test
    void theDocumentedTwoLinesKeepTheBrokersJmx() throws Exception {
        MBeanServerConnection beans = jmx.getMBeanServerConnection();

        assertThat(beans.queryNames(new ObjectName("kafka.server:type=socket-server-metrics,*"), null))
                .isNotEmpty();
        assertThat(broker.node().log()).doesNotContain("does not name " + JMX_REPORTER);
    }

    @Test
    void theSettingsOfAnotherOpenTelemetryChangeNothing() {
        try (KafkaProducer<String, String> producer = broker.producer("beside")) {
            broker.awaitNextPush(producer.clientInstanceId(BrokerWithPlugin.ARRIVAL));
        }
    }

    @Test
    void removingAndAddingTheReporterTwentyTimesSendsEachPushOnceAndLeaksNothing() throws Exception {
        List<KafkaProducer<String, String>> producers = new ArrayList<>();
        try (Admin admin = broker.admin()) {
            List<Uuid> ids = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                KafkaProducer<String, String> producer = broker.producer("dynamic-" + i);
                producers.add(producer);
                ids.add(producer.clientInstanceId(BrokerWithPlugin.ARRIVAL));
            }
            ids.forEach(broker::awaitNextPush);
            Map<String, Long> threadsBefore = threads("client-telemetry");
            int librariesThreadsBefore = total(threads("Ok"));
            int started = count(STARTED);
            int stopped = count(STOPPED);
            int warnings = count(DYNAMIC);

            for (int i = 1; i <= TIMES; i++) {
                setReporters(admin, JMX_REPORTER);
                awaitCount(STOPPED, stopped + i);
                producers.forEach(producer -> producer.send(new ProducerRecord<>("dynamic", "value")));
                setReporters(admin, JMX_REPORTER + "," + BrokerWithPlugin.REPORTER);
                awaitCount(STARTED, started + i);
                ids.forEach(broker::awaitNextPush);
            }

            assertThat(count(DYNAMIC)).isEqualTo(warnings + TIMES);
            assertThat(duplicates()).isEmpty();
            // Threads take a moment to exit after they have been stopped.
            await().untilAsserted(() -> {
                assertThat(threads("client-telemetry")).isEqualTo(threadsBefore);
                assertThat(total(threads("Ok")))
                        .as("the libraries' idle threads are shared: one more or less, but not one more each time")
                        .isLessThan(librariesThreadsBefore + 5);
            });
        } finally {
            producers.forEach(producer -> producer.close(Duration.ofSeconds(5)));
        }
    }

    @Test
    void aReporterThatIsAddedDynamicallyValidatesAndUsesTheDynamicSettings() throws Exception {
        try (Admin admin = broker.admin();
                KafkaProducer<String, String> producer = broker.producer("renamed")) {
            Uuid id = producer.clientInstanceId(BrokerWithPlugin.ARRIVAL);
            broker.awaitNextPush(id);
            int stopped = count(STOPPED);
            setReporters(admin, JMX_REPORTER);
            awaitCount(STOPPED, stopped + 1);

            set(admin, Map.of("client.telemetry.nan.gauges", "keep"));
            setReporters(admin, JMX_REPORTER + "," + BrokerWithPlugin.REPORTER);
            await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> broker.node()
                    .log()
                    .contains("Invalid value keep for configuration client.telemetry.nan.gauges"));
            set(admin, Map.of("log.retention.ms", "2592000000"));
            await().untilAsserted(() ->
                    assertThat(inEffect(admin, "log.retention.ms")).isEqualTo("2592000000"));
            setReporters(admin, JMX_REPORTER);
            set(admin, Map.of("client.telemetry.nan.gauges", "drop", "client.telemetry.service.name", "=renamed"));
            setReporters(admin, JMX_REPORTER + "," + BrokerWithPlugin.REPORTER);

            broker.awaitPoint(point -> id.toString().equals(point.resource().get("service.instance.id"))
                    && "renamed".equals(point.resource().get("service.name")));
        }
    }

    /**
     * Returns the pushes that were exported more than once. Each reporter would give a push its own timestamp, so a push is
     * identified by an average of nanoseconds, which differs from push to push.
     */
    private static List<List<Object>> duplicates() {
        Map<List<Object>, Long> arrivals = broker
                .points(point -> point.name().startsWith("org.apache.kafka.")
                        && point.name().endsWith(".io.time.ns.avg"))
                .stream()
                .map(DynamicReporterIT::identity)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        assertThat(arrivals).isNotEmpty();
        return arrivals.entrySet().stream()
                .filter(entry -> entry.getValue() > 1)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<Object> identity(ReceivedPoint point) {
        return Arrays.asList(point.resource(), point.name(), point.value());
    }

    private static int total(Map<String, Long> threads) {
        return (int) threads.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Counts the broker's threads whose names have a prefix, grouped by name without numbers. */
    private static Map<String, Long> threads(String beginning) throws IOException {
        ThreadMXBean threads = ManagementFactory.newPlatformMXBeanProxy(
                jmx.getMBeanServerConnection(), ManagementFactory.THREAD_MXBEAN_NAME, ThreadMXBean.class);
        return Arrays.stream(threads.dumpAllThreads(false, false))
                .map(ThreadInfo::getThreadName)
                .filter(name -> name.startsWith(beginning))
                // The number of sender threads varies with the load.
                .filter(name -> !name.startsWith("client-telemetry-send-"))
                .map(name -> name.replaceAll("[0-9.:]+", "#"))
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    private static void setReporters(Admin admin, String reporters) throws Exception {
        set(admin, Map.of("metric.reporters", reporters));
    }

    private static void set(Admin admin, Map<String, String> dynamicConfigs) throws Exception {
        List<AlterConfigOp> changes = dynamicConfigs.entrySet().stream()
                .map(config -> new AlterConfigOp(
                        new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(BROKER, changes)).all().get();
    }

    private static String inEffect(Admin admin, String key) throws Exception {
        return admin.describeConfigs(List.of(BROKER))
                .all()
                .get()
                .get(BROKER)
                .get(key)
                .value();
    }

    private static void awaitCount(String text, int count) {
        await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> count(text) == count);
    }

    private static int count(String text) {
        return (int)
                broker.node().log().lines().filter(line -> line.contains(text)).count();
    }
}
