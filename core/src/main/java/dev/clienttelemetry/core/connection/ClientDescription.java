/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * What an error message needs to know about a Kafka client.
 *
 * @param bootstrapServers the addresses that the client was given, separated by commas
 * @param securityProtocol the client's security protocol, which is converted to upper case
 * @param settingName maps a client setting to the key that the operator configures, for example
 *     {@code client.telemetry.admin.sasl.jaas.config} for {@code sasl.jaas.config}
 * @param permission the permissions that the principal needs, for example {@code WRITE on the topic}
 * @param logAdvice a sentence that says how to see the log of Kafka's client; empty if that log is already visible
 */
public record ClientDescription(
        String bootstrapServers,
        String securityProtocol,
        UnaryOperator<String> settingName,
        String permission,
        String logAdvice) {
    public ClientDescription {
        securityProtocol = securityProtocol.toUpperCase(Locale.ROOT);
    }

    /** Describes a client whose log is visible. */
    public ClientDescription(
            String bootstrapServers, String securityProtocol, UnaryOperator<String> settingName, String permission) {
        this(bootstrapServers, securityProtocol, settingName, permission, "");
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
