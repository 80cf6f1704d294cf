/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.clienttelemetry.instance.ClientInstance;
import dev.clienttelemetry.testing.junit.Generator;
import dev.clienttelemetry.testing.junit.Property;
import io.opentelemetry.api.common.Attributes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the minimum and maximum of a gauge cover all instances, even those that push less often than the export
 * interval.
 */
class RecentExtremeTest {
    private static final String LAG = "org.apache.kafka.consumer.fetch.manager.records.lag";

    private ApplicationFixture fixture = new ApplicationFixture();

    @Test
    void aConsumerThatPushesEveryFiveMinutesIsIncludedInEveryInterval() {
        for (int minute = 0; minute < 30; minute++) {
            for (int consumer = minute % 5; consumer < 10; consumer += 5) {
                push(consumer, 5, consumer == 0 ? 1_000_000 : consumer == 5 ? 0 : 10);
            }
            fixture.endInterval();
        }

        assertThat(sent("max")).hasSize(30).containsOnly(1_000_000.0);
        assertThat(sent("min")).hasSize(30).containsOnly(0.0);
    }

    @Test
    void aFallingMaximumIsOneAndAHalfPushIntervalsLate() {
        for (int minute = 0; minute < 30; minute++) {
            push(minute % 5, 5, 100 - minute);
            fixture.endInterval();
        }

        assertThat(sent("max"))
                .isEqualTo(IntStream.range(0, 30)
                        .mapToObj(minute -> 100.0 - Math.max(0, minute - 6))
                        .toList());
    }

    @Property
    void aMaximumCoversOneAndAHalfPushIntervalsAndNeverMoreThanThree(Generator random) {
        fixture = new ApplicationFixture();
        int pushMinutes = 1 + random.nextInt(20);
        int trend = random.nextInt(100) - 50;
        int[] values = IntStream.range(0, 100)
                .map(minute -> trend * minute + random.nextInt(100))
                .toArray();

        for (int minute = 0; minute < values.length; minute++) {
            push(minute % pushMinutes, pushMinutes, values[minute]);
            fixture.endInterval();
        }

        List<Double> maxima = sent("max");
        for (int minute = 0; minute < values.length; minute++) {
            assertThat(maxima.get(minute))
                    .isBetween(max(values, minute, pushMinutes * 3 / 2), max(values, minute, pushMinutes * 3));
        }
    }

    private static double max(int[] values, int last, int count) {
        return IntStream.rangeClosed(Math.max(0, last - count + 1), last)
                .map(minute -> values[minute])
                .max()
                .orElseThrow();
    }

    private void push(int consumer, int intervalMinutes, double lag) {
        int intervalMs = (int) TimeUnit.MINUTES.toMillis(intervalMinutes);
        ClientInstance instance =
                fixture.instances().pushed(1, consumer, ApplicationFixture.client("app"), intervalMs, false);
        fixture.push(instance, new TestPush(fixture.nanos).gauge(LAG, lag));
    }

    private List<Double> sent(String aggregate) {
        return fixture.sent(LAG + "." + aggregate, Attributes.empty());
    }
}
