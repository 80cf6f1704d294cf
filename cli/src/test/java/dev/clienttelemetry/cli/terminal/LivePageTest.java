/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.Signal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The table of columns in live.md. */
class LivePageTest {
    private static final String PREFIX = "org.apache.kafka.";

    @Test
    void eachColumnIsDocumentedWithItsMetrics() throws Exception {
        List<String> page = Files.readAllLines(Path.of("../src/site/markdown/live.md"));
        for (Column column : Column.values()) {
            String row = "| `" + column.key() + "` | " + column.title() + " |";
            assertThat(page)
                    .as(row)
                    .filteredOn(line -> line.startsWith(row))
                    .singleElement()
                    .satisfies(line -> assertThat(column.signals().stream().map(Signal::metric))
                            .allSatisfy(metric ->
                                    assertThat(line).contains("`" + metric.substring(PREFIX.length()) + "`")));
        }
    }
}
