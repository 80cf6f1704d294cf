/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.cli.command.inspection.ExaminationLoop;
import dev.clienttelemetry.cli.doctor.Doctor;
import dev.clienttelemetry.cli.export.OtlpExport;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.fleet.Coverage;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.Source;
import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.cli.source.live.ClusterSource;
import dev.clienttelemetry.cli.web.Console;
import dev.clienttelemetry.cli.web.server.ServerSettings;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.awaitility.Awaitility;

/**
 * Measures the console with 10,000 instances of 1,000 applications, and six brokers in three zones. The measurement
 * runs in a second JVM, which has the launcher's options. It takes one of these arguments:
 *
 * <ul>
 *   <li>{@code replay}: the time to read ten minutes of pushes from a real broker;
 *   <li>{@code export [APPLICATIONS]}: the heap and the cost of a scrape with 100 committed offsets for each
 *       application, while OTLP is exported. It fails if the model evicts anything, or if an output lacks a series;
 *   <li>{@code MINUTES}: the heap over that many simulated minutes, in each of which 100 instances are replaced; then the
 *       time of each view, compared with 500 instances.
 * </ul>
 */
public final class ConsoleScale {
    private static final int APPLICATIONS = 1000;
    private static final int INSTANCES_PER_APPLICATION = 10;
    private static final Duration INTERVAL = Duration.ofSeconds(15);
    /** Shortens the run of {@code export}. The model still gets every sample, so its size is the same. */
    private static final Duration EXPORT_EVALUATION_PERIOD = Duration.ofMinutes(1);

    private static final int REQUESTS = 300;
    private static final int EXPORTED_PARTITIONS = 100;
    private static final Predicate<String> COUNTED_METRIC =
            Pattern.compile("^(kafka|client_metrics.(group|traffic))").asPredicate();
    private static final FleetSettings SETTINGS =
            FleetSettings.of(FleetSettings.DEFAULT_WINDOW).keepingMetrics(record -> true);

    private ConsoleScale() {}

    /** Runs one measurement and prints the result. */
    public static void main(String[] args) throws Exception {
        List<String> command = Launcher.java("console", Measured.class, args);
        System.exit(new ProcessBuilder(command).inheritIO().start().waitFor());
    }

    /** The measured process. */
    public static final class Measured {
        private Measured() {}

        /** Takes the same arguments as {@link ConsoleScale}. */
        public static void main(String[] args) throws Exception {
            measure(args);
        }
    }

    private static void measure(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
        if (args[0].equals("replay")) {
            replay();
            return;
        }
        if (args[0].equals("export")) {
            export(args.length > 1 ? Integer.parseInt(args[1]) : APPLICATIONS);
            return;
        }
        int minutes = Integer.parseInt(args[0]);
        ExaminationLoop largeLoop = loop();
        ExaminationLoop smallLoop = loop();
        try (Console large = console(largeLoop);
                Console small = console(smallLoop)) {
            List<URI> largeViews =
                    simulate(large, largeLoop, APPLICATIONS, SyntheticFleet.PARTITIONS, minutes, INTERVAL);
            List<URI> smallViews =
                    simulate(small, smallLoop, APPLICATIONS / 20, SyntheticFleet.PARTITIONS, minutes, INTERVAL);
            for (int view = 0; view < largeViews.size(); view++) {
                compare(smallViews.get(view), largeViews.get(view));
            }
        }
    }

    private static ExaminationLoop loop() {
        return new ExaminationLoop(new Doctor(RuleSettings.defaults()));
    }

    private static Console console(ExaminationLoop loop) throws IOException {
        return new Console(
                ServerSettings.loopback(0), "synthetic", true, loop::examine, Clock.systemUTC(), System.out::println);
    }

    private static void replay() throws Exception {
        ExaminationLoop loop = loop();
        try (KafkaCluster cluster = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                        .fullSize()
                        .property("num.partitions", "6")
                        .start();
                Console console = console(loop)) {
            new SyntheticFleet(APPLICATIONS, INSTANCES_PER_APPLICATION).writePushesTo(cluster.bootstrapServers());
            long start = System.nanoTime();
            Source source = ClusterSource.open(
                    Map.of("bootstrap.servers", cluster.bootstrapServers()),
                    SyntheticFleet.TOPIC,
                    SETTINGS.window(),
                    INTERVAL);
            try (FleetReader reader = new FleetReader(source, SETTINGS, Clock.systemUTC())) {
                loop.follow(reader.history());
                Snapshot snapshot;
                do {
                    snapshot = reader.follow(Duration.ofSeconds(1));
                    console.update(snapshot);
                } while (!snapshot.coverage().loaded());
                double seconds = (System.nanoTime() - start) / 1e9;
                long pushes = snapshot.coverage().pushes();
                System.out.printf(
                        "%d pushes of %d instances in %.1f s: %.0f times as fast as the fleet pushes%n",
                        pushes,
                        snapshot.instances().size(),
                        seconds,
                        pushes / seconds / (APPLICATIONS * INSTANCES_PER_APPLICATION / 60.0));
            }
        }
    }

    private static void export(int applications) throws Exception {
        // A partition has nine series. An application has nine for its group and topic, and traffic in both directions
        // between all zones. Each broker has one, and one counts the brokers.
        long gauges = applications * (9L * EXPORTED_PARTITIONS + 9) + SyntheticFleet.BROKERS + 1;
        long counters = applications * 2L * SyntheticFleet.ZONES * SyntheticFleet.ZONES;
        long expected = gauges + counters;
        LongAccumulator largestRequest = new LongAccumulator(Math::max, 0);
        NavigableMap<Long, Long> pointsByTime = new ConcurrentSkipListMap<>();
        ExaminationLoop loop = loop();
        try (OtlpReceiver receiver = OtlpReceiver.start(request -> {
                    largestRequest.accumulate(request.message().getSerializedSize());
                    request.points().stream()
                            .filter(point -> COUNTED_METRIC.test(point.name()))
                            .forEach(point -> pointsByTime.merge(point.timeUnixNano(), 1L, Long::sum));
                });
                Console console = console(loop)) {
            Map<String, String> settings = Map.of(
                    "otel.exporter.otlp.metrics.endpoint",
                    receiver.grpcEndpoint().toString());
            Snapshot last;
            try (OtlpExport export = new OtlpExport(settings, System.out::println)) {
                export.observe(console::metricPoints);
                simulate(console, loop, applications, EXPORTED_PARTITIONS, 12, EXPORT_EVALUATION_PERIOD);
                last = Objects.requireNonNull(console.metricPoints().snapshot());
                Map<Long, Long> laterExports = pointsByTime.tailMap(System.currentTimeMillis() * 1_000_000);
                Coverage coverage = console.metricPoints().coverage();
                require("evictions", coverage.evicted(), 0);
                Awaitility.await("an export of " + expected + " series")
                        .atMost(Duration.ofMinutes(2))
                        .until(() -> laterExports, counts -> counts.values().containsAll(List.of(gauges, counters)));
                require("scraped series", scrape(console.address().resolve("metrics")), expected);
                System.gc();
                System.out.printf(
                        "heap %d MiB, model %d MiB; %d series of lag and traffic in both outputs; largest request %d KiB%n",
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20,
                        coverage.bytes() >> 20,
                        expected,
                        largestRequest.get() >> 10);
            }
            System.out.println("Without the OTLP export, whose CPU time would be counted too:");
            for (int i = 0; i < 3; i++) {
                // On a slow machine the last evaluation would become stale, and the console would omit all lag.
                console.update(last);
                require("scraped series", scrape(console.address().resolve("metrics")), expected);
            }
        }
    }

    private static void require(String what, long actual, long expected) {
        if (actual != expected) {
            throw new IllegalStateException("Found " + actual + " " + what + ", but expected " + expected);
        }
    }

    /**
     * Returns the number of series of lag and traffic. The CPU time is that of the whole process, so it includes
     * the scraper and the garbage collector.
     */
    private static long scrape(URI metrics) throws IOException {
        Duration before = processCpu();
        URLConnection connection = metrics.toURL().openConnection();
        connection.setRequestProperty("Accept-Encoding", "gzip");
        try (BufferedReader in = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(connection.getInputStream()), StandardCharsets.UTF_8))) {
            long series = in.lines().filter(COUNTED_METRIC).count();
            System.out.printf(
                    "scrape: %d series of lag and traffic, %d ms of CPU%n",
                    series, processCpu().minus(before).toMillis());
            return series;
        }
    }

    private static Duration processCpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    /** Returns the addresses of the views. */
    private static List<URI> simulate(
            Console console,
            ExaminationLoop loop,
            int applications,
            int partitions,
            int minutes,
            Duration evaluationPeriod) {
        SyntheticFleet clients = new SyntheticFleet(applications, INSTANCES_PER_APPLICATION, partitions);
        FleetHistory fleet = new FleetHistory(SETTINGS);
        loop.follow(fleet);
        long startMs = System.currentTimeMillis();
        for (long minute = 1; minute <= minutes; minute++) {
            long minuteMs = startMs + minute * SyntheticFleet.INTERVAL_MS;
            clients.replace(applications / 10);
            fleet.add(new TopicStatus(minuteMs, 0, 0, null));
            clients.pushes(minuteMs, record -> fleet.add(new TopicRecord(record)));
            long cpuBefore = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            for (long timeMs = minuteMs;
                    timeMs < minuteMs + SyntheticFleet.INTERVAL_MS;
                    timeMs += INTERVAL.toMillis()) {
                fleet.add(clients.sample(timeMs));
                if ((timeMs - minuteMs) % evaluationPeriod.toMillis() != 0) {
                    continue;
                }
                Snapshot snapshot = fleet.snapshot(timeMs);
                console.update(snapshot);
                if (applications == APPLICATIONS && minute % 10 == 0 && timeMs == minuteMs) {
                    report(minute, snapshot, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - cpuBefore);
                }
            }
        }
        // This application's instances were replaced at the same time in both fleets.
        String instance =
                fleet.snapshot(startMs + (minutes + 1L) * SyntheticFleet.INTERVAL_MS).instances().values().stream()
                        .filter(each ->
                                each.isActive() && each.clientId().equals(SyntheticFleet.name(0) + "-consumer-0"))
                        .findAny()
                        .orElseThrow()
                        .id();
        return Stream.of(
                        "./",
                        "./?applications.sort=-lag",
                        "application?name=" + SyntheticFleet.name(0),
                        "instance?id=" + instance,
                        "topics",
                        "topic?name=" + SyntheticFleet.topic(0),
                        "traffic",
                        "software",
                        "search?q=" + SyntheticFleet.name(0))
                .map(console.address()::resolve)
                .toList();
    }

    private static void report(long minute, Snapshot snapshot, long evaluationNanos) {
        System.gc();
        System.out.printf(
                "minute %d: heap %d MiB, %d instances, %d evicted, evaluation %d ms of CPU%n",
                minute,
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20,
                snapshot.instances().size(),
                snapshot.coverage().evicted(),
                evaluationNanos / 1_000_000);
    }

    /** Alternates between the two consoles, so that warm-up and other load affect both alike. */
    private static void compare(URI small, URI large) throws IOException {
        double[] smallMs = new double[REQUESTS];
        double[] largeMs = new double[REQUESTS];
        for (int i = -REQUESTS; i < REQUESTS; i++) {
            smallMs[Math.max(0, i)] = time(small);
            largeMs[Math.max(0, i)] = time(large);
        }
        System.out.printf(
                "%-40s median %.2f ms at 500, %.2f ms at 10,000: %.1f%n",
                large.toURL().getFile(), median(smallMs), median(largeMs), median(largeMs) / median(smallMs));
    }

    private static double time(URI view) throws IOException {
        long start = System.nanoTime();
        try (InputStream in = view.toURL().openStream()) {
            in.readAllBytes();
        }
        return (System.nanoTime() - start) / 1e6;
    }

    private static double median(double[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
