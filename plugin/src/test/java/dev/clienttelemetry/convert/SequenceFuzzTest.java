/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Replays the corpus of {@link SequenceFuzz}, which has one sequence of pushes per line. */
class SequenceFuzzTest {

    @Test
    void everyCorpusSequencePasses() throws IOException {
        int known = 0;
        for (byte[] input : FuzzCorpus.sequences()) {
            try {
                known += SequenceFuzz.run(input);
            } catch (RuntimeException | Error e) {
                throw new AssertionError(HexFormat.of().formatHex(input), e);
            }
        }
        assertThat(known).as("points of series that had sent one before").isGreaterThan(300);
    }
}
