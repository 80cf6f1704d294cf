/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import com.sun.management.GarbageCollectorMXBean;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.topic.TelemetryRecord;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.ProducerCounts;
import dev.clienttelemetry.testing.client.HostilePushes;
import dev.clienttelemetry.testing.client.RawClient;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Attacks a real broker with 1 GiB of heap: all {@link HostilePushes}, a flood of terminating pushes, eight scrapers and a
 * hung OTLP backend at once. A producer of another principal must see no error, and its counter must be exact in the scrape
 * and in the topic. The argument is the duration in minutes. The system property {@code plugin.jar} names the plugin.
 */
@SuppressWarnings("checkstyle:sleep") // Paces the load.
public final class Soak {
    private static final String SHOP = "shop";
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String COUNTER = "kafka_application_" + ProducerCounts.RECORDS_SENT.replace('.', '_') + "{";
    private static final long QUARTER_OF_THE_HEAP_MIB = 256;
    private static final Duration SCRAPE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final List<String> FORMATS = List.of(
            "text/plain",
            "application/openmetrics-text;version=1.0.0",
            "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited");

    private final BrokerWithPlugin broker;
    private final URI endpoint;
    private final ScheduledExecutorService load = Executors.newScheduledThreadPool(12);
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Map<HostilePushes, Integer> pushes = new ConcurrentHashMap<>();
    private final AtomicInteger scrapes = new AtomicInteger();
    private final AtomicInteger acknowledged = new AtomicInteger();

    private interface Step {
        void run() throws Exception;
    }

    private Soak(BrokerWithPlugin broker, int port) {
        this.broker = broker;
        this.endpoint = URI.create("http://localhost:" + port + "/metrics");
    }

    /** Prints a line each minute, and exits with 1 if a check fails. */
    public static void main(String[] args) throws Exception {
        int port = FreePorts.next();
        List<String> failures;
        // The operating system accepts the connections of this backend, and nothing reads them.
        try (ServerSocket hung = new ServerSocket(0, 4096, InetAddress.getByName("localhost"));
                BrokerWithPlugin broker = BrokerWithPlugin.builder()
                        .interval(Duration.ofSeconds(10))
                        .cluster(cluster -> cluster.jmx()
                                .fullSize()
                                .jvmOptions("-Xmx1g", "-XX:-UseSerialGC", "-XX:+UseG1GC", "-XX:TieredStopAtLevel=4")
                                .listener(KafkaCluster.DEFAULT_LISTENER, "PLAINTEXT")
                                .listener("USERS", "SASL_PLAINTEXT")
                                .properties(HostilePushes.SETTINGS))
                        .property("sasl.enabled.mechanisms", "PLAIN")
                        .property("listener.name.users.plain.sasl.jaas.config", LOGIN + "user_shop=\"shop\";")
                        .property("otel.exporter.otlp.endpoint", "http://localhost:" + hung.getLocalPort())
                        .property("client.telemetry.exporters", "otlp,topic,prometheus")
                        .property("client.telemetry.topic.replication.factor", "1")
                        .property("client.telemetry.prometheus.port", String.valueOf(port))
                        .property("client.telemetry.applications.interval.ms", "20000")
                        .start()) {
            failures = new Soak(broker, port).run(args.length == 0 ? 10 : Integer.parseInt(args[0]));
        }
        System.out.println(failures.isEmpty() ? "PASSED" : "FAILED: " + failures);
        System.exit(failures.isEmpty() ? 0 : 1);
    }

    private List<String> run(int minutes) throws Exception {
        Map<String, String> login = Map.of(
                "bootstrap.servers",
                broker.cluster().bootstrapServers("USERS"),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                LOGIN + "username=\"shop\" password=\"shop\";");
        try (KafkaProducer<String, String> producer = broker.producer(SHOP, login);
                JMXConnector jmx = JMXConnectorFactory.connect(
                        new JMXServiceURL(broker.node().jmxUrl()))) {
            GarbageCollectorMXBean collector = ManagementFactory.newPlatformMXBeanProxy(
                    jmx.getMBeanServerConnection(),
                    "java.lang:type=GarbageCollector,name=G1 Old Generation",
                    GarbageCollectorMXBean.class);
            MemoryMXBean memory =
                    ManagementFactory.getPlatformMXBean(jmx.getMBeanServerConnection(), MemoryMXBean.class);
            long before = liveHeapMib(memory, collector);
            System.out.println("before: live heap " + before + " MiB");
            startLoad();
            long start = System.nanoTime();
            for (int minute = 1; minute <= minutes; minute++) {
                // This runs between the bursts of the other scrapers.
                produceUntil(producer, start + TimeUnit.SECONDS.toNanos(60L * minute - 15));
                scrapeCounter();
                produceUntil(producer, start + TimeUnit.MINUTES.toNanos(minute));
                long heap = liveHeapMib(memory, collector);
                System.out.printf(
                        "minute %d: live heap %d MiB, %d hostile pushes, %d complete scrapes, %d records%n",
                        minute,
                        heap,
                        pushes.values().stream().mapToInt(Integer::intValue).sum(),
                        scrapes.get(),
                        acknowledged.get());
                check(heap - before <= QUARTER_OF_THE_HEAP_MIB, "the heap grew by more than a quarter of its size");
            }
            producer.flush();
            double sent = ProducerCounts.recordsSent(producer);
            double inTopic = counterInTopic(sent);
            double inScrape = counterInScrape(sent);
            System.out.printf("records sent: producer %.0f, topic %.0f, scrape %.0f%n", sent, inTopic, inScrape);
            check(sent > 0 && inTopic == sent && inScrape == sent, "the counter is not exact");
            String log = broker.node().log() + broker.node().standardError();
            // The plugin's warning about snappy-java also names this error.
            check(!log.contains("java.lang.OutOfMemoryError"), "OutOfMemoryError in the broker");
            log.lines().filter(line -> line.contains("ANONYMOUS")).limit(5).forEach(System.out::println);
            log.lines().filter(line -> line.contains(" ERROR ")).forEach(failures::add);
            return failures.stream().distinct().limit(10).toList();
        } finally {
            load.shutdownNow();
        }
    }

    private void startLoad() throws IOException {
        // This comes first, so that the series with the longest lines fill the attacker's limit.
        for (int i = 0; i < 10; i++) {
            push(HostilePushes.MANY_TOPICS, false);
        }
        // A gauge is scraped only while it gets values.
        repeat("same topics", 10, 10, () -> {
            for (int i = 0; i < 10; i++) {
                push(HostilePushes.MANY_TOPICS, i, false);
            }
        });
        repeat("terminating attacker", 0, 1, () -> {
            for (int i = 0; i < 500; i++) {
                push(HostilePushes.LONG_CLIENT_IDS, true);
            }
        });
        repeat("attacker", 0, 2, () -> {
            for (HostilePushes kind : HostilePushes.values()) {
                for (int i = 0; i < (kind == HostilePushes.NEW_CLIENT_IDS ? 8 : 1); i++) {
                    push(kind, false);
                }
            }
        });
        for (int i = 0; i < 5; i++) {
            String format = FORMATS.get(i % FORMATS.size());
            String encoding = i < FORMATS.size() ? "gzip" : "identity";
            // This runs shortly before the heap is measured.
            repeat("scraper", 58, 60, () -> {
                try (InputStream in = scrape(format, encoding)) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
                scrapes.incrementAndGet();
            });
        }
        for (String format : FORMATS) {
            repeat("stalling scraper", 30, 60, () -> {
                try (InputStream in = scrape(format, "identity")) {
                    in.skipNBytes(1000);
                    TimeUnit.SECONDS.sleep(59);
                }
            });
        }
    }

    private void repeat(String name, int delaySeconds, int periodSeconds, Step step) {
        var unused = load.scheduleAtFixedRate(
                () -> {
                    try {
                        step.run();
                    } catch (Exception e) {
                        failures.add(name + ": " + e);
                    }
                },
                delaySeconds,
                periodSeconds,
                TimeUnit.SECONDS);
    }

    private void push(HostilePushes kind, boolean terminating) throws IOException {
        push(kind, pushes.merge(kind, 1, Integer::sum) - 1, terminating);
    }

    private void push(HostilePushes kind, int number, boolean terminating) throws IOException {
        try (RawClient client = new RawClient(broker.cluster().bootstrapServers(), kind.clientId(number))) {
            client.subscribe();
            Errors error = client.push(kind.payload(number), (byte) 0, terminating);
            check(error == Errors.NONE, kind + " was refused: " + error);
        }
    }

    private void produceUntil(KafkaProducer<String, String> producer, long endNanos) throws Exception {
        while (System.nanoTime() - endNanos < 0) {
            producer.send(new ProducerRecord<>("orders", "an order")).get();
            acknowledged.incrementAndGet();
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    /** Reads new pushes of the producer until one has the expected total. Returns the last total. */
    private double counterInTopic(double expected) throws Exception {
        double total = 0;
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker.cluster().bootstrapServers(), "enable.metrics.push", false);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(consumer.partitionsFor("client-telemetry").stream()
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList());
            Instant deadline = Instant.now().plus(PATIENCE);
            while (total < expected && Instant.now().isBefore(deadline)) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    if (TelemetryRecord.parse(record).label(Label.CLIENT_ID).equals(SHOP)) {
                        total = ReceivedPoint.of(ExportMetricsServiceRequest.parseFrom(record.value())).stream()
                                .filter(point -> point.name().equals(ProducerCounts.RECORDS_SENT))
                                .mapToDouble(ReceivedPoint::value)
                                .sum();
                    }
                }
            }
        }
        return total;
    }

    private double counterInScrape(double expected) throws IOException, InterruptedException {
        double total = 0;
        Instant deadline = Instant.now().plus(PATIENCE);
        while (total < expected && Instant.now().isBefore(deadline)) {
            TimeUnit.SECONDS.sleep(10);
            total = scrapeCounter();
        }
        return total;
    }

    /** Scrapes within Prometheus' default timeout, and returns the producer's counter. */
    private double scrapeCounter() throws IOException {
        long start = System.nanoTime();
        double total = 0;
        long lines = 0;
        long bytes = 0;
        // Latin-1, so that a character is a byte.
        try (var text = new BufferedReader(new InputStreamReader(
                new GZIPInputStream(scrape("text/plain", "gzip"), 65_536), StandardCharsets.ISO_8859_1))) {
            for (String line = text.readLine(); line != null; line = text.readLine()) {
                lines++;
                bytes += line.length() + 1;
                if (line.startsWith(COUNTER) && line.contains("User:shop")) {
                    total = Double.parseDouble(line.substring(line.lastIndexOf(' ')));
                }
            }
        }
        Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
        System.out.printf("a scrape: %d lines, %d MB, %d ms%n", lines, bytes / 1_000_000, elapsed.toMillis());
        check(elapsed.compareTo(SCRAPE_TIMEOUT) <= 0, "a scrape took more than ten seconds");
        return total;
    }

    private InputStream scrape(String format, String encoding) throws IOException {
        URLConnection connection = endpoint.toURL().openConnection();
        connection.setReadTimeout((int) PATIENCE.toMillis());
        connection.setRequestProperty("Accept", format);
        connection.setRequestProperty("Accept-Encoding", encoding);
        connection.setRequestProperty("Connection", "close");
        return connection.getInputStream();
    }

    private void check(boolean holds, String failure) {
        if (!holds) {
            failures.add(failure);
        }
    }

    /** Returns the heap at the end of a full collection. The JVM ignores the request while a thread is inside zlib. */
    private static long liveHeapMib(MemoryMXBean memory, GarbageCollectorMXBean collector) {
        long collections = collector.getCollectionCount();
        while (collector.getCollectionCount() == collections) {
            memory.gc();
        }
        Map<String, MemoryUsage> pools = collector.getLastGcInfo().getMemoryUsageAfterGc();
        return Stream.of(collector.getMemoryPoolNames())
                        .mapToLong(pool -> pools.get(pool).getUsed())
                        .sum()
                >> 20;
    }
}
