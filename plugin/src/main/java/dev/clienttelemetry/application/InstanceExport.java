/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.instance.ClientInstance;

/** Says which client instances are also exported by themselves. */
public interface InstanceExport {
    /** Every instance is exported. */
    InstanceExport ALL = (instance, client) -> true;

    /** No instance is exported. */
    InstanceExport NONE = (instance, client) -> false;

    /**
     * Returns whether an instance is exported. Asked once for each instance, and again if its client changes.
     *
     * @param instance the instance that pushes
     * @param client the client as the host knows it
     */
    boolean exports(ClientInstance instance, Client client);
}
