/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.Pushes;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.export.queue.ExportItem;
import dev.clienttelemetry.export.queue.MetricsSnapshot;
import dev.clienttelemetry.export.queue.OneExporter;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.memory.Owner;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PushDropReason;
import dev.clienttelemetry.testing.product.Recipe;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Application intervals survive a backend outage with the default settings, although pushes overflow the buffer. */
class ApplicationOutageTest extends DeliveryFixture {
    private static final DeliverySettings DEFAULTS = new ClientTelemetryConfig(Map.of()).delivery();
    private static final byte[] PUSH = new byte[30_000];
    private static final int INTERVAL_BYTES = 4000;

    private final OneExporter queued = new OneExporter(64 << 20, pluginMetrics, clock);
    private final DeliveryLoop loop = exporter(DEFAULTS, queued, requests.behind(this::answer), clock);
    private final ClientInstances instances = Unrestricted.instances(clock);
    private final Map<byte[], Runnable> onArrival = new IdentityHashMap<>();
    private final Map<String, List<Integer>> arrived = new HashMap<>();
    private boolean down = true;

    @Test
    void allIntervalsArriveInOrderAfterHalfAnHour() {
        allIntervalsArriveInOrderAfterAnOutage("User:alice", 30, 1);
    }

    @ParameterizedTest(name = "{0} for {1} minutes, applications first seen on {2} addresses")
    @CsvSource({"User:alice, 44, 1", "User:ANONYMOUS, 44, 50", "User:ANONYMOUS, 44, 1"})
    @Tag("extended")
    void allIntervalsArriveInOrderAfterAnOutage(String principal, int minutes, int firstAddresses) {
        List<ClientInstance> fleet =
                IntStream.range(0, 1000).mapToObj(i -> instance(principal, i)).toList();

        for (int minute = 0; minute < minutes; minute++) {
            fleet.forEach(this::queuePush);
            for (int i = 0; i < 50; i++) {
                queueInterval("app" + i, fleet.get(i % firstAddresses).owner(), minute, INTERVAL_BYTES);
            }
            if (minute < 6) {
                queueInterval("job", fleet.get(0).owner(), minute, INTERVAL_BYTES);
            }
            runForAMinute();
        }
        down = false;
        runForAMinute();

        assertThat(dropped(PushDropReason.BUFFER_FULL)).isPositive();
        assertThat(metrics.counter(Instrument.SNAPSHOTS_DROPPED).total()).isZero();
        assertThat(arrived.remove("job")).containsExactly(0, 1, 2, 3, 4, 5);
        List<Integer> all = IntStream.range(0, minutes).boxed().toList();
        assertThat(arrived.values()).hasSize(50).containsOnly(all);
    }

    @ParameterizedTest
    @CsvSource({"User:alice, User:mallory", "User:ANONYMOUS, User:ANONYMOUS"})
    void aFloodOfIntervalsEvictsNothingOfAnotherOwner(String principal, String flooding) {
        ClientInstance healthy = instance(principal, 1);
        Owner flood = instance(flooding, 2).owner();

        for (int i = 0; i < 200; i++) {
            queuePush(healthy);
            queueInterval("healthy", healthy.owner(), i, INTERVAL_BYTES);
            queueInterval("flood", flood, i, 400_000);
        }
        down = false;
        for (int minute = 0; minute < 5; minute++) {
            runForAMinute();
        }

        assertThat(dropped(PushDropReason.BUFFER_FULL)).isZero();
        assertThat(arrived.get("healthy")).hasSize(200);
        assertThat(arrived.get("flood")).hasSizeLessThan(200).isSorted().endsWith(199);
    }

    @Test
    void anOwnerLosesAllItsPushesBeforeItsFirstInterval() {
        ClientInstance instance = instance("User:alice", 1);

        for (int i = 0; metrics.counter(Instrument.SNAPSHOTS_DROPPED).total() == 0; i++) {
            queuePush(instance);
            queueInterval("app", instance.owner(), i, 400_000);
        }

        assertThat(queued.queue.pushes()).isZero();
    }

    @Test
    void thePrometheusRecipeAcceptsTheOldestPointThatIsRetried() throws IOException {
        Matcher window = Pattern.compile("out_of_order_time_window: (\\w+)")
                .matcher(Recipe.read("backends.md", "prometheus-receiver"));
        Duration maxAge = Duration.ofMillis(DEFAULTS.batchMaxAgeMs());
        Duration zeroBeforeReception = Duration.ofMinutes(5);

        assertThat(maxAge).hasMinutes(45);
        assertThat(window.find()).isTrue();
        assertThat(Duration.parse("PT" + window.group(1))).isGreaterThan(maxAge.plus(zeroBeforeReception));
    }

    private ClientInstance instance(String principal, int number) {
        Client client = new Client("c", null, null, "2001:db8::" + number, null, principal, null, null);
        return instances.pushed(1, number, client, 60_000, false);
    }

    private void queuePush(ClientInstance instance) {
        queued.memory.add(Pushes.of(instance, PUSH, 1, clock.getAsLong()), clock.getAsLong());
    }

    private void queueInterval(String application, Owner owner, int number, int size) {
        byte[] bytes = new byte[size];
        onArrival.put(bytes, () -> arrived.computeIfAbsent(application, absent -> new ArrayList<>())
                .add(number));
        long now = clock.getAsLong();
        queued.memory.add(
                new MetricsSnapshot(ExportItem.Kind.APPLICATION_METRICS, application, owner, bytes, 1, now, 0), now);
    }

    private void runForAMinute() {
        for (int step = 0; step < 30; step++) {
            loop.step();
            clock.advanceMillis(2000);
        }
    }

    private void answer(Batch batch, Consumer<ExportResult> onResult) {
        if (down) {
            onResult.accept(ExportResult.of(ExportResult.Outcome.RETRY, "503", "HTTP 503"));
            return;
        }
        try {
            batch.writeTo(new ByteArrayOutputStream() {
                @Override
                public void write(byte[] item) {
                    onArrival.getOrDefault(item, () -> {}).run();
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        onResult.accept(ExportResult.accepted(0, ""));
    }
}
