/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZonesFileTest {
    private static final ZonesFile FILE = ZonesFile.parse("""
            \uFEFF# The subnets of one network.
            10.0.0.0/8\taz1\r
            10.1.0.0/17   az2  # A comment.
              10.1.0.7 az3

            10.9.0.0/16 unknown
            ::ffff:192.168.0.0/112 az2
            2001:db8::/32 az1
            2001:DB8:0:1::/64 az2
            fe80::/10 az3
            """);

    @ParameterizedTest
    @CsvSource({
        "10.255.255.255, az1",
        "10.1.127.255, az2",
        "10.1.128.0, az1",
        "10.1.0.7, az3",
        "10.9.0.1, unknown",
        "11.0.0.0, unknown",
        "192.168.3.4, az2",
        "::ffff:10.1.0.1, az2",
        "2001:db8:0:0:0:0:0:1, az1",
        "2001:db8:0:1:0:0:0:1, az2",
        "fe80:0:0:0:0:0:0:1%eth9, az3",
        "a00::, unknown",
        "32.1.13.184, unknown",
        "localhost, unknown",
        "abc:, unknown",
        "'', unknown"
    })
    void theLongestPrefixOfTheSameFamilyWins(String address, String zone) {
        assertThat(FILE.zoneOf(address)).isEqualTo(zone);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10.1.0.0/16 | expected an address range and a zone",
                "10.1.0.0/16 az1 az2 | expected an address range and a zone",
                "10.1.0.0/-1 az1 | expected an address range and a zone",
                "az1 10.1.0.0/16 | is not an IPv4 or IPv6 address",
                "localhost az1 | is not an IPv4 or IPv6 address",
                "10.1/16 az1 | is not an IPv4 or IPv6 address",
                "10.256.0.0/16 az1 | is not an IPv4 or IPv6 address",
                "1::2::3/64 az1 | is not an IPv4 or IPv6 address",
                "10.1.0.0/33 az1 | between 0 and 32",
                "2001:db8::/129 az1 | between 0 and 128",
                "10.1.0.1/16 az1 | not the first address",
                "0.0.0.0/0 az2 | assigns the same range to 'az1'"
            })
    void anErrorIncludesTheLineNumber(String line, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ZonesFile.parse("# comment\n0.0.0.0/0 az1\n\n" + line))
                .withMessageStartingWith("line 4: ")
                .withMessageContaining(message);
    }

    @Test
    void aFileWithoutARangeIsInvalid() {
        assertThatIllegalArgumentException().isThrownBy(() -> ZonesFile.parse("# comment\n"));
    }
}
