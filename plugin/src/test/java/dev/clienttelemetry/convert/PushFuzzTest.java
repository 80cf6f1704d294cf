/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.testing.otlp.WireRules;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replays the corpus of {@link PushFuzz}, which has one input per line. */
class PushFuzzTest {

    @Test
    void everyCorpusInputPasses() throws IOException {
        List<byte[]> inputs = FuzzCorpus.pushes();
        int valid = 0;
        for (byte[] input : inputs) {
            try {
                PushFuzz.fuzzerTestOneInput(input);
            } catch (RuntimeException | Error e) {
                throw new AssertionError(HexFormat.of().formatHex(input), e);
            }
            valid += WireRules.fault(input).isEmpty() ? 1 : 0;
        }
        assertThat(valid).as("inputs that are accepted").isGreaterThan(50);
        assertThat(inputs.size() - valid).as("inputs that are rejected").isGreaterThan(50);
    }
}
