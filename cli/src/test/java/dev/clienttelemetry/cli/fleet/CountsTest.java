/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CountsTest {
    private static final long T = 1_800_000_000_000L;

    private final PushReading reading = new PushReading();
    private final Counts counts = new Counts();

    private double afterDelta(double value) throws Exception {
        return after(PushBytes.delta(T, T + 1).with(Signal.RECORDS_SENT, value));
    }

    private double afterCumulative(long startMs, double value) throws Exception {
        return after(PushBytes.cumulative(startMs, T).with(Signal.RECORDS_SENT, value));
    }

    private double after(PushBytes push) throws Exception {
        reading.read(push.bytes());
        counts.add(reading);
        return counts.total(Signal.RECORDS_SENT);
    }

    @Test
    void bothTemporalitiesGiveTheSameIncrease() throws Exception {
        assertThat(counts.total(Signal.RECORDS_SENT)).isNaN();
        // The first value covers everything since the client made the metric.
        assertThat(afterDelta(1_000_000)).isZero();
        assertThat(afterDelta(5)).isEqualTo(5);
        assertThat(afterDelta(7)).isEqualTo(12);

        Counts other = new Counts();
        for (double value : new double[] {1_000_000, 1_000_005, 1_000_012}) {
            reading.read(
                    PushBytes.cumulative(T, T).with(Signal.RECORDS_SENT, value).bytes());
            other.add(reading);
        }
        assertThat(other.total(Signal.RECORDS_SENT)).isEqualTo(12);
    }

    @Test
    void aNewSequenceStartsAtZero() throws Exception {
        afterCumulative(T, 100);
        assertThat(afterCumulative(T, 150)).isEqualTo(50);
        assertThat(afterCumulative(T + 1, 20)).isEqualTo(70);
        assertThat(afterCumulative(T + 2, 30))
                .as("told by its start time alone")
                .isEqualTo(100);
        assertThat(afterCumulative(0, 10)).as("told by its value alone").isEqualTo(110);
    }

    @Test
    void aPushWithoutTheMetricChangesNothing() throws Exception {
        afterCumulative(T, 100);
        assertThat(after(PushBytes.cumulative(T, T).with(Signal.RECORDS_CONSUMED, 5)))
                .isZero();
        assertThat(afterCumulative(T, 103)).isEqualTo(3);
    }

    @Test
    void aSumOverTasksThatFallsIsNoIncrease() throws Exception {
        PushBytes both = PushBytes.cumulative(T, T)
                .with(Signal.DROPPED_RECORDS, 10, "task_id", "0_0")
                .with(Signal.DROPPED_RECORDS, 5, "task_id", "0_1");
        after(both);
        after(PushBytes.cumulative(T, T).with(Signal.DROPPED_RECORDS, 5, "task_id", "0_1"));
        assertThat(counts.total(Signal.DROPPED_RECORDS)).isZero();
        after(PushBytes.cumulative(T, T).with(Signal.DROPPED_RECORDS, 6, "task_id", "0_1"));
        assertThat(counts.total(Signal.DROPPED_RECORDS)).isEqualTo(1);
    }
}
