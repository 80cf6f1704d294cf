/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import dev.clienttelemetry.core.connection.ListenerProbe.Found;
import dev.clienttelemetry.core.connection.ListenerProbe.Listener;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.message.Secrets;
import dev.clienttelemetry.core.message.TokenFailure;
import java.io.File;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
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
    @Nullable File keytab();
}
