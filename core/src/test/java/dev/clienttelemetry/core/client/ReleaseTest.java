/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseTest {
    @ParameterizedTest
    @CsvSource({
        "3.9.10, 3, 9, 10",
        "3.9.1-SNAPSHOT, 3, 9, 1",
        "3.9.1.redhat-00001, 3, 9, 1",
        "5.0.0-centos, 5, 0, 0",
        "7.9.0, 7, 9, 0",
        "6.2.1-ccs, 2, 8, 0",
        "7.8.3-ce, 3, 8, 0",
        "7.9.5-12-ccs, 3, 9, 0",
        "8.0.1-ccs, 4, 0, 0",
        "unknown, 0, 0, 0",
        "99999999999.0.0, 0, 0, 0"
    })
    void readsTheReleaseOfABuild(String version, int major, int minor, int patch) {
        assertThat(Release.of(version)).isEqualTo(new Release(major, minor, patch));
    }
}
