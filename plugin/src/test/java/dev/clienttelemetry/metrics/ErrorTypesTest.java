/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.internal.http2.ErrorCode;
import okhttp3.internal.http2.StreamResetException;
import org.junit.jupiter.api.Test;

class ErrorTypesTest {
    @Test
    void jdkExceptionNamesAreKept() {
        assertThat(ErrorTypes.of(new ConnectException())).isEqualTo("java.net.ConnectException");
        assertThat(ErrorTypes.of(new SSLHandshakeException(""))).isEqualTo("javax.net.ssl.SSLHandshakeException");
        assertThat(ErrorTypes.of(new OutOfMemoryError())).isEqualTo("java.lang.OutOfMemoryError");
    }

    @Test
    void aLibraryExceptionIsNamedAfterItsJdkSuperclass() {
        StreamResetException reset = new StreamResetException(ErrorCode.CANCEL);

        assertThat(ErrorTypes.of(reset)).isEqualTo("java.io.IOException");
        assertThat(ErrorTypes.of(new IOException() {})).isEqualTo("java.io.IOException");
    }
}
