/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KerberosCredentialsTest {
    @ParameterizedTest
    @ValueSource(strings = {"/etc/ops.keytab", "FILE:/etc/ops.keytab", "file:/etc/ops.keytab"})
    void theKeytabMayHaveATypePrefix(String name) {
        Map<String, String> settings = Map.of(
                "bootstrap.servers",
                "localhost:9092",
                "security.protocol",
                "SASL_SSL",
                "sasl.jaas.config",
                "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab=\"" + name + "\";");

        assertThat(KerberosCredentials.of(settings).orElseThrow().keytab()).isEqualTo(new File("/etc/ops.keytab"));
    }
}
