/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.convert;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/** Reads the inputs that the fuzzer has kept. Their files have one input per line. */
public final class FuzzCorpus {
    private FuzzCorpus() {}

    /** Returns the inputs of {@link PushFuzz}: payloads, of which many are malformed. */
    public static List<byte[]> pushes() throws IOException {
        return read("push-corpus.txt");
    }

    /** Returns the payloads that each input of {@link SequenceFuzz} stands for. */
    public static List<List<byte[]>> pushesOfSequences() throws IOException {
        return sequences().stream().map(SequenceFuzz::payloads).toList();
    }

    static List<byte[]> sequences() throws IOException {
        return read("sequence-corpus.txt");
    }

    private static List<byte[]> read(String name) throws IOException {
        try (InputStream in = FuzzCorpus.class.getResourceAsStream("/fuzz/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .map(HexFormat.of()::parseHex)
                    .toList();
        }
    }
}
