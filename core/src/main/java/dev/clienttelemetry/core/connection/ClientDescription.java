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
 * What an error message needs to know about a Kafka client.
 *
 * @param bootstrapServers the addresses that the client was given, separated by commas
 * @param securityProtocol the client's security protocol, which is converted to upper case
 * @param settingName maps a client setting to the key that the operator configures, for example
 *     {@code client.telemetry.admin.sasl.jaas.config} for {@code sasl.jaas.config}
 * @param permission the permissions that the principal needs, for example {@code WRITE on the topic}
 */
public record ClientDescription(String bootstrapServers, String securityProtocol, UnaryOperator<String> settingName, String permission) {
    public ClientDescription {
        securityProtocol = securityProtocol.toUpperCase(Locale.ROOT);
    }

    /** Returns whether the security protocol is SSL or SASL_SSL. */
    public boolean usesTls() {
        return securityProtocol.endsWith("SSL");
    }

    String nameOf(String setting) {
        return settingName.apply(setting);
    }

    /** Returns the beginning of every message about a failed connection. */
    String cannotReach() {
        return "Cannot reach the cluster at " + bootstrapServers + ": ";
    }
}
