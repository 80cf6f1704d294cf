/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.connection.ConfigText;
import java.util.Map;

/** The kind of process that configures a reporter. Clients push metrics only to brokers and the gateway. */
enum HostKind {
    /** A broker in KRaft mode, or the gateway. Client telemetry works. */
    BROKER,
    /** A controller-only node. Clients do not push to it. */
    CONTROLLER,
    /** A broker in ZooKeeper mode (3.x), in which Kafka has no client telemetry. */
    ZOOKEEPER_BROKER,
    /**
     * A producer, consumer, admin client, Streams application or Connect worker with the plugin in its own reporters.
     */
    CLIENT;

    /**
     * Returns the host that a configuration belongs to.
     *
     * @param configs what Kafka passes to {@code configure}. Clients and Connect workers add {@code client.id} to it,
     *     but brokers do not
     */
    static HostKind of(Map<String, ?> configs) {
        String roles = ConfigText.of(configs.get("process.roles"));
        if (roles.contains("controller") && !roles.contains("broker")) {
            return CONTROLLER;
        }
        if (!roles.isEmpty()) {
            return BROKER;
        }
        if (!ConfigText.of(configs.get("zookeeper.connect")).isEmpty()) {
            return ZOOKEEPER_BROKER;
        }
        return configs.containsKey("client.id") ? CLIENT : BROKER;
    }
}
