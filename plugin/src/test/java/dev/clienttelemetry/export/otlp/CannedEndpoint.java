/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.export.otlp;

import dev.clienttelemetry.export.ExportResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import okhttp3.Protocol;

/** Answers one request with any status, headers, body and trailers, including those that grpc-java cannot send. */
final class CannedEndpoint {
    private CannedEndpoint() {}

    static ExportResult resultOf(OtlpProtocol protocol, MockResponse.Builder response) throws IOException {
        return resultOf(protocol, response, Map.of());
    }

    static ExportResult resultOf(OtlpProtocol protocol, MockResponse.Builder response, Map<String, String> settings)
            throws IOException {
        try (MockWebServer server = new MockWebServer()) {
            if (protocol == OtlpProtocol.GRPC) {
                server.setProtocols(List.of(Protocol.H2_PRIOR_KNOWLEDGE));
            }
            server.enqueue(response.build());
            server.start();
            return OtlpTransportFixture.sendTo(protocol, server.url("/").toString(), settings);
        }
    }
}
