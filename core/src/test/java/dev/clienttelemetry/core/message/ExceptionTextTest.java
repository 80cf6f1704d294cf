/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertPathBuilderException;
import javax.net.ssl.SSLHandshakeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExceptionTextTest {
    @Test
    void joinsMessagesAndOmitsGenericWrappers() {
        assertThat(ExceptionText.text(new KafkaException(
                        "Failed to create new KafkaAdminClient",
                        new KafkaException("Failed to load it.", new NoSuchFileException("/no/such.jks")))))
                .isEqualTo("Failed to load it: NoSuchFileException: /no/such.jks");
        assertThat(ExceptionText.text(new KafkaException("Failed create new KafkaAdminClient")))
                .isEqualTo("KafkaException");
        assertThat(ExceptionText.text(new IllegalStateException())).isEqualTo("IllegalStateException");
        assertThat(ExceptionText.text(new IllegalStateException(new IOException())))
                .isEqualTo("IOException");
    }

    @Test
    void omitsRepeatedMessages() {
        String noPath = "unable to find valid certification path to requested target";
        String twice =
                "PKIX path building failed: sun.security.provider.certpath.SunCertPathBuilderException: " + noPath;
        Exception validator = new Exception(twice, new CertPathBuilderException(noPath));
        SSLHandshakeException handshake = new SSLHandshakeException(twice);
        handshake.initCause(validator);

        assertThat(ExceptionText.text(new SslAuthenticationException("SSL handshake failed", handshake)))
                .isEqualTo("SSL handshake failed: PKIX path building failed: " + noPath);
        assertThat(ExceptionText.text(new RuntimeException(new IOException("the disk is full"))))
                .isEqualTo("the disk is full");
        assertThat(ExceptionText.text(new IOException("no login", new IOException("no login for a"))))
                .isEqualTo("no login for a");
        assertThat(ExceptionText.text(new IOException(
                        "keystore password was incorrect",
                        new UnrecoverableKeyException("failed to decrypt safe contents entry:"
                                + " javax.crypto.BadPaddingException: Given final block not properly padded"))))
                .isEqualTo(
                        "keystore password was incorrect: failed to decrypt safe contents entry: Given final block not"
                                + " properly padded");
    }

    @Test
    void keepsTheHostAndThePathOfAUrl() {
        assertThat(ExceptionText.text(new IOException("No https://u:p@host:1/$a?b=c: try SSL://other:2")))
                .isEqualTo("No https://(hidden)@host:1/$a?(hidden): try SSL://other:2");
    }

    /** A pattern that recurses would overflow the stack, and a quadratic pattern would run for hours. */
    @ParameterizedTest
    @CsvSource({"token=\", a", "token=\", \\\"", "'', a.", "'', token", "'', ://", "a, \u0301"})
    void shortensAMegabyteOfRepetitions(String start, String repeated) {
        String trace = start + repeated.repeat((1 << 20) / repeated.length()) + "\n\tat a.B.c(B.java)";

        assertThat(ExceptionText.text(new KafkaException("It failed", new IOException(trace))))
                .startsWith("It failed: ")
                .hasSizeLessThan(400);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Failed to load PEM SSL keystore -----BEGIN PRIVATE KEY-----\ns3cret\n-----END PRIVATE KEY-----",
                "Unable to read file -----BEGIN ENCRYPTED PRIVATE KEY----- s3cret",
                "Invalid value a required password=\"b\\\"s3cret\"; for configuration x",
                "Invalid value a required user=b password='s3cret c",
                "Invalid value clientSecret = s3cret;",
                "Cannot read https://u:s3cret@host/path?key=s3cret",
                "Cannot read https://u:s3cret?s3cret@host",
                "Cannot read https://host?user=a@s3cret",
                "Invalid control flag 's3cret' in JAAS config",
                "Value not specified for key 'it's3cret' in JAAS config",
            })
    void containsNoSecret(String message) {
        assertThat(ExceptionText.text(new KafkaException("It failed", new IllegalArgumentException(message))))
                .startsWith("It failed: ")
                .doesNotContain("s3cret");
    }
}
