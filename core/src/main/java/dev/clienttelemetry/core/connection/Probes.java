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

/**
 * The ways in which a program can find out more about a failure than Kafka's client reports. Each may block, and must be
 * thread-safe.
 *
 * @param listeners finds out what is listening at an address
 * @param metadata returns the brokers that a bootstrap address lists, or none if that fails
 * @param kerberos tries out the credentials; null unless the client uses Kerberos
 * @param handshake returns the cause and the remedy of a failed TLS handshake without a final period, if it knows them
 */
public record Probes(ListenerProbe listeners, Function<String, List<Node>> metadata, @Nullable KerberosProbe kerberos,
        Function<Throwable, Optional<String>> handshake) {
    /** Returns probes that only connect to the bootstrap addresses. */
    public static Probes of(ListenerProbe listeners) {
        return new Probes(listeners, address -> List.of(), null, failure -> Optional.empty());
    }

    public Probes withMetadata(Function<String, List<Node>> probe) {
        return new Probes(listeners, probe, kerberos, handshake);
    }

    public Probes withKerberos(@Nullable KerberosProbe probe) {
        return new Probes(listeners, metadata, probe, handshake);
    }

    public Probes withHandshake(Function<Throwable, Optional<String>> probe) {
        return new Probes(listeners, metadata, kerberos, probe);
    }
}
