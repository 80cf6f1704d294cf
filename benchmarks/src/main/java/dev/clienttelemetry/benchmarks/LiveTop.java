/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.convert.PushConverter;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.client.RecordedPush;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures {@code client-metrics top} with many client instances: writes their pushes to the telemetry topic of a real broker,
 * those of four push intervals before the command starts, and then as they become due. Arguments: {@code CLIENTS
 * PUSH_INTERVAL_SECONDS SECONDS}, then options of {@code top}.
 */
public final class LiveTop {
    private static final String TOPIC = "client-telemetry";
    private static final int HISTORY = 4;
    private static final Pattern SCREEN = Pattern.compile("[-0-9]{10}T[:0-9]{8}Z  .*");
    private static final Pattern PAUSE = Pattern.compile(".* ([0-9]+)M->([0-9]+)M\\(.*");

    private final int clients;
    private final long intervalMs;
    private final long startMs;
    private final Client consumer = new Client(ConversionBenchmark.CONSUMER);
    private final Client producer = new Client(ConversionBenchmark.PRODUCER);
    private long written;

    private LiveTop(int clients, int intervalSeconds) {
        this.clients = clients;
        this.intervalMs = intervalSeconds * 1000L;
        this.startMs = System.currentTimeMillis() - HISTORY * intervalMs;
    }

    /** Runs once and prints the result. */
    public static void main(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        try (KafkaCluster cluster =
                KafkaCluster.builder(KafkaDistribution.of("4.4.0")).start()) {
            LiveTop live = new LiveTop(Integer.parseInt(args[0]), Integer.parseInt(args[1]));
            live.run(
                    cluster.bootstrapServers(),
                    Integer.parseInt(args[2]),
                    List.of(args).subList(3, args.length));
        }
    }

    /** The pushes of one recorded client, converted as the plugin does. All clients of its kind push the same. */
    private static final class Client {
        private final RecordedPush recorded;
        private final PushConverter converter = new PushConverter(Host.SETTINGS, new TelemetryMetrics());
        private final ClientInstance instance =
                new ClientInstances(System::nanoTime).pushed(1, 1, Host.CLIENT, 2000, false);
        private final List<byte[]> converted = new ArrayList<>();

        Client(String payload) {
            recorded = new RecordedPush(payload);
        }

        byte[] push(int number) {
            while (converted.size() <= number) {
                int next = converted.size();
                converted.add(converter
                        .convert(instance, Host.CLIENT, recorded.push(next), next * RecordedPush.INTERVAL_NANOS)
                        .bytes());
            }
            return converted.get(number);
        }
    }

    private void run(String bootstrap, int seconds, List<String> options) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 12, (short) 1)))
                    .all()
                    .get();
        }
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrap, "compression.type", "zstd", "linger.ms", "20", "batch.size", "262144");
        try (KafkaProducer<byte[], byte[]> topic =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            writeDue(topic);
            topic.flush();
            System.out.printf("%d clients, %d ms push interval%n", clients, intervalMs);
            measure(bootstrap, topic, seconds, options);
        }
    }

    /** Writes the pushes of all clients by turns, spread over the interval, until now. Two of three are those of consumers. */
    private void writeDue(KafkaProducer<byte[], byte[]> topic) {
        while (written < (System.currentTimeMillis() - startMs) * clients / intervalMs) {
            topic.send(record(written++));
        }
    }

    private void measure(String bootstrap, KafkaProducer<byte[], byte[]> topic, int seconds, List<String> options)
            throws IOException, InterruptedException {
        Path gcLog = Files.createTempFile("top", ".gc");
        List<String> command = new ArrayList<>(List.of(JavaProcess.javaCommand()));
        // As the script starts it.
        command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xlog:gc:" + gcLog));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "dev.clienttelemetry.cli.ClientMetrics"));
        command.addAll(List.of("top", "--bootstrap-server", bootstrap));
        command.addAll(options);
        Process top = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        long started = System.nanoTime();
        List<Long> screens = Collections.synchronizedList(new ArrayList<>());
        List<String> last = Collections.synchronizedList(new ArrayList<>());
        Thread reader = new Thread(() -> read(top, screens, last), "screens");
        reader.start();
        while (System.nanoTime() - started < TimeUnit.SECONDS.toNanos(seconds)) {
            writeDue(topic);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
        Duration cpu = top.info().totalCpuDuration().orElse(Duration.ZERO);
        top.destroy();
        top.waitFor();
        reader.join();
        print(screens, started, seconds, cpu, Files.readAllLines(gcLog));
        last.stream().limit(4).forEach(System.out::println);
        Files.delete(gcLog);
    }

    private ProducerRecord<byte[], byte[]> record(long push) {
        int client = (int) (push % clients);
        boolean isConsumer = client % 3 != 0;
        String id = new Uuid(0x3f1d2c4b5a697887L, client + 1).toString();
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                TOPIC,
                null,
                startMs + push * intervalMs / clients,
                id.getBytes(StandardCharsets.UTF_8),
                (isConsumer ? consumer : producer).push((int) (push / clients)));
        header(record, "client_instance_id", id);
        header(record, "client_id", (isConsumer ? "orders-reader-" : "orders-writer-") + client % 500);
        header(record, "client_software_name", "apache-kafka-java");
        header(record, "client_software_version", "4.4.0");
        header(record, "client_source_address", "192.0.2." + client % 250);
        header(record, "principal", "User:orders");
        header(record, "broker_id", "1");
        header(record, "push_interval_ms", Long.toString(intervalMs));
        header(record, "terminating", "false");
        header(record, "node_id", "1");
        return record;
    }

    private static void header(ProducerRecord<byte[], byte[]> record, String key, String value) {
        record.headers().add(key, value.getBytes(StandardCharsets.UTF_8));
    }

    private static void read(Process top, List<Long> screens, List<String> last) {
        try (BufferedReader lines = top.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (SCREEN.matcher(line).matches()) {
                    screens.add(System.nanoTime());
                    last.clear();
                }
                last.add(line);
            }
        } catch (IOException e) {
            // The process was ended.
        }
    }

    private static void print(List<Long> screens, long started, int seconds, Duration cpu, List<String> gc) {
        if (screens.isEmpty()) {
            System.out.println("no screen");
            return;
        }
        long longestGap = 0;
        for (int i = 1; i < screens.size(); i++) {
            longestGap = Math.max(longestGap, screens.get(i) - screens.get(i - 1));
        }
        int before = 0;
        int after = 0;
        for (String line : gc) {
            Matcher pause = PAUSE.matcher(line);
            if (pause.matches()) {
                before = Math.max(before, Integer.parseInt(pause.group(1)));
                after = Math.max(after, Integer.parseInt(pause.group(2)));
            }
        }
        double firstSeconds = (screens.get(0) - started) / 1e9;
        System.out.printf(
                "first screen after %.1f s, then %d screens in %.1f s, at most %.2f s apart%n",
                firstSeconds, screens.size() - 1, seconds - firstSeconds, longestGap / 1e9);
        System.out.printf(
                "heap: at most %d MiB before and %d MiB after a collection; %.1f s of CPU time%n",
                before, after, cpu.toMillis() / 1e3);
    }
}
