/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.finding.Rule;
import dev.clienttelemetry.cli.finding.RuleSettings;
import dev.clienttelemetry.cli.finding.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class RulesOptionsTest {
    private final List<String> log = new ArrayList<>();
    private final RulesOptions options = new RulesOptions();
    private Path file;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("rules.yaml"), "rules: {lag-grows: off}");
        CommandLine.populateCommand(options, "--rules", file.toString()).settings();
    }

    private List<RuleSettings> poll(int times) {
        return Stream.generate(() -> options.changed(log::add))
                .limit(times)
                .flatMap(Optional::stream)
                .toList();
    }

    @Test
    void appliesAChangeOnceAfterItHasSettled() throws IOException {
        assertThat(poll(3)).isEmpty();
        Files.writeString(file, "");
        assertThat(poll(1)).isEmpty();

        Files.writeString(file, "\uFEFFrules: {send-errors: off}");

        assertThat(poll(5)).singleElement().matches(rules -> !rules.isOn(Rule.SEND_ERRORS, Scope.CLUSTER));
    }

    @Test
    void keepsTheLastValidRulesAndReportsEachFaultOnce() throws IOException {
        Files.writeString(file, "rules: {send-error: off}");
        assertThat(poll(5)).isEmpty();
        Files.delete(file);
        assertThat(poll(5)).isEmpty();

        assertThat(log).hasSize(2).allMatch(line -> line.startsWith("The last valid rules stay active"));
    }
}
