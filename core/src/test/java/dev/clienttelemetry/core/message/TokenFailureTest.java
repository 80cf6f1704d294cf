/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenFailureTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "No JWT. Response: ({\"accessToken\":\"s3cret\"})",
                "No JWT (s3cret); expected three sections",
                "No JWT 's3cret': was expecting JSON",
                "No JWT from http://u:s3cret@idp:8080/token?key=s3cret with status 500: s3cret",
                "No JWT from http://idp/token?a=b: s3cret",
                "No JWT {\n\tat a.B.c(B.java)\nCaused by: java.net.SocketException: s3cret\n\tat a.B.c(B.java)}",
            })
    void omitsEverythingFromTheFirstQuotation(String message) {
        assertThat(reason("a.OuterException: java.io.IOException: " + message))
                .startsWith("IOException: No JWT")
                .doesNotContain("s3cret");
    }

    @Test
    void keepsTheStatusTheErrorCodeAndNetworkFailures() {
        assertThat(reason("Status 401 {\"invalid_client\" - \"s3cret\"}"))
                .isEqualTo("Status 401 (invalid_client; the rest is hidden)");
        assertThat(reason("javax.net.ssl.SSLException: Received fatal alert: bad_certificate"))
                .isEqualTo("SSLException: Received fatal alert: bad_certificate");
        assertThat(reason("Proxy returns \"HTTP/1.1 407 s3cret\""))
                .isEqualTo("Proxy returns (HTTP/1.1 407; the rest is hidden)");
        assertThat(reason("POST to http://u:s3cret@idp:80/t?s3cret failed with status 500: s3cret"))
                .isEqualTo("POST to http://(hidden)@idp:80/t?(hidden) failed with status 500 (the rest is hidden)");
    }

    @Test
    void aLongQuotedValueDoesNotOverflowTheStack() {
        assertThat(reason("Bad token=\"" + "a".repeat(1 << 20) + "\"")).isEqualTo("Bad token (the rest is hidden)");
    }

    @Test
    void aLongDottedNameDoesNotOverflowTheStack() {
        assertThat(reason("a.".repeat(1 << 19))).startsWith("a.a.").hasSizeLessThan(400);
    }

    private static String reason(String message) {
        return new TokenFailure(message).reason();
    }
}
