/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import dev.clienttelemetry.cli.fleet.PushBytes;
import dev.clienttelemetry.cli.fleet.Records;
import dev.clienttelemetry.cli.fleet.SkippedRecords;
import java.time.Duration;
import java.util.List;

/** Clients whose pushes are made up, ten seconds apart. */
final class Clients {
    static final long NOW = 1_800_000_000_000L;
    static final int INTERVAL_MS = 10_000;
    static final int PUSHES = 3;

    private final SkippedRecords skipped = new SkippedRecords();
    private final Observations observations = new Observations(skipped, Duration.ofMinutes(10));
    private int count;

    /** Fills the push with an index, which starts with 0. */
    interface Push {
        void fill(PushBytes push, int index);
    }

    /** Adds a client of three pushes, and returns its records. */
    Records add(String clientId, Push push) {
        return add(Records.of(++count, clientId), PUSHES, push);
    }

    /** Adds a client. */
    Records add(Records client, int pushes, Push push) {
        for (int index = 0; index < pushes; index++) {
            long atMs = NOW + (long) index * INTERVAL_MS;
            PushBytes bytes = PushBytes.cumulative(NOW - 1, atMs);
            push.fill(bytes, index);
            add(client, atMs + 5, bytes.bytes());
        }
        return client;
    }

    /** Adds a record of a client. */
    void add(Records client, long atMs, byte[] value) {
        observations.add(client.at(atMs, value));
    }

    SkippedRecords skipped() {
        return skipped;
    }

    Examination examine(RuleSettings settings) {
        observations.readUntil(Long.MAX_VALUE);
        return Examination.of(observations, settings);
    }

    Examination examine() {
        return examine(RuleSettings.defaults());
    }

    /** Returns the names of the rules that found something. */
    List<String> found() {
        return examine().findings().stream()
                .map(finding -> finding.rule().name())
                .toList();
    }
}
