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
import dev.clienttelemetry.cli.source.TopicStatus;
import dev.clienttelemetry.core.subscription.ClusterException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class FleetOptionsTest {
    private static final long T = 1_800_000_000_000L;

    @Test
    void thePrintedGrantNamesTheTopicOfTheOption() throws ClusterException {
        FleetOptions options = new FleetOptions();
        new CommandLine(CommandSpec.create())
                .addMixin("fleet", options)
                .parseArgs("--bootstrap-server", "localhost:1", "--topic", "_pushes");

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
}
