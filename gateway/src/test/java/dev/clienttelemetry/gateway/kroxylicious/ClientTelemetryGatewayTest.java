/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.kroxylicious;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.gateway.CapturedWarnings;
import dev.clienttelemetry.gateway.Gateway;
import dev.clienttelemetry.gateway.Workers;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import io.kroxylicious.proxy.plugin.PluginConfigurationException;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientTelemetryGatewayTest {
    /** Without a backend, each close would wait for its last export. */
    @AutoClose
    private static OtlpReceiver backend;

    private final String name = UUID.randomUUID().toString();
    private final Map<String, Object> values = new HashMap<>();
    private final ClientTelemetryGateway factory = new ClientTelemetryGateway();
    private final Set<Thread> before = threads();

    @TempDir
    private Path directory;

    /** A provider that records whether it was closed. */
    public static final class CountingProvider implements ConfigProvider {
        private static final Map<String, String> SUBSCRIPTION =
                Map.of("names", "all", "all.metrics", "*", "all.interval.ms", "1000");
        private static volatile int open;
        private static RuntimeException closing;
        /** If this is not null, get counts it down and then blocks until the other latch is released. */
        private static volatile CountDownLatch hanging;

        private static volatile CountDownLatch hanged;
        /** Whether the provider keeps blocking when it is interrupted. */
        private static volatile boolean deaf;

        private static void reset(RuntimeException thrownByClose) {
            open = 0;
            closing = thrownByClose;
            hanging = null;
            deaf = false;
        }

        @Override
        public void configure(Map<String, ?> configs) {
            open++;
        }

        @Override
        public ConfigData get(String path) {
            if (hanging != null) {
                hanging.countDown();
                while (!awaited(hanged) && deaf) {
                    Thread.interrupted();
                }
            }
            return new ConfigData(SUBSCRIPTION);
        }

        @Override
        public ConfigData get(String path, Set<String> keys) {
            return get(path);
        }

        @Override
        public void close() throws IOException {
            open--;
            if (closing != null) {
                throw closing;
            }
        }
    }

    /**
     * Simulates a registry that rejects a meter, for example because an earlier meter of that name has different tags.
     */
    private static final class RejectingRegistry extends SimpleMeterRegistry {
        private final String rejected;

        RejectingRegistry(String rejected) {
            this.rejected = rejected;
        }

        private void check(Meter.Id id) {
            if (id.getName().equals(rejected)) {
                throw new IllegalArgumentException("no " + rejected);
            }
        }

        @Override
        protected <T> io.micrometer.core.instrument.Gauge newGauge(Meter.Id id, T object, ToDoubleFunction<T> value) {
            check(id);
            return super.newGauge(id, object, value);
        }

        @Override
        protected io.micrometer.core.instrument.Counter newCounter(Meter.Id id) {
            check(id);
            return super.newCounter(id);
        }

        @Override
        protected <T> io.micrometer.core.instrument.FunctionCounter newFunctionCounter(
                Meter.Id id, T object, ToDoubleFunction<T> count) {
            check(id);
            return super.newFunctionCounter(id, object, count);
        }
    }

    @BeforeAll
    static void startBackend() throws IOException {
        backend = OtlpReceiver.start(request -> {});
    }

    @BeforeEach
    void aConfiguration() throws IOException {
        CountingProvider.reset(null);
        values.put("name", name);
        values.put(
                "exporterConfig",
                Map.of(
                        "otel.exporter.otlp.endpoint",
                        backend.httpEndpoint().toString(),
                        "otel.exporter.otlp.protocol",
                        "http/protobuf"));
        values.put("subscriptions", Map.of("path", "/any", "provider", CountingProvider.class.getName()));
    }

    private ClientTelemetryGateway.Running initialize() {
        return factory.initialize(null, new ClientTelemetryGatewayConfig(values));
    }

    @Test
    void aMistakeInAFilterIsLoggedOnce() {
        Map<Object, Object> exporterConfig = new HashMap<>((Map<?, ?>) values.get("exporterConfig"));
        exporterConfig.put("client.telemetry.attributes.exclude", List.of("group.id", "client.id"));
        values.put("exporterConfig", exporterConfig);

        try (CapturedWarnings captured = new CapturedWarnings()) {
            factory.close(initialize());

            assertThat(captured.lines())
                    .filteredOn(line -> line.contains("client.telemetry.attributes.exclude"))
                    .singleElement()
                    .asString()
                    .contains("'client.id'", "is a label");
        }
    }

    @Test
    void allMetersAreRegisteredUntilClose() {
        ClientTelemetryGateway.Running running = initialize();

        assertThat(meters().keySet())
                .contains(
                        "client_telemetry.gateway.event_loop.duration",
                        "client_telemetry.gateway.header.violations",
                        "client_telemetry.gateway.waiting",
                        "client_telemetry.gateway.waiting.requests",
                        "client_telemetry.gateway.rejected.requests",
                        "client_telemetry.gateway.late.answers",
                        "client_telemetry.gateway.rejected.pushes");
        assertThat(meters().get("client_telemetry.gateway.rejected.pushes"))
                .extracting(meter -> meter.getId().getTag("reason"))
                .containsExactlyInAnyOrder("unsupported_compression", "too_large", "undecompressable");
        assertThat(CountingProvider.open).isEqualTo(1);

        factory.close(running);

        assertNothingIsLeft();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client_telemetry.gateway.header.violations",
                "client_telemetry.gateway.waiting",
                "client_telemetry.gateway.rejected.requests",
                "client_telemetry.instances",
            })
    void aRejectedMeterLeaksNothingAndTheNextStartSucceeds(String meter) {
        RejectingRegistry registry = new RejectingRegistry(meter);
        Metrics.addRegistry(registry);
        try {
            assertThatThrownBy(this::initialize).hasMessageContaining("no " + meter);
        } finally {
            Metrics.removeRegistry(registry);
        }
        assertNothingIsLeft();

        factory.close(initialize());
        assertNothingIsLeft();
    }

    @Test
    void theMetricsOfThePluginHaveTagsForGatewayAndExporter() {
        ClientTelemetryGateway.Running running = initialize();

        assertThat(meters().get("client_telemetry.push.delivered"))
                .singleElement()
                .satisfies(meter -> assertThat(meter.getId().getTags())
                        .containsExactlyInAnyOrder(
                                Tag.of("gateway", name), Tag.of("client_telemetry.exporter", "otlp")));

        factory.close(running);
        assertNoThreadsOrMeters();
    }

    @Test
    void everyMeterHasTheStaticLabels() {
        setStaticLabels("env=prod");

        ClientTelemetryGateway.Running running = initialize();

        try {
            assertThat(meters().values().stream().flatMap(List::stream))
                    .isNotEmpty()
                    .allMatch(meter -> "prod".equals(meter.getId().getTag("env")));
        } finally {
            factory.close(running);
        }
    }

    @Test
    void theGatewaysOfAProxyNeedTheSameStaticKeys() {
        setStaticLabels("env=prod");
        ClientTelemetryGateway.Running first = initialize();
        try {
            values.put("name", name + "-second");
            setStaticLabels("env=test");
            factory.close(initialize());

            setStaticLabels("stage=test");
            assertThatThrownBy(() -> factory.close(initialize()))
                    .isInstanceOf(PluginConfigurationException.class)
                    .hasMessageContainingAll("client.telemetry.static.labels", name);
        } finally {
            factory.close(first);
        }
        assertNothingIsLeft();
    }

    private void setStaticLabels(String labels) {
        Map<Object, Object> exporterConfig = new HashMap<>((Map<?, ?>) values.get("exporterConfig"));
        exporterConfig.put("client.telemetry.static.labels", labels);
        values.put("exporterConfig", exporterConfig);
    }

    @Test
    void anInvalidPluginConfigurationLeaksNothing() {
        values.put("exporterConfig", Map.of("otel.exporter.otlp.protocol", "pigeon"));

        assertThatThrownBy(this::initialize).isInstanceOf(PluginConfigurationException.class);
        assertNoThreadsOrMeters();
        assertThat(CountingProvider.open).isZero();
    }

    @Test
    void everythingIsClosedEvenIfTheProviderThrows() {
        ClientTelemetryGateway.Running running = initialize();
        CountingProvider.reset(new IllegalStateException("not now"));
        CountingProvider.open = 1;

        try {
            factory.close(running);
        } catch (IllegalStateException passedOn) {
            assertThat(passedOn).hasMessage("not now");
        }
        assertNothingIsLeft();
    }

    @Test
    @org.junit.jupiter.api.Tag("extended")
    void aHangingProviderDoesNotDelayResponses() throws Exception {
        values.put(
                "subscriptions",
                Map.of("path", "/any", "provider", CountingProvider.class.getName(), "refreshMs", 100));
        try (Gateway gateway = Gateway.start(new ClientTelemetryGatewayConfig(values).settings())) {
            CountingProvider.hanged = new CountDownLatch(1);
            CountDownLatch hanging = new CountDownLatch(1);
            CountingProvider.hanging = hanging;
            hanging.await();

            CountDownLatch slow = CountingProvider.hanged;
            CompletionStage<String> answer = gateway.workers()
                    .submit(new Workers.Lane(), 0, () -> "done when the provider is, " + awaited(slow), () -> "late")
                    .orElseThrow();

            assertThat(answer.toCompletableFuture().get(2, TimeUnit.MINUTES)).isEqualTo("late");
            SimpleMeterRegistry registry = new SimpleMeterRegistry();
            new GatewayMeters(registry, gateway);
            await().untilAsserted(() -> assertThat(registry.get("client_telemetry.gateway.late.answers")
                            .functionCounter()
                            .count())
                    .isEqualTo(1));
            assertThat(registry.get("client_telemetry.gateway.rejected.requests")
                            .functionCounter()
                            .count())
                    .isZero();
            slow.countDown();
        }
    }

    @Test
    void aProviderThatIgnoresInterruptsDoesNotBlockShutdown() throws Exception {
        values.put(
                "subscriptions",
                Map.of("path", "/any", "provider", CountingProvider.class.getName(), "refreshMs", 100));
        ClientTelemetryGateway.Running running = initialize();
        CountingProvider.deaf = true;
        CountingProvider.hanged = new CountDownLatch(1);
        CountDownLatch hanging = new CountDownLatch(1);
        CountingProvider.hanging = hanging;
        hanging.await();

        try (CapturedWarnings warnings = new CapturedWarnings()) {
            CompletableFuture<Void> closed = CompletableFuture.runAsync(() -> factory.close(running));

            assertThat(closed).succeedsWithin(Duration.ofMinutes(2));
            assertThat(warnings.lines())
                    .anyMatch(line -> line.startsWith(
                            "The provider of the subscriptions at /any hangs. It will be closed when it returns"));
        }
        assertThat(meters()).isEmpty();
        assertThat(CountingProvider.open).isEqualTo(1);
        CountingProvider.hanged.countDown();
        assertNothingIsLeft();
    }

    private static boolean awaited(CountDownLatch latch) {
        try {
            latch.await();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Test
    void aSecondGatewayWithTheSameNameIsRejectedAndTheFirstKeepsRunning() throws IOException {
        ClientTelemetryGateway.Running first = initialize();
        Path file = Files.writeString(directory.resolve("subscriptions.yaml"), "subscriptions: []\n");
        values.put("subscriptions", Map.of("path", file.toString()));

        assertThatThrownBy(this::initialize)
                .isInstanceOf(PluginConfigurationException.class)
                .hasMessageContaining(name);
        assertThat(meters()).isNotEmpty();

        factory.close(first);
        assertNothingIsLeft();
    }

    /** Kroxylicious 0.22 and later creates a factory for each virtual cluster. */
    @Test
    void factoriesOfOneDefinitionShareAGatewayUntilTheLastCloses() {
        ClientTelemetryGateway other = new ClientTelemetryGateway();
        ClientTelemetryGateway.Running first = initialize();
        ClientTelemetryGateway.Running second =
                other.initialize(null, new ClientTelemetryGatewayConfig(Map.copyOf(values)));

        assertThat(second).isSameAs(first);
        assertThat(CountingProvider.open).isEqualTo(1);
        factory.close(first);
        assertThat(meters()).isNotEmpty();
        other.close(second);
        assertNothingIsLeft();
    }

    private void assertNothingIsLeft() {
        assertNoThreadsOrMeters();
        assertThat(CountingProvider.open).isZero();
    }

    private void assertNoThreadsOrMeters() {
        assertThat(meters()).isEmpty();
        await().untilAsserted(() -> {
            Set<Thread> started = threads();
            started.removeAll(before);
            assertThat(started).isEmpty();
        });
    }

    private Map<String, List<Meter>> meters() {
        return Metrics.globalRegistry.getMeters().stream()
                .filter(meter -> name.equals(meter.getId().getTag("gateway")))
                .collect(Collectors.groupingBy(meter -> meter.getId().getName(), Collectors.toList()));
    }

    /** Returns only our threads, because those of the JVM come and go. */
    private static Set<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains("client-telemetry"))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
