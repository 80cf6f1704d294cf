/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.command.CommandRun;
import dev.clienttelemetry.cli.history.ZonedFleet;
import dev.clienttelemetry.cli.terminal.TerminalTables;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.TrafficView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficCommandTest {
    private static List<String> text(ZonedFleet fleet) {
        TrafficView view = new TrafficView(new FleetView(fleet.run(3), List.of()));
        return TrafficCommand.text(view, view.rows(), new TerminalTables(120, fleet.nowMs()));
    }

    @Test
    void printsTheTableAndTheAdviceAndEscapesTheTextOfClients() {
        ZonedFleet fleet = new ZonedFleet("127.0.0.1 az1", 0.02);
        fleet.consumer("billing", 1e6, 1e6, 1e6).rack("\u001b[2J");

        List<String> lines = text(fleet);

        assertThat(lines)
                .startsWith(
                        "APPLICATION  CONSUMED B/S  CROSS-ZONE  GB/DAY  COST/MONTH  REASON",
                        "billing                3M        67 %     173         104  rack-matches-no-broker",
                        "",
                        "billing:")
                .noneMatch(line -> line.contains("\u001b"));
    }

    @Test
    void thereIsNoDefaultPrice() {
        ZonedFleet fleet = new ZonedFleet();
        fleet.consumer("billing", 1, 1, 1).rack("az1");

        assertThat(text(fleet).get(0)).contains("GB/DAY").doesNotContain("COST");
    }

    @Test
    void aClusterWithoutRacksGetsOneSentence() {
        ZonedFleet fleet = new ZonedFleet();
        fleet.racks("");
        fleet.consumer("billing", 1);

        assertThat(text(fleet))
                .containsExactly("No broker sets broker.rack, so traffic cannot be attributed to zones.");
    }

    @ParameterizedTest
    @CsvSource({
        "traffic, --zones=FILE, line 2: ",
        "console, --zones=FILE, line 2: ",
        "traffic, --zones=FILE.missing, cannot read --zones",
        "traffic, --price-per-gb=-1, must be a number from 0 to",
        "console, --price-per-gb=NaN, must be a number from 0 to",
        "traffic, --price-per-gb=1e308, must be a number from 0 to",
        "traffic, --sort=cross_zone_shar, did you mean cross_zone_share",
        "traffic, --limit=0, must be at least 1"
    })
    void anInvalidOptionIsRejectedBeforeTheClusterIsRead(
            String command, String option, String message, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("zones"), "10.0.0.0/8 az1\n10.0.0.0/64 az2\n");

        CommandRun run =
                CommandRun.of(command, "--bootstrap-server=localhost:1", option.replace("FILE", file.toString()));

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }
}
