/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import dev.clienttelemetry.testing.broker.KafkaNode;
import java.io.IOException;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * Measures a broker's startup without the plugin and with each of the given jars, in alternation. It prints the median
 * time from the start of the JVM until Kafka logs that it has started, and the median numbers of classes and threads
 * 15 seconds later. Arguments: {@code RUNS JAR...}.
 */
public final class BrokerStart {
    private static final String STARTED = "Kafka Server started";
    private static final DateTimeFormatter LOG_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss,SSS");
    private static final long SETTLING_SECONDS = 15;

    private BrokerStart() {}

    private record Start(long millis, long classes, int threads) {}

    /** Runs the measurement and prints the results. */
    public static void main(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        Map<String, List<Start>> starts = new LinkedHashMap<>();
        for (int run = 0; run < Integer.parseInt(args[0]); run++) {
            starts.computeIfAbsent("no plugin", name -> new ArrayList<>()).add(start());
            for (String jar : List.of(args).subList(1, args.length)) {
                starts.computeIfAbsent(jar, name -> new ArrayList<>()).add(start(Path.of(jar)));
            }
        }
        starts.forEach((name, all) -> System.out.printf(
                "%s: started after %.0f ms, %.0f classes, %.0f threads%n",
                name, median(all, Start::millis), median(all, Start::classes), median(all, Start::threads)));
    }

    private static Start start(Path... plugin) throws IOException {
        KafkaCluster.Builder builder = KafkaCluster.builder(KafkaDistribution.ofDefaultVersion())
                .fullSize()
                .jmx()
                .jars(plugin);
        // These are a production broker's options, not those that tests use.
        builder.jvmOptions(
                "-XX:-UseSerialGC",
                "-XX:+UseG1GC",
                "-XX:TieredStopAtLevel=4",
                // A test's broker without added jars records its classes, which would slow down only the baseline.
                "-XX:ArchiveClassesAtExit=",
                "-XX:SharedArchiveFile=" + Path.of(System.getProperty("java.home"), "lib", "server", "classes.jsa"));
        if (plugin.length > 0) {
            builder.property(
                    "metric.reporters",
                    "org.apache.kafka.common.metrics.JmxReporter,dev.clienttelemetry.reporter.ClientTelemetryReporter");
        }
        try (KafkaCluster cluster = builder.start()) {
            KafkaNode node = cluster.node(1);
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(SETTLING_SECONDS));
            try (JMXConnector jmx = JMXConnectorFactory.connect(new JMXServiceURL(node.jmxUrl()))) {
                MBeanServerConnection beans = jmx.getMBeanServerConnection();
                return new Start(
                        startedAt(node.log()) - bean(beans, RuntimeMXBean.class).getStartTime(),
                        bean(beans, ClassLoadingMXBean.class).getTotalLoadedClassCount(),
                        bean(beans, ThreadMXBean.class).getThreadCount());
            }
        }
    }

    private static <T extends PlatformManagedObject> T bean(MBeanServerConnection beans, Class<T> type)
            throws IOException {
        return ManagementFactory.getPlatformMXBean(beans, type);
    }

    /** Returns the timestamp of Kafka's startup log line, in milliseconds since the epoch. */
    private static long startedAt(String log) {
        String line =
                log.lines().filter(text -> text.contains(STARTED)).findFirst().orElseThrow();
        return LocalDateTime.parse(line.substring(1, line.indexOf(']')), LOG_TIME)
                .atZone(ZoneId.systemDefault())
                .toInstant()
                .toEpochMilli();
    }

    private static double median(List<Start> starts, ToDoubleFunction<Start> value) {
        return starts.stream()
                .mapToDouble(value)
                .sorted()
                .skip(starts.size() / 2)
                .findFirst()
                .orElseThrow();
    }
}
