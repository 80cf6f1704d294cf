/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.gateway.exporter;

import dev.clienttelemetry.core.client.Client;
import java.util.Optional;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The request context of a push. It extends the class that a broker passes, because the plugin reads the client's software from a
 * field of that class. Unknown facts are null, so the plugin omits their labels.
 */
final class PushContext extends RequestContext {
    private static final String NO_CONNECTION_ID = "";

    PushContext(Client client) {
        super(
                new RequestHeader(ApiKeys.PUSH_TELEMETRY, (short) 0, client.clientId(), 0),
                NO_CONNECTION_ID,
                null,
                Optional.empty(),
                client.principal() == null ? null : principal(client.principal()),
                null,
                null,
                new ClientInformation(client.softwareName(), client.softwareVersion()),
                false);
    }

    @Override
    public String listenerName() {
        return null;
    }

    /** Parses {@code type:name}. Kafka's own parser moved to another package in 4.4. */
    private static KafkaPrincipal principal(String text) {
        int colon = text.indexOf(':');
        return new KafkaPrincipal(text.substring(0, colon), text.substring(colon + 1));
    }
}
