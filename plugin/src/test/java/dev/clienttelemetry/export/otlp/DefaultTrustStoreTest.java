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
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The JVM cannot load its default trust store, because no provider has its type. */
class DefaultTrustStoreTest extends OtlpTransportFixture {
    private static final String TYPE = "javax.net.ssl.trustStoreType";

    private Certificates certificates;
    private OtlpReceiver secure;

    @BeforeEach
    void breakTrustStore(@TempDir Path directory) throws Exception {
        certificates = new Certificates(directory);
        secure = OtlpReceiver.builder().tls(certificates.serverTls()).start();
        System.setProperty(TYPE, "BCFKS");
    }

    @AfterEach
    void restoreTrustStore() {
        System.clearProperty(TYPE);
        secure.close();
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void anEndpointWithoutTlsWorks(OtlpProtocol protocol) {
        assertThat(sendOnce(protocol, Map.of()).outcome()).isEqualTo(Outcome.ACCEPTED);
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void anEndpointWithAConfiguredCertificateWorks(OtlpProtocol protocol) throws Exception {
        Map<String, String> trusted = Map.of(
                "otel.exporter.otlp.certificate", certificates.authorityPem().toString());

        assertThat(sendTo(protocol, secureEndpoint(protocol), trusted).outcome())
                .isEqualTo(Outcome.ACCEPTED);
    }

    @ParameterizedTest
    @EnumSource(OtlpProtocol.class)
    void causeAndRemedyAreLoggedOnceIfTheEndpointNeedsIt(OtlpProtocol protocol) {
        try (CapturedLog log = new CapturedLog();
                OtlpExporter exporter = openAt(protocol, secureEndpoint(protocol), Map.of())) {
            for (int i = 0; i < 3; i++) {
                assertThat(send(exporter, payload()).outcome()).isEqualTo(Outcome.RETRY);
            }

            assertThat(log.lines("trust store"))
                    .singleElement()
                    .asString()
                    .contains("WARN", "BCFKS", "javax.net.ssl.trustStore", "otel.exporter.otlp.certificate");
        }
    }

    private String secureEndpoint(OtlpProtocol protocol) {
        return String.valueOf(protocol == OtlpProtocol.GRPC ? secure.grpcEndpoint() : secure.httpEndpoint());
    }
}
