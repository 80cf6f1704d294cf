/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.clienttelemetry.cli.fleet.PushBytes;
import dev.clienttelemetry.cli.fleet.Records;
import dev.clienttelemetry.cli.fleet.SeenClients;
import dev.clienttelemetry.cli.fleet.Signal;
import dev.clienttelemetry.cli.fleet.SkippedRecords;
import dev.clienttelemetry.otlp.Label;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WhereTest {
    private static final long NOW = 1_800_000_000_000L;

    private static ClientRow row(String clientId) {
        SeenClients clients = new SeenClients(new SkippedRecords(), Duration.ZERO);
        clients.add(Records.of(1, clientId)
                .with(Label.CLIENT_SOFTWARE_VERSION, "3.10.1")
                .at(
                        NOW,
                        PushBytes.cumulative(NOW, NOW)
                                .with(Signal.LAG, 1_500, "topic", "t", "partition", "0")
                                .resource("group_id", "my group")
                                .bytes()));
        return new ClientRow(clients.all().iterator().next(), NOW + 4_000, List.of("lag-grows", "commits"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lag>1000",
                "lag >= 1.5e3 and lag <= 1500",
                "lag!=3",
                "client_software_version<3.11",
                "client_software_version>3.9 and client_software_version=3.10.1",
                "client_id~billing-.*",
                "client_id !~ 'orders.*'",
                "group_id='my group'",
                "group_id = \"my group\" AND kind=consumer",
                "age=4",
                "instances=1",
                "findings~.*lag-grows.*",
                "  lag>1   and  kind~con.*  ",
            })
    void aRowThatFulfilsAllConditionsIsShown(String where) {
        assertThat(Where.parse(where).test(row("billing-1"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lag<1000",
                "lag>1000 and lag<1200",
                "client_software_version>=3.11",
                "client_id~billing",
                "client_id!~billing-.*",
                "latency>0",
                "latency<=0",
                "latency!=7",
                "listener_name!=x",
                "listener_name!~x",
            })
    void anyOtherRowIsNot(String where) {
        assertThat(Where.parse(where).test(row("billing-1"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''| expected a condition such as lag>1000 or client_id~billing-.* at ''",
                "lag| expected a condition such as lag>1000 or client_id~billing-.* at 'lag'",
                "lag>1 lag<2| expected 'and' at 'lag<2'",
                "lag>1 and| expected 'and' at 'and'",
                "lag>1 and x y| expected a condition such as lag>1000 or client_id~billing-.* at 'x y'",
                "lag>many| lag is a number, but 'many' is not",
                "lag~1| lag is a number; it can be compared by =, !=, <, <=, > and >=, not by ~",
                "clientid=x| unknown field 'clientid'; the nearest is client_id",
                "client_id~(| '(' is not a regular expression: Unclosed group",
            })
    void anInvalidTextIsExplained(String where, String message) {
        assertThatThrownBy(() -> Where.parse(where))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    @Test
    @Timeout(20)
    void aSlowExpressionIsBounded() {
        assertThat(Where.parse("client_id~(a+)+b").test(row("a".repeat(250)))).isFalse();
    }
}
