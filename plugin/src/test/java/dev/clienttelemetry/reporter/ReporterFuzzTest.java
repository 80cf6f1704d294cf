/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import dev.clienttelemetry.memory.Heap;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.ShownValues;
import dev.clienttelemetry.metrics.StateDropReason;
import dev.clienttelemetry.testing.broker.FreePorts;
import dev.clienttelemetry.testing.client.HostilePushes;
import dev.clienttelemetry.testing.client.RecordedPush;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import dev.clienttelemetry.testing.receiver.ReceivedPoint;
import dev.clienttelemetry.testing.receiver.ReceivedRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.telemetry.ClientTelemetryContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Attacks the whole reporter, with applications, histograms, exclusions, OTLP and scrapes, from two principals. It checks
 * that the retained heap is within the budget, that allocation is linear in a push, and that the output of a third
 * principal equals that of a run without the attack.
 *
 * <p>For a longer search, set {@code -Dfuzz.seed} to the first seed and {@code -Dfuzz.runs} to the number of seeds.
 */
@Tag("extended")
class ReporterFuzzTest {
    private static final int APPLICATIONS = 6;
    private static final int STATE_BYTES = 4 << 20;
    /** The workers' readers and caches, and buffers of the HTTP libraries on both sides. */
    private static final int WORKING_BYTES = 4 << 20;

    private static final int ALLOCATION_PER_BYTE = 200;
    /** Class loading, log messages, and evictions or table growth that earlier pushes caused. */
    private static final int ALLOCATION_PER_PUSH = 2 << 20;

    private static final String VICTIM = "alice";
    private static final RecordedPush CONSUMER = new RecordedPush("java-4.4.0-consumer-1");
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** The victim's output without an attack, by the number of steps. */
    private static final Map<Integer, Output> UNDISTURBED = new HashMap<>();

    /** How often each point of the victim's instances occurs, the latest values of its applications in OTLP, and its lines of a scrape. */
    private record Output(Map<List<Object>, Long> instances, Map<String, Double> applications, List<String> scraped) {}

    private record Context(AuthorizableRequestContext authorizableRequestContext, int pushIntervalMs)
            implements ClientTelemetryContext {}

    private static Output runWithoutAnAttack(int steps) throws Exception {
        Output undisturbed;
        try (Run run = new Run(steps)) {
            IntStream.range(0, steps).forEach(run::victimStep);
            undisturbed = run.output();
        }
        assertThat(undisturbed.instances()).hasSizeGreaterThan(1000);
        assertThat(undisturbed.applications()).hasSizeGreaterThan(500);
        assertThat(undisturbed.scraped()).hasSizeGreaterThan(500);
        return undisturbed;
    }

    static LongStream seeds() {
        return LongStream.iterate(Long.getLong("fuzz.seed", 1), seed -> seed + 1)
                .limit(Long.getLong("fuzz.runs", 1));
    }

    @Test
    void aShortAttackStaysWithinItsBoundsAndChangesNothingForAnotherPrincipal() throws Exception {
        attack(1, 24);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anAttackStaysWithinItsBoundsAndChangesNothingForAnotherPrincipal(long seed) throws Exception {
        attack(seed, 120);
    }

    private static void attack(long seed, int steps) throws Exception {
        if (!UNDISTURBED.containsKey(steps)) {
            UNDISTURBED.put(steps, runWithoutAnAttack(steps));
        }
        Output undisturbed = UNDISTURBED.get(steps);
        Random random = new Random(seed);
        RandomPushes pushes = new RandomPushes(random);
        HostilePushes[] known = HostilePushes.values();
        try (CapturedLog log = new CapturedLog();
                Run run = new Run(steps)) {
            long idleHeap = Heap.retainedBytes();
            for (int step = 0; step < steps; step++) {
                run.victimStep(step);
                HostilePushes attack = known[step / 4 % known.length];
                byte[] payload = step % 4 == 3 ? attack.payload(step) : pushes.next();
                // The second attacker arrives at a full budget, so that it is entitled to the reserve.
                String principal = step < steps / 3 || (step % 4 != 3 && random.nextBoolean()) ? "mallory" : "eve";
                String clientId = random.nextInt(4) == 0 ? "orders0" : attack.clientId(step);
                Uuid id = random.nextInt(10) == 0 ? new Uuid(1, 0) : new Uuid(2, random.nextInt(steps / 2));

                long allocated = run.push(
                        principal, clientId, random.nextInt(10) == 0 ? Push.last(id, payload) : Push.of(id, payload));

                assertThat(allocated)
                        .as("allocation in step %d", step)
                        .isLessThan((long) ALLOCATION_PER_BYTE * payload.length + ALLOCATION_PER_PUSH);
                assertThat(run.shown.value(Instrument.STATE_BYTES)).isLessThanOrEqualTo(STATE_BYTES);
            }

            assertThat(run.receiver.firstRejection()).isEmpty();
            Output output = run.output();
            assertSameElements(
                    output.instances().entrySet(), undisturbed.instances().entrySet());
            assertSameElements(
                    output.applications().entrySet(), undisturbed.applications().entrySet());
            assertSameElements(output.scraped(), undisturbed.scraped());
            run.instances.clear();
            output.instances().clear();
            assertThat(run.heapBetweenExports() - idleHeap).as("retained heap").isLessThan(STATE_BYTES + WORKING_BYTES);
            assertThat(run.reporter.metrics().stateDropped().total(StateDropReason.EVICTED))
                    .isPositive();
            assertThat(log.lines()).noneMatch(line -> line.startsWith("ERROR"));
        }
    }

    private static <T> void assertSameElements(Collection<T> actual, Collection<T> expected) {
        assertThat(expected.stream()
                        .filter(element -> !actual.contains(element))
                        .limit(3))
                .as("missing")
                .isEmpty();
        assertThat(actual.stream()
                        .filter(element -> !expected.contains(element))
                        .limit(3))
                .as("unexpected")
                .isEmpty();
    }

    /** A reporter and its backend. */
    private static final class Run implements AutoCloseable {
        final ClientTelemetryReporter reporter = new ClientTelemetryReporter();
        final ShownValues shown = new ShownValues();
        final Set<ReceivedPoint> instances = ConcurrentHashMap.newKeySet();
        private final Map<String, Double> applications = new ConcurrentHashMap<>();
        /** The end of the latest received interval, by application. */
        private final Map<String, Long> intervals = new ConcurrentHashMap<>();

        private final OtlpReceiver receiver = OtlpReceiver.start(this::received);
        private final int port = FreePorts.next();
        private final long[] threadIds;
        private final int steps;

        Run(int steps) throws IOException {
            this.steps = steps;
            Map<String, String> settings = new HashMap<>(HostilePushes.SETTINGS);
            settings.put("otel.exporter.otlp.protocol", "http/protobuf");
            settings.put("otel.exporter.otlp.endpoint", receiver.httpEndpoint().toString());
            settings.put("client.telemetry.exporters", "otlp,prometheus");
            settings.put("client.telemetry.prometheus.port", String.valueOf(port));
            settings.put("client.telemetry.state.max.bytes", String.valueOf(STATE_BYTES));
            settings.put("client.telemetry.applications.interval.ms", "1000");
            settings.put("client.telemetry.batch.linger.ms", "0");
            reporter.configure(settings);
            reporter.contextChange(
                    new KafkaMetricsContext("kafka.server", Map.of("kafka.cluster.id", "c", "kafka.node.id", "1")));
            reporter.metrics().show(shown);
            threadIds = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().startsWith("client-telemetry-worker"))
                    .mapToLong(Thread::getId)
                    .toArray();
            assertThat(threadIds).isNotEmpty();
        }

        /** Pushes as the first instance and as a new one. The new ones are spread over all applications. */
        void victimStep(int step) {
            if (step % 4 == 0) {
                push(VICTIM, "orders" + step * APPLICATIONS / steps, Push.of(new Uuid(1, step + 1), CONSUMER.push(0)));
                push(VICTIM, "orders0", Push.of(new Uuid(1, 0), CONSUMER.push(step / 4)));
            }
        }

        /** Waits until a push is delivered, and returns the bytes that the request thread and the workers allocated. */
        long push(String principal, String clientId, Push push) {
            Context context = new Context(
                    RequestClientTest.context(clientId, "192.0.2.1", 5000, principal, "java", "4.4.0"), 3_600_000);
            long allocated = -allocatedByWorkers() - THREADS.getCurrentThreadAllocatedBytes();
            try {
                reporter.clientTelemetryExporter().exportMetrics(context, push);
            } catch (InvalidRecordException malformed) {
                assertThat(principal).isNotEqualTo(VICTIM);
            }
            allocated += THREADS.getCurrentThreadAllocatedBytes();
            await().pollInterval(Duration.ofMillis(2)).until(() -> shown.value(Instrument.PUSHES_PENDING, "otlp") == 0);
            return allocated + allocatedByWorkers();
        }

        /** Returns the least of several samples, because the next export may begin during one. */
        long heapBetweenExports() {
            long least = Long.MAX_VALUE;
            for (int i = 0; i < 3; i++) {
                await().pollInterval(Duration.ofMillis(2)).until(() -> shown.value(Instrument.BUFFER_BYTES) == 0);
                least = Math.min(least, Heap.retainedBytes());
            }
            return least;
        }

        private long allocatedByWorkers() {
            return LongStream.of(THREADS.getThreadAllocatedBytes(threadIds)).sum();
        }

        private void received(ReceivedRequest request) {
            ExportMetricsServiceRequest.Builder ofVictim = ExportMetricsServiceRequest.newBuilder();
            request.message().getResourceMetricsList().stream()
                    .filter(resource -> resource.getResource().getAttributesList().stream()
                            .anyMatch(attribute -> attribute.getKey().equals("principal")
                                    && attribute.getValue().getStringValue().equals("User:" + VICTIM)))
                    .forEach(ofVictim::addResourceMetrics);
            Map<String, Long> ends = new HashMap<>();
            for (ReceivedPoint point : ReceivedPoint.of(ofVictim.build())) {
                String application = point.resource().get("service.instance.id");
                if (!point.name().startsWith("kafka.application.")) {
                    instances.add(point);
                } else if (isIndependentOfTiming(point.name())) {
                    applications.put(application + point.name() + point.attributes(), point.value());
                    ends.put(application, point.timeUnixNano());
                }
            }
            intervals.putAll(ends);
        }

        Output output() throws IOException, InterruptedException {
            // A new counter needs two intervals that end after its push.
            long after = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
            for (int i = 0; i < 2; i++) {
                long previous = after;
                await().until(() -> intervals.size() == APPLICATIONS && Collections.min(intervals.values()) > previous);
                after = Collections.max(intervals.values());
            }
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/metrics"))
                    .build();
            List<String> lines = HTTP.send(request, HttpResponse.BodyHandlers.ofLines())
                    .body()
                    .filter(line -> !line.startsWith("# HELP"))
                    .toList();
            assertThat(lines.stream().map(line -> line.substring(0, line.lastIndexOf(' '))))
                    .as("families and series")
                    .doesNotHaveDuplicates();
            return new Output(
                    instances.stream().collect(Collectors.groupingBy(Run::withoutTimes, Collectors.counting())),
                    Map.copyOf(applications),
                    lines.stream()
                            .filter(line -> line.contains("principal=\"User:" + VICTIM + "\""))
                            .filter(line -> isIndependentOfTiming(line.substring(0, line.indexOf('{'))))
                            .sorted()
                            .toList());
        }

        private static List<Object> withoutTimes(ReceivedPoint point) {
            return List.of(point.resource(), point.name(), point.attributes(), point.value());
        }

        private static boolean isIndependentOfTiming(String name) {
            return Stream.of("samples", "avg", "created").noneMatch(name::endsWith);
        }

        @Override
        public void close() {
            reporter.close();
            receiver.close();
        }
    }
}
