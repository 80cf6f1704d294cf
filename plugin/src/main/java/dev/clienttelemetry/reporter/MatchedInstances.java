/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.application.InstanceExport;
import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.core.subscription.Subscription;
import dev.clienttelemetry.instance.ClientInstance;
import org.apache.kafka.common.Uuid;

/**
 * Exports the instances that match selectors.
 *
 * @param selectors a subscription of which only the selectors count
 */
record MatchedInstances(Subscription selectors) implements InstanceExport {
    @Override
    public boolean exports(ClientInstance instance, Client client) {
        Uuid id = new Uuid(instance.idMostSignificantBits(), instance.idLeastSignificantBits());
        return selectors.matches(id, client);
    }
}
