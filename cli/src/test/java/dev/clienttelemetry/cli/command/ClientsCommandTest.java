/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.fleet.HarmfulVersions;
import dev.clienttelemetry.cli.fleet.PushBytes;
import dev.clienttelemetry.cli.fleet.Records;
import dev.clienttelemetry.cli.fleet.SeenClients;
import dev.clienttelemetry.cli.fleet.SkippedRecords;
import dev.clienttelemetry.cli.terminal.Inventory;
import dev.clienttelemetry.otlp.Label;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ClientsCommandTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final byte[] PRODUCER = PushBytes.recorded("java-4.4.0-producer-1");
    private static final byte[] CONSUMER = PushBytes.recorded("java-4.4.0-consumer-1");

    private final SeenClients clients = new SeenClients(new SkippedRecords(), Duration.ZERO);

    private void client(int number, String name, String version, String principal, long atMs, byte[] push) {
        clients.add(Records.of(number, "x")
                .with(Label.CLIENT_SOFTWARE_NAME, name)
                .with(Label.CLIENT_SOFTWARE_VERSION, version)
                .with(Label.PRINCIPAL, principal)
                .at(atMs, push));
    }

    private List<Inventory.Entry> entries() {
        return Inventory.of(clients.all(), NOW + 60_000, HarmfulVersions.bundled())
                .entries();
    }

    @Test
    void listsInstancesBySoftwareVersionAndPrincipal() {
        client(1, "apache-kafka-java", "3.10.0", "User:a", NOW, PRODUCER);
        client(1, "apache-kafka-java", "3.10.0", "User:a", NOW + 10_000, PRODUCER);
        client(2, "apache-kafka-java", "3.10.0", "User:a", NOW + 20_000, CONSUMER);
        client(2, "apache-kafka-java", "3.10.0", "User:a", NOW + 30_000, new byte[0]);
        client(3, "apache-kafka-java", "3.9.1", "User:a", NOW, PRODUCER);
        client(4, "apache-kafka-java", "3.9.1", "User:a", NOW, PRODUCER);
        client(5, "apache-kafka-java", "3.9.1", "User:a", NOW, CONSUMER);
        client(6, "apache-kafka-java", "3.9.1", "User:b", NOW, CONSUMER);

        assertThat(ClientsCommand.text(entries(), NOW + 60_000))
                .containsExactly(
                        "SOFTWARE           VERSION  PRINCIPAL  INSTANCES  ACTIVE  FIRST SEEN  LAST SEEN",
                        "apache-kafka-java  3.9.1    User:a             3       3     60s ago    60s ago  ! harmful",
                        "apache-kafka-java  3.9.1    User:b             1       1     60s ago    60s ago",
                        "apache-kafka-java  3.10.0   User:a             2       1     60s ago    30s ago",
                        "! apache-kafka-java 3.9.1 of User:a, 2 instances: may write records to a wrong topic after a batch",
                        "  expired (CVE-2026-35554), see https://issues.apache.org/jira/browse/KAFKA-19012");
        assertThat(entries().stream().map(ClientsCommand::csv))
                .containsExactly(
                        "apache-kafka-java,3.9.1,User:a,3,3,2027-01-15T08:00:00Z,2027-01-15T08:00:00Z,may write records"
                                + " to a wrong topic after a batch expired (CVE-2026-35554)"
                                + " (https://issues.apache.org/jira/browse/KAFKA-19012)",
                        "apache-kafka-java,3.9.1,User:b,1,1,2027-01-15T08:00:00Z,2027-01-15T08:00:00Z,",
                        "apache-kafka-java,3.10.0,User:a,2,1,2027-01-15T08:00:00Z,2027-01-15T08:00:30Z,");
    }

    @Test
    void hostileTextsBreakNeitherTheTerminalNorASpreadsheet() {
        client(1, "=HYPERLINK(\"x\")", "\u001b[2J,\n1", "@\u202eUser", NOW, CONSUMER);
        assertThat(entries().stream().map(ClientsCommand::csv))
                .containsExactly("\"'=HYPERLINK(\"\"x\"\")\",\"\\u001b[2J,\\n1\",'@\\u202eUser,1,1,"
                        + "2027-01-15T08:00:00Z,2027-01-15T08:00:00Z,");
        assertThat(ClientsCommand.text(entries(), NOW + 60_000)).hasSize(2).allSatisfy(line -> assertThat(line)
                .matches("\\p{Print}*"));
    }

    @Test
    void thereAreNoClients() {
        assertThat(entries()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"90s, PT1M30S", "30m, PT30M", "6h, PT6H", "2d, PT48H"})
    void aPeriodHasAUnit(String text, String period) {
        assertThat(new PeriodArgument().convert(text)).hasToString(period);
    }

    @ParameterizedTest
    @CsvSource({"90", "0s", "-1h", "1w", "1.5h", "12345678s", "''"})
    void anotherPeriodIsAWrongArgument(String text) {
        CommandLine command = RootCommand.commandLine();
        StringWriter err = new StringWriter();
        command.setErr(new PrintWriter(err, true));
        assertThat(command.execute("clients", "--bootstrap-server", "localhost:1", "--last", text))
                .isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("must be a number with a unit, such as 90s, 30m, 6h or 2d");
    }
}
