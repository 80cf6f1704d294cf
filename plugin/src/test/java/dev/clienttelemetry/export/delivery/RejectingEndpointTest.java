/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.delivery;

import static dev.clienttelemetry.export.delivery.DeliverySimulation.ACCEPTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.config.ClientTelemetryConfig;
import dev.clienttelemetry.export.ExportResult;
import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.export.otlp.Statuses;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an endpoint that rejects every request for a while costs only the probes, and not the queue. */
@ParameterizedClass
@ValueSource(strings = {"HTTP 401", "HTTP 404", "HTTP 500", "gRPC 16", "gRPC 12", "gRPC 13"})
class RejectingEndpointTest {
    private static final int CLIENTS = 300;

    private final DeliverySimulation broker =
            new DeliverySimulation(CLIENTS, new ClientTelemetryConfig(Map.of()).delivery(), true, 1);
    private final ExportResult rejection;
    private int minutes;

    RejectingEndpointTest(String status) {
        this.rejection = Statuses.result(status);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void tenSecondsAfterAnOutageLoseLessThanOnePercentOfTheBacklog(int retryAfterSeconds) {
        answer(ACCEPTED, 1);
        answer(new ExportResult(Outcome.RETRY, "503", "", TimeUnit.SECONDS.toNanos(retryAfterSeconds), 0), 10);

        broker.runMinute(request -> request.sentMs() % 60_000 < 10_000 ? rejection : ACCEPTED);
        minutes++;

        assertThat(lostPushes()).isPositive().isLessThan(10 * CLIENTS / 100);
    }

    @Test
    void tenMinutesLoseLessThanTenPercentOfTheirPushes() {
        answer(ACCEPTED, 1);

        answer(rejection, 10);

        assertThat(lostPushes()).isPositive().isLessThan(10 * CLIENTS / 10);
    }

    private void answer(ExportResult result, int forMinutes) {
        for (int i = 0; i < forMinutes; i++, minutes++) {
            broker.runMinute(request -> result);
        }
    }

    private long lostPushes() {
        answer(ACCEPTED, 1);
        broker.drain();
        long lost = Math.round(broker.missingPercent(client -> true) / 100 * minutes * CLIENTS);
        System.out.printf("%s: %d pushes lost%n", rejection.errorType(), lost);
        return lost;
    }
}
