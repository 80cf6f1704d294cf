/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.export.ExportResult.Outcome;
import dev.clienttelemetry.testing.junit.CapturedLog;
import dev.clienttelemetry.testing.receiver.Certificates;
import dev.clienttelemetry.testing.receiver.OtlpReceiver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TlsRenewalTest extends OtlpTransportFixture {
    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void usesRenewedFilesAndIgnoresAnIncompleteRenewal(OtlpProtocol protocol, @TempDir Path directory)
            throws Exception {
        // Both authorities write to the same files.
        Certificates outdated = new Certificates(directory);
        Certificates current = new Certificates(directory);
        Certificates.Identity client = outdated.issue("client");
        Map<String, String> files = Map.of(
                "otel.exporter.otlp.certificate", outdated.authorityPem().toString(),
                "otel.exporter.otlp.client.certificate", client.certificate().toString(),
                "otel.exporter.otlp.client.key", client.key().toString());
        receiver.close();
        receiver = OtlpReceiver.builder().tls(current.mutualTls()).start();
        try (OtlpExporter exporter = open(protocol, files);
                CapturedLog log = new CapturedLog()) {
            assertThat(send(exporter, payload()).detail()).contains("otel.exporter.otlp.certificate");

            current.authorityPem();
            assertThat(send(exporter, payload()).detail()).contains("otel.exporter.otlp.client.certificate");

            current.issue("client");
            assertThat(send(exporter, payload()).outcome()).isEqualTo(Outcome.ACCEPTED);

            Files.write(client.key(), Files.readAllBytes(current.issue("next").key()));
            assertThat(send(exporter, payload()).outcome()).isEqualTo(Outcome.ACCEPTED);
            assertThat(log.lines("previous ones stay in use")).hasSize(1);
        }
    }
}
