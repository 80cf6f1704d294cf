/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads the doctor's sources, so that it also covers the remedies that no other test provokes. */
class RemediesTest {
    @Test
    void everyDestructiveCommandHasAConditionAndEveryResetADryRun() throws IOException {
        List<String> sentences = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/dev/clienttelemetry/cli/doctor"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String joined =
                        Files.readString(file).replaceAll("\"\\s+\\+ \"", "").replaceAll("\\s+", " ");
                sentences.addAll(List.of(joined.split("\\.[ \"]|; ")));
            }
        }

        assertThat(sentences)
                .filteredOn(
                        each -> each.matches(".*(--execute|--delete|\\.sh abort|Remedies\\.reset|unclean leader).*"))
                .isNotEmpty()
                .allMatch(each -> each.matches(".*\\b[Ii]f [a-z].*"));
        assertThat(sentences)
                .filteredOn(each -> each.contains("--reset-offsets"))
                .isNotEmpty()
                .allMatch(each -> each.contains("--dry-run"));
    }
}
