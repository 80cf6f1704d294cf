/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.instance;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.label.Label;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Provides the values of the labels of a push. */
public final class Labels {
    private Labels() {}

    /** Returns all labels whose value is known and not empty. */
    public static Map<Label, String> of(
            @Nullable String nodeId, @Nullable String clusterId, ClientInstance instance, Client client) {
        Map<Label, String> labels = new EnumMap<>(Label.class);
        for (Label label : Label.values()) {
            String value = value(label, nodeId, clusterId, instance, client);
            if (value != null && !value.isEmpty()) {
                labels.put(label, value);
            }
        }
        return labels;
    }

    /** Returns the value of one label. The client is the one that the push's request describes. */
    public static @Nullable String value(
            Label label, @Nullable String nodeId, @Nullable String clusterId, ClientInstance instance, Client client) {
        return switch (label) {
            case CLIENT_INSTANCE_ID -> instance.idText();
            case CLIENT_ID -> client.clientId();
            case CLIENT_APPLICATION -> instance.application();
            case CLIENT_SOFTWARE_NAME -> client.softwareName();
            case CLIENT_SOFTWARE_VERSION -> client.softwareVersion();
            case CLIENT_SOURCE_ADDRESS -> client.sourceAddress();
            case PRINCIPAL -> client.principal();
            case BROKER_ID -> nodeId;
            case CLIENT_SOURCE_PORT -> client.sourcePort();
            case LISTENER_NAME -> client.listenerName();
            case SECURITY_PROTOCOL -> client.securityProtocol();
            case CLUSTER_ID -> clusterId;
        };
    }
}
