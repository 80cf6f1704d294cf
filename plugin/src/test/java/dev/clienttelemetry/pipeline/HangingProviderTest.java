/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.instance.HostClock;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.ShownValues;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.product.ScriptedProvider;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HangingProviderTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ShownValues shown = new ShownValues();

    @Test
    void theTimerReportsAReadThatHangs() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
                ScriptedProvider.Script script = new ScriptedProvider.Script();
                CapturedLog log = new CapturedLog();
                Pipeline pipeline = pipeline(script.path(), listener.getLocalPort())) {
            script.hang();
            pipeline.metrics().show(shown);
            pipeline.start("1", "cluster");
            await().until(script::isHanging);

            nanos.addAndGet(TimeUnit.SECONDS.toNanos(30));

            await().untilAsserted(
                            () -> assertThat(log.lines("WARN No subscriptions are applied: Reading " + script.path()))
                                    .hasSize(1));
            assertThat(shown.value(Instrument.SUBSCRIPTIONS_LAST_ERROR)).isPositive();
        }
    }

    private Pipeline pipeline(String path, int port) {
        ClientTelemetryConfig config = new ClientTelemetryConfig(Map.of(
                "config.providers",
                "scripted",
                "config.providers.scripted.class",
                ScriptedProvider.class.getName(),
                "client.telemetry.subscriptions.provider",
                "scripted",
                "client.telemetry.subscriptions.path",
                path,
                "client.telemetry.admin.bootstrap.servers",
                "127.0.0.1:" + port));
        HostClock clock = new HostClock(System::currentTimeMillis, nanos::get);
        return Pipeline.create(config, false, (ignored, otel) -> List.of(), clock, () -> 0.5);
    }
}
