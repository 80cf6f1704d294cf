/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BootstrapAddressTest {
    @ParameterizedTest
    @CsvSource({
        "broker-1.example.com:9092, broker-1.example.com, 9092",
        "SASL_SSL://my_broker:9093, my_broker, 9093",
        "192.0.2.1:70000, 192.0.2.1, 70000",
        "[2001:db8::1]:9092, 2001:db8::1, 9092",
        "SSL://[fe80::1%eth0]:9092, fe80::1%eth0, 9092",
        "::1:9092, ::1, 9092",
        ":9092, '', 9092",
        "broker, ,",
        "broker:, ,",
        "broker:-1, ,",
        "broker:9092/path, ,",
        "first:9092 second:9092, ,"
    })
    void parsesTheFormsThatKafkaAccepts(String address, String host, Integer port) {
        assertThat(BootstrapAddress.host(address)).isEqualTo(host);
        assertThat(BootstrapAddress.port(address)).isEqualTo(port);
    }
}
