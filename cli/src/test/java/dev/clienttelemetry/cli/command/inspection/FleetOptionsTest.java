/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetReader;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.Selection;
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.core.subscription.ClusterException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class FleetOptionsTest {
    private static final long T = 1_800_000_000_000L;

    private final StringWriter err = new StringWriter();

    @ParameterizedTest
    @ValueSource(strings = {"--include-groups", "--exclude-groups", "--include-topics", "--exclude-topics"})
    void spacesAroundCommasAreIgnored(String option) {
        assertThat(select(option, "orders, tmp-* , my group, "))
                .isEqualTo(select(option, "orders,tmp-*,my group"))
                .isNotEqualTo(Selection.ALL);
        assertThat(err.toString()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "--include-groups, tmp-.*",
        "--exclude-groups, .*-tmp",
        "--include-topics, ^tmp",
        "--exclude-topics, tmp.+",
        "--include-groups, a|b",
        "--include-groups, tmp-[0-9]",
        "--include-topics, shop\\..*",
        "--include-groups, \"tmp-*\""
    })
    void unsupportedSyntaxCausesOneWarning(String option, String pattern) {
        select(option, "orders," + pattern);

        assertThat(err.toString()).hasLineCount(1).contains("WARNING " + option, "'" + pattern + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop.*", "shop.*.*", "*.dlq", "*", "_*", "$Default"})
    void aGlobCausesNoWarning(String pattern) {
        select("--include-topics", pattern, "--include-groups", pattern);

        assertThat(err.toString()).isEmpty();
    }

    @Test
    void thePrintedGrantNamesTheTopicOfTheOption() throws ClusterException {
        FleetOptions options = parse("--bootstrap-server", "localhost:1", "--topic", "_pushes");

        try (FleetReader reader =
                options.open(FleetSettings.of(FleetSettings.DEFAULT_WINDOW), FleetOptions.ONE_SAMPLE)) {
            FleetHistory fleet = reader.history();
            fleet.add(new TopicStatus(T, 0, 0, new CoverageGap(CoverageGap.Kind.DENIED, "Denied.")));

            assertThat(FleetOptions.notes(fleet.snapshot(T), Paragraph.WIDTH))
                    .last()
                    .asString()
                    .contains("kafka-acls.sh")
                    .endsWith(" --topic _pushes");
        }
    }

    private Selection select(String... arguments) {
        return parse(arguments).selection();
    }

    private FleetOptions parse(String... arguments) {
        FleetCommand command = new FleetCommand();
        new CommandLine(command).setErr(new PrintWriter(err, true)).parseArgs(arguments);
        return command.options;
    }

    @Command
    private static final class FleetCommand {
        @Mixin
        private FleetOptions options;
    }
}
