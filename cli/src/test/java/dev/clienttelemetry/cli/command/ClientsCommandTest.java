/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.view.SoftwareRow;
import dev.clienttelemetry.core.label.ApplicationId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientsCommandTest {
    @Test
    void csvCellsCannotBecomeFormulasOrColumns() {
        SoftwareRow row = new SoftwareRow(
                "=cmd()",
                "1,\"2\"\n",
                2,
                1,
                Double.NaN,
                List.of(new ApplicationId("a;=b", "User:a")),
                null,
                null,
                null,
                List.of());

        assertThat(ClientsCommand.csv(List.of(row)))
                .last()
                .isEqualTo("'=cmd(),\"1,\"\"2\"\"\\n\",2,1,,\"a;=b (User:a)\",,,,");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "-1h", "1w"})
    void refusesInvalidPeriods(String period) {
        assertThat(CommandRun.of("clients", "--bootstrap-server", "localhost:1", "--last", period)
                        .exitCode())
                .isEqualTo(ExitCode.USAGE);
    }
}
