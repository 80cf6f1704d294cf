/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.otlp;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.instance.ClientInstance;
import java.util.Locale;
import java.util.function.Function;

/**
 * The labels that the plugin adds to a push as resource attributes. A label's key is the lower-case name of its
 * constant, as in KIP-714. To add a label, add a constant.
 */
public enum Label {
    /** The client instance id as Kafka writes it: 22 characters of URL-safe Base64. */
    CLIENT_INSTANCE_ID((nodeId, clusterId, instance, client) -> instance.idText()),
    /** The client id of the request header. */
    CLIENT_ID(Client::clientId),
    /** The software name that the client sends with ApiVersions. */
    CLIENT_SOFTWARE_NAME(Client::softwareName),
    /** The software version that the client sends with ApiVersions. */
    CLIENT_SOFTWARE_VERSION(Client::softwareVersion),
    /** The client's IP address. */
    CLIENT_SOURCE_ADDRESS(Client::sourceAddress),
    /** The authenticated principal, for example {@code User:alice}. */
    PRINCIPAL(Client::principal),
    /** The node id of the broker that received the push. */
    BROKER_ID((nodeId, clusterId, instance, client) -> nodeId),
    /** The client's port, decimal. */
    CLIENT_SOURCE_PORT(Client::sourcePort),
    /** The listener that the client is connected to. */
    LISTENER_NAME(Client::listenerName),
    /** The listener's security protocol, for example {@code SASL_SSL}. */
    SECURITY_PROTOCOL(Client::securityProtocol),
    /** The id of the broker's cluster. */
    CLUSTER_ID((nodeId, clusterId, instance, client) -> clusterId);

    private final String key = name().toLowerCase(Locale.ROOT);
    private final Reading reading;

    Label(Reading reading) {
        this.reading = reading;
    }

    Label(Function<Client, String> ofClient) {
        this((nodeId, clusterId, instance, client) -> ofClient.apply(client));
    }

    /** Returns the attribute's key, for example {@code client_id}. */
    public String key() {
        return key;
    }

    /**
     * Returns the label's value.
     *
     * @param nodeId the host's node id, null if it is unknown
     * @param clusterId the id of the host's cluster, null if it is unknown
     * @param instance the client instance that pushes
     * @param client the client as the request describes it
     * @return the value, null if it is unknown
     */
    public String value(String nodeId, String clusterId, ClientInstance instance, Client client) {
        return reading.of(nodeId, clusterId, instance, client);
    }

    /** Reads a label's value. */
    private interface Reading {
        String of(String nodeId, String clusterId, ClientInstance instance, Client client);
    }
}
