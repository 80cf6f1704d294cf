/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.metrics.ApplicationDropReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Application totals stay exact while client instances on 1,000 addresses overflow the state budget. */
@Tag("extended")
class FullStateBudgetTest {
    private static final String ANONYMOUS = "User:ANONYMOUS";
    private static final String COUNTER = "org.apache.kafka.counter";
    private static final String RECORDS = COUNTER + "0";
    private static final int CLIENTS = 1000;
    private static final int ROUNDS = 5;

    private final ApplicationFixture fixture = new ApplicationFixture();

    @BeforeEach
    void useASmallBudget() {
        fixture.maxBytes = 1 << 20;
    }

    /** With 50 applications, their series need more than half of the budget. */
    @ParameterizedTest(name = "{0} with {1} applications")
    @CsvSource({"User:alice, 10", "User:ANONYMOUS, 1", "User:ANONYMOUS, 10", "User:ANONYMOUS, 50"})
    void totalsStayExact(String principal, int applications) {
        runFleet(principal, applications);

        assertThat(fixture.metrics.stateDropped().total()).isPositive();
        assertThat(records("app")).isEqualTo(100.0 * CLIENTS * ROUNDS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"User:alice", ANONYMOUS})
    void anApplicationThatStartsWhileTheBudgetIsFullIsCounted(String principal) {
        runFleet(principal, 10);

        push(principal, "job", 0, ROUNDS);

        assertThat(records("job")).isEqualTo(100);
        assertThat(fixture.metrics.applicationPointsDropped().total(ApplicationDropReason.STATE_FULL))
                .isZero();
    }

    @Test
    void anotherPrincipalEvictsInstancesBeforeNewerApplications() {
        runFleet("User:alice", 1);
        push("User:alice", "job", 0, ROUNDS);

        for (int client = CLIENTS; client < 2 * CLIENTS; client++) {
            push("User:bob", "billing", client, ROUNDS);
        }

        assertThat(records("job")).isEqualTo(100);
    }

    @Test
    void aFloodOfSeriesFromOneAddressLeavesRoomForTheInstancesOfOthers() {
        TestPush flood = new TestPush(1);
        for (int i = 0; i < 2000; i++) {
            flood.gauge("org.apache.kafka.gauge", 1, "topic", "t" + i);
        }
        fixture.push(fixture.instance(client(ANONYMOUS, "flood", CLIENTS)), flood);

        List<ClientInstance> healthy = new ArrayList<>();
        for (int client = 0; client < 50; client++) {
            healthy.add(push(ANONYMOUS, "app", client, 0));
        }

        assertThat(healthy).allMatch(ClientInstance::hasState);
        assertThat(records("app")).isEqualTo(50 * 100);
    }

    private void runFleet(String principal, int applications) {
        for (int round = 0; round < ROUNDS; round++) {
            for (int client = 0; client < CLIENTS; client++) {
                push(principal, "app" + client % applications + "x", client, round);
            }
            fixture.skipMinutes(1);
        }
    }

    private ClientInstance push(String principal, String clientId, int number, int round) {
        ClientInstance instance = fixture.instances()
                .pushed(clientId.hashCode(), number, client(principal, clientId, number), 60_000, false);
        TestPush push = new TestPush(1 + round);
        for (int counter = 0; counter < 12; counter++) {
            push.delta(COUNTER + counter, 100);
        }
        fixture.push(instance, push);
        return instance;
    }

    private static Client client(String principal, String clientId, int number) {
        return new Client(clientId, "java", "4", "2001:db8::" + number, "1", principal, null, null);
    }

    private double records(String application) {
        fixture.applications().advance();
        fixture.applications().advance();
        return fixture.scrape().entrySet().stream()
                .filter(series -> series.getKey().name().endsWith(RECORDS + ".total"))
                .filter(series -> series.getKey().application().contains("client_application=" + application))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }
}
