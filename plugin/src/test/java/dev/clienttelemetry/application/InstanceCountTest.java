/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.instance.ClientInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A backend shows the last value of a gauge for minutes, so the last count of instances must be zero. */
class InstanceCountTest {
    private final ApplicationFixture fixture = new ApplicationFixture();

    @Test
    void anInstanceCountsUntilItIsOverdueAndTheCountEndsWithZero() {
        fixture.push(
                fixture.instances().pushed(7, 1, ApplicationFixture.client("orders"), 300_000, false),
                new TestPush(1).gauge("g", 1));

        List<Double> counts = new ArrayList<>();
        for (int minute = 0; minute < 30; minute++) {
            fixture.skipMinutes(1);
            fixture.scrape().forEach((series, value) -> {
                if (series.name().equals("kafka.application.instances")) {
                    counts.add(value);
                }
            });
        }

        assertThat(counts.subList(0, 7)).containsOnly(1.0);
        assertThat(counts.subList(7, counts.size())).containsOnly(0.0);
        assertThat(fixture.applications().size()).isZero();
    }

    /** This happens if the export interval is longer than the retention. */
    @Test
    void theCountEndsWithZeroIfItsInstancesExpireTogetherWithTheSeries() {
        fixture.push(fixture.instance("orders"), new TestPush(1).gauge("g", 1));
        fixture.skipMinutes(1);
        fixture.nanos += TimeUnit.MINUTES.toNanos(10);

        fixture.skipMinutes(1);
        assertThat(fixture.scrape().values()).containsExactly(0.0);
        fixture.skipMinutes(1);
        assertThat(fixture.applications().size()).isZero();
    }

    @Test
    void anOverdueInstanceKeepsItsStateAndCountsAgainWithItsNextPush() {
        ClientInstance instance = fixture.instance("orders");
        fixture.push(instance, new TestPush(1).gauge("g", 1));
        fixture.skipMinutes(2);
        assertThat(fixture.scrape().values()).containsExactly(0.0);

        assertThat(fixture.instances().pushed(7, 1, instance.client(), 60_000, false))
                .isSameAs(instance);
        fixture.skipMinutes(1);
        assertThat(fixture.scrape().values()).containsExactly(1.0);
    }
}
