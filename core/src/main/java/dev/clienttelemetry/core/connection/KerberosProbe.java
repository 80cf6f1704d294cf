/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import java.io.File;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tries out a client's Kerberos credentials, because Kafka reports most of their failures as a timeout. Thread-safe. */
public interface KerberosProbe {
    /** The simple name of the JAAS module for Kerberos. */
    String LOGIN_MODULE = "Krb5LoginModule";

    /**
     * Logs in and requests a ticket for the brokers' service on a host, as a new client would. It may block for the
     * timeouts in {@code krb5.conf}.
     *
     * @return the failure, or nothing if the KDC has issued the ticket
     */
    Optional<Exception> probe(String host);

    /** Returns the keytab that the settings name, or null if they use none or the default one. */
    @Nullable
    File keytab();
}
