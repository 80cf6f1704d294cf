/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class VersionOrderTest {
    private static final List<String> ASCENDING = List.of(
            "2.5.0",
            "3.0.0-rc1",
            "3.0.0-rc2",
            "3.0.0",
            "3.0.1",
            "3.9",
            "3.9.0",
            "3.10.0",
            "10.0.0",
            "librdkafka",
            "v1");

    @Test
    void numbersAreComparedByTheirValue() {
        List<String> versions = new ArrayList<>(ASCENDING);
        Collections.reverse(versions);
        versions.sort(VersionOrder::compare);
        assertThat(versions).isEqualTo(ASCENDING);
        for (int i = 0; i < ASCENDING.size(); i++) {
            for (int j = 0; j < ASCENDING.size(); j++) {
                assertThat(Integer.signum(VersionOrder.compare(ASCENDING.get(i), ASCENDING.get(j))))
                        .as("%s, %s", ASCENDING.get(i), ASCENDING.get(j))
                        .isEqualTo(Integer.compare(i, j));
            }
        }
    }

    @Test
    void numbersMayBeOfAnyLength() {
        assertThat(VersionOrder.compare("1." + "9".repeat(200), "1.1" + "0".repeat(200)))
                .isNegative();
        assertThat(VersionOrder.compare("1.007", "1.7")).isZero();
    }
}
