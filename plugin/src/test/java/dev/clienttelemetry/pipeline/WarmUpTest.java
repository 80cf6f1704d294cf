/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.otlp.SyntheticPush;
import dev.clienttelemetry.metrics.Instrument;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    @Test
    void bothSyntheticPushesAreAccepted() {
        TelemetryMetrics metrics = WarmUp.run();

        assertThat(metrics.counter(Instrument.PUSHES).total()).isEqualTo(2);
        assertThat(metrics.counter(Instrument.PUSH_BYTES).total())
                .isEqualTo(SyntheticPush.ofJava().length + SyntheticPush.ofLibrdkafka().length);
    }
}
