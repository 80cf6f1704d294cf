/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.otlp.PushReader;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.PointDropReason;
import dev.clienttelemetry.metrics.SequenceRestart;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.junit.Property;
import dev.clienttelemetry.testing.otlp.DecodedPoints;
import dev.clienttelemetry.testing.otlp.FieldSequences;
import dev.clienttelemetry.testing.otlp.RandomPushes;
import dev.clienttelemetry.testing.otlp.WireMessage;
import dev.clienttelemetry.testing.otlp.WireRules;
import dev.clienttelemetry.testing.receiver.StrictBackend;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the converter with a simple reference implementation. */
class PushConverterPropertyTest {
    private static final Client CLIENT = new Client(
            "orders", "apache-kafka-java", "4.4.0", "192.0.2.7", "50123", "User:alice", "PLAINTEXT", "SASL_SSL");

    @Property
    void anyDataMatchesTheReference(Generator random) {
        Scene scene = new Scene(settings(random));
        ClientInstance instance = scene.pushed(false);
        for (MetricsData data : random.list(2, 2, new RandomPushes(random)::any)) {
            scene.convert(
                    instance,
                    CLIENT,
                    data,
                    WireMessage.of(data).rewritten(random).toBytes());
        }
    }

    @Property(runs = 300)
    void exclusionKeepsAnyPushWellFormed(Generator random) {
        MetricsData data = new RandomPushes(random).any();
        PushFuzz.fuzzerTestOneInput(data.toByteArray());
    }

    /**
     * This is a regression test for temporality after monotonicity, with the points after both, with and without a
     * name.
     */
    @Test
    void theFieldsOfASumMayComeInAnyOrder() throws InvalidProtocolBufferException {
        String point = "0a1b" + "11000032b491d4b318" + "1900caccef91d4b318" + "31" + "0700000000000000";
        for (String sum : List.of(point + "18011001", "18011001" + point, "1801" + point + "1001")) {
            for (String name : List.of("", "0a0161")) {
                String metric = name + "3a21" + sum;
                String scope = "12" + length(metric) + metric;
                String resource = "12" + length(scope) + scope;
                byte[] payload = HexFormat.of().parseHex("0a" + length(resource) + resource);
                Scene scene = new Scene(defaults(Temporality.CUMULATIVE));
                scene.convert(scene.pushed(false), CLIENT, MetricsData.parseFrom(payload), payload);
            }
        }
    }

    @Test
    @Tag("extended")
    void everySequenceOfFieldsMatchesTheReference() throws InvalidProtocolBufferException {
        for (FieldSequences place : FieldSequences.values()) {
            for (int times = 1; times <= 2; times++) {
                // All pushes come from one client instance, which shows which of them belong to the same series.
                Scene scene = new Scene(defaults(Temporality.CUMULATIVE));
                ClientInstance instance = scene.pushed(false);
                for (byte[] payload : place.pushes(4 - times, times)) {
                    scene.nanos += RandomPushes.SECOND;
                    if (WireRules.fault(payload).isEmpty()) {
                        scene.forgetPreviousPush(instance);
                        scene.convert(instance, CLIENT, MetricsData.parseFrom(payload), payload);
                    }
                }
            }
        }
    }

    private static String length(String hex) {
        return HexFormat.of().toHexDigits((byte) (hex.length() / 2));
    }

    @Property
    void officialBytesMatchTheReference(Generator random) {
        MetricsData data = new RandomPushes(random).any();
        Scene scene = new Scene(settings(random));
        scene.convert(scene.pushed(false), CLIENT, data, data.toByteArray());
    }

    @Property
    void alternatingSeriesMatchTheReference(Generator random) {
        MetricsData data = new RandomPushes(random).alternatingSeries();
        Scene scene = new Scene(defaults(random.oneOf(Temporality.values())));
        scene.convert(scene.pushed(false), CLIENT, data, data.toByteArray());
    }

    @Property
    void typicalPushSequencesMatchTheReference(Generator random) {
        live(PushSequences.steadyPushes(random), new Scene(defaults(Temporality.CUMULATIVE)));
    }

    @Property
    void hostilePushSequencesMatchTheReference(Generator random) {
        live(PushSequences.hostilePushes(random), new Scene(defaults(random.oneOf(Temporality.values()))));
    }

    private static ConversionSettings settings(Generator random) {
        return new ConversionSettings(
                random.subset(Label.class, 0, Label.values().length),
                Map.of(),
                random.oneOf("client_id", "principal", "cluster_id", "=kafka", "="),
                random.nextBoolean() ? "1" : null,
                "cluster",
                random.oneOf(Temporality.CUMULATIVE, Temporality.CUMULATIVE, Temporality.DELTA),
                random.nextBoolean(),
                Unrestricted.EXCLUSION,
                ApplicationRules.BUILT_IN);
    }

    private static ConversionSettings defaults(Temporality temporality) {
        return new ConversionSettings(
                EnumSet.range(Label.CLIENT_INSTANCE_ID, Label.BROKER_ID),
                Map.of(),
                "client_id",
                "1",
                null,
                temporality,
                true,
                Unrestricted.EXCLUSION,
                ApplicationRules.BUILT_IN);
    }

    private static void live(List<PushSequences.Push> pushes, Scene scene) {
        PushSequences.Life[] lives = {new PushSequences.Life(), new PushSequences.Life()};
        ClientInstance[] instances = {scene.pushed(false), scene.pushed(false)};
        Client[] clients = {CLIENT, CLIENT};
        int port = 50_000;
        int who = 0;
        for (PushSequences.Push push : pushes) {
            scene.nanos += 30_000_000_000L;
            switch (push.event()) {
                case FIVE_MINUTES -> scene.nanos += 300_000_000_000L;
                case REJOINED -> lives[who].rejoin();
                case OTHER_CLIENT -> who = 1 - who;
                case OTHER_CONNECTION -> clients[who] = connectedFrom(String.valueOf(port++));
                case EXPIRED -> {
                    scene.forget(instances[who]);
                    instances[who] = scene.pushed(false);
                }
                case TERMINATING -> instances[who] = scene.terminate(instances[who]);
                default -> {}
            }
            MetricsData data = lives[who].push(push);
            scene.convert(instances[who], clients[who], data, data.toByteArray());
            if (instances[who].ended()) {
                scene.forget(instances[who]);
                instances[who] = scene.pushed(false);
            }
        }
    }

    private static Client connectedFrom(String port) {
        return new Client(
                CLIENT.clientId(),
                CLIENT.softwareName(),
                CLIENT.softwareVersion(),
                "192.0.2." + port.substring(port.length() - 2),
                port,
                CLIENT.principal(),
                CLIENT.listenerName(),
                CLIENT.securityProtocol());
    }

    /** Counts how often the value of a key changes. */
    private static final class Turns {
        private final Map<Object, Object> latest = new HashMap<>();
        private final Map<Object, Integer> turns = new HashMap<>();
        private int count;

        /** Returns the number of the latest change of a key. */
        int turn(Object key, Object value) {
            if (!value.equals(latest.put(key, value))) {
                turns.put(key, count++);
            }
            return turns.get(key);
        }
    }

    /** A converter and its reference implementation, each with its own state. */
    private static final class Scene {
        private final ConversionSettings settings;
        private final TelemetryMetrics metrics = new TelemetryMetrics();
        private final ClientInstances instances = Unrestricted.instances(this::nanos);
        private final StrictBackend backend;
        private final PayloadConverter converter;
        private final ReferenceConversion reference;
        private final long[] certainDrops = new long[PointDropReason.values().length];
        private final long[] possibleDrops = new long[PointDropReason.values().length];
        private int countedDrops;
        private long nanos = RandomPushes.EPOCH;
        private long nextId = 1;
        private ConvertedPush previous;
        private byte[] previousBytes;

        Scene(ConversionSettings settings) {
            this.settings = settings;
            this.converter =
                    new PayloadConverter(settings, metrics, ConverterFixture.timestamps(this::nanos, this::nanos));
            this.reference = new ReferenceConversion(settings, nanos);
            this.backend = new StrictBackend(settings.temporality() != Temporality.CUMULATIVE);
        }

        private long nanos() {
            return nanos;
        }

        ClientInstance pushed(boolean terminating) {
            nextId++;
            return instances.pushed(0x0102030405060708L, nextId, CLIENT, 30_000, terminating);
        }

        ClientInstance terminate(ClientInstance instance) {
            return instances.pushed(
                    instance.idMostSignificantBits(), instance.idLeastSignificantBits(), CLIENT, 30_000, true);
        }

        void forget(ClientInstance instance) {
            converter.forget(instance);
            reference.forget(instance);
        }

        void forgetPreviousPush(ClientInstance instance) {
            instance.previousPush().set(0, 0, 0);
            reference.forgetPreviousPush(instance);
        }

        void convert(ClientInstance instance, Client client, MetricsData data, byte[] payload) {
            ConvertedPush push = converter.convert(instance, client, payload.clone(), nanos);
            reference.zeros.clear();
            MetricsData expected = reference.convert(instance, client, data, nanos);

            MetricsData actual = parsed(push.bytes());
            if (previous != null) {
                assertThat(previous.bytes()).as("what waits to be sent").isEqualTo(previousBytes);
            }
            previous = push;
            previousBytes = push.bytes();
            assertThat(DecodedPoints.of(actual))
                    .as("%s", HexFormat.of().formatHex(payload))
                    .isEqualTo(DecodedPoints.of(expected));
            assertThat(DecodedPoints.bySeries(actual))
                    .as("order within series, %s", HexFormat.of().formatHex(payload))
                    .isEqualTo(DecodedPoints.bySeries(expected));
            assertThat(push.points()).isEqualTo(DecodedPoints.count(actual));
            PushFuzz.requireAccepted(backend, push, nanos);
            assertStartsAreNotAfterTimes(actual);
            assertCoalesced(data, actual);
            assertNoLargerThanAllowed(payload, data, push, actual, instance, client);
            assertCounted();
            assertThat(PushConverter.series(instance)).isEqualTo(reference.series(instance));
        }

        private void assertStartsAreNotAfterTimes(MetricsData actual) {
            assertThat(ConverterFixture.metrics(actual))
                    .flatMap(DecodedPoints::points)
                    .allMatch(point ->
                            Long.compareUnsigned(DecodedPoints.startTime(point), DecodedPoints.time(point)) <= 0);
        }

        private void assertCounted() {
            // Only the new drops are counted, because a scene can have thousands of pushes.
            for (Set<PointDropReason> reasons : reference.dropped.subList(countedDrops, reference.dropped.size())) {
                for (PointDropReason reason : reasons) {
                    certainDrops[reason.ordinal()] += reasons.size() == 1 ? 1 : 0;
                    possibleDrops[reason.ordinal()]++;
                }
            }
            countedDrops = reference.dropped.size();
            for (PointDropReason reason : PointDropReason.values()) {
                assertThat(metrics.pointsDropped().total(reason))
                        .as("dropped: %s", reason)
                        .isBetween(certainDrops[reason.ordinal()], possibleDrops[reason.ordinal()]);
            }
            assertThat(metrics.pointsDropped().total()).as("dropped").isEqualTo(reference.dropped.size());
            for (SequenceRestart restart : SequenceRestart.values()) {
                assertThat(metrics.sequenceRestarts().total(restart))
                        .as("restarts: %s", restart)
                        .isEqualTo(reference.restarts.getOrDefault(restart, 0L));
            }
            assertThat(metrics.counter(Instrument.FORGED_ATTRIBUTES).total())
                    .as("forged")
                    .isBetween(reference.forged, reference.forgedAnywhere);
            assertThat(metrics.counter(Instrument.POINTS_PASSED_THROUGH).total())
                    .as("passed through")
                    .isEqualTo(reference.passedThrough);
        }

        /**
         * Asserts that the output has no more resources, scopes and metrics than there are changes in the input. A
         * change is a resource or scope that differs from the previous one, or a metric that differs from the latest
         * one with its name and type in the scope.
         */
        private void assertCoalesced(MetricsData data, MetricsData actual) {
            Turns resources = new Turns();
            Turns scopes = new Turns();
            Turns kinds = new Turns();

            for (ResourceMetrics resource : data.getResourceMetricsList()) {
                int resourceTurn = resources.turn(
                        "resource", resource.toBuilder().clearScopeMetrics().build());
                for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                    int scopeTurn = scopes.turn(
                            resourceTurn, scope.toBuilder().clearMetrics().build());
                    for (Metric metric : scope.getMetricsList()) {
                        List<Object> series = List.of(
                                scopeTurn,
                                metric.getName(),
                                metric.getDataCase(),
                                metric.getSum().getIsMonotonic());
                        kinds.turn(series, DecodedPoints.withPoints(metric, List.of()));
                    }
                }
            }
            int metricsOut = 0;
            int scopesOut = 0;
            for (ResourceMetrics resource : actual.getResourceMetricsList()) {
                assertThat(resource.getScopeMetricsCount()).isPositive();
                scopesOut += resource.getScopeMetricsCount();
                for (ScopeMetrics scope : resource.getScopeMetricsList()) {
                    assertThat(scope.getMetricsCount()).isPositive();
                    metricsOut += scope.getMetricsCount();
                }
            }
            assertThat(actual.getResourceMetricsCount()).as("resources").isLessThanOrEqualTo(resources.count);
            assertThat(scopesOut).as("scopes").isLessThanOrEqualTo(scopes.count);
            assertThat(metricsOut).as("metrics").isLessThanOrEqualTo(kinds.count);
        }

        /**
         * Asserts the size bound that operators can rely on. Apart from zero points, the output is at most the payload,
         * plus the labels and 64 bytes for each output resource, plus 16 bytes for each delta without a start time.
         */
        private void assertNoLargerThanAllowed(
                byte[] payload,
                MetricsData data,
                ConvertedPush push,
                MetricsData actual,
                ClientInstance instance,
                Client client) {
            // The allowance for labels must not hide it.
            assertThat(new PushReader().readChecked(payload).size())
                    .as("size in canonical form, %s", HexFormat.of().formatHex(payload))
                    .isLessThanOrEqualTo(payload.length);
            long labels = 64;
            for (KeyValue label : ReferenceLabels.labels(settings, instance, client)) {
                labels += CodedOutputStream.computeMessageSize(1, label);
            }
            long withoutStart = ConverterFixture.metrics(data).stream()
                    .filter(ReferenceAllowList::isDelta)
                    .flatMap(metric -> DecodedPoints.points(metric).stream())
                    .filter(point -> DecodedPoints.startTime(point) == 0)
                    .count();
            long zeros = 0;
            for (NumberDataPoint zero : reference.zeros) {
                // A zero point can also add bytes to the length fields of its sum, metric, scope and resource.
                zeros += CodedOutputStream.computeMessageSize(1, zero);
            }
            assertThat((long) push.bytes().length)
                    .as("size")
                    .isLessThanOrEqualTo(
                            payload.length + labels * actual.getResourceMetricsCount() + 16 * withoutStart + zeros);
        }

        private static MetricsData parsed(byte[] bytes) {
            try {
                MetricsData data = MetricsData.parseFrom(bytes);
                assertThat(ExportMetricsServiceRequest.parseFrom(bytes).getResourceMetricsList())
                        .isEqualTo(data.getResourceMetricsList());
                assertThat(WireRules.fault(bytes)).isEmpty();
                return data;
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(HexFormat.of().formatHex(bytes), e);
            }
        }
    }
}
