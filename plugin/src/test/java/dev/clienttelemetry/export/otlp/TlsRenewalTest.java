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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("extended")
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

    /** An invalid file that the environment names is only a warning, so the plugin starts without it. */
    @ParameterizedTest
    @CsvSource({
        "CLIENT_KEY, PKCS1",
        "CLIENT_KEY, MISSING",
        "CLIENT_CERTIFICATE, EMPTY",
        "CLIENT_CERTIFICATE, MISSING",
        "CERTIFICATE, EMPTY",
        "CERTIFICATE, MISSING"
    })
    void usesAnInheritedFileAsSoonAsItIsValid(String option, Fault fault, @TempDir Path directory) throws Exception {
        Certificates authority = new Certificates(directory);
        Map<String, String> environment = environment(authority);
        Path file = Path.of(environment.get("OTEL_EXPORTER_OTLP_" + option));
        byte[] valid = Files.readAllBytes(file);
        fault.applyTo(file);
        receiver.close();
        receiver = OtlpReceiver.builder().tls(authority.mutualTls()).start();
        try (CapturedLog log = new CapturedLog();
                OtlpExporter exporter = openWith(environment)) {
            assertThat(log.lines("WARN Ignoring")).anyMatch(line -> line.contains("OTLP_" + option + ")"));
            assertThat(send(exporter, payload()).outcome()).isEqualTo(Outcome.RETRY);

            Files.write(file, valid);
            assertThat(send(exporter, payload()).outcome()).isEqualTo(Outcome.ACCEPTED);

            fault.applyTo(file);
            assertThat(send(exporter, payload()).outcome()).isEqualTo(Outcome.ACCEPTED);
            assertThat(log.lines("previous ones stay in use")).hasSize(1);
        }
    }

    @Test
    void ignoresByteOrderMarks(@TempDir Path directory) throws Exception {
        Certificates authority = new Certificates(directory);
        Map<String, String> environment = environment(authority);
        receiver.close();
        receiver = OtlpReceiver.builder().tls(authority.mutualTls()).start();
        for (String option : List.of("CERTIFICATE", "CLIENT_CERTIFICATE", "CLIENT_KEY")) {
            Path file = Path.of(environment.get("OTEL_EXPORTER_OTLP_" + option));
            Files.writeString(file, "\uFEFF" + Files.readString(file));
        }

        try (OtlpExporter exporter = openWith(environment)) {
            assertThat(send(exporter, payload()).outcome()).isEqualTo(Outcome.ACCEPTED);
        }
    }

    @Test
    void anInheritedKeyThatStaysInvalidDoesNotPreventOtherRenewals(@TempDir Path directory) throws Exception {
        Map<String, String> environment = environment(new Certificates(directory));
        Fault.PKCS1.applyTo(Path.of(environment.get("OTEL_EXPORTER_OTLP_CLIENT_KEY")));
        Certificates current = new Certificates(directory);
        receiver.close();
        receiver = OtlpReceiver.builder().tls(current.serverTls()).start();
        try (CapturedLog log = new CapturedLog();
                OtlpExporter exporter = openWith(environment)) {
            assertThat(send(exporter, payload()).outcome()).isEqualTo(Outcome.RETRY);

            current.authorityPem();

            assertThat(send(exporter, payload()).outcome()).isEqualTo(Outcome.ACCEPTED);
            assertThat(log.lines("previous ones stay in use")).isEmpty();
        }
    }

    private static Map<String, String> environment(Certificates authority) throws IOException {
        Certificates.Identity client = authority.issue("client");
        return Map.of(
                "OTEL_EXPORTER_OTLP_CERTIFICATE", authority.authorityPem().toString(),
                "OTEL_EXPORTER_OTLP_CLIENT_CERTIFICATE", client.certificate().toString(),
                "OTEL_EXPORTER_OTLP_CLIENT_KEY", client.key().toString());
    }

    private OtlpExporter openWith(Map<String, String> environment) {
        Map<String, String> server = Map.of(
                "otel.exporter.otlp.protocol", "http/protobuf",
                "otel.exporter.otlp.endpoint", receiver.httpEndpoint().toString(),
                "otel.exporter.otlp.timeout", "60s");
        return OtlpExporter.open(OtelProperties.of(server, Map.of(), environment));
    }

    enum Fault {
        PKCS1,
        EMPTY,
        MISSING;

        private static final String PKCS1_KEY =
                new HeldCertificate.Builder().rsa2048().build().privateKeyPkcs1Pem();

        void applyTo(Path file) throws IOException {
            switch (this) {
                case PKCS1 -> Files.writeString(file, PKCS1_KEY);
                case EMPTY -> Files.writeString(file, "");
                case MISSING -> Files.delete(file);
            }
        }
    }
}
