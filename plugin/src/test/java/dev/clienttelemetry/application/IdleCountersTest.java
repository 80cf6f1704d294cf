/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.core.client.Client;
import io.opentelemetry.api.common.Attributes;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** An idle counter waits for a client that has moved to another broker, but only while nothing else needs its room. */
class IdleCountersTest {
    private final ApplicationFixture fixture = new ApplicationFixture();

    @Test
    void aClientThatReturnsWithinAnHourContinuesItsCounterWithoutDelay() {
        fixture.push(fixture.instance("app"), new TestPush(1).delta("c", 1));
        fixture.skipMinutes(59);

        fixture.push(fixture.instance("app"), new TestPush(2).delta("c", 2));
        fixture.endInterval();

        assertThat(fixture.sent("c.total", Attributes.empty())).containsExactly(3.0);
    }

    @Test
    void onlyCountersAreKeptAndOnlyForAnHour() {
        fixture.histograms = List.of("h");
        fixture.push(
                fixture.instance("app"),
                new TestPush(1).delta("c", 1).gauge("g", 1).gauge("h", 1));

        fixture.skipMinutes(6);
        assertThat(fixture.applications().series()).isEqualTo(1);
        fixture.skipMinutes(54);
        assertThat(fixture.scrape().values()).containsExactly(1.0);
        fixture.skipMinutes(1);
        assertThat(fixture.instances().budget().bytes()).isZero();
    }

    @Test
    void randomGroupIdsDoNotReachTheLimitOfTheirApplication() {
        fixture.maxSeries = 200;

        assertThatRandomGroupIdsLoseNothing(minute -> ApplicationFixture.client("app"));
    }

    @Test
    void randomApplicationsDoNotReachTheLimitOfTheirPrincipal() {
        fixture.maxSeries = 200;

        assertThatRandomGroupIdsLoseNothing(minute -> ApplicationFixture.client("app" + minute + "x"));
    }

    @Test
    void randomGroupIdsOfManyPrincipalsDoNotFillTheStateBudget() {
        fixture.maxBytes = 200_000;

        assertThatRandomGroupIdsLoseNothing(
                minute -> ApplicationFixture.client("app").withPrincipal("User:" + minute % 20));
    }

    /** The idle principal stays within half of its fair share, and the other one needs far more than its own. */
    @Test
    void idleCountersMakeRoomForTheInstancesOfAGrowingPrincipal() {
        fixture.maxBytes = 1 << 20;
        for (int group = 0; group < 20; group++) {
            fixture.push(fixture.instance("idle"), tenCounters(group));
        }
        fixture.skipMinutes(10);
        assertThat(fixture.applications().series()).isEqualTo(200);
        long idleBytes = fixture.instances().budget().bytes();
        Client growing = ApplicationFixture.client("busy").withPrincipal("User:bob");

        while (fixture.instances().budget().bytes() <= fixture.maxBytes / 2) {
            fixture.instance(growing);
        }
        fixture.skipMinutes(1);

        assertThat(idleBytes).isLessThan(fixture.maxBytes / 5);
        assertThat(fixture.applications().series()).isZero();
    }

    /** The counters of six minutes fit into each of the limits above, but those of an hour do not. */
    private void assertThatRandomGroupIdsLoseNothing(IntFunction<Client> clientOfMinute) {
        for (int minute = 0; minute < 130; minute++) {
            fixture.push(fixture.instance(clientOfMinute.apply(minute)), tenCounters(minute));
            fixture.skipMinutes(1);
        }

        assertThat(fixture.metrics.applicationPointsDropped().total()).isZero();
        assertThat(fixture.metrics.stateDropped().total()).isZero();
    }

    private static TestPush tenCounters(int group) {
        TestPush push = new TestPush(1).resource("group_id", "group-" + group);
        for (int counter = 0; counter < 10; counter++) {
            push.delta("c" + counter, 1);
        }
        return push;
    }
}
