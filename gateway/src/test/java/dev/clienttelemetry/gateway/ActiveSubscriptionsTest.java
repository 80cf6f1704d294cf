/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import dev.clienttelemetry.subscription.ClientMetricsConfigProvider;
import dev.clienttelemetry.testing.product.ScriptedProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ActiveSubscriptionsTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ScriptedProvider.Script script = new ScriptedProvider.Script();
    private final AtomicLong clockNanos = new AtomicLong();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        scheduler.shutdownNow();
        timer.shutdownNow();
        script.close();
    }

    private void write(String text) throws Exception {
        Path next = directory.resolve("next");
        Files.writeString(next, text);
        Files.move(next, file(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private Path file() {
        return directory.resolve("subscriptions.yaml");
    }

    private ActiveSubscriptions read() {
        return read(CountingProvider.class);
    }

    private ActiveSubscriptions read(Class<? extends ConfigProvider> provider) {
        return ActiveSubscriptions.read(
                new GatewaySettings.Subscriptions(provider.getName(), Map.of("poll.ms", "100"), file().toString(), 100),
                IncludedMetrics.DEFAULT,
                scheduler,
                timer,
                clockNanos::get);
    }

    /**
     * Waits until the current contents have been read and applied, which is certain once the second read from now has
     * begun.
     */
    private static void awaitTaken() {
        int before = CountingProvider.READINGS.get();
        await().atMost(SOON).until(() -> CountingProvider.READINGS.get() >= before + 3);
    }

    /** The default provider, extended to count its reads. */
    public static final class CountingProvider implements ConfigProvider {
        static final AtomicInteger READINGS = new AtomicInteger();

        private final ClientMetricsConfigProvider provider = new ClientMetricsConfigProvider();

        @Override
        public void configure(Map<String, ?> configuration) {
            provider.configure(configuration);
        }

        @Override
        public ConfigData get(String path) {
            try {
                return provider.get(path);
            } finally {
                READINGS.incrementAndGet();
            }
        }

        @Override
        public ConfigData get(String path, Set<String> keys) {
            return provider.get(path, keys);
        }

        @Override
        public void close() {
            provider.close();
        }
    }

    @Test
    void aChangeIsAppliedAndAnEqualSetKeepsItsIdentity() throws Exception {
        write("subscriptions:\n- name: a\n  metrics: [m.]\n");
        try (ActiveSubscriptions present = read()) {
            SubscriptionSet first = present.get();
            write("subscriptions:\n- name: b\n  metrics: [m.]\n");
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(present.get().byName()).containsOnlyKeys("b"));
            assertThat(present.get()).isNotSameAs(first);

            SubscriptionSet second = present.get();
            // This is an equivalent file with different text.
            write("subscriptions:\n  - {name: b, metrics: ['m.']}\n");
            awaitTaken();
            assertThat(present.get()).isSameAs(second);
        }
    }

    @Test
    void anInvalidSourceLeavesTheLastValidSetActive() throws Exception {
        write("subscriptions:\n- name: a\n  metrics: [m.]\n");
        try (ActiveSubscriptions present = read()) {
            SubscriptionSet good = present.get();
            write("subscriptions: [");
            awaitTaken();
            assertThat(present.get()).isSameAs(good);
            Files.delete(file());
            awaitTaken();
            assertThat(present.get()).isSameAs(good);
            write("subscriptions:\n- name: c\n  metrics: [m.]\n");
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(present.get().byName()).containsOnlyKeys("c"));
        }
    }

    @Test
    void aPrefixThatIsNotIncludedIsLogged() throws Exception {
        write("subscriptions:\n- name: a\n  metrics: [org.apache.kafka., my.app.]\n");
        try (CapturedWarnings captured = new CapturedWarnings();
                ActiveSubscriptions present = read()) {
            assertThat(present.get().byName()).containsOnlyKeys("a");
            assertThat(captured.lines())
                    .filteredOn(line -> line.contains("client.telemetry.metrics.include"))
                    .singleElement()
                    .asString()
                    .contains("'my.app.'");
        }
    }

    @Test
    void aGlobInASelectorIsLogged() throws Exception {
        write("subscriptions:\n- name: a\n  metrics: [org.apache.kafka.]\n  match: {client_id: orders-*}\n");
        try (CapturedWarnings captured = new CapturedWarnings();
                ActiveSubscriptions present = read()) {
            assertThat(present.get().byName()).containsOnlyKeys("a");
            assertThat(captured.lines())
                    .filteredOn(line -> line.contains("write 'orders-.*'"))
                    .hasSize(1);
        }
    }

    @Test
    void aHarmfulSubscriptionIsLoggedOnce() throws Exception {
        String lag = "metrics: [org.apache.kafka.consumer.fetch.manager.records.lag]";
        write("subscriptions:\n- name: lag\n  " + lag + "\n");
        try (CapturedWarnings captured = new CapturedWarnings();
                ActiveSubscriptions present = read()) {
            assertThat(captured.lines()).noneMatch(line -> line.contains("zstd"));
            assertThat(captured.lines())
                    .filteredOn(line -> line.startsWith("Subscription lag: it asks librdkafka"))
                    .hasSize(1);

            write("subscriptions:\n- name: lag\n  " + lag + "\n  interval: 1m\n");

            await().atMost(SOON).untilAsserted(() -> assertThat(
                            present.get().byName().get("lag").intervalMs())
                    .hasValue(60_000));
            assertThat(captured.lines())
                    .filteredOn(line -> line.startsWith("Subscription lag: it asks librdkafka"))
                    .hasSize(1);
        }
    }

    @Test
    void aSelectorMayBeLongerThanAClusterCouldStore() throws Exception {
        write("subscriptions: [{name: long, metrics: [m.], match: {client_id: " + "billing-service-100|".repeat(2_000)
                + "}}]\n");
        try (CapturedWarnings captured = new CapturedWarnings();
                ActiveSubscriptions present = read()) {
            assertThat(present.get().byName()).containsOnlyKeys("long");
            assertThat(captured.lines()).noneMatch(line -> line.contains("32767"));
        }
    }

    @Test
    void anInvalidSourceFailsTheStartup() throws Exception {
        assertThatThrownBy(() -> read(ClientMetricsConfigProvider.class))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("subscriptions.yaml");
        write("subscriptions:\n- name: a\n  metrics: m.\n  nonsense: 1\n");
        assertThatThrownBy(() -> read(ClientMetricsConfigProvider.class))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("nonsense");
    }

    @Test
    void anInvalidParameterOfTheProviderFailsTheStartup() throws Exception {
        write("subscriptions: []\n");
        GatewaySettings.Subscriptions settings = new GatewaySettings.Subscriptions(
                ClientMetricsConfigProvider.class.getName(), Map.of("poll.ms", "50"), file().toString(), 100);

        assertThatThrownBy(() ->
                        ActiveSubscriptions.read(settings, IncludedMetrics.DEFAULT, scheduler, timer, clockNanos::get))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("Invalid value 50 for configuration config.providers.<name>.param.poll.ms");
    }

    @Test
    void theSourceIsReadAgainAfterAJvmError() throws Exception {
        write("a");
        try (ActiveSubscriptions present = ActiveSubscriptions.read(
                new GatewaySettings.Subscriptions(ProviderOfOneName.class.getName(), Map.of(), file().toString(), 100),
                IncludedMetrics.DEFAULT,
                scheduler,
                timer,
                clockNanos::get)) {
            write(ProviderOfOneName.OUT_OF_MEMORY);
            await().atMost(SOON).until(() -> Files.exists(directory.resolve(ProviderOfOneName.THROWN)));

            write("b");

            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(present.get().byName()).containsOnlyKeys("b"));
        }
    }

    @Test
    void aSourceThatStaysInvalidIsLoggedOnceUntilItHasBeenValidAgain() throws Exception {
        String valid = "subscriptions:\n- name: a\n  metrics: [m.]\n";
        write(valid);
        try (CapturedWarnings captured = new CapturedWarnings();
                ActiveSubscriptions present = read()) {
            for (String text : new String[] {"b", "b", valid, valid, "b"}) {
                write(text);
                awaitTaken();
            }

            assertThat(present.get().byName()).containsOnlyKeys("a");
            assertThat(captured.lines())
                    .filteredOn(line -> line.startsWith("The last valid subscriptions stay active: "))
                    .hasSize(2)
                    .allSatisfy(line -> assertThat(line).contains(file() + ":1"));
        }
    }

    @Test
    void aProviderThatFailsAtStartIsClosed() throws Exception {
        for (String text : new String[] {"a,b", ProviderOfOneName.OUT_OF_MEMORY}) {
            write(text);
            int closed = ProviderOfOneName.CLOSED.get();

            assertThatThrownBy(() -> ActiveSubscriptions.read(
                            new GatewaySettings.Subscriptions(
                                    ProviderOfOneName.class.getName(), Map.of(), file().toString(), 100),
                            IncludedMetrics.DEFAULT,
                            scheduler,
                            timer,
                            clockNanos::get))
                    .isNotNull();

            assertThat(ProviderOfOneName.CLOSED).hasValue(closed + 1);
        }
    }

    static List<Throwable> failuresOfAProvider() {
        String message = "denied for password=s3cret";
        return List.of(
                new IOException(message),
                new InterruptedException(message),
                new Throwable(message),
                new NoClassDefFoundError(message));
    }

    @ParameterizedTest
    @MethodSource("failuresOfAProvider")
    void whateverAProviderThrowsIsLoggedOnceAndRetried(Throwable failure) {
        try (ActiveSubscriptions present = readScript();
                CapturedWarnings captured = new CapturedWarnings()) {
            script.fail(failure);
            int before = script.reads();
            await().atMost(SOON).until(() -> script.reads() > before + 3);

            assertThat(captured.lines())
                    .filteredOn(line -> line.contains(script.path()))
                    .singleElement()
                    .asString()
                    .contains("stay active", "denied")
                    .doesNotContain("s3cret");

            script.supply("b");
            await().atMost(SOON).until(() -> present.get().byName().containsKey("b"));
        }
    }

    @Test
    void aProviderThatSetsTheInterruptFlagStopsNeitherTheStartupNorTheReads() {
        script.onRead(() -> Thread.currentThread().interrupt());
        try (ActiveSubscriptions present = readScript()) {
            assertThat(Thread.interrupted()).isFalse();
            await().atMost(SOON).until(() -> script.reads() > 3);
            assertThat(present.get().byName()).containsOnlyKeys("a");
        }
    }

    @Test
    void aReadThatHangsIsLogged() {
        try (ActiveSubscriptions present = readScript()) {
            script.hang();

            awaitWarningOfHang("The last valid subscriptions stay active");

            script.supply("b");
            await().atMost(SOON).until(() -> present.get().byName().containsKey("b"));
        }
    }

    @Test
    void aReadThatHangsAtStartupIsLogged() throws Exception {
        script.hang();
        Future<ActiveSubscriptions> starting = scheduler.submit(this::readScript);

        awaitWarningOfHang("The gateway cannot start yet");

        script.supply("b");
        try (ActiveSubscriptions present = starting.get()) {
            assertThat(present.get().byName()).containsOnlyKeys("b");
        }
    }

    private void awaitWarningOfHang(String effect) {
        await().atMost(SOON).until(script::isHanging);
        try (CapturedWarnings captured = new CapturedWarnings()) {
            clockNanos.addAndGet(TimeUnit.SECONDS.toNanos(30));
            await().atMost(SOON).untilAsserted(() -> assertThat(captured.lines())
                    .anyMatch(line -> line.startsWith(effect + ": Reading " + script.path())));
        }
    }

    private ActiveSubscriptions readScript() {
        return ActiveSubscriptions.read(
                new GatewaySettings.Subscriptions(ScriptedProvider.class.getName(), Map.of(), script.path(), 100),
                IncludedMetrics.DEFAULT,
                scheduler,
                timer,
                clockNanos::get);
    }

    /** Supplies one subscription whose name is read from the file, or throws if the file asks for that. */
    public static class ProviderOfOneName implements ConfigProvider {
        static final String OUT_OF_MEMORY = "out of memory";
        static final String THROWN = "thrown";
        static final AtomicInteger CLOSED = new AtomicInteger();

        @Override
        public void configure(Map<String, ?> configuration) {
            // The path is passed with each request.
        }

        @Override
        public ConfigData get(String path) {
            try {
                String name = Files.readString(Path.of(path));
                if (name.equals(OUT_OF_MEMORY)) {
                    Files.write(Path.of(path).resolveSibling(THROWN), new byte[0]);
                    throw new OutOfMemoryError("for the test");
                }
                return new ConfigData(Map.of("names", name, name + ".metrics", "m."));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public ConfigData get(String path, Set<String> keys) {
            return get(path);
        }

        @Override
        public void close() {
            CLOSED.incrementAndGet();
        }
    }
}
