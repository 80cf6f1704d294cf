/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import dev.clienttelemetry.core.message.ExceptionText;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Optional;

/** Recognizes that a client has rejected a broker's certificate because of its dates, which no trust store can correct. */
public final class BrokerCertificate {
    private BrokerCertificate() {}

    /**
     * Returns the error, its cause and the remedy without a final period, if a TLS handshake has failed because the
     * certificate has expired or is not valid yet.
     */
    public static Optional<String> explainValidity(Throwable failure) {
        String beginning = ExceptionText.text(failure) + ". A broker's certificate, or a certificate in its chain, ";
        if (Causes.of(failure).anyMatch(CertificateExpiredException.class::isInstance)) {
            return Optional.of(beginning + "has expired. Renew it on the broker, unless this machine's clock is wrong");
        }
        if (Causes.of(failure).anyMatch(CertificateNotYetValidException.class::isInstance)) {
            return Optional.of(beginning + "is not valid yet. Compare its start date with this machine's clock");
        }
        return Optional.empty();
    }
}
