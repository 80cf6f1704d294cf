/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.web;

import dev.clienttelemetry.cli.fleet.Coverage;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Holds everything that a request may read. Immutable.
 *
 * @param evaluation absent until the replay has ended; the last one while the cluster is away
 * @param coverage the current state of the sources; absent before the first snapshot
 * @param updated when the last snapshot was processed
 * @param outage whether a source that has answered before does not answer now
 */
record ConsoleState(
        @Nullable Evaluation evaluation, @Nullable Coverage coverage, Instant updated, boolean outage) {}
