/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.client;

import dev.clienttelemetry.core.name.Truncation;
import org.jspecify.annotations.Nullable;

/**
 * Describes a client by what the host knows from its request. A component is null if the host does not provide it, in
 * which case its label is omitted. Components are {@linkplain Truncation truncated} to 1,024 bytes, because a client
 * can send a client id and a software name of up to 32 KiB, and the plugin keeps them for each client instance.
 *
 * @param clientId the request header's client id
 * @param softwareName {@code client.software.name} of ApiVersions
 * @param softwareVersion {@code client.software.version} of ApiVersions
 * @param sourceAddress the client's address as {@code InetAddress.getHostAddress()} writes it
 * @param sourcePort the client's port, decimal
 * @param principal the authenticated principal, for example {@code User:alice}
 * @param listenerName the listener that the client is connected to
 * @param securityProtocol the listener's security protocol, for example {@code SASL_SSL}
 */
public record Client(
        @Nullable String clientId,
        @Nullable String softwareName,
        @Nullable String softwareVersion,
        @Nullable String sourceAddress,
        @Nullable String sourcePort,
        @Nullable String principal,
        @Nullable String listenerName,
        @Nullable String securityProtocol) {
    /** Truncates components that are too long. */
    public Client {
        clientId = cut(clientId);
        softwareName = cut(softwareName);
        softwareVersion = cut(softwareVersion);
        sourceAddress = cut(sourceAddress);
        sourcePort = cut(sourcePort);
        principal = cut(principal);
        listenerName = cut(listenerName);
        securityProtocol = cut(securityProtocol);
    }

    /** Creates the client of a host that sees neither the client's address nor the listener. */
    public static Client of(
            @Nullable String clientId, @Nullable String softwareName, @Nullable String softwareVersion) {
        return new Client(clientId, softwareName, softwareVersion, null, null, null, null, null);
    }

    /**
     * Returns a copy of this client with the given principal.
     *
     * @param principal type and name, such as {@code User:alice}, or null if it is not known
     */
    public Client withPrincipal(@Nullable String principal) {
        return new Client(
                clientId,
                softwareName,
                softwareVersion,
                sourceAddress,
                sourcePort,
                principal,
                listenerName,
                securityProtocol);
    }

    private static @Nullable String cut(@Nullable String value) {
        return value == null ? null : Truncation.of(value);
    }
}
