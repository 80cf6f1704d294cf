/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.core.otlp.MalformedPushException;
import dev.clienttelemetry.core.otlp.PushCheck;
import dev.clienttelemetry.core.otlp.PushReader;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.Unrestricted;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import dev.clienttelemetry.testing.otlp.DecodedPoints;
import dev.clienttelemetry.testing.otlp.RandomPushes;
import dev.clienttelemetry.testing.otlp.WireRules;
import dev.clienttelemetry.testing.receiver.StrictBackend;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Checks for any bytes that exactly the valid ones are accepted, and that a strict backend accepts their output.
 * Jazzer runs it ({@code src/build/fuzz.sh}); {@link PushFuzzTest} replays the corpus. */
public final class PushFuzz {

    private static final Client CLIENT = new Client("c", "s", "1", "192.0.2.1", "1", "User:a", "L", "PLAINTEXT");

    private static final long NOW = RandomPushes.EPOCH;

    private PushFuzz() {}

    /** Jazzer's entry point. */
    public static void fuzzerTestOneInput(byte[] bytes) {
        boolean valid = WireRules.fault(bytes).isEmpty() && parsed(bytes).isPresent();
        try {
            PushCheck.check(bytes, bytes.length);
        } catch (MalformedPushException refused) {
            require(!valid, "refused although it is valid: " + refused.getMessage());
            return;
        }
        require(valid, "accepted although it is not valid");
        require(new PushReader().readChecked(bytes).size() <= bytes.length, "longer in canonical form");
        convert(bytes, Temporality.CUMULATIVE, Unrestricted.EXCLUSION);
        convert(
                bytes,
                Temporality.DELTA,
                new Exclusion(
                        IncludedMetrics.ALL,
                        List.of("a"),
                        List.of("a", "topic", "node_id"),
                        Unrestricted.EXCLUSION.redaction()));
    }

    private static void convert(byte[] bytes, Temporality temporality, Exclusion exclusion) {
        long[] clock = {NOW};
        PayloadConverter converter = new PayloadConverter(
                new ConversionSettings(
                        EnumSet.allOf(Label.class),
                        Map.of(),
                        "client_id",
                        "1",
                        "cluster",
                        temporality,
                        true,
                        exclusion,
                        ApplicationRules.BUILT_IN),
                new TelemetryMetrics(),
                ConverterFixture.timestamps(() -> clock[0], () -> clock[0]));
        ClientInstance instance = Unrestricted.instances(() -> 0).pushed(1, 2, CLIENT, 1000, false);
        StrictBackend backend = new StrictBackend(temporality != Temporality.CUMULATIVE);
        // The second push is a repeat. The third one is not recognized as one, and finds state for every series.
        for (long now : new long[] {NOW, NOW, NOW + TimeUnit.MINUTES.toNanos(30)}) {
            clock[0] = now;
            if (now != NOW) {
                instance.previousPush().set(0, 0, 0);
            }
            ConvertedPush push = converter.convert(instance, CLIENT, bytes.clone(), now);
            requireValid(push);
            requireAccepted(backend, push, now);
        }
        converter.forget(instance);
        require(PushConverter.series(instance) == 0, "state is left");
    }

    private static void requireValid(ConvertedPush push) {
        Optional<MetricsData> data = parsed(push.bytes());
        require(data.isPresent() && WireRules.fault(push.bytes()).isEmpty(), "the output is not valid");
        require(DecodedPoints.count(data.get()) == push.points(), "the points are miscounted");
    }

    static void requireAccepted(StrictBackend backend, ConvertedPush push, long nowEpochNanos) {
        try {
            backend.rejection(ExportMetricsServiceRequest.parseFrom(push.bytes()), nowEpochNanos)
                    .ifPresent(reason -> require(false, "a strict backend refuses the output: " + reason));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    private static Optional<MetricsData> parsed(byte[] bytes) {
        try {
            return Optional.of(MetricsData.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }
}
