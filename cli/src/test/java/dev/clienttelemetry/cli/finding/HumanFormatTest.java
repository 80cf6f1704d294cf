/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.finding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HumanFormatTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0|0",
                "1e-300|1.0e-300",
                "0.012|0.012",
                "0.5|0.5",
                "0.999|1",
                "2.54|2.5",
                "12345.6|12,346",
                "1.7e308|1.7e+308"
            })
    void aNumberIsShortAndOnlyZeroLooksLikeZero(double value, String text) {
        assertThat(HumanFormat.number(value)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"1.5, 1.5 s", "119, 119 s", "120, 2 min", "7199, 119 min", "7200, 2 h", "172799, 47 h", "604800, 7 d"})
    void aDurationUsesTheLargestUnitInWhichItIsAtLeastTwo(double seconds, String text) {
        assertThat(HumanFormat.seconds(seconds)).isEqualTo(text);
    }
}
