/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.command.RootCommand;
import dev.clienttelemetry.testing.product.SubscriptionsDocs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Every example of the page does what the page says; those that need a cluster are in {@code ClientMetricsCliIT}. */
class SubscriptionsDocsTest {
    @TempDir
    private Path dir;

    static Stream<SubscriptionsDocs.Command> aCommandWritesWhatTheDocsSay() throws IOException {
        return SubscriptionsDocs.commands().stream().filter(command -> !command.needsCluster());
    }

    @ParameterizedTest
    @MethodSource
    void aCommandWritesWhatTheDocsSay(SubscriptionsDocs.Command example) throws IOException {
        SubscriptionsDocs.write(dir);
        String[] arguments = example.arguments().stream()
                .map(argument -> argument.matches("[a-z-]+\\.(yaml|properties)")
                        ? dir.resolve(argument).toString()
                        : argument)
                .toArray(String[]::new);
        CommandLine command = RootCommand.commandLine();
        StringWriter out = new StringWriter();
        command.setOut(new PrintWriter(out, true));
        command.execute(arguments);
        assertThat(out.toString().replace(dir + "/", "")).isEqualTo(example.output());
    }

    @Test
    void theDocsHaveExamplesOfEveryCommand() throws IOException {
        List<String> shown = SubscriptionsDocs.commands().stream()
                .map(c -> c.arguments().get(0))
                .toList();
        assertThat(shown).contains("validate", "diff", "apply", "export", "match", "list-metrics");
    }
}
