/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.clienttelemetry.testing.backend.PromqlAnswer;
import dev.clienttelemetry.testing.backend.VictoriaMetrics;
import dev.clienttelemetry.testing.broker.JavaProcess;
import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import dev.clienttelemetry.testing.product.Recipe;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the exported metrics in a third-party backend. The test is skipped without {@link VictoriaMetrics}. */
@Tag("extended")
class VictoriaMetricsIT {
    /** Long enough for the broker to stop and start between two pushes of each client. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A client stops pushing for this long if the broker's shutdown interrupts its push. */
    private static final Duration SILENCE_AFTER_CUT = Duration.ofMinutes(5);

    private static final Duration USUAL_STOP = Duration.ofSeconds(4);
    private static final String RECORDS_SENT = "org.apache.kafka.producer.record.send.total";
    private static final String RECORDS_CONSUMED = "org.apache.kafka.consumer.fetch.manager.records.consumed.total";
    private static final int RECORDS_OF_KILLED = 70;

    @Test
    void increasesMatchThePushesAcrossAKilledClientAndABrokerRestart(@TempDir Path directory) throws Exception {
        Path binary = VictoriaMetrics.binary();
        assumeTrue(binary != null, "skipped: no victoria-metrics on the path and VICTORIA_METRICS names none");
        RecordedPushes recorded = new RecordedPushes(directory);
        try (VictoriaMetrics backend = VictoriaMetrics.start(binary, directory);
                BrokerWithPlugin broker = recorded.broker()
                        .interval(INTERVAL)
                        .protocol("http/protobuf")
                        .property("otel.exporter.otlp.endpoint", backend.otlpEndpoint())
                        .property("client.telemetry.applications.interval.ms", "2000")
                        .property(
                                "client.telemetry.applications.histograms",
                                "org.apache.kafka.consumer.fetch.manager.fetch.latency.avg")
                        .start()) {
            JavaProcess killed = clientsOfTheSameApplications(broker, directory);
            Workload workload = new Workload(broker);
            Uuid producer;
            Uuid consumer;
            double sent;
            double consumed;
            try (workload) {
                workload.exchange(100);
                producer = workload.producerId();
                consumer = workload.consumerId();
                recorded.awaitMore(workload, producer, consumer, 2, INTERVAL.multipliedBy(8));
                await().atMost(INTERVAL.multipliedBy(8)).until(() -> {
                    workload.poll();
                    Map<RecordedPushes.Counter, Double> pushed = recorded.sums();
                    return sum(pushed, null, RECORDS_SENT) >= 100 + RECORDS_OF_KILLED
                            && sum(pushed, null, RECORDS_CONSUMED) == 100 + RECORDS_OF_KILLED;
                });
                killed.kill();
                awaitMomentBetweenPushes(workload, recorded, producer, consumer);
                broker.node().restart();
                workload.exchange(50);
                recorded.awaitMore(workload, producer, consumer, 2, SILENCE_AFTER_CUT.plus(INTERVAL.multipliedBy(8)));
                sent = workload.producerTotal("producer-metrics", "record-send-total");
                consumed = workload.consumerTotal("consumer-fetch-manager-metrics", "records-consumed-total");
            } finally {
                killed.kill();
            }

            // Stopping the broker makes the plugin send its pending data.
            broker.node().stop();
            Map<RecordedPushes.Counter, Double> sums = recorded.sums();
            assertThat(sums.keySet().stream().map(RecordedPushes.Counter::clientInstanceId))
                    .contains(producer, consumer);
            Set<Uuid> clients = sums.keySet().stream()
                    .map(RecordedPushes.Counter::clientInstanceId)
                    .collect(Collectors.toSet());
            awaitLastPoints(backend, recorded, clients);
            for (String function : new String[] {"increase", "increase_prometheus"}) {
                assertIncreases(backend, function, recorded, clients);
            }
            assertThat(backend.log()).doesNotContain("unsupported delta temporality");
            assertThat(sum(sums, producer, RECORDS_SENT)).isEqualTo(sent);
            assertThat(sum(sums, consumer, RECORDS_CONSUMED)).isEqualTo(consumed);
            assertApplicationHas(backend, MatrixClient.PRODUCER_ID, RECORDS_SENT, sum(sums, null, RECORDS_SENT));
            assertApplicationHas(
                    backend, MatrixClient.CONSUMER_ID, RECORDS_CONSUMED, sum(sums, null, RECORDS_CONSUMED));
            assertDocumentedQueriesFindSomething(backend);
        }
    }

    /** Starts a producer and a consumer in a process, with the client ids of the {@link Workload}. */
    private static JavaProcess clientsOfTheSameApplications(BrokerWithPlugin broker, Path directory)
            throws IOException {
        return JavaProcess.start(
                directory,
                "killed-clients",
                List.of(
                        JavaProcess.javaCommand(),
                        "-Xmx128m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        MatrixClient.class.getName(),
                        broker.cluster().bootstrapServers(),
                        "payments",
                        Integer.toString(RECORDS_OF_KILLED)),
                Map.of());
    }

    /** Checks the increase of an application's counter over all instances, before and after the broker's restart. */
    private static void assertApplicationHas(VictoriaMetrics backend, String clientId, String counter, double sum) {
        for (String function : new String[] {"increase", "increase_prometheus"}) {
            String query = "sum(" + function + "({__name__=\"kafka.application." + counter + "\",client_application=\""
                    + clientId + "\"}[1h]))";
            await().untilAsserted(() -> assertThat(
                            PromqlAnswer.of(backend.query(query)).values().values())
                    .as(query)
                    .containsExactly(sum));
        }
    }

    private static void assertDocumentedQueriesFindSomething(VictoriaMetrics backend) throws Exception {
        for (String query : Recipe.read("applications.md", "queries").split("\n\n")) {
            assertThat(PromqlAnswer.of(backend.query(query)).values()).as(query).isNotEmpty();
        }
    }

    /** A backend responds before its points become searchable, so an immediate query may miss the newest points. */
    private static void awaitLastPoints(VictoriaMetrics backend, RecordedPushes recorded, Set<Uuid> clients) {
        Map<RecordedPushes.Counter, Long> pushed = recorded.lastTimes();
        await().untilAsserted(() -> {
            Map<RecordedPushes.Counter, Long> found = new HashMap<>();
            counters(backend, "tlast_over_time", clients)
                    .forEach((counter, seconds) -> found.put(counter, Math.round(seconds * 1_000)));
            // A point has the time of its reception, which lies between the client's times of that push and of the
            // next.
            pushed.forEach((counter, time) ->
                    assertThat(found.get(counter)).as("%s", counter).isGreaterThanOrEqualTo(time));
        });
    }

    private static void assertIncreases(
            VictoriaMetrics backend, String function, RecordedPushes recorded, Set<Uuid> clients) throws Exception {
        Map<RecordedPushes.Counter, Double> increases = counters(backend, function, clients);
        recorded.sums().forEach((counter, sum) -> {
            assertThat(increases).as("%s of", function).containsKey(counter);
            assertThat(increases.get(counter))
                    .as(() -> function + " of " + counter + "; pushed: " + recorded.deltas(counter)
                            + "; in the backend: " + samples(backend, counter))
                    .isCloseTo(sum, within(Math.max(1, Math.abs(sum)) * 1e-9));
        });
    }

    /**
     * Applies a function over the last hour to each series of some clients, and returns the results without our labels.
     */
    private static Map<RecordedPushes.Counter, Double> counters(
            VictoriaMetrics backend, String function, Set<Uuid> clients) throws IOException, InterruptedException {
        Map<RecordedPushes.Counter, Double> found = new HashMap<>();
        for (Uuid id : clients) {
            String query = function + "({client_instance_id=\"" + id + "\"}[1h]) keep_metric_names";
            PromqlAnswer.of(backend.query(query)).values().forEach((labels, value) -> {
                Map<String, String> attributes = new TreeMap<>(labels);
                String name = attributes.remove("__name__");
                // VictoriaMetrics copies service.name to its own label "job" if that label is absent.
                assertThat(attributes.keySet()).containsAll(ReceivedCounters.LABELS);
                attributes.keySet().removeAll(ReceivedCounters.LABELS);
                attributes.keySet().removeAll(Set.of("job", "instance"));
                found.put(new RecordedPushes.Counter(id, name, attributes), value);
            });
        }
        return found;
    }

    /** Returns the backend's samples of a counter, to show which point is missing in a failed run. */
    private static String samples(VictoriaMetrics backend, RecordedPushes.Counter counter) {
        try {
            return backend.export(
                    "{__name__=\"" + counter.name() + "\",client_instance_id=\"" + counter.clientInstanceId() + "\"}");
        } catch (IOException | InterruptedException e) {
            return e.toString();
        }
    }

    /** Adds up what a client pushed, or all clients if it is null. */
    private static double sum(Map<RecordedPushes.Counter, Double> sums, Uuid client, String name) {
        return sums.entrySet().stream()
                .filter(sum ->
                        (client == null || sum.getKey().clientInstanceId().equals(client))
                                && sum.getKey().name().equals(name)
                                && !sum.getKey().attributes().containsKey("topic"))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    /** Only saves time: the test also holds if a push is cut off, because such a push counts no records. */
    private static void awaitMomentBetweenPushes(
            Workload workload, RecordedPushes recorded, Uuid producer, Uuid consumer) {
        PushPhase first = new PushPhase(recorded, producer);
        PushPhase second = new PushPhase(recorded, consumer);
        await().pollInterval(Duration.ofMillis(10))
                .atMost(INTERVAL.multipliedBy(10))
                .until(() -> {
                    workload.poll();
                    boolean far = first.isFarFromNext();
                    return second.isFarFromNext() && far;
                });
    }

    /** A client's position between two pushes. */
    private static final class PushPhase {
        private final RecordedPushes recorded;
        private final Uuid client;
        private final long atStart;
        private long seen;
        private long seenNanos;

        PushPhase(RecordedPushes recorded, Uuid client) {
            this.recorded = recorded;
            this.client = client;
            this.atStart = recorded.count(client);
            this.seen = atStart;
        }

        boolean isFarFromNext() {
            long now = System.nanoTime();
            long count = recorded.count(client);
            if (count != seen) {
                seen = count;
                seenNanos = now;
            }
            // The response to the last push has long arrived, and the next push comes after the broker has stopped.
            long passed = now - seenNanos;
            return seen != atStart
                    && passed > Duration.ofMillis(500).toNanos()
                    && passed < INTERVAL.minus(USUAL_STOP).toNanos();
        }
    }
}
