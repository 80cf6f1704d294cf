/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.connection;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A Kafka client that the plugin creates in a broker, with the prefix of its settings. */
public enum PluginClient {
    /** Applies subscriptions. */
    ADMIN(
            "client.telemetry.admin.",
            "DESCRIBE_CONFIGS on the cluster, and ALTER_CONFIGS to apply subscriptions",
            AdminClientConfig.configDef()),
    /** Writes to the telemetry topic. */
    PRODUCER(
            "client.telemetry.producer.",
            "DESCRIBE and WRITE on the topic, and CREATE to create it",
            ProducerConfig.configDef());

    private final String prefix;
    private final String permission;
    private final ConfigDef definition;

    PluginClient(String prefix, String permission, ConfigDef definition) {
        this.prefix = prefix;
        this.permission = permission;
        this.definition = definition;
    }

    /** Returns the prefix of the operator's keys. */
    public String prefix() {
        return prefix;
    }

    /** Returns the key with which the operator configures one of the client's settings. */
    String settingName(String setting) {
        return prefix + setting;
    }

    /** Returns the permissions that its principal needs. */
    public String permission() {
        return permission;
    }

    /** Returns what to check if nothing accepts this client's connections. */
    public String addressAdvice() {
        return ". If the broker has started, check " + prefix
                + "bootstrap.servers if it is set, and otherwise the broker's advertised.listeners";
    }

    /** Returns the keys that Kafka defines for this kind of client. */
    public Set<String> configNames() {
        return definition.names();
    }

    /** Parses settings as the client would, but without logging all values as a new client does. */
    AbstractConfig parse(Map<String, Object> settings) {
        Map<String, Object> complete = new HashMap<>(settings);
        complete.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        complete.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        return new AbstractConfig(definition, complete, false);
    }
}
