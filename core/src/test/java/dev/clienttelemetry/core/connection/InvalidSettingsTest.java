/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InvalidSettingsTest {
    /** Older Kafka versions, such as 4.1, do not reject an empty entry themselves. */
    @Test
    void anEmptyAddressIsReportedAsAnEmptyEntry() {
        assertThat(new InvalidSettings(key -> "admin." + key).invalidAddress(""))
                .startsWith("admin.bootstrap.servers has an empty entry. Remove any extra comma");
    }
}
