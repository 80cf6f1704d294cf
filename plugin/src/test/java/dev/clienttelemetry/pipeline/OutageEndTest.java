/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.export.ManualClock;
import dev.clienttelemetry.export.Pushes;
import dev.clienttelemetry.export.Reachability;
import dev.clienttelemetry.export.Reachability.State;
import dev.clienttelemetry.export.delivery.TestExporter;
import dev.clienttelemetry.export.queue.Batch;
import dev.clienttelemetry.metrics.TelemetryMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** Tests when an accepted request with the plugin's own metrics ends an outage. */
class OutageEndTest {
    private static final ExportResult DENIED = ExportResult.of(Outcome.RETRY, "TOPIC_AUTHORIZATION_FAILED", "");

    private final ManualClock clock = new ManualClock();
    private final Reachability reachability = new Reachability("topic", NOPLogger.NOP_LOGGER, clock);
    private final List<Consumer<ExportResult>> requests = new ArrayList<>();
    private final Exporters exporters = new Exporters(
            List.of(new Topic()),
            new ClientTelemetryConfig(Map.of()).delivery(),
            1 << 20,
            1,
            new TelemetryMetrics(),
            clock,
            () -> 0.5);

    @Test
    void itEndsTheOutageIfNoPushIsWaiting() {
        reachability.answered(DENIED, 0, false);

        assertThat(stateAfterOwnMetrics()).isEqualTo(State.REACHABLE);
    }

    @Test
    void itDoesNotEndTheOutageWhileAPushIsQueuedOrInFlight() {
        reachability.answered(DENIED, 0, false);
        exporters.buffer.add(new Pushes(clock).push("a"), clock.getAsLong());
        assertThat(stateAfterOwnMetrics()).as("queued").isEqualTo(State.UNREACHABLE);

        exporters.step();
        assertThat(stateAfterOwnMetrics()).as("in flight").isEqualTo(State.UNREACHABLE);

        requests.get(0).accept(DENIED);
        exporters.step();
        assertThat(stateAfterOwnMetrics()).as("waiting for a retry").isEqualTo(State.UNREACHABLE);
    }

    private State stateAfterOwnMetrics() {
        reachability.answered(ExportResult.accepted(0, ""), reachability.processed(), true);
        return reachability.sustainedState();
    }

    private final class Topic extends TestExporter {
        Topic() {
            super(new Descriptor("topic", "topic", null, false, 0), OutageEndTest.this.reachability);
        }

        @Override
        public void export(Batch batch, Consumer<ExportResult> onResult) {
            requests.add(onResult);
        }
    }
}
