/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClientTest {
    @Test
    void fieldsAreTruncatedToTheMaximumLabelLength() {
        String tooLong = "x".repeat(32_767);
        Client client = new Client(tooLong, tooLong, tooLong, tooLong, tooLong, tooLong, tooLong, tooLong);

        assertThat(List.of(
                        client.clientId(),
                        client.softwareName(),
                        client.softwareVersion(),
                        client.sourceAddress(),
                        client.sourcePort(),
                        client.principal(),
                        client.listenerName(),
                        client.securityProtocol()))
                .allMatch(component -> component.matches("x{1007}~[0-9a-f]{16}"));
    }
}
