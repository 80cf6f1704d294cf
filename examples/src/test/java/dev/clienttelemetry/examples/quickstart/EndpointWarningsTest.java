/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.examples.quickstart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class EndpointWarningsTest {
    private static final String NOT_FOUND = "OTLP endpoint http://localhost:9090/v1/metrics: HTTP 404 (not found)";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final EndpointWarnings warnings =
            new EndpointWarnings(new Screen(new PrintStream(out, true, UTF_8), false, 120));

    @Test
    void aWarningOfBothBrokersIsPrintedOnce() {
        String log = brokerLine(1, "INFO OTLP endpoint http://localhost:9090/v1/metrics is reachable")
                + brokerLine(2, "WARN Ignoring the unknown key client.telemetry.port")
                + brokerLine(3, "WARN " + NOT_FOUND);

        warnings.printNew(log);
        warnings.printNew(log + brokerLine(4, "WARN " + NOT_FOUND));

        assertThat(out.toString(UTF_8).lines()).containsExactly("Warning: " + NOT_FOUND);
    }

    @Test
    void aWarningOfTheProxyIsPrinted() {
        warnings.printNew("2026-12-01T10:00:00,000 WARN  [sender] d.c.e.o.OtlpExporter: " + NOT_FOUND + "\n");

        assertThat(out.toString(UTF_8).lines()).containsExactly("Warning: " + NOT_FOUND);
    }

    @Test
    void anEndpointHasFailedOnlyAfterAWarningAndIfItAcceptedNothingFromAllClients() {
        assertThat(warnings.endpointHasFailed(new Delivery(0, Shop.INSTANCES))).isFalse();

        warnings.printNew(brokerLine(1, "WARN " + NOT_FOUND));

        assertThat(warnings.endpointHasFailed(new Delivery(0, Shop.INSTANCES))).isTrue();
        assertThat(warnings.endpointHasFailed(new Delivery(0, Shop.INSTANCES - 1)))
                .isFalse();
        assertThat(warnings.endpointHasFailed(new Delivery(1, Shop.INSTANCES))).isFalse();
    }

    private static String brokerLine(int second, String text) {
        return "[2026-12-01 10:00:0" + second + ",000] " + text + " (dev.clienttelemetry.export.otlp.OtlpExporter)\n";
    }
}
