/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.gateway.it.RunningGateway.TrafficResult;
import dev.clienttelemetry.testing.broker.KafkaCluster;
import dev.clienttelemetry.testing.broker.KafkaDistribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Benchmarks the same traffic through a proxy without the filter, with the filter, and with the header rule disabled.
 * All three run at the same time against one broker, so that other load on the machine affects them alike. It prints
 * the latencies, the CPU time and their ratios. The build does not run it; {@code benchmarks/README.md} has the
 * command.
 */
class GatewayTraffic {
    /** Tests normally start a proxy with only the C1 compiler. */
    private static final String ALL_COMPILERS = "-XX:TieredStopAtLevel=4";

    private static final Duration TRAFFIC = Duration.ofSeconds(Long.getLong("gateway.traffic.seconds", 12));
    private static final long PAUSE_MICROS = 2_000;

    @Test
    void theFilterAddsNoErrors(@TempDir Path directory) throws Exception {
        try (KafkaCluster upstream =
                        KafkaCluster.builder(KafkaDistribution.of("4.4.0")).start();
                RunningGateway alone =
                        RunningGateway.startWithoutFilter(made(directory, "alone"), upstream, ALL_COMPILERS);
                RunningGateway ruleOff = RunningGateway.start(
                        made(directory, "rule-off"), upstream, "headerRule: false", ALL_COMPILERS);
                RunningGateway ruleOn =
                        RunningGateway.start(made(directory, "rule-on"), upstream, "headerRule: true", ALL_COMPILERS)) {
            Map<String, RunningGateway> proxies = new LinkedHashMap<>();
            proxies.put("alone", alone);
            proxies.put("rule-off", ruleOff);
            proxies.put("rule-on", ruleOn);

            Map<String, Long> cpuMillis = new LinkedHashMap<>();
            proxies.forEach((name, proxy) -> cpuMillis.put(name, -cpuMillis(proxy)));
            Map<String, TrafficResult> results = new LinkedHashMap<>();
            ExecutorService threads = Executors.newFixedThreadPool(proxies.size());
            try {
                Map<String, Future<TrafficResult>> running = new LinkedHashMap<>();
                proxies.forEach((name, proxy) -> running.put(
                        name,
                        threads.submit(() -> proxy.traffic("4.4.0", "topic-" + name, name, TRAFFIC, PAUSE_MICROS))));
                for (Map.Entry<String, Future<TrafficResult>> entry : running.entrySet()) {
                    results.put(entry.getKey(), entry.getValue().get());
                }
            } finally {
                threads.shutdownNow();
            }

            proxies.forEach((name, proxy) -> cpuMillis.merge(name, cpuMillis(proxy), Long::sum));
            TrafficResult base = results.get("alone");
            for (Map.Entry<String, TrafficResult> entry : results.entrySet()) {
                TrafficResult result = entry.getValue();
                System.out.printf(
                        "produce latency %s: records %d, p50 %d us (ratio %.2f), p99 %d us (ratio %.2f),"
                                + " CPU of the proxy %d ms (ratio %.2f)%n",
                        entry.getKey(),
                        result.produced(),
                        result.p50Micros(),
                        (double) result.p50Micros() / base.p50Micros(),
                        result.p99Micros(),
                        (double) result.p99Micros() / base.p99Micros(),
                        cpuMillis.get(entry.getKey()),
                        (double) cpuMillis.get(entry.getKey()) / cpuMillis.get("alone"));
                assertThat(List.of(result.produceErrors(), result.consumeErrors()))
                        .as(entry.getKey() + result.output())
                        .containsOnly(0L);
                assertThat(result.consumed()).as(entry.getKey()).isEqualTo(result.produced());
            }
        }
    }

    private static long cpuMillis(RunningGateway proxy) {
        return ProcessHandle.of(proxy.proxy.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .map(Duration::toMillis)
                .orElse(0L);
    }

    private static Path made(Path directory, String name) throws IOException {
        return Files.createDirectory(directory.resolve(name));
    }
}
