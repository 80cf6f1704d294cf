/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.KafkaReferences;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Lists the classes outside Kafka's public API that the command line uses. Any upgrade of its kafka-clients may change or
 * remove them, so add one only if there is no public alternative. The plugin's test of the same name covers {@code core}.
 */
class KafkaInternalsTest {
    private static final List<String> ACCEPTED = List.of(
            // MetadataProbe opens an authenticated connection to a bootstrap server.
            "org.apache.kafka.clients.ClientUtils",
            "org.apache.kafka.common.network.ChannelBuilder",
            "org.apache.kafka.common.network.KafkaChannel",
            "org.apache.kafka.common.network.NetworkReceive",
            "org.apache.kafka.common.network.NetworkSend",
            "org.apache.kafka.common.network.Selectable",
            "org.apache.kafka.common.network.Selector",
            "org.apache.kafka.common.network.Send",
            "org.apache.kafka.common.utils.Time",
            "org.apache.kafka.common.utils.internals.LogContext",
            // MetadataProbe sends a Metadata request on that connection.
            "org.apache.kafka.common.protocol.ApiKeys",
            "org.apache.kafka.common.requests.AbstractResponse",
            "org.apache.kafka.common.requests.MetadataRequest",
            "org.apache.kafka.common.requests.MetadataResponse",
            "org.apache.kafka.common.requests.RequestHeader",
            // KerberosCredentials reads the JAAS configuration as a client does.
            "org.apache.kafka.common.security.JaasContext",
            // The advice about cross-zone traffic names it, but never loads it.
            "org.apache.kafka.common.replica.RackAwareReplicaSelector");

    @Test
    void usesOnlyTheAcceptedInternalClasses() throws Exception {
        Set<String> referenced = KafkaReferences.inModuleOf(ClientMetrics.class);

        assertThat(referenced).filteredOn(KafkaReferences::isInternal).containsExactlyInAnyOrderElementsOf(ACCEPTED);
    }
}
