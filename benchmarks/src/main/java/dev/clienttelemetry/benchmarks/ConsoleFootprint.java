/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import dev.clienttelemetry.testing.client.NewPartitions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;

/**
 * Measures the packaged console as a lag exporter for a real broker without the plugin: resident memory, CPU time,
 * requests to the broker, and the age of the scraped data. The arguments are {@code GROUPS MINUTES}. It needs Linux, and
 * fails if a scrape lacks a committed offset.
 */
@SuppressWarnings("checkstyle:sleep") // Paces the scrapes.
public final class ConsoleFootprint {
    /** One second less than the console's interval, so that the scrapes hit every phase of its cycle. */
    private static final long SCRAPE_PERIOD_MS = 14_000;

    private static final long COMMIT_PERIOD_MS = 15_000;
    private static final long TICK_PERIOD_MS = 200;
    private static final int WARM_UP_SCRAPES = 2;
    /** The end offset of this topic serves as a clock, which shows when the console took its sample. */
    private static final String CLOCK_TOPIC = "clock";
    /** The requests of the simulated clients and of the broker itself. The console sends none of them. */
    private static final Set<String> OTHER_REQUESTS =
            Set.of("Produce", "OffsetCommit", "ConsumerGroupHeartbeat", "BrokerHeartbeat");

    private final Map<Long, Long> timeOfEndOffset = new ConcurrentHashMap<>();
    private final URI metrics;
    private final int port = FreePorts.next();
    private final int groups;

    private ConsoleFootprint(int groups) throws IOException {
        this.groups = groups;
        metrics = URI.create("http://localhost:" + port + "/metrics");
    }

    /** Runs the measurement and prints the result. */
    public static void main(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
        new ConsoleFootprint(Integer.parseInt(args[0])).run(Double.parseDouble(args[1]));
    }

    private void run(double minutes) throws Exception {
        ScheduledExecutorService load = Executors.newScheduledThreadPool(2);
        try (KafkaCluster cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                        .fullSize()
                        .properties(SyntheticFleet.BROKER_SETTINGS)
                        .property("auto.create.topics.enable", "true")
                        .jvmOptions("-Xmx1g")
                        .jmx()
                        .start();
                ActiveGroups active = new ActiveGroups(cluster.bootstrapServers(), groups);
                KafkaProducer<byte[], byte[]> clock = new KafkaProducer<>(
                        NewPartitions.safeFor(Map.of("bootstrap.servers", cluster.bootstrapServers())),
                        new ByteArraySerializer(),
                        new ByteArraySerializer())) {
            tick(clock);
            repeat(load, TICK_PERIOD_MS, () -> tick(clock));
            repeat(load, COMMIT_PERIOD_MS, () -> {
                active.advance();
                return null;
            });
            System.out.println("Broker: " + cluster.bootstrapServers());
            System.out.println("Options: " + String.join(" ", Launcher.options("console")));
            Process console = startConsole(cluster.bootstrapServers());
            try (JMXConnector broker = JMXConnectorFactory.connect(
                    new JMXServiceURL(cluster.brokers().get(0).jmxUrl()))) {
                measure(console, broker.getMBeanServerConnection(), minutes);
            } finally {
                console.destroyForcibly();
                load.shutdownNow();
            }
            cluster.nodes().forEach(KafkaNode::kill);
        }
    }

    private static void repeat(ScheduledExecutorService load, long periodMs, Callable<?> task) {
        var unused = load.scheduleAtFixedRate(
                () -> {
                    try {
                        task.call();
                    } catch (Exception e) {
                        if (!load.isShutdown()) {
                            System.out.println("The simulated clients failed: " + e);
                        }
                    }
                },
                0,
                periodMs,
                TimeUnit.MILLISECONDS);
    }

    private long tick(KafkaProducer<byte[], byte[]> clock) throws Exception {
        long nowMs = System.currentTimeMillis();
        long endOffset = 1
                + clock.send(new ProducerRecord<>(CLOCK_TOPIC, 0, null, new byte[1]))
                        .get()
                        .offset();
        timeOfEndOffset.put(endOffset, nowMs);
        return endOffset;
    }

    private Process startConsole(String bootstrap) throws IOException {
        ProcessBuilder console = new ProcessBuilder(
                Launcher.SCRIPT.toString(),
                "console",
                "--bootstrap-server=" + bootstrap,
                "--port=" + port,
                "--partition-lag");
        console.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return console.inheritIO().start();
    }

    private void measure(Process console, MBeanServerConnection broker, double minutes) throws Exception {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions()
                .untilAsserted(this::scrape);
        for (int i = 0; i < WARM_UP_SCRAPES; i++) {
            Thread.sleep(SCRAPE_PERIOD_MS);
            scrape();
        }
        Map<String, Long> requestsBefore = requests(broker);
        Duration cpuBefore = console.info().totalCpuDuration().orElseThrow();
        long startMs = System.currentTimeMillis();
        List<Double> ages = new ArrayList<>();
        while (ages.size() * SCRAPE_PERIOD_MS < minutes * 60_000) {
            Thread.sleep(Math.max(0, startMs + (ages.size() + 1) * SCRAPE_PERIOD_MS - System.currentTimeMillis()));
            ages.add(scrape());
        }
        double elapsedMinutes = (System.currentTimeMillis() - startMs) / 60_000.0;
        Duration cpu = console.info().totalCpuDuration().orElseThrow().minus(cpuBefore);
        Map<String, Long> requests = requests(broker);
        requests.replaceAll(
                (name, count) -> Math.round((count - requestsBefore.getOrDefault(name, 0L)) / elapsedMinutes));
        requests.values().removeIf(count -> count == 0);
        ages.sort(null);
        System.out.printf(
                "%d groups, %d offsets, %.1f minutes%n"
                        + "resident memory: %d MiB at the end, %d MiB at the peak%n"
                        + "CPU: %.2f s a minute%n"
                        + "requests: %d a minute %s%n"
                        + "data age: %.1f s in the median, %.1f s at most%n",
                groups,
                groups * ActiveGroups.PARTITIONS,
                elapsedMinutes,
                mebibytes(console, "VmRSS"),
                mebibytes(console, "VmHWM"),
                cpu.toMillis() / 1000.0 / elapsedMinutes,
                requests.values().stream().mapToLong(count -> count).sum(),
                requests,
                ages.get(ages.size() / 2),
                ages.get(ages.size() - 1));
    }

    /** Scrapes as Prometheus does, and returns the age of the data at the start of the scrape, in seconds. */
    private double scrape() throws IOException {
        long nowMs = System.currentTimeMillis();
        URLConnection connection = metrics.toURL().openConnection();
        connection.setRequestProperty("Accept-Encoding", "gzip");
        long lags = 0;
        long endOffset = -1;
        try (BufferedReader in = new BufferedReader(new InputStreamReader(
                "gzip".equals(connection.getContentEncoding())
                        ? new GZIPInputStream(connection.getInputStream())
                        : connection.getInputStream(),
                StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.startsWith("kafka_consumergroup_lag{")) {
                    lags++;
                } else if (line.startsWith("kafka_topic_partition_current_offset{")
                        && line.contains("topic=\"" + CLOCK_TOPIC + "\"")
                        && line.contains("partition=\"0\"")) {
                    endOffset = (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
                }
            }
        }
        if (lags != (long) groups * ActiveGroups.PARTITIONS) {
            throw new IllegalStateException("The scrape has the lag of " + lags + " partitions");
        }
        return (nowMs - Objects.requireNonNull(timeOfEndOffset.get(endOffset), "the clock topic is missing")) / 1000.0;
    }

    /** Returns how many requests of each type the broker has received. */
    private static Map<String, Long> requests(MBeanServerConnection broker) throws IOException, JMException {
        Map<String, Long> counts = new TreeMap<>();
        for (ObjectName meter :
                broker.queryNames(new ObjectName("kafka.network:type=RequestMetrics,name=RequestsPerSec,*"), null)) {
            counts.merge(meter.getKeyProperty("request"), (Long) broker.getAttribute(meter, "Count"), Long::sum);
        }
        counts.keySet().removeAll(OTHER_REQUESTS);
        return counts;
    }

    private static long mebibytes(Process process, String field) throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
                .filter(line -> line.startsWith(field + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
                .findAny()
                .orElseThrow();
    }
}
