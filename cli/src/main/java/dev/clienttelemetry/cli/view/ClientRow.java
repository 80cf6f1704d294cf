/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.view;

import dev.clienttelemetry.cli.finding.Severity;
import dev.clienttelemetry.cli.fleet.Load;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The fields that application rows and instance rows have in common. */
public interface ClientRow {
    /**
     * Sorts by the worst finding, then by errors, lag and throughput. Advice is ignored, because it implies no impact.
     */
    Comparator<ClientRow> WORST_FIRST = Comparator.comparing(
                    (ClientRow row) -> Objects.requireNonNullElse(row.severity(), Severity.ADVICE))
            .thenComparingDouble(row -> -Load.sum(0, row.load().errors()))
            .thenComparingDouble(row -> -Load.sum(0, row.load().lag()))
            .thenComparingDouble(
                    row -> -Load.sum(row.load().produced(), row.load().consumed()))
            .thenComparing(ClientRow::application);

    String application();

    String principal();

    Load load();

    @Nullable
    Instant lastPush();

    @Nullable
    Severity severity();

    List<String> findings();
}
