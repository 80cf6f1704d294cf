/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownSecretsTest {
    @ParameterizedTest
    @CsvSource({"tenant-7, key.tenant-7.s3cret", "key.tenant-7.s3cret, tenant-7"})
    void aSecretThatContainsAnotherSecretIsHiddenCompletely(String first, String second) {
        KnownSecrets secrets = new KnownSecrets(List.of(first, second));

        assertThat(secrets.hidden("key.tenant-7.s3cret is not valid for tenant-7"))
                .isEqualTo(Secrets.HIDDEN + " is not valid for " + Secrets.HIDDEN);
    }
}
