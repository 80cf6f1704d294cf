/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.doctor.Rules;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code client-metrics doctor} does without a cluster; {@code DoctorIT} has the rest. */
class DoctorCommandTest {
    @TempDir
    private Path dir;

    @Test
    void listNamesEveryRule() {
        CommandRun run = CommandRun.of("doctor", "--list");
        assertThat(run.exitCode()).isZero();
        assertThat(run.out().lines()).hasSameSizeAs(Rules.all());
        assertThat(run.out()).contains("tiny-fetches               The consumer fetches little at a time, and often\n");
    }

    @Test
    void explainHasThresholdsWithReasonsAndTheRemedy() {
        CommandRun run = CommandRun.of("doctor", "--explain", "commits");
        assertThat(run.exitCode()).isZero();
        assertThat(run.out())
                .startsWith("commits: Commits are slow, or too many.\n")
                .contains("  org.apache.kafka.consumer.coordinator.commit.latency.avg\n")
                .contains("  max-latency-ms: 100 (ms on average)\n")
                .contains("commitAsync()");

        CommandRun wrong = CommandRun.of("doctor", "--explain", "comits");
        assertThat(wrong.exitCode()).isEqualTo(2);
        assertThat(wrong.err()).startsWith("--explain: unknown rule 'comits'; expected 'commits'");
    }

    @Test
    void anInvalidFileOfRulesIsAWrongArgument() throws Exception {
        Path file = Files.writeString(dir.resolve("rules.yaml"), "rules: {comits: off}");
        CommandRun run = CommandRun.of("doctor", "--bootstrap-server", "localhost:1", "--rules", file.toString());
        assertThat(run)
                .isEqualTo(new CommandRun(2, "", "--rules " + file + ": unknown rule 'comits'; expected 'commits'\n"));

        CommandRun missing = CommandRun.of(
                "doctor",
                "--bootstrap-server",
                "localhost:1",
                "--rules",
                dir.resolve("no").toString());
        assertThat(missing.exitCode()).isEqualTo(2);
        assertThat(missing.err()).startsWith("cannot read --rules ");
        assertThat(CommandRun.of("doctor", "--bootstrap-server", "localhost:1", "--for", "-1s")
                        .exitCode())
                .isEqualTo(2);
    }
}
