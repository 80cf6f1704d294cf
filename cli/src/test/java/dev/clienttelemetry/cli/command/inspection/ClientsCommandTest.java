/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.cli.command.CommandRun;
import dev.clienttelemetry.cli.command.option.ExitCode;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.history.FleetHistory;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.cli.history.PushBytes;
import dev.clienttelemetry.cli.history.Records;
import dev.clienttelemetry.cli.history.Samples;
import dev.clienttelemetry.cli.source.TopicRecord;
import dev.clienttelemetry.cli.terminal.TerminalTables;
import dev.clienttelemetry.cli.view.FleetView;
import dev.clienttelemetry.cli.view.SoftwareRow;
import dev.clienttelemetry.core.label.ApplicationId;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientsCommandTest {
    private static final long T = 1_800_000_000_000L;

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
    @CsvSource({"3.9.2, true", "4.0.1, true", "4.0.2, false", "4.1.0, true", "4.1.1, false"})
    void namesTheDefectThatCanSilenceSomeInstancesOfAVersion(String version, boolean affected) {
        FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
        fleet.add(push(1, "spark", version, T - 300_000));
        fleet.add(push(2, "shop", version, T));

        List<String> lines =
                ClientsCommand.text(new FleetView(fleet.snapshot(T), List.of()), new TerminalTables(1000, T), () -> {
                    throw new AssertionError("subscriptions are read only to explain a member that does not push");
                });

        assertThat(lines)
                .filteredOn(line -> line.contains("disabling telemetry"))
                .hasSize(affected ? 1 : 0)
                .allMatch(line -> line.contains("silent instances in spark."));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "client_id=checkout.*; client_id=checkout.*; billing-0 does not match the client_id selector checkout.* of every subscription.",
                "client_software_name=kgo; client_id=legacy.*; billing-0 does not match the client_id selector legacy.* of opt-in, which matters only if",
                "client_id=billing.*; client_id=billing.*; first push still due",
                "client_software_name=kgo; client_software_name=dekaf; first push still due"
            })
    void namesASelectorFirstIfItExcludesAMemberThatDoesNotPush(String match, String optInMatch, String firstReason) {
        Samples groups = new Samples().topic("orders", "id", 10).group("billing", "orders", List.of("a"), 10);
        SubscriptionSet subscriptions = SubscriptionSet.EMPTY.with(Map.of(
                "main",
                Map.of("metrics", "org.", "match", match),
                "opt-in",
                Map.of("metrics", "org.", "match", optInMatch)));

        List<String> lines = textWhileOnlyCheckoutPushes(groups, subscriptions);

        assertThat(String.join(" ", lines).replaceAll(" +", " "))
                .contains("do not push: billing. Likely reason: " + firstReason, "enable.metrics.push=false");
    }

    @Test
    void listsTheApplicationsThatDoNotPushWorstFirst() {
        Samples groups = new Samples()
                .topic("orders", "id", 100)
                .group("audit", "orders", List.of("a"), 100)
                .group("billing", "orders", List.of("b"), 10)
                .group("cache", "orders", List.of("c"), 90);

        List<String> lines = textWhileOnlyCheckoutPushes(groups, SubscriptionSet.EMPTY);

        assertThat(String.join(" ", lines)).containsSubsequence("do not push:", "billing", "cache", "audit");
    }

    @Test
    void aSilentMemberGetsOnlyTheReasonsThatCanApply() {
        Samples groups = new Samples()
                .topic("orders", "id", 10)
                .group("audit", "orders", List.of("a"), 10)
                .group("billing", "orders", List.of("b"), 10);
        PushBytes push = PushBytes.cumulative(1, T - 300_000)
                .resource("group_id", "billing")
                .resource("group_member_id", "b")
                .with(Signal.RECORDS_CONSUMED, 1);

        List<String> lines = textWhileOnlyCheckoutPushes(
                groups, SubscriptionSet.EMPTY, Records.of(2, "billing-0").at(T - 300_000, push.bytes()));

        assertThat(String.join(" ", lines).replaceAll(" +", " "))
                .contains(
                        "do not push: audit. Likely reason: first push still due",
                        "have stopped pushing: billing. Likely reason: the client has died, its subscription is gone, or a push was rejected.");
    }

    @Test
    void connectionsWithoutASoftwareNameAppearOnlyInTheTable() {
        PushBytes report = PushBytes.cumulative(1, T);
        for (String name : List.of("unknown", "sarama")) {
            report.connections(name, "unknown", 4);
        }

        List<String> lines = textWhileOnlyCheckoutPushes(
                new Samples(), SubscriptionSet.EMPTY, Records.ofBroker(1).at(T, report.bytes()));

        assertThat(lines).anyMatch(line -> line.matches("unknown +unknown .*not pushing"));
        assertThat(lines)
                .filteredOn(line -> line.contains("does not push"))
                .singleElement()
                .asString()
                .startsWith("- sarama ");
    }

    private static List<String> textWhileOnlyCheckoutPushes(
            Samples groups, SubscriptionSet subscriptions, TopicRecord... others) {
        FleetHistory fleet = new FleetHistory(FleetSettings.of(FleetSettings.DEFAULT_WINDOW));
        List.of(others).forEach(fleet::add);
        fleet.add(push(1, "checkout", "4.4.0", T));
        fleet.add(groups.at(T));
        return ClientsCommand.text(
                new FleetView(fleet.snapshot(T), List.of()), new TerminalTables(1000, T), () -> subscriptions);
    }

    private static TopicRecord push(int instance, String clientId, String version, long timeMs) {
        return Records.of(instance, clientId)
                .with(Label.CLIENT_SOFTWARE_VERSION, version)
                .at(
                        timeMs,
                        PushBytes.cumulative(1, timeMs)
                                .with(Signal.RECORDS_SENT, 1)
                                .bytes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "-1h", "1w"})
    void rejectsInvalidPeriods(String period) {
        assertThat(CommandRun.of("clients", "--bootstrap-server", "localhost:1", "--last", period)
                        .exitCode())
                .isEqualTo(ExitCode.USAGE);
    }
}
