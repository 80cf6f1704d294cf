/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.ClientHistory;
import dev.clienttelemetry.cli.fleet.ClientKind;
import dev.clienttelemetry.cli.fleet.Signal;
import java.util.List;
import java.util.Set;

/** Finds producers that send much without compression. */
final class NoCompression extends InstanceRule {
    private static final Threshold RATIO =
            new Threshold("min-compression-rate", 1, "compressed by uncompressed size", "Uncompressed data has 1.");

    private static final Threshold BYTES =
            new Threshold("min-bytes-per-second", 1000000, "bytes a second", "Below 1 MB/s compression saves little.");

    NoCompression() {
        super(
                "no-compression",
                "The producer sends much data without compression",
                "Set compression.type to zstd or lz4. Data that cannot be compressed looks the same: in"
                        + " that case leave it.",
                Set.of(ClientKind.PRODUCER),
                List.of(RATIO, BYTES),
                Signal.COMPRESSION_RATE,
                Signal.PRODUCER_BYTES);
    }

    @Override
    Verdict examine(ClientHistory client, RuleSettings limits) {
        double bytes = client.rate(Signal.PRODUCER_BYTES);
        double ratio = client.latest(Signal.COMPRESSION_RATE);
        if (ratio >= limits.of(RATIO) && bytes > limits.of(BYTES)) {
            return Verdict.found(
                    "compression rate " + Evidence.number(ratio) + " at " + Evidence.number(bytes) + " bytes/s");
        }
        return Verdict.nothingIfKnown(ratio, bytes);
    }
}
