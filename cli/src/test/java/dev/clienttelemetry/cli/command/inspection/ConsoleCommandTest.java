/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.clienttelemetry.testing.product.BrokerWithPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleCommandTest {
    /** Matches a shell command with its continuation lines, or a YAML list of arguments with its comments. */
    private static final Pattern COMMAND =
            Pattern.compile("client-metrics console --(?:.*\\\\\\R)*.*|- console(?:\\R +(?:- --|#).*)+");

    @Test
    void logsWhatARestartLosesWithoutAStateFile() {
        try (RunningConsole console = new RunningConsole("--bootstrap-server=localhost:1")) {
            await().atMost(BrokerWithPlugin.ARRIVAL)
                    .untilAsserted(() -> assertThat(console.log()).containsOnlyOnce("Without --state, a restart"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"client_metrics:8080", "http://a b"})
    void explainsAnExternalUrlThatCannotBeParsed(String url) {
        try (RunningConsole console = new RunningConsole("--bootstrap-server=localhost:1", "--external-url=" + url)) {
            await().atMost(BrokerWithPlugin.ARRIVAL).until(() -> console.log().endsWith("\n"));

            assertThat(console.log()).contains("--external-url must be a URL").doesNotContain("Exception");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "README.md",
                "distribution/src/readme/cli.md",
                "src/site/markdown/console.md",
                "src/site/markdown/installation.md",
                "examples/compose/compose.yaml",
                "examples/kubernetes/console.yaml"
            })
    void theDocumentedCommandsKeepTheirState(String file) throws IOException {
        assertThat(COMMAND.matcher(Files.readString(Path.of("..", file)))
                        .results()
                        .map(MatchResult::group))
                .isNotEmpty()
                .allSatisfy(command -> assertThat(command).contains("--state"));
    }
}
