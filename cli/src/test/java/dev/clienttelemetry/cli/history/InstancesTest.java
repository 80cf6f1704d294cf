/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.Broker;
import dev.clienttelemetry.cli.fleet.Instance;
import dev.clienttelemetry.cli.fleet.MetricValue;
import dev.clienttelemetry.cli.fleet.SetupStep;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.Snapshot;
import dev.clienttelemetry.cli.source.ClusterSample;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.core.label.Label;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class InstancesTest {
    private static final long T = 1_800_000_000_000L;
    private static final long BUDGET = 2 << 20;

    private final FleetHistory fleet =
            new FleetHistory(new FleetSettings(Duration.ofMinutes(10), BUDGET, record -> true));
    private final Records client = Records.of(1, "billing");

    private static byte[] sent(long startMs, double total) {
        return PushBytes.cumulative(startMs, T).with(Signal.RECORDS_SENT, total).bytes();
    }

    private Snapshot at(long timeMs) {
        fleet.add(new TopicStatus(timeMs, 0, 0, null));
        return fleet.snapshot(timeMs);
    }

    private Instance instance(long timeMs) {
        return at(timeMs).instances().get(Records.id(1));
    }

    @Test
    void countersStartAtZeroContinueAcrossRestartsAndIgnoreDuplicates() {
        fleet.add(client.at(T, sent(1, 1000)));
        fleet.add(client.at(T + 10_000, sent(1, 1100)));
        fleet.add(client.at(T, sent(1, 1000)));
        fleet.add(client.at(T + 20_000, sent(2, 2000)));
        TopicRecord delta = client.at(
                T + 30_000, PushBytes.delta(3, T).with(Signal.RECORDS_SENT, 50).bytes());
        fleet.add(delta);
        fleet.add(delta);

        assertThat(instance(T + 30_000).series(Signal.RECORDS_SENT).values())
                .containsExactly(0.0, 100.0, 2100.0, 2150.0);
        assertThat(instance(T + 30_000).load().produced()).isEqualTo(5);
    }

    @Test
    void recordedConsumerCountsEachRecordOnceAndHasNoLatency() {
        fleet.add(client.at(T, PushBytes.recorded("java-4.4.0-consumer-1")));
        fleet.add(client.at(T + 10_000, PushBytes.recorded("java-4.4.0-consumer-2")));

        Instance instance = instance(T + 10_000);
        assertThat(instance.groupId()).isEqualTo("demo-group");
        assertThat(instance.load().consumed())
                .isPositive()
                .isEqualTo(instance.byTopic(Signal.TOPIC_RECORDS_CONSUMED)
                        .get("t1")
                        .rate());
        assertThat(instance.load().latencyMs()).isNaN();
        assertThat(instance.metrics()).hasSize(140);
    }

    @Test
    void theRateOfARestartedCounterCoversTheTimeSinceThePreviousPush() {
        fleet.add(client.at(T, PushBytes.cumulative(1, T).sum("own", 10).bytes()));
        fleet.add(client.at(
                T + 10_000,
                PushBytes.cumulative(T + 5_000, T + 10_000).sum("own", 40).bytes()));

        assertThat(instance(T + 10_000).metrics()).singleElement().satisfies(metric -> assertThat(metric.rate())
                .isEqualTo(4));
    }

    @Test
    void allMetricsHaveRatesAcrossTwoCumulativePushes() {
        fleet.add(client.at(T, PushBytes.cumulative(1, T).sum("own", 10).bytes()));
        fleet.add(client.at(
                T + 10_000, PushBytes.cumulative(1, T + 10_000).sum("own", 40).bytes()));

        assertThat(instance(T + 10_000).metrics()).containsExactly(new MetricValue("own", new TreeMap<>(), 40, 3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"java-4.4.0-producer-2", "librdkafka-2.15-producer-1"})
    void readsNodeIdsOfBothLibraries(String payload) {
        fleet.add(client.at(T, PushBytes.recorded(payload)));

        assertThat(instance(T).byNode(Signal.NODE_LATENCY)).containsOnlyKeys(1);
    }

    @Test
    void onlyTheCurrentBrokerExpiresAnInstance() {
        fleet.add(client.at(T, sent(1, 1)));
        fleet.add(client.with("node_id", "2").at(T + 55_000, sent(2, 1)));
        fleet.add(client.with("node_id", "1").at(T + 60_000, new byte[0]));
        assertThat(instance(T + 60_000).state()).isEqualTo(Instance.State.ACTIVE);

        fleet.add(client.with("node_id", "2").at(T + 61_000, new byte[0]));
        assertThat(instance(T + 61_000).state()).isEqualTo(Instance.State.SILENT);
    }

    /** Each visit to a broker begins a new sequence, whose first value can equal the last value of the previous one. */
    @ParameterizedTest
    @EnumSource(names = {"RECORDS_SENT", "DROPPED_RECORDS"})
    void aClientThatMovesBetweenBrokersIsOneInstanceWithASteadyRate(Signal counter) {
        int[] brokers = {1, 1, 1, 2, 1, 3, 2, 2, 2, 1, 1};
        long startMs = 0;
        double total = 0;
        for (int push = 0; push < brokers.length; push++) {
            long timeMs = T + push * 10_000L;
            boolean arrives = push == 0 || brokers[push] != brokers[push - 1];
            startMs = arrives ? timeMs - 5_000 : startMs;
            total = (arrives ? 0 : total) + 1000;
            fleet.add(client.with("node_id", Integer.toString(brokers[push]))
                    .at(
                            timeMs,
                            PushBytes.cumulative(startMs, timeMs)
                                    .with(counter, total)
                                    .bytes()));

            assertThat(at(timeMs).applications().values())
                    .singleElement()
                    .matches(application -> application.load().instances() == 1);
            if (push > 0) {
                assertThat(instance(timeMs).series(counter).last(2).rate())
                        .as("the rate after push %d", push)
                        .isEqualTo(100);
            }
        }
    }

    @Test
    void aForgedFutureTimestampHidesNoInstance() {
        at(T);
        fleet.add(Records.of(2, "other").at(T, sent(1, 1)));
        fleet.add(Records.of(1, "forged").with("terminating", "true").at(T + 240_000, sent(1, 1)));
        fleet.add(client.at(T + 1, sent(1, 1)));

        assertThat(at(T + 2).instances().values())
                .allMatch(Instance::isActive)
                .extracting(Instance::clientId)
                .containsOnly("billing", "other");
    }

    @Test
    void instancesExpireOnlyWhileTheTopicIsReadable() {
        fleet.add(client.at(T, sent(1, 1)));
        at(T);
        fleet.add(new TopicStatus(T + 3_600_000, 0, 0, new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "unreachable")));

        Snapshot unreachable = fleet.snapshot(T + 3_600_000);
        assertThat(at(T + 3_600_001).instances()).isEmpty();
        assertThat(unreachable.instances().values()).singleElement().matches(Instance::isActive);
        assertThat(unreachable.coverage().topic().lastSuccessMs()).isEqualTo(T);
    }

    @ParameterizedTest
    @CsvSource({"true,User:ANONYMOUS", "false,User:flood"})
    @Tag("extended")
    void terminatedInstancesAndFloodsDoNotEvictActiveInstances(String terminating, String principal) {
        at(T);
        for (int i = 0; i < 20_000; i++) {
            Records records = i % 200 == 199
                    ? Records.of(i, "live")
                    : Records.of(i, "flood").with("terminating", terminating).with(Label.PRINCIPAL, principal);
            fleet.add(records.at(T - 20_000 + i, sent(1, 1)));
        }

        Snapshot snapshot = at(T);
        assertThat(snapshot.instances().values())
                .filteredOn(each -> each.clientId().equals("live"))
                .hasSize(100);
        assertThat(snapshot.coverage().bytes()).isLessThan(BUDGET);
        assertThat(snapshot.coverage().gaps()).extracting(CoverageGap::kind).containsExactly(CoverageGap.Kind.SKIPPED);
    }

    @Test
    void sizeStaysConstantDuringInstanceChurnAndApplicationsKeepAnHourOfHistory() {
        List<Snapshot> hourly = new ArrayList<>();
        for (int step = 0; step <= 3 * 360; step++) {
            long timeMs = T + step * 10_000L;
            fleet.add(Records.of(step / 6, "billing").at(timeMs, sent(1, step)));
            fleet.add(new Samples()
                    .topic("t", "id", step)
                    .group("billing", "t", List.of("m" + (1000 + step)), step)
                    .at(timeMs));
            Snapshot snapshot = at(timeMs);
            if (step % 360 == 0) {
                hourly.add(snapshot);
            }
        }

        // The coarse end offsets grow with the logarithm of the time.
        assertThat(hourly.get(3).coverage().bytes() - hourly.get(2).coverage().bytes())
                .isBetween(0L, 64L);
        assertThat(hourly.get(3).applications().values()).singleElement().satisfies(application -> assertThat(
                        application.history().get(0).timeMs())
                .isEqualTo(hourly.get(2).timeMs()));
    }

    @ParameterizedTest
    @CsvSource({"DENIED,PERMISSION", "NO_PLUGIN,PLUGIN", "NO_TOPIC,EXPORTER", "UNAVAILABLE,CONNECTION"})
    void reportsTheMissingSetupStep(CoverageGap.Kind failure, SetupStep step) {
        fleet.add(new TopicStatus(T, 0, 0, new CoverageGap(failure, "")));
        assertThat(fleet.snapshot(T).coverage().missingStep()).isEqualTo(step);

        fleet.add(Records.ofBroker(1).at(T, sent(1, 1)));
        assertThat(at(T).coverage().missingStep()).isEqualTo(SetupStep.SUBSCRIPTION);
    }

    @Test
    void anOutageOfAClusterThatHasBeenReadIsNoMissingSetupStep() {
        CoverageGap outage = new CoverageGap(CoverageGap.Kind.UNAVAILABLE, "");
        fleet.add(new Samples().at(T));

        fleet.add(new TopicStatus(T + 1, 0, 0, outage));
        fleet.add(ClusterSample.failed(T + 1, outage));

        assertThat(fleet.snapshot(T + 1).coverage().missingStep()).isNull();
    }

    @Test
    void brokerCountersContinueAcrossARestart() {
        double[] totals = {500, 510, 3};
        for (int i = 0; i < totals.length; i++) {
            fleet.add(Records.ofBroker(1)
                    .at(
                            T + i,
                            PushBytes.cumulative(1, T)
                                    .sum(
                                            "client_telemetry.broker.requests",
                                            totals[i],
                                            "client_telemetry.request",
                                            "InitProducerId")
                                    .bytes()));
        }

        assertThat(at(T + 3)
                        .brokers()
                        .get(1)
                        .series(Broker.Counter.INIT_PRODUCER_ID)
                        .values())
                .containsExactly(0.0, 10.0, 13.0);
    }

    @Test
    void aMalformedMetricThatIsNotASignalHidesOnlyTheListOfAllMetrics() {
        FleetHistory keepingAll =
                new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW).keepingMetrics(record -> true));
        byte[] push = PushBytes.cumulative(1, 1000)
                .with(Signal.LAST_POLL, 7)
                .gauge("other", 1)
                .bytes();
        push[new String(push, StandardCharsets.ISO_8859_1).indexOf("other")] = (byte) 0xff;

        keepingAll.add(Records.of(1, "billing").at(400, push));
        assertThat(keepingAll.snapshot(400).instances())
                .as("a first push is checked in full")
                .isEmpty();
        keepingAll.add(Records.of(1, "billing")
                .at(500, PushBytes.cumulative(1, 500).with(Signal.LAST_POLL, 1).bytes()));
        keepingAll.add(Records.of(1, "billing").at(1000, push));

        Instance instance = keepingAll.snapshot(1000).instances().get(Records.id(1));
        assertThat(instance.latest(Signal.LAST_POLL)).isEqualTo(7);
        assertThat(instance.metrics()).isEmpty();
    }
}
