/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.benchmarks;

import dev.clienttelemetry.convert.ClientPushReader;
import dev.clienttelemetry.convert.ConversionSettings;
import dev.clienttelemetry.convert.ConvertedPush;
import dev.clienttelemetry.convert.Exclusion;
import dev.clienttelemetry.convert.PushConverter;
import dev.clienttelemetry.convert.Temporality;
import dev.clienttelemetry.convert.Timestamps;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.label.Redaction;
import dev.clienttelemetry.core.name.IncludedMetrics;
import dev.clienttelemetry.core.otlp.Push;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.instance.ClientInstances;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/** Provides what all benchmarks assume about the host: the default settings, and a client as a broker sees it. */
final class Host {
    static final String CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qk";

    static final Client CLIENT = new Client(
            "orders-service-7",
            "apache-kafka-java",
            "4.4.0",
            "192.0.2.17",
            "50123",
            "User:orders",
            "SASL_SSL",
            "SASL_SSL");

    static final ConversionSettings SETTINGS = new ConversionSettings(
            EnumSet.complementOf(EnumSet.of(Label.CLIENT_SOURCE_PORT, Label.LISTENER_NAME, Label.SECURITY_PROTOCOL)),
            Map.of(),
            "client_application",
            "1",
            CLUSTER_ID,
            Temporality.CUMULATIVE,
            true,
            new Exclusion(IncludedMetrics.DEFAULT, List.of(), List.of(), new Redaction(Set.of())),
            ApplicationRules.BUILT_IN);

    private Host() {}

    static ClientInstances instances() {
        return ClientInstances.unbounded(System::nanoTime, new TelemetryMetrics());
    }

    /**
     * Returns a function that reads and converts checked payloads. Its clock gains two seconds with each push. With the
     * real clock, a benchmark would push so often that the converter dropped the pushes.
     */
    static BiFunction<ClientInstance, byte[], ConvertedPush> converter() {
        long[] gainedMillis = {0};
        HostClock clock = new HostClock(() -> System.currentTimeMillis() + (gainedMillis[0] += 2000), System::nanoTime);
        TelemetryMetrics metrics = new TelemetryMetrics();
        ClientPushReader reader = new ClientPushReader(SETTINGS, metrics);
        PushConverter converter = new PushConverter(SETTINGS, metrics, new Timestamps(clock));
        return (instance, payload) -> {
            try (Push push = reader.read(instance, CLIENT, payload)) {
                return converter.convert(instance, CLIENT, push, System.nanoTime());
            }
        };
    }
}
